"use strict";

// Partita replaces dynalite like any other emulator, although the suite starts it. Suites rely on
// losing its tables when they close it.

const { send } = require("./admin.js");

/** @typedef {import("./routing.js").Target} Target */
/** @typedef {Map<string, Target>} Tables by name, with their account */

/** What was created through each listening dynalite of this thread. @type {Map<string, Tables>} */
const created = new Map();

/** @param {import("net").Server} server */
const isDynalite = (server) => Object.hasOwn(server, "close") && server.listeners("request")[0]?.name === "bound httpHandler";

/** @param {[string, Target]} table */
async function deleteTable([TableName, { endpoint, id }]) {
  try {
    await send(endpoint, id, "DeleteTable", { TableName });
  } catch (error) {
    if (/ResourceNotFoundException|there is no account/.test(String(error))) return;
    process.stderr.write(`partita: failed to delete ${TableName}, the table of a closed dynalite: ${error}\n`);
  }
}

/** Makes the next `close` delete the tables before it calls back. @param {import("net").Server} server @param {string} address */
function deleteTablesOnClose(server, address) {
  const { close } = server;
  /** @type {Tables} */
  const tables = new Map();
  created.set(address, tables);
  server.close = (callback) => {
    server.close = close;
    created.delete(address);
    const deleted = Promise.all([...tables].map(deleteTable));
    return server.close((error) => deleted.then(() => callback?.(error)));
  };
}

/**
 * Records the table of a CreateTable request, if that was meant for a dynalite and succeeds.
 * @param {import("http").ClientRequest} request @param {string} address @param {Target} target
 */
function recordTable(request, address, target) {
  const tables = created.get(address);
  if (!tables || !String(request.getHeader("x-amz-target")).endsWith(".CreateTable")) return;
  /** @type {Buffer[]} */
  const body = [];
  for (const method of /** @type {const} */ (["write", "end"])) {
    const original = request[method];
    Reflect.set(request, method, (/** @type {any[]} */ ...words) => {
      if (words[0]?.length && typeof words[0] !== "function") body.push(Buffer.from(words[0]));
      return Reflect.apply(original, request, words);
    });
  }
  request.prependOnceListener("response", ({ statusCode }) => {
    if (statusCode === 200) tables.set(JSON.parse(Buffer.concat(body).toString()).TableName, target);
  });
}

module.exports = { deleteTablesOnClose, isDynalite, recordTable };
