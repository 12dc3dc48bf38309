"use strict";

const { request } = require("./admin.js");

/**
 * @typedef {object} Request A request that the server has received.
 * @property {string} operation
 * @property {string} table
 * @property {string} index empty for the table itself
 * @property {string} expressions
 * @property {boolean} isScan
 * @property {number} itemsRead
 * @property {number} itemsReturned
 * @property {number} readUnits
 * @property {number} writeUnits
 * @property {string | undefined} error
 */

/** @param {Record<string, unknown>} sent @returns {Request} */
const read = (sent) => ({
  operation: String(sent.Operation),
  table: String(sent.TableName),
  index: String(sent.IndexName),
  expressions: String(sent.Expressions),
  isScan: Boolean(sent.Scan),
  itemsRead: Number(sent.ItemsRead),
  itemsReturned: Number(sent.ItemsReturned),
  readUnits: Number(sent.ReadUnits),
  writeUnits: Number(sent.WriteUnits),
  error: typeof sent.Error === "string" ? sent.Error : undefined,
});

/** The requests since the start or `clear()`. Needs the option `--inspect`. */
class Requests {
  /** @param {() => string} endpoint @param {string} [account] */
  constructor(endpoint, account) {
    /** @private */
    this.query = account ? `?account=${account}&` : "?";
    /** @private */
    this.endpoint = endpoint;
  }

  /** The oldest first. Rejects if the server could not keep them all. */
  async all() {
    /** @type {Request[]} */
    const found = [];
    /** @type {Record<string, unknown>} */
    let page = { Next: "start", More: true };
    while (page.More) {
      const path = `requests${this.query}Limit=1000&After=${encodeURIComponent(String(page.Next))}`;
      page = await request(this.endpoint(), path, undefined, "to list the requests");
      if (page.Dropped) {
        throw new Error(`Partita has dropped ${Number(page.Dropped)} requests; call clear() after the set-up`);
      }
      found.push(.../** @type {Record<string, unknown>[]} */ (page.Requests).map(read));
    }
    return found;
  }

  /** Scans, and PartiQL statements without a partition key. */
  async scans() {
    return (await this.all()).filter((each) => each.isScan);
  }

  async readUnits() {
    return (await this.all()).reduce((sum, each) => sum + each.readUnits, 0);
  }

  async writeUnits() {
    return (await this.all()).reduce((sum, each) => sum + each.writeUnits, 0);
  }

  /** Forgets the requests so far, such as those of the set-up. */
  async clear() {
    await request(this.endpoint(), `requests/clear${this.query.slice(0, -1)}`, {}, "to clear the requests");
  }
}

module.exports = { Requests };
