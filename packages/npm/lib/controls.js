"use strict";

const { request } = require("./admin.js");

/** @typedef {number | `${number}${"ms" | "s" | "m" | "h" | "d"}`} Time Milliseconds, or such as "25h". */

/** @param {Time | "hold" | "off"} time */
const text = (time) => (typeof time === "number" ? `${time}ms` : time);

/**
 * Forces effects that are rare on AWS. Each method resolves when the control is in effect, and
 * rejects with the server's message if it is refused.
 */
class TestControls {
  /** @param {() => string} endpoint @param {string} [account] */
  constructor(endpoint, account) {
    /** @private */
    this.query = account ? `?account=${account}` : "";
    /** @private */
    this.endpoint = endpoint;
  }

  /**
   * Fails the next requests to a table. Each retry of an SDK counts.
   * @param {string} table
   * @param {"throttle" | "conflict" | "error-before" | "error-after"} error
   * @param {{ count?: number, operation?: string }} [options]
   */
  async fail(table, error, { count, operation } = {}) {
    await this.send("fail", { TableName: table, Error: error, Count: count, Operation: operation });
  }

  /**
   * Delays the updates of a table's global indexes.
   * @param {string} table
   * @param {Time | "hold" | "off"} delay
   */
  async delayIndexes(table, delay) {
    await this.send("delay-indexes", { TableName: table, Delay: text(delay) });
  }

  /**
   * Makes eventually consistent reads return an earlier state.
   * @param {Time | "hold" | "off"} lag
   */
  async staleReads(lag) {
    await this.send("stale-reads", { Lag: text(lag) });
  }

  /**
   * Sets whether a table is throttled beyond its throughput.
   * @param {string} table
   * @param {"enforced" | "observed" | "usual"} limits
   */
  async capacity(table, limits) {
    await this.send("capacity", { TableName: table, Limits: limits });
  }

  /**
   * Pauses transactions on a table after they have locked their items.
   * @param {string} table
   */
  async holdTransactions(table) {
    await this.send("hold-transactions", { TableName: table });
  }

  /** Returns the number of transactions that are paused now. */
  async heldTransactions() {
    return Number((await this.request("")).HeldTransactions);
  }

  /** @param {string} table */
  async releaseTransactions(table) {
    await this.send("release-transactions", { TableName: table });
  }

  /**
   * Advances the clock of time to live, stream retention and capacity.
   * @param {Time} by
   */
  async shiftClock(by) {
    await this.send("shift-clock", { By: text(by) });
  }

  /**
   * Deletes a table's expired items and returns their number.
   * @param {string} table
   */
  async expireNow(table) {
    return Number((await this.send("expire-now", { TableName: table })).DeletedItems);
  }

  /**
   * Closes the open shards of a table's stream and returns their number.
   * @param {string} table
   */
  async rollShards(table) {
    return Number((await this.send("roll-shards", { TableName: table })).RolledShards);
  }

  /**
   * Splits each partition of a table and returns how many were split.
   * @param {string} table
   */
  async splitPartitions(table) {
    return Number((await this.send("split-partitions", { TableName: table })).SplitPartitions);
  }

  /**
   * Sets the behaviours of `--like-aws`, such as "indexes,batches".
   * @param {string} behaviours
   */
  async likeAws(behaviours) {
    await this.send("like-aws", { Habits: behaviours });
  }

  /** Ends all controls. */
  async reset() {
    await this.send("reset");
  }

  /**
   * Sets any control by its name in the admin API, and returns the response.
   * @param {string} name
   * @param {Record<string, string | number | boolean | undefined>} [parameters]
   */
  send(name, parameters = {}) {
    return this.request(`/${encodeURIComponent(name)}`, parameters);
  }

  /**
   * @private
   * @param {string} path
   * @param {object} [parameters]
   */
  async request(path, parameters) {
    return request(this.endpoint(), `test-controls${path}${this.query}`, parameters, "the test control");
  }
}

module.exports = { TestControls };
