const { useAccount } = require("partita/jest");
const { keys, put } = require("../orders.js");

const account = useAccount();

test.each(["a", "b"])("%s has its own account", async (key) => {
  await put(account(), key);
  expect(await keys(account())).toEqual([key, "seed"]);
}, 300_000);
