const { keys } = require("./tables.js");

module.exports = async () => process.stderr.write(`teardown found ${await keys()}.\n`);
