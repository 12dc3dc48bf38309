"use strict";

/** @typedef {import("./account.js").Account} Account */

/**
 * What the set-ups of a test file and of its running `describe` blocks have written. A set-up has
 * ended when a test or an inner set-up begins; only then is its state saved, in a fork.
 */
class Scopes {
  /** The state after each set-up, the file's first. @type {(Account | undefined)[]} */
  #saved = [undefined];
  #account;
  #restore;

  /** @param {Account} account @param {(saved: Account) => Promise<void>} restore */
  constructor(account, restore) {
    this.#account = account;
    this.#restore = restore;
  }

  /** Restores the state after the innermost set-up. */
  async reset() {
    await this.#restore((this.#saved[this.#saved.length - 1] ??= await this.#account.fork()));
  }

  /** Call it before a block's `beforeAll` hooks, which then see nothing of earlier tests. */
  async open() {
    try {
      await this.reset();
    } finally {
      this.#saved.push(undefined);
    }
  }

  /** Leaves the account as it is, for the `afterAll` hooks. */
  async close() {
    if (this.#saved.length > 1) await this.#saved.pop()?.drop();
  }

  /** Drops all saved states. */
  async end() {
    for (const saved of this.#saved.splice(0, Infinity, undefined)) await saved?.drop();
  }
}

module.exports = { Scopes };
