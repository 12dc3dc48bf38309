import { partita } from "partita/vitest-plugin";

export default { plugins: [partita({ init: "../../tables" })], test: { setupFiles: "./setup.mjs" } };
