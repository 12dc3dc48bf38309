"use strict";

// Decides which connections and requests of this thread are redirected.

const { URL } = require("url");

/**
 * @typedef {object} Target
 * @property {string} endpoint the server of the run
 * @property {string} id the account that receives the requests
 * @property {string} account the default account, whose id is a popular dummy key
 * @property {string} region for clients that have none
 * @property {number[]} ports of this machine, where the server replaces an emulator
 * @property {boolean} [wrapsNode] whether scripts get a `node` that restores the hook
 */

/** The variable in which workers and child processes inherit the servers of the suite. */
const OWN_SERVERS = "SHARED_PARTITA_OWN_SERVERS";

const LOOPBACK = /^(localhost|127(\.\d+){3}|0\.0\.0\.0|\[?::1?]?)$/i;
const AWS_HOST =
  /(^|\.)((streams-)?dynamodb(-fips)?|ddb)\.[a-z]+(-[a-z]+)+-\d+\.(vpce\.)?(amazonaws\.com(\.cn)?|api\.aws)\.?$/i;

/** @type {(host: string, port: string | number) => string} */
const addressOf = (host, port) => `${LOOPBACK.test(host) ? "localhost" : host}:${port}`;

/** @param {URL} url */
const addressOfUrl = (url) => addressOf(url.hostname, url.port || (url.protocol === "https:" ? 443 : 80));

const ownServers = new Set(process.env[OWN_SERVERS]?.split(" "));

const routing = {
  /** @type {Target | undefined} */
  target: undefined,
  /** Settles when the target's account exists. @type {Promise<unknown>} */
  ready: Promise.resolve(),
  /** The running fixtures. They refuse AWS without a target. */
  fixtures: new Set(),
};

/** The variables that pass the suite's servers on. */
const inherited = () => ({ [OWN_SERVERS]: [...ownServers].join(" ") });

/** Requests to a server that the suite has started are not redirected. @param {string} address @param {boolean} isOwn */
function setOwn(address, isOwn) {
  if (isOwn) ownServers.add(address);
  else ownServers.delete(address);
  Object.assign(process.env, inherited());
}

/** @param {(name: string) => string} header */
function isDynamoDb(header) {
  return /^DynamoDB(Streams)?_/.test(header("x-amz-target")) || header("authorization").includes("/dynamodb/aws4_request");
}

/**
 * The target of a DynamoDB client, unless the client has chosen a server or account of the suite.
 * @param {string} address @param {string} path @param {string} key the access key
 */
function targetOfClient(address, path, key) {
  const { target } = routing;
  if (!target) return undefined;
  if (address !== addressOfUrl(new URL(target.endpoint))) return ownServers.has(address) ? undefined : target;
  const selected = /^\/account\/(\d{12})/.exec(path)?.[1] ?? (/^\d{12}$/.test(key) ? key : target.id);
  return selected === target.id || selected === target.account ? target : undefined;
}

/** @param {string} address @param {string} path @param {(name: string) => string} header "" if it is missing */
function targetOfRequest(address, path, header) {
  if (!isDynamoDb(header)) return undefined;
  return targetOfClient(address, path, /Credential=([^/]*)/.exec(header("authorization"))?.[1] ?? "");
}

/** The target, if it replaces an emulator at this address. @param {string} address */
function targetOfConnection(address) {
  const isReplaced = routing.target?.ports.some((port) => address === `localhost:${port}`);
  return isReplaced && !ownServers.has(address) ? routing.target : undefined;
}

/** @param {string} host */
const isRefused = (host) => (routing.target !== undefined || routing.fixtures.size > 0) && AWS_HOST.test(host);

/** The endpoint at which any key reaches the account. @param {Target} target */
const urlOf = ({ endpoint, id }) => new URL(`/account/${id}`, endpoint);

module.exports = {
  addressOf,
  addressOfUrl,
  inherited,
  isRefused,
  routing,
  setOwn,
  targetOfClient,
  targetOfConnection,
  targetOfRequest,
  urlOf,
};
