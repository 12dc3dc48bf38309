"use strict";

const { afterAll, afterEach, beforeAll, beforeEach } = require("@jest/globals");
const { register, registerAccounts } = require("./hooks.js");

/**
 * Gives each test of this file or `describe` block a new database.
 * @param {import("./index.js").Settings} [settings]
 */
function usePartita(settings) {
  return register({ afterAll, beforeAll, beforeEach }, settings);
}

/**
 * Gives each test of this file or `describe` block a new account, which the returned function finds.
 * Without `settings`, the accounts are in the server of `shareServer()`, if there is one.
 * @param {import("./index.js").Settings} [settings]
 * @returns {() => import("./account.js").Account}
 */
function useAccount(settings) {
  /** @type {import("./hooks.js").TestHook} */
  const aroundEach = (setUp, timeout) => {
    /** @type {(() => Promise<void>)[]} */
    const teardowns = [];
    beforeEach(async () => void teardowns.push(await setUp("only")), timeout);
    afterEach(async () => teardowns.pop()?.(), timeout);
  };
  const find = registerAccounts({ beforeAll, aroundEach, afterAll }, settings);
  return () => find(undefined);
}

module.exports = { useAccount, usePartita };
