import { partita } from "partita/vitest-plugin";

const include = [process.env.WATCHER_PORT ? "orphan.mjs" : "*.spec.mjs"];
const advise = JSON.parse(process.env.ADVISE ?? "false");
const redirect = !process.env.STRAY_KEY;

export default { plugins: [partita({ init: "../../tables", advise, redirect })], test: { include, setupFiles: "./setup.mjs" } };
