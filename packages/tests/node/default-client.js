// A request for AWS that cannot leave this process: its resolver fails.
const https = require("node:https");

const lookup = (_host, _options, done) => process.nextTick(done, new Error("reached the resolver"));

/** Resolves to the error's message. With `proxy`, the agent connects to that host instead. */
function callAws(proxy) {
  const agent = new https.Agent({ lookup, ...(proxy && { host: proxy }) });
  const headers = { "X-Amz-Target": "DynamoDB_20120810.ListTables" };
  return new Promise((_, reject) => {
    https.request({ host: "dynamodb.eu-west-1.amazonaws.com", method: "POST", headers, agent }).on("error", reject).end();
  }).catch((error) => error.message);
}

/** Registers the tests of the fixtures in `partita`. */
function testRefusal({ describe, expect, test }, partita) {
  for (const fixture of ["useAccount", "usePartita"]) {
    describe(fixture, () => {
      partita[fixture]();
      test("refuses AWS", async () => {
        expect(await callAws()).toMatch(/Partita refused .* worker mode/);
        expect(await callAws("proxy.invalid")).toMatch(/Partita refused .* worker mode/);
      }, 300_000);
    });
    describe(`after ${fixture}`, () => {
      test("nothing is refused", async () => expect(await callAws()).toBe("reached the resolver"));
    });
  }
}

module.exports = { testRefusal };
