import { partita } from "partita/vitest-plugin";

export default {
  plugins: [partita({ template: "template.yaml", init: "test/items", triggers: true })],
  test: { testTimeout: 300_000 },
};
