// What a project has in code: a client for DynamoDB Local with a dummy key, and its schema.
const { DynamoDB } = require("@aws-sdk/client-dynamodb");

const credentials = { accessKeyId: "local", secretAccessKey: "local" };
const db = new DynamoDB({ endpoint: process.env.DECOY, region: "local-env", credentials });

const schemaOf = (TableName) => ({
  TableName,
  BillingMode: "PAY_PER_REQUEST",
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
});
const itemOf = (id, TableName = "Global") => ({ TableName, Item: { id: { S: id } } });

module.exports = {
  credentials,
  db,
  itemOf,
  schemaOf,
  create: (table) => db.createTable(schemaOf(table)),
  put: (id, table) => db.putItem(itemOf(id, table)),
  keys: async (TableName = "Global") => (await db.scan({ TableName })).Items.map(({ id }) => id.S).sort().join(),
  tables: async () => (await db.listTables({})).TableNames.join(),
};
