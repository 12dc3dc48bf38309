import { CUSTOMERS, ORDERS, database, succeeds } from "./database.mjs";

/** @param {{ id: string, customer: string, cents: number }} order */
export async function place({ id, customer, cents }) {
  const { Item } = await database.get({ TableName: CUSTOMERS, Key: { id: customer } });
  if (!Item) return { statusCode: 404 };
  const put = database.put({
    TableName: ORDERS,
    Item: { id, customer, cents, state: "open" },
    ConditionExpression: "attribute_not_exists(id)",
  });
  return { statusCode: (await succeeds(put)) ? 201 : 409 };
}

/** @param {{ id: string }} order */
export async function pay({ id }) {
  const update = database.update({
    TableName: ORDERS,
    Key: { id },
    UpdateExpression: "SET #state = :paid",
    ConditionExpression: "#state = :open",
    ExpressionAttributeNames: { "#state": "state" },
    ExpressionAttributeValues: { ":open": "open", ":paid": "paid" },
  });
  return { statusCode: (await succeeds(update)) ? 200 : 409 };
}
