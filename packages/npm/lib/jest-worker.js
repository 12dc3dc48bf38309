"use strict";

const { JEST_RUN } = require("./shared.js");
const { enter } = require("./worker.js");

module.exports = async () => {
  const shared = process.env[JEST_RUN];
  if (!shared) throw new Error('your globalSetup must call that of the preset, require("partita/jest-preset").globalSetup');
  const { settings, run } = JSON.parse(shared);
  // Jest runs a global set-up once, even if several projects name it.
  if (JSON.stringify(Reflect.get(globalThis, "partita") ?? {}) !== JSON.stringify(settings)) {
    throw new Error("all projects of a Jest run must have the same globals.partita");
  }
  await enter(run);
};
