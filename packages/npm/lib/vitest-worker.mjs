import { beforeAll, beforeEach, inject } from "vitest";
import { HOOK_MILLIS_MAX } from "./shared.js";
import { enter } from "./worker.js";

// The worker of a killed Vitest would spin forever, and keep its stream handlers running.
const WATCHED = Symbol.for("partita.watched");
if (!Reflect.has(globalThis, WATCHED)) {
  Reflect.set(globalThis, WATCHED, true);
  process.once("disconnect", () => process.kill(process.pid));
}

const account = await enter(inject(/** @type {never} */ ("partitaRun")));

// Unlike afterAll, this teardown always runs after the file's own hooks.
beforeAll(
  () => async () => {
    await account.stopTriggers();
    await account.drop();
  },
  HOOK_MILLIS_MAX,
);

beforeEach(async ({ task }) => {
  if (task.concurrent) {
    throw new Error("tests that share a worker's account cannot run concurrently; put them in separate files");
  }
  await account.reset();
  return () => account.checkKeys();
}, HOOK_MILLIS_MAX);
