import { startRun } from "./run.js";
import { VITEST_CONFIG, VITEST_RUN } from "./shared.js";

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

/** Before version 1, Vitest neither tells a global set-up its project nor passes values to workers. */
async function setUpWithoutProject() {
  const config = Reflect.get(globalThis, VITEST_CONFIG);
  // Each resolved configuration serves one set-up, so a second project cannot get the wrong settings.
  Reflect.deleteProperty(globalThis, VITEST_CONFIG);
  if (!config || process.env[VITEST_RUN]) throw new Error("before Vitest 1, only one project can have the plugin of Partita");
  const { run, stop } = await startRun(config.settings, config.root);
  process.env[VITEST_RUN] = JSON.stringify(run);
  return () => {
    delete process.env[VITEST_RUN];
    return stop();
  };
}

/** @param {{ config: Config, provide: (name: string, value: unknown) => void, vitest?: { projects: { config: Config }[] } }} [project] */
export default async function setUp(project) {
  if (!project) return setUpWithoutProject();
  const { config, provide, vitest } = project;
  coverProjects(config, vitest?.projects ?? []);
  const { run, stop } = await startRun(config.provide.partitaSettings, config.root);
  provide("partitaRun", run);
  return stop;
}
