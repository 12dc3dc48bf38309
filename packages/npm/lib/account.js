"use strict";

const { request } = require("./admin.js");
const { TestControls } = require("./controls.js");
const { Requests } = require("./requests.js");

/** @param {string} endpoint @param {string} accessKeyId */
function clientConfig(endpoint, accessKeyId) {
  return { endpoint, region: "us-east-1", credentials: { accessKeyId, secretAccessKey: "partita" } };
}

/** An isolated database in a server with `--accounts`. Its `id` is also its access key. */
class Account {
  /** @param {string} endpoint @param {string} id */
  constructor(endpoint, id) {
    /** @readonly */
    this.endpoint = endpoint;
    /** @readonly */
    this.id = id;
    /** @readonly */
    this.controls = new TestControls(() => endpoint, id);
    /** @readonly */
    this.requests = new Requests(() => endpoint, id);
  }

  /** The argument for the constructor of an AWS SDK client. */
  get clientConfig() {
    return clientConfig(this.endpoint, this.id);
  }

  /** Creates an account with this one's current tables. */
  fork() {
    return fork(this.endpoint, this.id);
  }

  /** Restores the state at the fork. */
  async reset() {
    await request(this.endpoint, "accounts/reset", { Account: this.id }, "to reset the account");
  }

  async drop() {
    await request(this.endpoint, "accounts/drop", { Account: this.id }, "to drop the account");
  }
}

/**
 * @param {string} endpoint
 * @param {string} [source] by default, the default account
 * @returns {Promise<Account>}
 */
async function fork(endpoint, source) {
  const forked = await request(endpoint, "accounts/fork", { From: source }, "to fork an account");
  return new Account(endpoint, String(forked.Account));
}

module.exports = { Account, clientConfig, fork };
