module.exports = { globalSetup: require.resolve("../global-setup.js"), setupFilesAfterEnv: [require.resolve("./hooks.js")] };
