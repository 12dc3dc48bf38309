// Application code: its client has default settings and is created when the module loads.
const { DynamoDB } = require("@aws-sdk/client-dynamodb");

const db = new DynamoDB({});

// Keeps a broken fixture from calling AWS.
db.middlewareStack.add(
  (next) => (call) => {
    if (call.request.hostname !== "127.0.0.1") throw new Error(`the client would call ${call.request.hostname}`);
    return next(call);
  },
  { step: "finalizeRequest" },
);

exports.put = (id) => db.putItem({ TableName: "Orders", Item: { id: { S: id } } });
exports.keys = async () => (await db.scan({ TableName: "Orders" })).Items.map((item) => item.id.S).sort();
