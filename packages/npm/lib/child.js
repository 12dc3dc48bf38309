"use strict";

const { spawn } = require("child_process");
const { createInterface } = require("readline");
// Not the globals, which a test may replace with fake timers.
const { setTimeout, clearTimeout } = require("timers");

const START_MILLIS_MAX = 600_000;
const STOP_MILLIS_MAX = 60_000;
const OUTPUT_LINES_MAX = 50;
const READY = "ready ";

/** The process `partita supervised`. It exits when its input ends, so it cannot outlive this one. */
class Child {
  /** @param {string} launcher */
  constructor(launcher) {
    /** @type {string[]} */
    this.output = [];
    /** @type {(endpoint: string) => void} */
    this.onReady = () => {};
    this.process = spawn(launcher, ["supervised"]);
    this.process.on("error", (error) => this.accept(error.message));
    this.process.stdin.on("error", () => {}); // Its exit is reported with its output.
    for (const input of [this.process.stdout, this.process.stderr]) {
      createInterface({ input }).on("line", (line) => this.accept(line));
    }
    /** @type {Promise<void>} */
    this.exited = new Promise((resolve) => this.process.on("close", () => resolve()));
  }

  /** @param {string} line */
  accept(line) {
    if (this.output.push(line) > OUTPUT_LINES_MAX) this.output.shift();
    if (line.startsWith(READY)) this.onReady(line.slice(READY.length));
  }

  /**
   * Replaces the running server, and returns the new one's URL. The process has exited if it fails.
   * @param {string[]} words the arguments of `partita start`
   * @returns {Promise<string>}
   */
  async serve(words) {
    this.output = [];
    /** @type {Promise<string>} */
    const ready = new Promise((resolve) => (this.onReady = resolve));
    this.process.stdin.write(`${words.map(encodeURIComponent).join(" ")}\n`);
    const timer = setTimeout(() => this.process.kill("SIGKILL"), START_MILLIS_MAX);
    const endpoint = await Promise.race([ready, this.exited]);
    clearTimeout(timer);
    if (!endpoint) throw new Error(`Partita failed to start:\n${this.output.join("\n")}`);
    return endpoint;
  }

  async stop() {
    this.process.stdin.end();
    const timer = setTimeout(() => this.process.kill("SIGKILL"), STOP_MILLIS_MAX);
    await this.exited;
    clearTimeout(timer);
  }
}

module.exports = { Child };
