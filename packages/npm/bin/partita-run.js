#!/usr/bin/env node
"use strict";

// The worker mode for any test runner: one server and one account for a command and its children.

const { Child } = require("../lib/child.js");
const { redirectClients } = require("../lib/environment.js");
const { fail, runInForeground } = require("../lib/foreground.js");
const { findLauncher } = require("../lib/launcher.js");
const { redirectTo } = require("../lib/redirect.js");
const { isPort, valuesOf } = require("../lib/run.js");

const USAGE = "usage: partita-run [--redirect PORT]... [OPTION of partita start]... -- COMMAND...";

/** @param {string[]} words */
function parse(words) {
  const end = words.indexOf("--");
  if (end < 0 || end === words.length - 1) throw new Error(USAGE);
  const given = words.slice(0, end);
  const ports = valuesOf(given, "--redirect").map(Number);
  if (!ports.every(isPort) || given.at(-1) === "--redirect") throw new Error("--redirect needs a port");
  const options = given.filter((word, at) => word.split("=")[0] !== "--redirect" && given[at - 1] !== "--redirect");
  return { ports, options, command: words.slice(end + 1) };
}

async function run() {
  const { ports, options, command } = parse(process.argv.slice(2));
  const [region = "us-east-1"] = valuesOf(options, "--region");
  const [id = "000000000000"] = valuesOf(options, "--account-id");
  const defaults = ["--in-memory", "--test-controls", "--accounts", "--port=0"].filter(
    (flag) => !options.some((word) => word.split("=")[0] === flag.split("=")[0]),
  );
  const server = new Child(findLauncher());
  const endpoint = await server.serve([...defaults, ...options]);
  // The default account, so that programs without the hook find the same data with any key.
  redirectClients({ endpoint, id }, region);
  redirectTo({ endpoint, id, account: id, region, ports, wrapsNode: true });
  await runInForeground(command, () => server.stop());
}

run().catch(fail);
