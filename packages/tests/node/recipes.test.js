// The recipes of docs/use/dynamodb-local.md.
const assert = require("node:assert/strict");
const { spawn } = require("node:child_process");
const { createInterface } = require("node:readline");
const { after, before, test } = require("node:test");
const { Partita } = require("partita");
const { call, keys } = require("./orders.js");
const { commandOf, directoryOf, node } = require("./tools.js");

for (const [tool, downloader] of [
  ["@shelf/jest-dynamodb", "dynamodb-local"],
  ["serverless-dynamodb", "aws-dynamodb-local"],
]) {
  assert.ok(require(require.resolve(downloader, { paths: [directoryOf(tool)] })).isReplaced, downloader);
}

const partita = new Partita({ options: ["--dynamodb-local", "-sharedDb"] });
const variables = () => ({ PORT: new URL(partita.endpoint).port, AWS_ENDPOINT_URL: partita.endpoint });
before(() => partita.restart());
after(() => partita.stop());

test("@shelf/jest-dynamodb", async () => {
  const words = [commandOf("jest"), `--cacheDirectory=${process.env.HOME}/jest`];
  assert.match(await node(words, "recipes/jest", variables()), /1 passed/);
  assert.deepEqual((await call(partita, "ListTables", {})).TableNames, []);
});

test("serverless-dynamodb, and then dynamodb-admin", async (t) => {
  await node([commandOf("osls"), "dynamodb", "start"], "recipes/serverless", variables());
  assert.deepEqual(await keys(partita), ["seeded"]);

  const words = [commandOf("dynamodb-admin"), "--host=127.0.0.1", "--port=0", `--dynamo-endpoint=${partita.endpoint}`];
  const admin = spawn(process.execPath, words, { stdio: ["ignore", "pipe", "inherit"] });
  t.after(() => admin.kill());
  let url;
  for await (const line of createInterface(admin.stdout)) {
    if ((url = /listening on (\S+)/.exec(line)?.[1])) break;
  }
  assert.match(await (await fetch(url)).text(), /Orders/);
  const headers = { "Content-Type": "application/json" };
  const put = await fetch(`${url}/tables/Orders/add-item`, { method: "PUT", headers, body: '{"id": "added"}' });
  assert.equal(put.status, 200);
  assert.deepEqual(await keys(partita), ["added", "seeded"]);
  assert.match(await (await fetch(`${url}/tables/Orders/items`)).text(), /seeded/);
});
