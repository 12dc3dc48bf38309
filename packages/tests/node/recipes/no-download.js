// packages/check puts this in place of the packages that download and start DynamoDB Local.
function refuse() {
  throw new Error("these tests must never download or start DynamoDB Local");
}

module.exports = { isReplaced: true, configureInstaller: refuse, install: refuse, launch: refuse, start: refuse };
