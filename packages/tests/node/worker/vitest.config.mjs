import { partita } from "partita/vitest-plugin";

const include = [process.env.WATCHER_PORT ? "orphan.mjs" : "*.spec.mjs"];
const advise = JSON.parse(process.env.ADVISE ?? "false");

export default { plugins: [partita({ init: "../../tables", advise })], test: { include, setupFiles: "./setup.mjs" } };
