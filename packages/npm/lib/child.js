"use strict";

const { spawn } = require("child_process");
const { createInterface } = require("readline");
// Not the globals, which a test may replace with fake timers.
const { setTimeout, clearTimeout } = require("timers");

const START_MILLIS_MAX = 600_000;
const STOP_MILLIS_MAX = 60_000;
const OUTPUT_LINES_MAX = 50;
const READY = "ready ";
/** The lines of `--init` that are not its progress: warnings, and files that it has skipped. */
const INIT_NOTICE = /^init: (?!table )/;
/** The exit status after Ctrl-C, which reaches the whole process group. */
const INTERRUPTED = 130;

/** The process `partita supervised`. It exits when its input ends, so it cannot outlive this one. */
class Child {
  /** @param {string} launcher */
  constructor(launcher) {
    /** @type {string[]} */
    this.output = [];
    /** @type {(endpoint: string) => void} */
    this.onReady = () => {};
    /** A restart would repeat the notices. */
    this.isFirstStart = true;
    this.process = spawn(launcher, ["supervised"]);
    this.process.on("error", (error) => this.accept(error.message));
    this.process.stdin.on("error", () => {}); // Its exit is reported with its output.
    for (const input of [this.process.stdout, this.process.stderr]) {
      createInterface({ input }).on("line", (line) => this.accept(line));
    }
    /** Set while a server runs. @type {string | undefined} */
    this.endpoint = undefined;
    this.process.on("close", (status, signal) => this.reportDeath(signal ?? status));
    /** @type {Promise<void>} */
    this.exited = new Promise((resolve) => this.process.on("close", () => resolve()));
  }

  /** @param {string} line */
  accept(line) {
    if (this.output.push(line) > OUTPUT_LINES_MAX) this.output.shift();
    if (this.isFirstStart && INIT_NOTICE.test(line)) process.stderr.write(`partita: ${line}\n`);
    if (line.startsWith(READY)) this.onReady(line.slice(READY.length));
  }

  /**
   * Its clients see only a refused connection.
   * @param {string | number | null} cause a signal or an exit status
   */
  reportDeath(cause) {
    if (!this.endpoint || cause === 0 || cause === INTERRUPTED) return;
    const how = typeof cause === "number" ? `exit code ${cause}` : cause;
    process.stderr.write([`partita: the server at ${this.endpoint} has ended with ${how}`, ...this.output, ""].join("\n"));
  }

  /**
   * Replaces the running server, and returns the new one's URL. The process has exited if it fails.
   * @param {string[]} words the arguments of `partita start`
   * @returns {Promise<string>}
   */
  async serve(words) {
    this.output = [];
    this.endpoint = undefined;
    /** @type {Promise<string>} */
    const ready = new Promise((resolve) => (this.onReady = resolve));
    this.process.stdin.write(`${words.map(encodeURIComponent).join(" ")}\n`);
    const timer = setTimeout(() => this.process.kill("SIGKILL"), START_MILLIS_MAX);
    const endpoint = await Promise.race([ready, this.exited]);
    clearTimeout(timer);
    if (!endpoint) throw new Error(`Partita failed to start:\n${this.output.join("\n")}`);
    this.output = [];
    this.isFirstStart = false;
    return (this.endpoint = endpoint);
  }

  async stop() {
    this.process.stdin.end();
    const timer = setTimeout(() => this.process.kill("SIGKILL"), STOP_MILLIS_MAX);
    await this.exited;
    clearTimeout(timer);
  }
}

module.exports = { Child };
