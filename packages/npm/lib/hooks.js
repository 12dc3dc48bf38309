"use strict";

const { Partita } = require("./index.js");

/** Longer than the server's own limits, whose errors say more. */
const HOOK_MILLIS_MAX = 1_500_000;

/** @typedef {(action: () => Promise<void>, timeout: number) => void} Hook */

/**
 * @param {{ beforeEach: Hook, afterEach: Hook, afterAll: Hook }} hooks
 * @param {import("./index.js").Settings} [settings]
 */
function register({ beforeEach, afterEach, afterAll }, settings) {
  const partita = new Partita(settings);
  let running = 0;
  beforeEach(async () => {
    if (++running > 1) {
      throw new Error("tests that share usePartita() cannot run concurrently; call start() in each");
    }
    await partita.restart();
  }, HOOK_MILLIS_MAX);
  // It also runs for a test whose earlier beforeEach hook failed.
  afterEach(async () => void (running = Math.max(0, running - 1)), HOOK_MILLIS_MAX);
  afterAll(() => partita.stop(), HOOK_MILLIS_MAX);
  return partita;
}

module.exports = { register };
