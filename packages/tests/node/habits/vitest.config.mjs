import { partita } from "partita/vitest-plugin";

const test = { include: ["*.spec.mjs"], testTimeout: 300_000, hookTimeout: 300_000 };

export default {
  plugins: [partita(JSON.parse(process.env.SETTINGS)), process.env.TWICE && partita()],
  test: { globalSetup: "./vitest-global.mjs", ...(process.env.PROJECTS ? { projects: [{ test }] } : test) },
};
