// The table of ../tables, without an SDK.
const path = require("node:path");
const { setTimeout } = require("node:timers/promises");

const init = path.join(__dirname, "..", "tables");

async function call({ endpoint, clientConfig }, operation, members) {
  const Authorization = `Credential=${clientConfig.credentials.accessKeyId}/20260101/us-east-1/dynamodb/aws4_request`;
  const response = await fetch(endpoint, {
    method: "POST",
    headers: { "X-Amz-Target": `DynamoDB_20120810.${operation}`, "Content-Type": "application/x-amz-json-1.0", Authorization },
    body: JSON.stringify(members),
  });
  const body = await response.json();
  if (!response.ok) throw new Error(JSON.stringify(body));
  return body;
}

const put = (partita, id, more) => call(partita, "PutItem", { TableName: "Orders", Item: { id: { S: id }, ...more } });

async function keys(partita, members) {
  const { Items } = await call(partita, "Scan", { TableName: "Orders", ...members });
  return Items.map((item) => item.id.S).sort();
}

async function until(condition) {
  const deadline = Date.now() + 300_000;
  while (!(await condition())) {
    if (Date.now() > deadline) throw new Error(`timed out: ${condition}`);
    await setTimeout(20);
  }
}

module.exports = { init, call, put, keys, until };
