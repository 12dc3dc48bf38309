exports.handler = async (event) => {
  for (const record of event.Records) {
    console.log(process.env.AUDIT_TABLE, record.dynamodb.Keys.id.S);
  }
};
