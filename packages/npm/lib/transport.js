"use strict";

// Hooks in Node's network modules. They are below every SDK, whatever its version or bundler.

const dns = require("dns");
const http = require("http");
const http2 = require("http2");
const https = require("https");
const net = require("net");
const { URL, urlToHttpOptions } = require("url");
const { deleteTablesOnClose, isDynalite, recordTable } = require("./dynalite.js");
const { addressOf, addressOfUrl, isRefused, routing, setOwn, urlOf } = require("./routing.js");
const { targetOfConnection, targetOfRequest } = require("./routing.js");

/** @typedef {import("./routing.js").Target} Target */

const { lookup: plainLookup } = dns;
const { request: plainRequest } = http;
const { connect: plainConnect } = net.Socket.prototype;
const HOOKED = Symbol.for("partita.hooked");
/** The path selects the account, so no key is sent on, not even to a proxy of `fetch`. */
const DROPPED = /^(host|(proxy-)?authorization|x-amz-security-token)$/i;
const REQUEST_LINE = /^POST \/ HTTP\/1\.1\r\n/;
/** The limit of the SDK's own agent, on which suites rely when they send thousands of requests at once. */
const CONNECTIONS_MAX = 50;

/**
 * Replaces a function, and keeps its name and other properties.
 * @param {object} owner @param {string} name
 * @param {(call: (words: any[]) => any, words: any[], self: any) => unknown} hook
 */
function wrap(owner, name, hook) {
  /** @type {ProxyHandler<Function>} */
  const handler = {
    apply: (original, self, words) => hook((changed) => Reflect.apply(original, self, changed), words, self),
    get: (original, key) => key === HOOKED || Reflect.get(original, key),
  };
  Reflect.set(owner, name, new Proxy(Reflect.get(owner, name), handler));
}

/** @param {object | undefined} headers in any form that Node.js accepts @returns {[string, string][]} */
function pairsOf(headers) {
  if (!Array.isArray(headers)) return Object.entries(headers ?? {});
  if (Array.isArray(headers[0])) return headers;
  return headers.flatMap((name, at) => (at % 2 ? [] : [[name, headers[at + 1]]]));
}

/** @type {(pairs: [string, string][]) => (name: string) => string} */
const lookUp = (pairs) => (name) => String(pairs.find(([key]) => key.toLowerCase() === name)?.[1] ?? "");

/** @param {string} what */
function refusal(what) {
  const why = routing.target
    ? "it cannot redirect this client to the worker's account"
    : "give the client the fixture's clientConfig, or use the worker mode (partita/vitest-plugin or withPartita), which redirects every client";
  return new Error(`Partita refused ${what}: ${why}`);
}

/**
 * Connects a socket to the target, and gives its requests the account's path.
 * @param {net.Socket} socket @param {Target} target @param {object} [options] @param {Function} [listener]
 */
function divert(socket, target, options, listener) {
  const { hostname: host, port } = urlToHttpOptions(new URL(target.endpoint));
  Reflect.apply(plainConnect, socket, [{ ...options, host, port }, listener]);
  // Only now, because connecting restores the original `write`.
  for (const method of ["write", "end"]) {
    wrap(socket, method, (write, [chunk, ...rest]) => {
      const isBytes = ArrayBuffer.isView(chunk);
      const text = isBytes ? Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength).toString("latin1") : chunk;
      if (!REQUEST_LINE.test(text)) return write([chunk, ...rest]);
      const url = urlOf(routing.target ?? target);
      const changed = text.replace("/", url.pathname).replace(/\r\nhost:.*/i, `\r\nHost: ${url.host}`);
      return write([isBytes ? Buffer.from(changed, "latin1") : changed, ...rest]);
    });
  }
  return socket;
}

/** @type {WeakMap<Target, http.Agent>} */
const agents = new WeakMap();

/** Its first connections wait for the account. @param {Target} target */
function agentOf(target) {
  if (agents.has(target)) return agents.get(target);
  const agent = new http.Agent({ keepAlive: true, maxSockets: CONNECTIONS_MAX });
  const { ready } = routing;
  // The agent counts only sockets that exist, so they wait in the look-up, which needs a name.
  wrap(agent, "createConnection", (connect, [options]) => {
    /** @type {(name: string, how: dns.LookupOptions, done: (...result: any[]) => void) => void} */
    const lookup = (_, how, done) => void ready.then(() => plainLookup(options.host, how, done), done);
    return connect([{ ...options, host: "localhost", lookup }]);
  });
  agents.set(target, agent);
  return agent;
}

/** nock and msw respond in an agent of their own, which connects through `customAgent` if no mock matches. @param {Target} target */
function agentBehindMocks(target) {
  const agent = new https.Agent();
  wrap(agent, "createConnection", () => divert(new net.Socket(), target));
  return agent;
}

/** Returns the redirected request, if it is one for DynamoDB. @param {any[]} words of `request` @param {number} defaultPort */
function redirected(words, defaultPort) {
  const [first] = words;
  const hasUrl = typeof first === "string" || Boolean(first?.href && first.searchParams);
  const given = words[hasUrl ? 1 : 0];
  if (!given?.headers) return undefined;
  const options = { ...(hasUrl && urlToHttpOptions(new URL(first))), ...given };
  const headers = pairsOf(options.headers);
  const host = options.hostname || options.host || "localhost";
  const address = addressOf(host, options.port || defaultPort);
  const target = targetOfRequest(address, options.path ?? "/", lookUp(headers));
  const mayBeMocked = options.agent && "customAgent" in options.agent;
  // A proxy or an open connection would bypass the hook on sockets.
  if (!routing.target && !mayBeMocked && isRefused(host)) throw refusal(`a request to ${host}`);
  if (!target) return undefined;
  if (mayBeMocked) {
    options.agent.customAgent = agentBehindMocks(target);
    return undefined;
  }
  const { method, signal, timeout } = options;
  const kept = Object.fromEntries(headers.filter(([name]) => !DROPPED.test(name)));
  const callback = words.find((word) => typeof word === "function");
  const request = plainRequest(urlOf(target), { method, signal, timeout, headers: kept, agent: agentOf(target) }, callback);
  recordTable(request, address, target);
  return request;
}

/** @param {typeof globalThis} scope the globals of this thread, or of a sandbox */
function hookFetch(scope) {
  if (typeof scope.fetch !== "function" || Reflect.get(scope.fetch, HOOKED)) return;
  wrap(scope, "fetch", async (fetch, words) => {
    const [input, init] = words;
    const url = String(input?.url ?? input);
    const headers = init?.headers ?? input?.headers;
    const pairs = pairsOf(headers?.[Symbol.iterator] ? [...headers] : headers);
    const parsed = URL.canParse(url) && new URL(url);
    const target = parsed && targetOfRequest(addressOfUrl(parsed), parsed.pathname, lookUp(pairs));
    if (!target) return fetch(words);
    await routing.ready;
    const body = init?.body ?? (await input.arrayBuffer?.());
    const { method = input.method, signal = input.signal } = init ?? {};
    const kept = pairs.filter(([name]) => !DROPPED.test(name));
    return fetch([urlOf(target).href, { method, signal, body, headers: kept, duplex: "half" }]);
  });
}

/** A session is bound to its host before its first request, so that can only be refused. */
function hookHttp2() {
  wrap(http2, "connect", (connect, words) => {
    const session = connect(words);
    const [authority] = words;
    const address = typeof authority === "string" ? addressOfUrl(new URL(authority)) : addressOf(authority.hostname, authority.port);
    wrap(session, "request", (request, sent) => {
      const header = lookUp(pairsOf(sent[0]));
      if (targetOfRequest(address, header(":path"), header)) throw refusal(`a DynamoDB request to ${address} over HTTP/2`);
      return request(sent);
    });
    return session;
  });
}

function hookSockets() {
  wrap(net.Socket.prototype, "connect", (connect, words, socket) => {
    // net.connect passes its arguments as one array.
    const [first, ...rest] = words.flat();
    const options = typeof first === "object" ? first : { port: first, host: rest[0] };
    const host = typeof options?.host === "string" ? options.host : "localhost";
    if (isRefused(host)) {
      process.nextTick(() => socket.destroy(refusal(`a connection to ${host}`)));
      // Writes wait for the connection, so the caller sees this error and no other.
      return Object.assign(socket, { connecting: true });
    }
    const target = !socket.encrypted && targetOfConnection(addressOf(host, options?.port));
    return target ? divert(socket, target, options, rest.find((word) => typeof word === "function")) : connect(words);
  });
  wrap(net.Server.prototype, "listen", (listen, words, server) => {
    server.prependOnceListener("listening", () => {
      const bound = server.address();
      if (!routing.target || !bound?.port) return;
      const address = addressOf(bound.address, bound.port);
      if (isDynalite(server)) return deleteTablesOnClose(server, address);
      setOwn(address, true);
      server.once("close", () => setOwn(address, false));
    });
    return listen(words);
  });
}

function hookTransport() {
  wrap(http, "request", (request, words) => redirected(words, 80) ?? request(words));
  wrap(https, "request", (request, words) => redirected(words, 443) ?? request(words));
  hookFetch(globalThis);
  hookHttp2();
  hookSockets();
}

module.exports = { hookFetch, hookTransport, wrap };
