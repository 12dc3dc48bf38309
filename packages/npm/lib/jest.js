"use strict";

const { afterAll, beforeEach } = require("@jest/globals");
const { register } = require("./hooks.js");

/**
 * Gives each test of this file or `describe` block a new database.
 * @param {import("./index.js").Settings} [settings]
 */
function usePartita(settings) {
  return register({ afterAll, beforeEach }, settings);
}

module.exports = { usePartita };
