const { DynamoDB } = require("@aws-sdk/client-dynamodb");

// The region and key of the preset.
const db = new DynamoDB({
  endpoint: `http://localhost:${process.env.PORT}`,
  region: "local-env",
  credentials: { accessKeyId: "fakeMyKeyId", secretAccessKey: "fakeSecretAccessKey" },
});

test("the preset has created the table", async () => {
  const { Table } = await db.describeTable({ TableName: "Orders" });
  expect(Table.TableArn).toBe("arn:aws:dynamodb:ddblocal:000000000000:table/Orders");
  await db.putItem({ TableName: "Orders", Item: { id: { S: "a" } } });
  expect((await db.scan({ TableName: "Orders" })).Count).toBe(1);
}, 300_000);
