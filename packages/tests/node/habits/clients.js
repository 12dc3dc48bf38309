// Clients that would miss the worker's account. Each one can reach only the decoy, even without hooks.
const assert = require("node:assert/strict");
const { execFile, execSync } = require("node:child_process");
const { subscribe, unsubscribe } = require("node:diagnostics_channel");
const { once } = require("node:events");
const http = require("node:http");
const http2 = require("node:http2");
const https = require("node:https");
const net = require("node:net");
const { promisify } = require("node:util");
const { DynamoDB } = require("@aws-sdk/client-dynamodb");
const { start, workerAccount } = require("partita");
const { credentials, itemOf, schemaOf } = require("./tables.js");

const { DECOY } = process.env;
const { port } = new URL(DECOY);
const region = "eu-west-1";
const direct = new DynamoDB({});
const toDecoy = () => Object.assign(new https.Agent(), { createConnection: () => net.connect(port, "127.0.0.1") });
const headers = { "X-Amz-Target": "DynamoDB_20120810.PutItem", "Content-Type": "application/x-amz-json-1.0" };
const post = { method: "POST", headers, body: JSON.stringify(itemOf("new")) };
const put = (settings) => new DynamoDB({ region, credentials, ...settings }).putItem(itemOf("new"));
const isStored = async (db) => (await db.getItem({ TableName: "Global", Key: itemOf("new").Item })).Item !== undefined;
const program = `fetch("${DECOY}", ${JSON.stringify(post)}).then(({ ok }) => process.exit(ok ? 0 : 1))`;

const redirected = {
  "an endpoint in the code": () => put({ endpoint: DECOY }),
  "a dummy key": () => put({}),
  "the default account's id as the key": () => put({ credentials: { ...credentials, accessKeyId: "000000000000" } }),
  "a cleared environment and an agent of its own": async () => {
    const { env } = process;
    process.env = { AWS_EC2_METADATA_DISABLED: "true" };
    try {
      await put({ requestHandler: { httpsAgent: toDecoy() } });
    } finally {
      process.env = env;
    }
  },
  "version 2 of the SDK": () => {
    const Old = require("aws-sdk/clients/dynamodb");
    return new Old({ httpOptions: { agent: toDecoy() } }).putItem(itemOf("new")).promise();
  },
  "a client of the suite's own dynalite": async () => {
    const server = require("dynalite")();
    await once(server.listen(0, "127.0.0.1"), "listening");
    await put({ endpoint: `http://127.0.0.1:${server.address().port}` }).finally(() => server.close(() => {}));
  },
  fetch: () => fetch(DECOY, post),
  "fetch with a Request": () => fetch(new Request(DECOY, post)),
  "a child process": () => promisify(execFile)(process.execPath, ["-e", program]),
  "a shell without variables": () => void execSync(`"${process.execPath}"`, { input: program, env: {} }),
  "a child process that reads only the endpoint": () => {
    const other = program.replace(`"${DECOY}"`, "process.env.AWS_ENDPOINT_URL_DYNAMODB");
    execSync(`NODE_OPTIONS= "${process.execPath}"`, { input: other, env: { AWS_ACCESS_KEY_ID: "other" } });
  },
};

module.exports = ({ test }) => {
  for (const [name, send] of Object.entries(redirected)) {
    test(`redirects ${name}`, async () => {
      await send();
      assert.ok(await isStored(direct));
    });
  }

  test("redirects Streams", async () => {
    const streams = { ...headers, "X-Amz-Target": "DynamoDBStreams_20120810.ListStreams" };
    assert.match(await (await fetch(DECOY, { ...post, headers: streams, body: "{}" })).text(), /"Streams"/);
  });

  test("opens no more connections than the SDK would", async () => {
    const db = new DynamoDB({ endpoint: DECOY });
    const sockets = new Set();
    const count = ({ request }) => sockets.add(request.socket);
    subscribe("http.client.response.finish", count);
    await Promise.all(Array.from({ length: 70 }, () => db.listTables({})));
    unsubscribe("http.client.response.finish", count);
    assert.ok(sockets.size > 1 && sockets.size <= 50, `${sockets.size} connections`);
  });

  test("deletes the tables of a dynalite when that closes, and no others", async () => {
    for (const isDeletedBySuite of [false, true, false]) {
      const server = require("dynalite")();
      await once(server.listen(0, "127.0.0.1"), "listening");
      const db = new DynamoDB({ endpoint: `http://localhost:${server.address().port}` });
      try {
        await db.createTable(schemaOf("Fresh"));
        await assert.rejects(db.createTable(schemaOf("Global")), { name: "ResourceInUseException" });
        if (isDeletedBySuite) await db.deleteTable({ TableName: "Fresh" });
      } finally {
        await new Promise((resolve) => server.close(resolve));
      }
      assert.equal((await direct.listTables({})).TableNames.join(), "Global");
    }
  });

  test("refuses what it cannot redirect", async () => {
    const lookup = (_, { all }, done) => done(null, all ? [{ address: "127.0.0.1", family: 4 }] : "127.0.0.1", 4);
    for (const host of ["dynamodb.us-east-1.amazonaws.com", "123456789012.ddb.us-gov-west-1.api.aws"]) {
      const late = https.request({ host, port, lookup, method: "POST" }).setHeader("X-Amz-Target", headers["X-Amz-Target"]);
      await assert.rejects(once(late.end("{}"), "response"), /Partita refused a connection/);
    }
    const session = http2.connect(DECOY, { createConnection: () => new net.Socket() }).on("error", () => {});
    assert.throws(() => session.request({ ":method": "POST", ...headers }), /Partita refused .* HTTP\/2/);
    session.destroy();
  });

  test("leaves other services alone", async () => {
    const Queues = require("aws-sdk/clients/sqs");
    await new Queues({ endpoint: DECOY }).listQueues().promise();
    assert.equal(await (await fetch(DECOY, { method: "POST" })).text(), "{}");
  });

  test("leaves the suite's accounts and servers reachable", async () => {
    const fork = await workerAccount().fork();
    const other = await start({ options: ["--memory=256M"] });
    const fake = http.createServer((_, response) => response.end('{"TableNames": ["fake"]}'));
    try {
      await put(fork.clientConfig);
      assert.ok(await isStored(new DynamoDB(fork.clientConfig)));
      await assert.rejects(put(other.clientConfig), { name: "ResourceNotFoundException" });
      await once(fake.listen(0, "127.0.0.1"), "listening");
      const { TableNames } = await new DynamoDB({ endpoint: `http://localhost:${fake.address().port}` }).listTables({});
      assert.equal(TableNames.join(), "fake");
      assert.ok(!(await isStored(direct)));
    } finally {
      fake.close().closeAllConnections();
      await Promise.all([fork.drop(), other.stop()]);
    }
  });

  test("lets nock respond first, and redirects the rest", async () => {
    const nock = require("nock");
    try {
      nock(DECOY, { allowUnmocked: true }).post("/").reply(200, {});
      await put({ endpoint: DECOY });
      assert.ok(!(await isStored(direct)));
      await put({ endpoint: DECOY });
      assert.ok(await isStored(direct));
    } finally {
      nock.restore();
    }
  });
};
