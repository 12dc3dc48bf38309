// Tests that build on each other, and that are skipped unless something listens at the emulator's port.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const { connect } = require("node:net");
const { create, keys, put } = require("./tables.js");

module.exports = ({ test }, name) => {
  test("finds the emulator", async () => {
    const { hostname, port } = new URL(process.env.DECOY);
    const socket = connect(port, hostname);
    await once(socket, "connect");
    socket.end("POST / HTTP/1.1\r\nHost: localhost\r\nX-Amz-Target: DynamoDB_20120810.ListTables\r\n"
      .concat("Content-Type: application/x-amz-json-1.0\r\nContent-Length: 2\r\nConnection: close\r\n\r\n{}"));
    let response = "";
    for await (const chunk of socket) response += chunk;
    assert.match(response, /"Global"/);
    assert.equal((await fetch(process.env.DECOY, { method: "POST" })).ok, false);
  });
  test("creates", () => create(process.env.SHARED ? name : "Story"));
  test("writes", () => put(name));
  test("reads", async () => assert.match(await keys(), new RegExp(name)));
};
