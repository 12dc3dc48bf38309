import { afterAll, beforeEach } from "vitest";
import { register } from "./hooks.js";

/**
 * Gives each test of this file or `describe` block a new database.
 * @param {import("./index.js").Settings} [settings]
 */
export function usePartita(settings) {
  beforeEach(({ task }) => {
    if (task.concurrent) {
      throw new Error("tests that share usePartita() cannot run concurrently; call start() in each");
    }
  });
  return register({ afterAll, beforeEach }, settings);
}
