// Runs in an empty project that has installed partita by name.
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { DynamoDB, waitUntilTableExists } = require("@aws-sdk/client-dynamodb");
const { start } = require("partita");

test("writes and reads an item", async (t) => {
  const partita = await start();
  t.after(() => partita.stop());
  const client = new DynamoDB(partita.clientConfig);
  const TableName = "Orders";
  await client.createTable({
    TableName,
    BillingMode: "PAY_PER_REQUEST",
    KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
    AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  });
  await waitUntilTableExists({ client, minDelay: 1, maxWaitTime: 300 }, { TableName });
  const Item = { id: { S: "a" }, total: { N: "42" } };
  await client.putItem({ TableName, Item });
  assert.deepEqual((await client.getItem({ TableName, Key: { id: Item.id }, ConsistentRead: true })).Item, Item);
});
