"use strict";

const { startRun } = require("./run.js");
const { JEST_RUN, JEST_STOP } = require("./shared.js");

/**
 * @param {unknown} _
 * @param {{ rootDir: string, globals: { partita?: import("./run.js").WorkerSettings } }} project
 */
module.exports = async (_, { rootDir, globals: { partita: settings = {} } }) => {
  const { run, stop } = await startRun(settings, rootDir);
  process.env[JEST_RUN] = JSON.stringify({ settings, run });
  Reflect.set(globalThis, JEST_STOP, stop);
};
