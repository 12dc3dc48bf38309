import assert from "node:assert/strict";
import { test } from "node:test";
import { DynamoDB, waitUntilTableExists } from "@aws-sdk/client-dynamodb";
import { DynamoDBStreamsClient } from "@aws-sdk/client-dynamodb-streams";
import { start } from "partita";
import { records } from "./consumer.js";

test("changes arrive in order across rolled and split shards", { timeout: 600_000 }, async (t) => {
  const partita = await start();
  t.after(() => partita.stop());
  const client = new DynamoDB(partita.clientConfig);
  const streams = new DynamoDBStreamsClient(partita.clientConfig);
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
  for (const control of ["rollShards", "splitPartitions", "rollShards"]) {
    for (let i = 0; i < 5; i++) {
      const value = String(written.length);
      await client.putItem({ TableName, Item: { id: { S: "visits" }, value: { N: value } } });
      written.push(value);
    }
    assert.ok((await partita.controls[control](TableName)) > 0);
  }

  const read = [];
  for await (const record of records(streams, TableDescription.LatestStreamArn)) {
    if (read.push(record.dynamodb.NewImage.value.N) === written.length) break;
  }
  assert.deepEqual(read, written);
});
