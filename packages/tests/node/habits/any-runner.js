// A suite for a runner without a plugin. A script has created its table.
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { DynamoDB } = require("@aws-sdk/client-dynamodb");

require("./story.js")({ test }, "one");

test("a default client has the same data", async () => {
  assert.equal((await new DynamoDB({}).scan({ TableName: "Global" })).Count, 2);
});
