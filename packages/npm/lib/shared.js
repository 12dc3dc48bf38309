"use strict";

/** The variable in which workers inherit the endpoint of `shareServer()`. */
const SHARED_ENDPOINT = "SHARED_PARTITA_ENDPOINT";

/** @param {{ init?: string, options?: string[] }} [settings] */
function withAccounts({ options = [], ...others } = {}) {
  // The constructor of Partita rejects anything but an array.
  return { ...others, options: Array.isArray(options) ? [...options, "--accounts"] : options };
}

module.exports = { SHARED_ENDPOINT, withAccounts };
