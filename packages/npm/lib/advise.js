"use strict";

const { spawnSync } = require("node:child_process");
const os = require("node:os");
const { findLauncher } = require("./launcher.js");

const STDERR = 2;

/**
 * Prints the advisor's report, and fails this process at its exit if the command fails. It blocks,
 * because Vitest abandons a teardown after ten seconds and a report can take longer.
 * @param {string} endpoint
 * @param {string[]} words more options of `partita advise`
 * @param {string} root the base of relative paths
 */
function adviseOn(endpoint, words, root) {
  // Without a key, the default account's tables stand in for those of dropped accounts.
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("AWS_"))),
    AWS_CONFIG_FILE: os.devNull,
    AWS_SHARED_CREDENTIALS_FILE: os.devNull,
    AWS_EC2_METADATA_DISABLED: "true",
  };
  // Standard output may belong to a JSON reporter.
  const { status, signal, error } = spawnSync(findLauncher(), ["advise", "--suite", "--endpoint", endpoint, ...words], {
    cwd: root,
    env,
    stdio: ["ignore", STDERR, STDERR],
  });
  if (status === 0) return;
  console.error(`partita: the run fails, because partita advise ended with ${error?.message ?? signal ?? `exit code ${status}`}`);
  // Jest's --forceExit would overwrite an exit code that is set now.
  process.once("exit", () => (process.exitCode ||= 1));
}

module.exports = { adviseOn };
