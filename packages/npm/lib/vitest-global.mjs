import { startRun } from "./run.js";

/**
 * @typedef {object} Config
 * @property {string} root
 * @property {string[]} setupFiles
 * @property {string[]} globalSetup
 * @property {{ partitaSettings: import("./run.js").WorkerSettings }} provide
 */

/**
 * Projects do not inherit the plugins of the root's configuration. If only that has this plugin, it
 * applies to all of them, because otherwise it would silently do nothing.
 * @param {Config} root @param {{ config: Config }[]} projects
 */
function coverProjects(root, projects) {
  const [worker] = root.setupFiles.filter((file) => file.endsWith("vitest-worker.mjs"));
  if (projects.some(({ config }) => config.setupFiles.includes(worker))) return;
  for (const { config } of projects) {
    if (config.globalSetup.length) throw new Error(`add the plugin of Partita to the project in ${config.root}, which has a globalSetup`);
    config.setupFiles = [worker, ...config.setupFiles];
  }
}

/** @param {{ config: Config, provide: (name: string, value: unknown) => void, vitest?: { projects: { config: Config }[] } }} project */
export default async function setUp({ config, provide, vitest }) {
  coverProjects(config, vitest?.projects ?? []);
  const { run, stop } = await startRun(config.provide.partitaSettings, config.root);
  provide("partitaRun", run);
  return stop;
}
