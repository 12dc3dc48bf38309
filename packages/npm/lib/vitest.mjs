import { afterAll, afterEach, beforeEach } from "vitest";
import { register } from "./hooks.js";

/**
 * Gives each test of this file or `describe` block a new database.
 * @param {import("./index.js").Settings} [settings]
 */
export function usePartita(settings) {
  return register({ afterAll, afterEach, beforeEach }, settings);
}
