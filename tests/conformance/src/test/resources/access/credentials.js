// The AWS SDK for JavaScript with wrong, expired, rotated and temporary credentials.
// The environment has the endpoint, a role, and the disabled and the new key of a user.
const assert = require("node:assert/strict");
const { DynamoDBClient, ListTablesCommand } = require("@aws-sdk/client-dynamodb");
const { fromTemporaryCredentials } = require("@aws-sdk/credential-providers");

const endpoint = process.env.AWS_ENDPOINT_URL;
const region = "us-east-1";
const [disabled, rotated] = JSON.parse(process.env.KEYS).map((key) => ({
  accessKeyId: key.AccessKeyId,
  secretAccessKey: key.SecretAccessKey,
}));

async function outcome(credentials, settings = {}) {
  const client = new DynamoDBClient({ endpoint, region, credentials, maxAttempts: 1, ...settings });
  try {
    await client.send(new ListTablesCommand({}));
    return "ok";
  } catch (error) {
    return `${error.name}: ${error.message}`;
  } finally {
    client.destroy();
  }
}

async function main() {
  assert.match(await outcome(disabled), /^UnrecognizedClientException/);
  assert.match(await outcome(rotated), /^AccessDeniedException: User: \S+user\/app /);
  assert.match(await outcome({ ...rotated, secretAccessKey: "x" }), /^InvalidSignatureException/);

  const session = await fromTemporaryCredentials({
    masterCredentials: rotated,
    params: { RoleArn: process.env.ROLE, RoleSessionName: "js" },
    clientConfig: { endpoint, region },
  })();
  assert.equal(await outcome(session), "ok");
  assert.match(await outcome({ ...session, sessionToken: "x" }), /^UnrecognizedClientException/);

  const late = { systemClockOffset: -16 * 60_000 };
  assert.match(await outcome(session, late), /^InvalidSignatureException: Signature expired/);
  // The SDK corrects its clock by the Date header of the error.
  assert.equal(await outcome(session, { ...late, maxAttempts: 2 }), "ok");
}

main().catch((error) => {
  console.error(error);
  process.exitCode = 1;
});
