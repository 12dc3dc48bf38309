// The Vitest plugin and the Jest preset, in a shell that points at a decoy which stands for AWS.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const fs = require("node:fs");
const http = require("node:http");
const net = require("node:net");
const os = require("node:os");
const path = require("node:path");
const { after, before, test } = require("node:test");
const { start } = require("partita");
const { call, init } = require("./orders.js");
const { commandOf, directoryOf, node } = require("./tools.js");

const home = fs.mkdtempSync(path.join(os.homedir(), "worker-"));
let calls = 0;
const decoy = http.createServer((_, response) => {
  calls++;
  response.end('{"Items": []}');
});
let profile, shell;

before(async () => {
  await once(decoy.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${decoy.address().port}`;
  const keys = "aws_access_key_id = shell\naws_secret_access_key = shell\n";
  fs.mkdirSync(path.join(home, ".aws"));
  fs.writeFileSync(path.join(home, ".aws/config"), `[profile work]\nregion = eu-west-1\nendpoint_url = ${url}\n${keys}`);
  fs.appendFileSync(path.join(home, ".aws/config"), "[default]\nignore_configured_endpoint_urls = true\n");
  profile = { HOME: home, AWS_PROFILE: "work", AWS_EC2_METADATA_SERVICE_ENDPOINT: url };
  shell = {
    ...profile,
    AWS_ENDPOINT_URL: url,
    AWS_ENDPOINT_URL_DYNAMODB: url,
    AWS_ACCESS_KEY_ID: "123456789012",
    AWS_SECRET_ACCESS_KEY: "shell",
    AWS_SESSION_TOKEN: "shell",
    AWS_DEFAULTS_MODE: "auto",
    AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: "true",
    AWS_USE_FIPS_ENDPOINT: "true",
    AWS_USE_DUALSTACK_ENDPOINT: "true",
  };
});

after(() => {
  decoy.close();
  fs.rmSync(home, { recursive: true });
});

test("without the fixtures, the application calls the decoy", async () => {
  await node(["-e", "require('./app.js').keys()"], "worker", profile);
  assert.equal(calls, 1);
});

const vitest = [commandOf("vitest"), "run"];
const baseline = (name) => ["--baseline", `../../advice-${name}.json`];
const globals = (advise, redirect) => `--globals=${JSON.stringify({ partita: { init: "../../tables", advise, redirect } })}`;
for (const [name, words, advise = false] of [
  ["Vitest", [...vitest, "--minWorkers=2", "--maxWorkers=2"], baseline("accepted")],
  ["Vitest in a thread that keeps its modules", [...vitest, "--pool=threads", "--no-isolate", "--no-file-parallelism"]],
  ["Jest", [commandOf("jest"), "--maxWorkers=2", `--cacheDirectory=${home}/jest`, globals(true)], true],
]) {
  test(`${name} gives it the worker's account`, async () => {
    calls = 0;
    const output = await node(words, "worker", { ...shell, NO_COLOR: "1", ADVISE: JSON.stringify(advise) });
    assert.match(output, /6 passed/);
    // Each of the six tests sends two.
    assert.equal(/^ +12 .* PutItem Orders/m.test(output), advise !== false, output);
    assert.equal(calls, 0);
  });
}

for (const [name, words] of [
  ["Vitest", [...vitest, "first"]],
  ["Jest", [commandOf("jest"), "first", "--forceExit", `--cacheDirectory=${home}/jest`, globals(baseline("cheaper"))]],
]) {
  test(`${name} fails a run that costs more than its baseline`, async () => {
    const run = node(words, "worker", { NO_COLOR: "1", ADVISE: JSON.stringify(baseline("cheaper")) });
    await assert.rejects(run, ({ message }) => {
      assert.match(message, /Tests:? +2 passed/);
      assert.match(message, /Scan Orders: 2.0 units a request, was 0.1/);
      return true;
    });
  });
}

for (const [name, words] of [
  ["Vitest", [...vitest, "first"]],
  ["Jest", [commandOf("jest"), "first", `--cacheDirectory=${home}/jest`, globals(false, false)]],
]) {
  test(`${name} without redirection fails a test that uses another key`, async () => {
    const run = node(words, "worker", { NO_COLOR: "1", STRAY_KEY: "testing" });
    await assert.rejects(run, ({ message }) => {
      assert.match(message, /PutItem on Orders without the worker's access key/);
      assert.match(message, /1 failed(,| \|) 2 passed/);
      return true;
    });
  });
}

test("the worker of a killed Vitest exits", { timeout: 300_000 }, async (t) => {
  let closed;
  const watcher = net.createServer((socket) => {
    closed = new Promise((resolve) => socket.on("error", resolve).on("close", resolve).resume());
    t.after(() => socket.destroy());
  });
  t.after(() => watcher.close());
  await once(watcher.listen(0, "127.0.0.1"), "listening");
  const connected = once(watcher, "connection");
  await assert.rejects(node(vitest, "worker", { WATCHER_PORT: String(watcher.address().port) }));
  await connected;
  await closed;
});

test("the accounts of exited workers make room for new ones", async (t) => {
  const partita = await start({ init, options: ["--accounts", "--memory=256M"] });
  t.after(() => partita.stop());
  const run = { endpoint: partita.endpoint, region: "us-east-1", account: "000000000000", variables: {} };
  const worker = JSON.stringify(path.join(directoryOf("partita"), "lib/worker.js"));
  const enter = () => node(["-e", `require(${worker}).enter(${JSON.stringify(run)})`], "worker");
  await enter();
  await assert.rejects(async () => {
    for (;;) await partita.fork();
  }, /limit of 64 accounts/);
  await enter();
  await assert.rejects(partita.fork(), /limit of 64 accounts/);
});

test("a template gives the worker its tables and variables", async (t) => {
  const lib = path.join(directoryOf("partita"), "lib");
  const { startRun } = require(path.join(lib, "run.js"));
  await assert.rejects(startRun({ triggers: true }, __dirname), /triggers needs a template/);
  await assert.rejects(startRun({ advise: "advice.json" }, __dirname), /advise must be a boolean or an array/);
  await assert.rejects(startRun({ templates: "a" }, __dirname), /unknown setting templates/);
  const options = ["--table-name", "Orders=named", "--parameter=Stage=test", "--region", "eu-west-1"];
  const { run, stop } = await startRun({ template: "../template.yaml", options }, __dirname);
  t.after(stop);
  const account = await require(path.join(lib, "worker.js")).enter(run);
  const { TABLE_ARN, STAGE, DISPUTED, AWS_REGION, AWS_ENDPOINT_URL_DYNAMODB } = process.env;
  assert.deepEqual([STAGE, DISPUTED, AWS_REGION, AWS_ENDPOINT_URL_DYNAMODB], ["test", undefined, "eu-west-1", run.endpoint]);
  assert.equal(process.env.DATABASE_URL, run.endpoint);
  assert.equal((await call(account, "DescribeTable", { TableName: "named" })).Table.TableArn, TABLE_ARN);
});
