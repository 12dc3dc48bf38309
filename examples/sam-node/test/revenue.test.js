import { workerAccount } from "partita";
import { expect, test } from "vitest";
import { CUSTOMERS, database } from "../src/database.mjs";
import { pay, place } from "../src/orders.mjs";

const order = { id: "o-1", customer: "c-1", cents: 1200 };
const revenue = async () => (await database.get({ TableName: CUSTOMERS, Key: { id: "c-1" } })).Item.revenue;

test("only paid orders count", async () => {
  await place(order);
  await place({ ...order, id: "o-2" });
  await pay(order);
  expect(await workerAccount().waitForTriggers(120)).toBe(1);
  expect(await revenue()).toBe(1200);
});

test("a payment counts once if the response to its update is lost", async () => {
  await place(order);
  await workerAccount().controls.fail("Customers", "error-after", { operation: "UpdateItem" });
  await pay(order);
  await workerAccount().waitForTriggers(120);
  expect(await revenue()).toBe(1200);
});
