import { partita } from "partita/vitest-plugin";

const include = [process.env.WATCHER_PORT ? "orphan.mjs" : "*.spec.mjs"];

export default { plugins: [partita({ init: "../../tables" })], test: { include, setupFiles: "./setup.mjs" } };
