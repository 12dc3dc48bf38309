"use strict";

/** Its settings are `globals.partita` in Jest's configuration. */
module.exports = {
  globalSetup: require.resolve("./lib/jest-global-setup.js"),
  globalTeardown: require.resolve("./lib/jest-global-teardown.js"),
  setupFiles: [require.resolve("./lib/jest-worker.js")],
  setupFilesAfterEnv: [require.resolve("./lib/jest-hooks.js")],
};
