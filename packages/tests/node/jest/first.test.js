const { usePartita } = require("partita/jest");
const { init, keys, put } = require("../orders.js");

const partita = usePartita({ init });

test.each(["first 1", "first 2"])("%s has its own database", async (key) => {
  await put(partita, key);
  expect(await keys(partita)).toEqual([key, "seed"].sort());
}, 300_000);
