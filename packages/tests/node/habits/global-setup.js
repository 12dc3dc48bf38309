// Its client has no settings, and the machine has no key and no region.
const { DynamoDB } = require("@aws-sdk/client-dynamodb");
const { itemOf, schemaOf } = require("./tables.js");

module.exports = async () => {
  const db = new DynamoDB({ endpoint: process.env.DECOY });
  await db.createTable(schemaOf("Global"));
  await db.putItem(itemOf("global"));
};
