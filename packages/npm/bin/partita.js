#!/usr/bin/env node
"use strict";

const { spawn } = require("node:child_process");
const { findLauncher } = require("../lib/launcher.js");

// Node.js cannot replace its process. If it is killed, the pipe on descriptor 3 ends without a
// line, and a watchdog stops the program.
const WATCHED = '(read -r _ <&3 || kill -TERM $$) </dev/null >/dev/null 2>&1 & exec "$0" "$@" 3<&-';

/** @param {unknown} error */
function fail(error) {
  console.error(`partita: ${error instanceof Error ? error.message : error}`);
  process.exit(1);
}

function run() {
  const child = spawn("/bin/sh", ["-c", WATCHED, findLauncher(), ...process.argv.slice(2)], {
    stdio: ["inherit", "inherit", "inherit", "pipe"],
  });
  const watchdog = /** @type {import("node:net").Socket} */ (child.stdio[3]);
  watchdog.on("error", () => {}); // A signal to the process group may have ended it.
  child.on("error", fail);
  process.on("SIGTERM", () => child.kill("SIGTERM"));
  process.on("SIGINT", () => child.kill("SIGINT"));
  child.on("exit", (status, signal) => {
    watchdog.end("exited\n", () => {
      process.removeAllListeners();
      if (signal) process.kill(process.pid, signal);
      else process.exit(status ?? 1);
    });
  });
}

try {
  run();
} catch (error) {
  fail(error);
}
