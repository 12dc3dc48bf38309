import { workerAccount } from "partita";
import { expect, test } from "vitest";
import { pay, place } from "../src/orders.mjs";

// All tests use the same id: each begins with the items in test/items.
const order = { id: "o-1", customer: "c-1", cents: 1200 };

test("an order is placed and paid once, without a scan", async () => {
  const responses = [await place(order), await place(order), await pay(order), await pay(order)];
  expect(responses.map((each) => each.statusCode)).toEqual([201, 409, 200, 409]);
  expect(await workerAccount().requests.scans()).toEqual([]);
});

test("an order needs a customer", async () => {
  expect(await place({ ...order, customer: "unknown" })).toEqual({ statusCode: 404 });
});

test("a throttled order is retried", async () => {
  await workerAccount().controls.fail("Orders", "throttle");
  expect(await place(order)).toEqual({ statusCode: 201 });
});
