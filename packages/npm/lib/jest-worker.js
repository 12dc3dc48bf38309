"use strict";

const { JEST_RUN } = require("./shared.js");
const { enter } = require("./worker.js");

const shared = process.env[JEST_RUN];
if (!shared) throw new Error('your globalSetup must call that of the preset, require("partita/jest-preset").globalSetup');
const { settings, hooks, run } = JSON.parse(shared);
const { partita = {}, partitaHooks = [] } = /** @type {Record<string, unknown>} */ (globalThis);
// Jest runs a global set-up once, even if several projects name it.
if (JSON.stringify([partita, partitaHooks]) !== JSON.stringify([settings, hooks])) {
  throw new Error("all projects of a Jest run must have the same globals.partita, preset and global set-up");
}

// Before version 28, Jest does not call a set-up file's function.
const entered = enter(run);
module.exports = async () => void (await entered);
