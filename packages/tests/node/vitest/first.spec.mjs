import { usePartita } from "partita/vitest";
import { expect, test } from "vitest";
import { init, keys, put } from "../orders.js";

const partita = usePartita({ init });

test.for(["first 1", "first 2"])("%s has its own database", { timeout: 300_000 }, async (key) => {
  await put(partita, key);
  expect(await keys(partita)).toEqual([key, "seed"].sort());
});
