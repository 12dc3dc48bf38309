"use strict";

const http = require("http");

const TIMEOUT_MILLIS = 300_000;

// Mocks such as nock replace the function, and stay after the file that loaded them.
const UNMOCKED = Symbol.for("partita.request");
/** @type {typeof http.request} */
const httpRequest = (Object(http)[UNMOCKED] ??= http.request);

/**
 * Sends a POST to the admin API, or a GET without `parameters`.
 * @param {string} endpoint
 * @param {string} path
 * @param {object | undefined} parameters
 * @param {string} subject names the request if the server refuses it
 * @returns {Promise<Record<string, unknown>>}
 */
function request(endpoint, path, parameters, subject) {
  return exchange(`${endpoint}/_partita/${path}`, { "Content-Type": "application/json" }, parameters, subject);
}

/**
 * Sends a DynamoDB request to an account.
 * @param {string} endpoint @param {string} account @param {string} operation @param {object} members
 */
function send(endpoint, account, operation, members) {
  const headers = {
    "Content-Type": "application/x-amz-json-1.0",
    "X-Amz-Target": `DynamoDB_20120810.${operation}`,
  };
  return exchange(`${endpoint}/account/${account}`, headers, members, operation);
}

/**
 * @param {string} url @param {Record<string, string>} headers @param {object | undefined} parameters @param {string} subject
 * @returns {Promise<Record<string, unknown>>}
 */
async function exchange(url, headers, parameters, subject) {
  const method = parameters ? "POST" : "GET";
  /** @type {http.IncomingMessage} */
  const response = await new Promise((resolve, reject) => {
    // A pooled connection would be stale after a restart.
    const sent = httpRequest(url, { method, headers, agent: false, timeout: TIMEOUT_MILLIS }, resolve);
    sent.on("timeout", () => sent.destroy(new Error(`no response from ${url}`)));
    sent.on("error", reject).end(parameters && JSON.stringify(parameters));
  });
  let content = "";
  for await (const chunk of response.setEncoding("utf8")) content += chunk;
  if (response.statusCode !== 200) throw new Error(`Partita refused ${subject}: ${content}`);
  return JSON.parse(content);
}

module.exports = { request, send };
