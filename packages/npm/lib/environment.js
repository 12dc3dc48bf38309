"use strict";

const os = require("node:os");

/** They select other credentials, or make an SDK ignore or refuse the endpoint. */
const REMOVED = [
  "AWS_PROFILE",
  "AWS_DEFAULT_PROFILE",
  "AWS_SESSION_TOKEN",
  "AWS_SECURITY_TOKEN",
  "AWS_CREDENTIAL_EXPIRATION",
  "AWS_ACCOUNT_ID",
  "AWS_DEFAULTS_MODE",
  "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS",
  "AWS_ENABLE_ENDPOINT_DISCOVERY",
  "AWS_ENDPOINT_DISCOVERY_ENABLED",
  "AWS_USE_FIPS_ENDPOINT",
  "AWS_USE_DUALSTACK_ENDPOINT",
];

/**
 * Points every AWS SDK client with default settings at an account, also in child processes.
 * @param {{ endpoint: string, id: string }} account
 * @param {string} region
 */
function redirectClients({ endpoint, id }, region) {
  for (const name of REMOVED) delete process.env[name];
  const direct = [process.env.no_proxy || process.env.NO_PROXY, new URL(endpoint).hostname];
  const noProxy = direct[0] === "*" ? "*" : [...new Set(direct.join().split(","))].filter(Boolean).join();
  Object.assign(process.env, {
    AWS_ENDPOINT_URL_DYNAMODB: endpoint,
    AWS_ENDPOINT_URL_DYNAMODB_STREAMS: endpoint,
    AWS_REGION: region,
    AWS_DEFAULT_REGION: region,
    AWS_ACCESS_KEY_ID: id,
    AWS_SECRET_ACCESS_KEY: "partita",
    AWS_CONFIG_FILE: os.devNull,
    AWS_SHARED_CREDENTIALS_FILE: os.devNull,
    AWS_EC2_METADATA_DISABLED: "true",
    NO_PROXY: noProxy,
    no_proxy: noProxy,
  });
}

module.exports = { redirectClients };
