// Set-ups at every level, with a reset before each test.
const assert = require("node:assert/strict");
const { workerAccount } = require("partita");
const { create, db, keys, put, tables } = require("./tables.js");

async function accounts() {
  return (await (await fetch(`${workerAccount().endpoint}/_partita/accounts`)).json()).Accounts.length;
}

module.exports = ({ test, describe, beforeAll, afterAll }, loaded, always = "global") => {
  const twice = (expected) => {
    for (const key of ["a", "b"]) {
      test(`${key} finds ${expected}`, async () => {
        assert.equal(await keys(), always);
        assert.equal(await keys("File"), expected);
        await put(key, "File");
      });
    }
  };
  let before;

  beforeAll(() => loaded.then(() => put("file", "File")));
  afterAll(() => db.deleteTable({ TableName: "File" }));
  twice("file");
  test("counts the accounts", async () => void (before = await accounts()));

  describe("outer", () => {
    beforeAll(() => put("outer", "File"));
    describe("without a set-up", () => {
      describe("inner", () => {
        beforeAll(() => create("Inner"));
        beforeAll(() => put("inner", "File"));
        afterAll(() => db.deleteTable({ TableName: "Inner" }));
        twice("file,inner,outer");
      });
    });
    describe("sibling", () => {
      beforeAll(() => put("sibling", "File"));
      twice("file,outer,sibling");
    });
    twice("file,outer");
  });

  describe("afterwards", () => {
    twice("file");
    test("the saved states are dropped", async () => assert.equal(await accounts(), before));
    test("a test creates a table", () => create("Lost"));
    test("the error names the reset", async () => {
      assert.equal(await tables(), "File,Global");
      await assert.rejects(keys("Lost"), /a reset of the account removed table Lost/);
    });
  });
};
