"use strict";

const http = require("node:http");

const TIMEOUT_MILLIS = 300_000;

/** @typedef {number | `${number}${"ms" | "s" | "m" | "h" | "d"}`} Time Milliseconds, or such as "25h". */

/** @param {Time | "hold" | "off"} time */
const text = (time) => (typeof time === "number" ? `${time}ms` : time);

/**
 * Forces effects that are rare on AWS. Each method resolves when the control is in effect, and
 * rejects with the server's message if it is refused.
 */
class TestControls {
  /** @param {() => string} endpoint */
  constructor(endpoint) {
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
    return Number((await this.request("GET", "", "")).HeldTransactions);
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
    return this.request("POST", `/${encodeURIComponent(name)}`, JSON.stringify(parameters));
  }

  /**
   * @private
   * @param {string} method
   * @param {string} path
   * @param {string} body
   * @returns {Promise<Record<string, unknown>>}
   */
  async request(method, path, body) {
    const url = `${this.endpoint()}/_partita/test-controls${path}`;
    const headers = { "Content-Type": "application/json" };
    /** @type {http.IncomingMessage} */
    const response = await new Promise((resolve, reject) => {
      // A pooled connection would be stale after a restart.
      const request = http.request(url, { method, headers, agent: false, timeout: TIMEOUT_MILLIS }, resolve);
      request.on("timeout", () => request.destroy(new Error(`no response from ${url}`)));
      request.on("error", reject).end(body);
    });
    let content = "";
    for await (const chunk of response.setEncoding("utf8")) content += chunk;
    if (response.statusCode !== 200) throw new Error(`Partita refused the test control: ${content}`);
    return JSON.parse(content);
  }
}

module.exports = { TestControls };
