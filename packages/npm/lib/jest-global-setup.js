"use strict";

const { send } = require("./admin.js");
const { findOwnHooks, load } = require("./jest-own-hooks.js");
const { redirection } = require("./native.js");
const { startRun } = require("./run.js");
const { JEST_CONFIG, JEST_RUN, JEST_STOP } = require("./shared.js");
const { targetOf } = require("./worker.js");

/**
 * @typedef {object} Globals
 * @property {import("./run.js").WorkerSettings} [partita]
 * @property {import("./jest-own-hooks.js").Hooks[]} [partitaHooks]
 */

/** The project's own set-up or preset may lead back here, which would start servers without end. */
let isInOwnSetUp = false;

/**
 * @param {unknown} config
 * @param {{ rootDir: string, globals: Globals }} [project]
 */
module.exports = async (config, project) => {
  if (isInOwnSetUp) throw new Error("Partita is set up twice; call withPartita once, and do not use Partita's preset beside it");
  /** @type {Globals | undefined} */
  const globals = project?.globals ?? Reflect.get(globalThis, JEST_CONFIG);
  if (!globals) throw new Error('this version of Jest needs withPartita of "partita/jest-config" instead of the preset');
  const { partita: settings = {}, partitaHooks: hooks = [] } = globals;
  const { rootDir } = project && hooks.length < 2 ? project : /** @type {{ rootDir: string }} */ (config);
  const { run, stop } = await startRun(settings, rootDir);
  process.env[JEST_RUN] = JSON.stringify({ settings, hooks, run });
  /** @param {string[]} files */
  const runAll = async (files) => {
    for (const file of files) await (await load(file))(config, project);
  };
  try {
    const own = await findOwnHooks(hooks, rootDir);
    Reflect.set(globalThis, JEST_STOP, () => {
      // With --runInBand, the test files have redirected this process to their account.
      redirection().redirectTo(targetOf(run, run.base));
      return runAll(own.globalTeardown).finally(stop);
    });
    for (const table of own.shelf?.tables ?? []) await send(run.endpoint, run.base, "CreateTable", table);
    isInOwnSetUp = true;
    await runAll(own.globalSetup);
  } catch (error) {
    await stop();
    throw error;
  } finally {
    isInOwnSetUp = false;
  }
};
