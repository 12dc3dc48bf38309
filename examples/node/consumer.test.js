import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { DynamoDB, waitUntilTableExists } from "@aws-sdk/client-dynamodb";
import { DynamoDBStreamsClient } from "@aws-sdk/client-dynamodb-streams";
import { start } from "partita";
import { records } from "./consumer.js";

async function checkOrder(account, controls) {
  const client = new DynamoDB(account.clientConfig);
  const streams = new DynamoDBStreamsClient(account.clientConfig);
  const TableName = "Counters";
  const { TableDescription } = await client.createTable({
    TableName,
    BillingMode: "PAY_PER_REQUEST",
    AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
    KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
    StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_IMAGE" },
  });
  await waitUntilTableExists({ client, minDelay: 1, maxDelay: 1, maxWaitTime: 300 }, { TableName });

  const written = [];
  for (const control of controls) {
    for (let i = 0; i < 5; i++) {
      const value = String(written.length);
      await client.putItem({ TableName, Item: { id: { S: "visits" }, value: { N: value } } });
      written.push(value);
    }
    assert.ok((await account.controls[control](TableName)) > 0);
  }

  const read = [];
  for await (const record of records(streams, TableDescription.LatestStreamArn)) {
    if (read.push(record.dynamodb.NewImage.value.N) === written.length) break;
  }
  assert.deepEqual(read, written);
}

// One server; each test has its own account, so they use the same table name at once.
describe("changes arrive in order", { concurrency: true, timeout: 600_000 }, () => {
  let partita;
  before(async () => {
    partita = await start({ options: ["--accounts"] });
  });
  after(() => partita?.stop());

  test("across rolled shards", async () => checkOrder(await partita.fork(), ["rollShards", "rollShards"]));

  test("across rolled and split shards", async () =>
    checkOrder(await partita.fork(), ["rollShards", "splitPartitions", "rollShards"]));
});
