"use strict";

const preset = require("../jest-preset.js");
const { JEST_CONFIG } = require("./shared.js");

/** @typedef {Record<string, any>} Config */

/** @param {Config} config */
const hooksOf = ({ preset, globalSetup, globalTeardown, rootDir }) => ({ preset, globalSetup, globalTeardown, rootDir });

/** @param {Config} config @param {object} globals */
function withPreset(config, globals) {
  if (config.preset === "partita") throw new TypeError('withPartita replaces the preset "partita"; remove that');
  if (config.globals?.partita) throw new TypeError("withPartita replaces globals.partita; pass the settings as its second argument");
  return {
    ...config,
    globalSetup: preset.globalSetup,
    globalTeardown: preset.globalTeardown,
    setupFiles: [...preset.setupFiles, ...(config.setupFiles ?? [])],
    setupFilesAfterEnv: [...preset.setupFilesAfterEnv, ...(config.setupFilesAfterEnv ?? [])],
    globals: { ...config.globals, ...globals },
  };
}

/**
 * Adds the worker mode to a Jest configuration, which keeps its own preset and set-ups.
 * @template {object} T
 * @param {T} config an object, a promise of one, or a function that returns either
 * @param {import("./run.js").WorkerSettings} [settings]
 * @returns {T}
 */
function withPartita(config, settings = {}) {
  /** @type {(given: any) => any} */
  const adapt = (given) => {
    if (typeof given === "function") return async () => adapt(await given());
    if (typeof given?.then === "function") return given.then(adapt);
    /** @type {Config[]} */
    const projects = given.projects ?? [];
    for (const project of projects.filter((each) => typeof each === "string")) {
      throw new TypeError(`withPartita cannot change the project ${project}; call it in that project's configuration`);
    }
    const globals = { partita: settings, partitaHooks: [...projects, given].map(hooksOf) };
    // Before version 28, Jest does not show a project's globals to its global set-up.
    Reflect.set(globalThis, JEST_CONFIG, globals);
    const adapted = withPreset(given, globals);
    return given.projects ? { ...adapted, projects: projects.map((each) => withPreset(each, globals)) } : adapted;
  };
  return adapt(config);
}

module.exports = { withPartita };
