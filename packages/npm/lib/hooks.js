"use strict";

const { Partita } = require("./index.js");

/** Longer than the server's own limits, whose errors say more. */
const HOOK_MILLIS_MAX = 1_500_000;

/** @typedef {(action: () => Promise<void>, timeout: number) => void} Hook */

/**
 * @param {{ beforeEach: Hook, afterAll: Hook }} hooks
 * @param {import("./index.js").Settings} [settings]
 */
function register({ beforeEach, afterAll }, settings) {
  const partita = new Partita(settings);
  beforeEach(() => partita.restart(), HOOK_MILLIS_MAX);
  afterAll(() => partita.stop(), HOOK_MILLIS_MAX);
  return partita;
}

module.exports = { register };
