"use strict";

const fs = require("fs");
const os = require("os");
const path = require("path");

/** They select other credentials. */
const OTHER_CREDENTIALS = [
  "AWS_PROFILE",
  "AWS_DEFAULT_PROFILE",
  "AWS_SESSION_TOKEN",
  "AWS_SECURITY_TOKEN",
  "AWS_CREDENTIAL_EXPIRATION",
  "AWS_ACCOUNT_ID",
  "AWS_DEFAULTS_MODE",
];

/** They make an SDK ignore or refuse the endpoint. */
const AGAINST_ENDPOINT = [
  "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS",
  "AWS_ENABLE_ENDPOINT_DISCOVERY",
  "AWS_ENDPOINT_DISCOVERY_ENABLED",
  "AWS_USE_FIPS_ENDPOINT",
  "AWS_USE_DUALSTACK_ENDPOINT",
];

/** Besides the files in ~/.aws, they give an SDK its credentials. */
const SOURCES = /^AWS_(ACCESS_KEY_ID|PROFILE|WEB_IDENTITY_TOKEN_FILE|CONTAINER_CREDENTIALS_\w+_URI)$/;

/** @param {NodeJS.ProcessEnv} env @param {string} endpoint */
function setEndpoint(env, endpoint) {
  for (const name of AGAINST_ENDPOINT) delete env[name];
  const direct = [env.no_proxy || env.NO_PROXY, new URL(endpoint).hostname];
  const noProxy = direct[0] === "*" ? "*" : [...new Set(direct.join().split(","))].filter(Boolean).join();
  Object.assign(env, {
    AWS_ENDPOINT_URL_DYNAMODB: endpoint,
    AWS_ENDPOINT_URL_DYNAMODB_STREAMS: endpoint,
    NO_PROXY: noProxy,
    no_proxy: noProxy,
  });
}

/**
 * Gives clients a key and a region if the machine has none. Existing ones stay, because a global
 * set-up or a child process may need them for another service.
 * @param {NodeJS.ProcessEnv} env @param {string} region
 */
function fillIn(env, region) {
  const files = [
    env.AWS_CONFIG_FILE ?? path.join(os.homedir(), ".aws", "config"),
    env.AWS_SHARED_CREDENTIALS_FILE ?? path.join(os.homedir(), ".aws", "credentials"),
  ];
  const profiles = files.map(readIfPossible).join("\n");
  const defaults = profiles.match(/^\[default][^[]*/gm)?.join("") ?? "";
  const hasProfileKey = /^\s*(aws_access_key_id|sso_\w+|role_arn|credential_process|login_session)\s*=/m.test(defaults);
  if (!hasProfileKey && !Object.keys(env).some((name) => env[name] && SOURCES.test(name))) {
    Object.assign(env, { AWS_ACCESS_KEY_ID: "partita", AWS_SECRET_ACCESS_KEY: "partita" });
  }
  if (!env.AWS_PROFILE && !/^\s*region\s*=/m.test(defaults)) env.AWS_REGION ||= env.AWS_DEFAULT_REGION || region;
}

/** The SDKs also ignore a file that they cannot read. @param {string} file */
function readIfPossible(file) {
  try {
    return fs.readFileSync(file, "utf8");
  } catch {
    return "";
  }
}

/**
 * Points every AWS SDK client with default settings at an account, also in child processes.
 * @param {{ endpoint: string, id: string }} account
 * @param {string} region
 */
function redirectClients({ endpoint, id }, region) {
  for (const name of OTHER_CREDENTIALS) delete process.env[name];
  setEndpoint(process.env, endpoint);
  Object.assign(process.env, {
    AWS_REGION: region,
    AWS_DEFAULT_REGION: region,
    AWS_ACCESS_KEY_ID: id,
    AWS_SECRET_ACCESS_KEY: "partita",
    AWS_CONFIG_FILE: os.devNull,
    AWS_SHARED_CREDENTIALS_FILE: os.devNull,
    AWS_EC2_METADATA_DISABLED: "true",
  });
}

module.exports = { fillIn, redirectClients, setEndpoint };
