const assert = require("node:assert/strict");
const { test } = require("node:test");
const { start } = require("partita");
const { init, keys, put } = require("./orders.js");

test("the requests of a server and of its accounts", async (t) => {
  const partita = await start({ init, options: ["--inspect", "--accounts"] });
  t.after(() => partita.stop());
  for (const database of [await partita.fork(), partita]) {
    const { requests } = database;
    await put(database, "a");
    assert.deepEqual([await requests.scans(), await requests.writeUnits()], [[], 1]);
    await requests.clear();
    await keys(database);
    const [scan, ...others] = await requests.all();
    assert.deepEqual([scan.table, scan.isScan, scan.itemsRead, others], ["Orders", true, 2, []]);
    assert.equal(await requests.readUnits(), scan.readUnits);
  }
});
