// The same tests for both frameworks.
const assert = require("node:assert/strict");
const { workerAccount } = require("partita");
const { keys, put } = require("./app.js");

const timeout = 300_000;

module.exports = ({ test, afterAll }) => {
  for (const key of ["a", "b"]) {
    const body = async () => {
      const { controls, requests } = workerAccount();
      assert.equal((await requests.all()).length, 0);
      await put(key);
      assert.equal((await keys()).join(), `${key},seed`);
      assert.equal((await requests.scans()).length, 1);
      await controls.fail("Orders", "conflict", { count: 100 });
      await assert.rejects(put("c"), { name: "TransactionConflictException" });
      await assert.rejects(workerAccount().waitForTriggers(), /no triggers run/);
    };
    test(`${key} begins with the fixtures`, body, timeout);
  }
  afterAll(async () => assert.ok((await keys()).includes("seed")), timeout);
};
