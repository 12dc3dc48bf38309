import { beforeAll, beforeEach, inject } from "vitest";
import { HOOK_MILLIS_MAX } from "./shared.js";
import { enter } from "./worker.js";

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
