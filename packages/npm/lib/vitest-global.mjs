import { startRun } from "./run.js";

/**
 * @param {{
 *   config: { root: string, provide: { partitaSettings: import("./run.js").WorkerSettings } },
 *   provide: (name: string, value: unknown) => void,
 * }} project
 */
export default async function setUp({ config, provide }) {
  const { run, stop } = await startRun(config.provide.partitaSettings, config.root);
  provide("partitaRun", run);
  return stop;
}
