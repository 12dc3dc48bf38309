import { useAccount } from "partita/vitest";
import { afterEach, describe, test } from "vitest";
import { keys, put, until } from "../orders.js";

const timeout = 300_000;

describe("the shared server", () => {
  const account = useAccount();
  const ids = ["a", "b", "c"];
  let written = 0;

  test.concurrent.for(ids)("%s has its own account", { timeout }, async (key, context) => {
    await put(account(context), key);
    written++;
    await until(() => written === ids.length);
    context.expect(await keys(account(context))).toEqual([key, "seed"]);
    context.expect(account(context).endpoint).toBe(process.env.SHARED_PARTITA_ENDPOINT);
  });

  test("an account has controls, forks and resets", { timeout }, async ({ expect }) => {
    await put(account(), "a");
    const fork = await account().fork();
    await account().controls.fail("Orders", "error-before");
    expect(await keys(fork)).toEqual(["a", "seed"]);
    await expect(put(account(), "b")).rejects.toThrow("InternalServerError");
    await account().reset();
    expect(await keys(account())).toEqual(["seed"]);
    await fork.drop();
    await expect(fork.controls.heldTransactions()).rejects.toThrow("there is no account");
  });
});

describe("settings", () => {
  const account = useAccount({});

  test("start another server", { timeout }, async ({ expect }) => {
    await expect(keys(account())).rejects.toThrow("ResourceNotFoundException");
  });
});

describe("teardown", () => {
  const account = useAccount();
  afterEach(({ task }) => {
    if (task.fails) throw new Error("planted");
  });

  test.fails("a hook of the user fails", () => {});
  test("the next test has its account, and may drop it", { timeout }, () => account().drop());
});
