"use strict";

// Sends the DynamoDB requests of this thread and its child processes to one account.

const childProcess = require("child_process");
const { syncBuiltinESMExports } = require("module");
const path = require("path");
const { URL } = require("url");
const { fillIn, setEndpoint } = require("./environment.js");
const { addressOfUrl, inherited, routing, setOwn, targetOfClient, urlOf } = require("./routing.js");
const { hookFetch, hookTransport, wrap } = require("./transport.js");

/** @typedef {import("./routing.js").Target} Target */

/** The variable in which a child process inherits the target. */
const TARGET = "SHARED_PARTITA_TARGET";
const PRELOAD = `--require ${JSON.stringify(path.join(__dirname, "preload.js"))}`;
const WRAPPED_NODE = path.join(__dirname, "path");

let isHooked = false;

/** Whether the variables already lead to the account, or to another one of the suite. @param {NodeJS.ProcessEnv} env @param {Target} target */
function hasEndpoint(env, target) {
  const endpoint = env.AWS_ENDPOINT_URL_DYNAMODB || env.AWS_ENDPOINT_URL || "";
  const key = env.AWS_ACCESS_KEY_ID ?? "";
  if (!URL.canParse(endpoint)) return false;
  if (endpoint === target.endpoint && key === target.id) return true;
  // A worker has inherited the endpoint of its parent's account.
  if (env[TARGET] && endpoint === urlOf(JSON.parse(env[TARGET])).href) return false;
  const url = new URL(endpoint);
  return !targetOfClient(addressOfUrl(url), url.pathname, key);
}

/**
 * Node.js loads the hooks; other programs get only the endpoint.
 * @param {NodeJS.ProcessEnv} given @param {Target} target
 */
function forChild(given, target) {
  /** @type {NodeJS.ProcessEnv} */
  const env = { ...given, ...inherited(), [TARGET]: JSON.stringify(target) };
  if (!hasEndpoint(given, target)) setEndpoint(env, urlOf(target).href);
  if (!env.NODE_OPTIONS?.includes(PRELOAD)) env.NODE_OPTIONS = `${PRELOAD} ${env.NODE_OPTIONS ?? ""}`.trim();
  if (target.wrapsNode && env.PATH) {
    // In every child, because Yarn puts a `node` of its own in front.
    env.PATH = [...new Set([WRAPPED_NODE, ...env.PATH.split(path.delimiter)])].join(path.delimiter);
    env.SHARED_PARTITA_PRELOAD = PRELOAD;
  }
  return env;
}

function hookChildren() {
  // All asynchronous functions end in this method.
  wrap(childProcess.ChildProcess.prototype, "spawn", (spawn, [options]) => {
    if (!routing.target) return spawn([options]);
    /** @type {string[]} */
    const pairs = options.envPairs ?? [];
    const given = Object.fromEntries(pairs.map((pair) => pair.split(/=(.*)/s)));
    const envPairs = Object.entries(forChild(given, routing.target)).map((pair) => pair.join("="));
    return spawn([{ ...options, envPairs }]);
  });
  for (const name of ["spawnSync", "execSync", "execFileSync"]) {
    wrap(childProcess, name, (run, words) => {
      if (!routing.target) return run(words);
      const [command, ...rest] = words;
      const options = rest.find((word) => word && !Array.isArray(word)) ?? {};
      const env = forChild(options.env ?? process.env, routing.target);
      return run([command, ...rest.filter(Array.isArray), { ...options, env }]);
    });
  }
}

function hook() {
  if (isHooked) return;
  isHooked = true;
  hookTransport();
  hookChildren();
  syncBuiltinESMExports();
}

/**
 * @param {Target | undefined} target undefined ends the redirection
 * @param {Promise<unknown>} [ready] settles when the account exists
 * @param {typeof globalThis} [scope] the globals of the caller's sandbox
 * @returns {Target | undefined} the previous target
 */
function redirectTo(target, ready = Promise.resolve(), scope = globalThis) {
  const previous = routing.target;
  Object.assign(routing, { target, ready });
  if (!target) return previous;
  hook();
  hookFetch(scope);
  return previous;
}

/** Refuses DynamoDB's AWS hosts while any fixture runs. @param {object} fixture @param {boolean} isRunning */
function setFixture(fixture, isRunning) {
  if (isRunning) routing.fixtures.add(fixture);
  else routing.fixtures.delete(fixture);
  hook();
}

/** Redirects a child process like its parent. */
function redirectAsInherited() {
  const target = process.env[TARGET];
  if (!target) return;
  fillIn(process.env, JSON.parse(target).region);
  redirectTo(JSON.parse(target));
}

/** Keeps a server of this package reachable. @param {string} endpoint */
function keepReachable(endpoint) {
  setOwn(addressOfUrl(new URL(endpoint)), true);
}

module.exports = { keepReachable, redirectAsInherited, redirectTo, setFixture };
