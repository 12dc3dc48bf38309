const { withPartita } = require("partita/jest-config");

const own = { preset: "./preset/jest-preset.js", globalTeardown: "<rootDir>/global-teardown.js" };
if (process.env.TWICE) own.globalSetup = require("partita/jest-preset").globalSetup;
const config = process.env.SHELF ? { preset: "@shelf/jest-dynamodb" } : own;

module.exports = withPartita(
  async () => ({ ...config, testRegex: "\\.jest\\.js$", transform: {}, testTimeout: 300_000 }),
  JSON.parse(process.env.SETTINGS),
);
