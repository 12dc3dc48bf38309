"use strict";

const http = require("node:http");

const TIMEOUT_MILLIS = 300_000;

/**
 * Sends a POST to the admin API, or a GET without `parameters`.
 * @param {string} endpoint
 * @param {string} path
 * @param {object | undefined} parameters
 * @param {string} subject names the request if the server refuses it
 * @returns {Promise<Record<string, unknown>>}
 */
async function request(endpoint, path, parameters, subject) {
  const url = `${endpoint}/_partita/${path}`;
  const method = parameters ? "POST" : "GET";
  const headers = { "Content-Type": "application/json" };
  /** @type {http.IncomingMessage} */
  const response = await new Promise((resolve, reject) => {
    // A pooled connection would be stale after a restart.
    const sent = http.request(url, { method, headers, agent: false, timeout: TIMEOUT_MILLIS }, resolve);
    sent.on("timeout", () => sent.destroy(new Error(`no response from ${url}`)));
    sent.on("error", reject).end(parameters && JSON.stringify(parameters));
  });
  let content = "";
  for await (const chunk of response.setEncoding("utf8")) content += chunk;
  if (response.statusCode !== 200) throw new Error(`Partita refused ${subject}: ${content}`);
  return JSON.parse(content);
}

module.exports = { request };
