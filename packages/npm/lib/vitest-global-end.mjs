import { redirection } from "./native.js";

/**
 * Follows the project's own global set-ups. Other projects share this process, and may not use
 * Partita, so the redirection pauses until this project's teardowns.
 * @param {{ vitest?: { projects: unknown[] } }} [project]
 */
export default function setUp({ vitest } = {}) {
  if (vitest?.projects.length === 1) return undefined;
  const paused = redirection().redirectTo(undefined);
  return () => void redirection().redirectTo(paused);
}
