const assert = require("node:assert/strict");
const { after, beforeEach, test } = require("node:test");
const { Partita } = require("partita");
const { call, init, keys, put, until } = require("./orders.js");

const partita = new Partita({ init });
const { controls } = partita;
beforeEach(() => partita.restart());
after(() => partita.stop());

test("failures", async () => {
  await controls.fail("Orders", "throttle", { count: 2, operation: "PutItem" });
  assert.deepEqual(await keys(partita), ["seed"]);
  await assert.rejects(put(partita, "a"), /ThrottlingException/);
  await controls.reset();
  await put(partita, "a");
  await assert.rejects(controls.expireNow("Order"), /there is no table Order/);
  await assert.rejects(controls.likeAws("unknown"), /unknown/);
  await assert.rejects(controls.capacity("Orders", "unknown"), /unknown/);
});

test("delays", async () => {
  const indexed = () => keys(partita, { IndexName: "byCustomer" });
  await controls.delayIndexes("Orders", "hold");
  await controls.staleReads("hold");
  await put(partita, "a", { customer: { S: "c" } });
  assert.deepEqual(await keys(partita), ["seed"]);
  await controls.staleReads("off");
  assert.deepEqual([await keys(partita), await indexed()], [["a", "seed"], []]);
  await controls.delayIndexes("Orders", "off");
  await until(async () => (await indexed()).length === 1);
});

test("held transactions", async () => {
  await controls.holdTransactions("Orders");
  const TransactItems = ["a", "b"].map((S) => ({ Put: { TableName: "Orders", Item: { id: { S } } } }));
  const written = call(partita, "TransactWriteItems", { TransactItems });
  await until(async () => (await controls.heldTransactions()) === 1);
  await controls.releaseTransactions("Orders");
  await written;
  assert.deepEqual(await keys(partita), ["a", "b", "seed"]);
});

test("time", async () => {
  const TimeToLiveSpecification = { AttributeName: "expires", Enabled: true };
  await call(partita, "UpdateTimeToLive", { TableName: "Orders", TimeToLiveSpecification });
  await put(partita, "a", { expires: { N: String(Math.round(Date.now() / 1000) + 3600) } });
  assert.equal(await controls.expireNow("Orders"), 0);
  await controls.shiftClock(7_200_000);
  await controls.expireNow("Orders");
  assert.deepEqual(await keys(partita), ["seed"]);
});
