// The worker mode in projects that were not written for it. A decoy stands for AWS and DynamoDB Local.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const http = require("node:http");
const os = require("node:os");
const path = require("node:path");
const { after, before, test } = require("node:test");
const { withPartita } = require("partita/jest-config");
const { commandOf, directoryOf, node } = require("./tools.js");

let received = [];
const decoy = http.createServer((request, response) => {
  received.push(request.headers["x-amz-target"] ?? "other");
  response.end("{}");
});
before(() => once(decoy.listen(0, "127.0.0.1"), "listening"));
after(() => decoy.close());

const vitest = [commandOf("vitest"), "run", "--no-file-parallelism"];
const jest = [commandOf("jest"), "--runInBand", `--cacheDirectory=${os.homedir()}/jest`];

function run(words, settings, variables) {
  received = [];
  const DECOY = `http://127.0.0.1:${decoy.address().port}`;
  return node(words, "habits", { NO_COLOR: "1", DECOY, SETTINGS: JSON.stringify(settings), ...variables });
}

for (const [name, words, count] of [
  ["Vitest", vitest, 31],
  ["Jest beside another preset", jest, 30],
]) {
  test(`${name} redirects every client, and keeps what set-ups write`, async () => {
    const output = await run([...words, "clients", "scopes"], {});
    assert.match(output, new RegExp(`Tests:? +${count} passed`));
    assert.match(output, /teardown found global\./);
    assert.deepEqual(received, ["AmazonSQS.ListQueues", "other"]);
  });
}

test("the tests of a file can build on each other, with the tables of @shelf/jest-dynamodb", async () => {
  assert.ok(require(require.resolve("dynamodb-local", { paths: [directoryOf("@shelf/jest-dynamodb")] })).isReplaced);
  const settings = { reset: "file", redirect: [decoy.address().port] };
  assert.match(await run([...jest, "story"], settings, { SHELF: "yes" }), /Tests: +8 passed/);
  assert.deepEqual(received, []);
});

test("without resets, all files, projects and the global set-up share an account", async () => {
  const settings = { reset: false, redirect: [decoy.address().port] };
  const output = await run([...vitest, "--pool=threads", "story"], settings, { SHARED: "yes", PROJECTS: "yes" });
  assert.match(output, /Tests +8 passed/);
  assert.match(output, /teardown found global,one,two\./);
  assert.deepEqual(received, []);
});

test("wrong settings are refused", async () => {
  const { startRun } = require(path.join(directoryOf("partita"), "lib/run.js"));
  await assert.rejects(startRun({ reset: true }, "."), /reset must be/);
  await assert.rejects(startRun({ redirect: ["8000"] }, "."), /redirect must be/);
  await assert.rejects(startRun({ reset: false, template: "a", triggers: true }, "."), /an account for each worker/);
  assert.throws(() => withPartita({ projects: ["packages/*"] }), /that project's configuration/);
  assert.throws(() => withPartita({ preset: "partita" }), /remove that/);
});
