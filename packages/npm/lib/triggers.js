"use strict";

const { spawn } = require("child_process");
const { createInterface } = require("readline");
const { findLauncher } = require("./launcher.js");

const OUTPUT_LINES_MAX = 50;

/** The process `partita triggers --control`. It exits when its input ends. */
class Triggers {
  /** @type {string[]} */
  #output = [];
  #process;
  #responses;
  #exited;
  /** @type {Promise<Record<string, unknown>>} */
  #loaded;

  /** @param {string[]} words the options of the command @param {NodeJS.ProcessEnv} env */
  constructor(words, env) {
    this.#process = spawn(findLauncher(), ["triggers", "--control", ...words], { env });
    this.#process.on("error", (error) => this.#output.push(error.message));
    this.#process.stdin.on("error", () => {}); // Its exit is reported with its output.
    createInterface({ input: this.#process.stderr }).on("line", (line) => {
      if (this.#output.push(line) > OUTPUT_LINES_MAX) this.#output.shift();
      process.stderr.write(`${line}\n`);
    });
    this.#exited = new Promise((resolve) => this.#process.on("close", resolve));
    this.#responses = createInterface({ input: this.#process.stdout })[Symbol.asyncIterator]();
    this.#loaded = this.#nextResponse();
  }

  /** Sends a command and returns its response. @param {string} command */
  async send(command) {
    await this.#loaded;
    this.#process.stdin.write(`${command}\n`);
    return this.#nextResponse();
  }

  /** @returns {Promise<Record<string, unknown>>} */
  async #nextResponse() {
    const { done, value } = await this.#responses.next();
    if (done) {
      await this.#exited;
      throw new Error(`partita triggers has exited:\n${this.#output.join("\n")}`);
    }
    const response = JSON.parse(value);
    if (!response.ok) throw new Error(response.error);
    return response;
  }

  async close() {
    this.#process.stdin.end();
    await this.#exited;
  }
}

module.exports = { Triggers };
