"use strict";

// The global set-ups and teardowns that withPartita has displaced in a project's configuration.

const { createRequire } = require("module");
const path = require("path");
const { pathToFileURL } = require("url");

/** @typedef {{ preset?: string, globalSetup?: string, globalTeardown?: string, rootDir?: string }} Hooks */

/** Its set-up would download and start DynamoDB Local, so Partita creates the tables instead. */
const SHELF = /@shelf\/jest-dynamodb\//;

/** Jest's transformers apply, because they stay active while a global hook runs. @param {string} file */
async function load(file) {
  let loaded;
  try {
    loaded = require(file);
  } catch (error) {
    if (!/^ERR_REQUIRE_(ESM|ASYNC_MODULE)$/.test(Object(error).code)) throw error;
    loaded = await import(pathToFileURL(file).href);
  }
  return loaded.default ?? loaded;
}

/** @param {string[]} names @param {string} root */
function resolve(names, root) {
  const { resolve } = createRequire(path.join(root, "package.json"));
  for (const name of names) {
    try {
      return resolve(name.replace("<rootDir>", `${root}/`));
    } catch {
      // The next name may exist.
    }
  }
  throw new Error(`failed to find ${names[0]} from ${root}`);
}

/** @type {(name: string) => string[]} */
const withExtensions = (name) => ["", ".cjs", ".mjs", ".ts", ".cts", ".mts"].map((extension) => name + extension);

/**
 * @param {Hooks[]} projects
 * @param {string} root
 * @returns {Promise<{ globalSetup: string[], globalTeardown: string[], shelf?: { tables?: object[] } }>}
 */
async function findOwnHooks(projects, root) {
  const found = { globalSetup: new Set(), globalTeardown: new Set() };
  let usesShelf = false;
  for (const project of projects) {
    // Jest has applied the rootDir of the last one, which is the configuration itself.
    const base = project === projects.at(-1) ? root : path.resolve(root, project.rootDir?.replace("<rootDir>", ".") ?? ".");
    const names = project.preset && [...withExtensions(`${project.preset}/jest-preset`), project.preset];
    const preset = names ? await load(resolve(names, base)) : {};
    for (const kind of /** @type {const} */ (["globalSetup", "globalTeardown"])) {
      const name = project[kind] ?? preset[kind];
      const file = name && resolve([...withExtensions(name), ...withExtensions(`./${name}`)], base);
      if (SHELF.test(file)) usesShelf = true;
      else if (file) found[kind].add(file);
    }
  }
  const shelf = usesShelf ? await shelfConfig(root) : undefined;
  return { globalSetup: [...found.globalSetup], globalTeardown: [...found.globalTeardown], shelf };
}

/** @param {string} root */
async function shelfConfig(root) {
  const name = process.env.JEST_DYNAMODB_CONFIG || "jest-dynamodb-config";
  const config = await load(resolve([path.resolve(name), path.resolve(root, name)].flatMap(withExtensions), root));
  return typeof config === "function" ? config() : config;
}

module.exports = { findOwnHooks, load };
