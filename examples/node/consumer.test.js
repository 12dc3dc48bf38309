import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { DynamoDB, waitUntilTableExists } from "@aws-sdk/client-dynamodb";
import { DynamoDBStreamsClient } from "@aws-sdk/client-dynamodb-streams";
import { records } from "./consumer.js";

// PARTITA names the program if it is not on the PATH.
async function startPartita(t) {
  const options = ["start", "--in-memory", "--port", "0", "--test-controls"];
  const server = spawn(process.env.PARTITA ?? "partita", options, { stdio: ["ignore", "pipe", "inherit"] });
  t.after(() => server.kill());
  for await (const line of createInterface(server.stdout)) {
    if (line.startsWith("ready ")) return line.slice("ready ".length);
  }
  throw new Error("Partita failed to start");
}

test("changes arrive in order across rolled and split shards", { timeout: 600_000 }, async (t) => {
  const endpoint = await startPartita(t);
  const credentials = { accessKeyId: "partita", secretAccessKey: "partita" };
  const client = new DynamoDB({ endpoint, credentials, region: "us-east-1" });
  const streams = new DynamoDBStreamsClient({ endpoint, credentials, region: "us-east-1" });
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
  for (const control of ["roll-shards", "split-partitions", "roll-shards"]) {
    for (let i = 0; i < 5; i++) {
      const value = String(written.length);
      await client.putItem({ TableName, Item: { id: { S: "visits" }, value: { N: value } } });
      written.push(value);
    }
    const response = await fetch(`${endpoint}/_partita/test-controls/${control}?table=${TableName}`, {
      method: "POST",
      headers: { "X-Partita-Admin": "true" },
    });
    assert.ok(response.ok, await response.text());
  }

  const read = [];
  for await (const record of records(streams, TableDescription.LatestStreamArn)) {
    if (read.push(record.dynamodb.NewImage.value.N) === written.length) break;
  }
  assert.deepEqual(read, written);
});
