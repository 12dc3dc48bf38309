"use strict";

const { spawn } = require("node:child_process");

// Node.js cannot replace its process. If it is killed, the pipe on descriptor 3 ends without a
// line, and a watchdog stops the program.
const WATCHED = '(read -r _ <&3 || kill -TERM $$) </dev/null >/dev/null 2>&1 & exec "$0" "$@" 3<&-';

/**
 * Runs a program with this process's streams and signals, and then exits as it did.
 * @param {string[]} command
 * @param {() => Promise<void>} [cleanUp] runs after the program
 */
async function runInForeground(command, cleanUp) {
  const child = spawn("/bin/sh", ["-c", WATCHED, ...command], {
    stdio: ["inherit", "inherit", "inherit", "pipe"],
  });
  const watchdog = /** @type {import("node:net").Socket} */ (child.stdio[3]);
  watchdog.on("error", () => {}); // A signal to the process group may have ended it.
  process.on("SIGTERM", () => child.kill("SIGTERM"));
  process.on("SIGINT", () => child.kill("SIGINT"));
  /** @type {[number | null, NodeJS.Signals | null]} */
  const [status, signal] = await new Promise((resolve, reject) => {
    child.on("error", reject).on("exit", (...how) => resolve(how));
  });
  await new Promise((resolve) => watchdog.end("exited\n", () => resolve(undefined)));
  await cleanUp?.();
  process.removeAllListeners();
  if (signal) process.kill(process.pid, signal);
  else process.exit(status ?? 1);
}

/** Ends a command with one line. @param {unknown} error */
function fail(error) {
  console.error(`partita: ${error instanceof Error ? error.message : error}`);
  process.exit(1);
}

module.exports = { fail, runInForeground };
