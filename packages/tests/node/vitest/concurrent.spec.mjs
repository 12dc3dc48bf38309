import { usePartita } from "partita/vitest";
import { test } from "vitest";

usePartita();

// The empty test fails only if the set-up refuses it.
test.concurrent.fails("a concurrent test is refused", () => {});
