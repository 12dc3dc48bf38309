// The same tests for both frameworks.
const assert = require("node:assert/strict");
const { DynamoDB } = require("@aws-sdk/client-dynamodb");
const { workerAccount } = require("partita");
const { keys, put } = require("./app.js");

const timeout = 300_000;

module.exports = ({ test, afterAll }) => {
  if (process.env.STRAY_KEY) {
    const credentials = { accessKeyId: process.env.STRAY_KEY, secretAccessKey: "any" };
    const client = new DynamoDB({ ...workerAccount().clientConfig, credentials });
    test("stray", () => client.putItem({ TableName: "Orders", Item: { id: { S: "stray" } } }), timeout);
  }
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
