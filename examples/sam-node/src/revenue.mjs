import { CUSTOMERS, database, succeeds } from "./database.mjs";

/** @typedef {{ id: { S: string }, customer: { S: string }, cents: { N: string } }} Order */

/**
 * Receives only payments, because of the filter in the template.
 * @param {{ Records: { dynamodb: { NewImage: Order } }[] }} event
 */
export async function count({ Records }) {
  for (const { dynamodb } of Records) {
    const { id, customer, cents } = dynamodb.NewImage;
    // A record can arrive twice, so each order is counted only if it is not in the set yet.
    const update = database.update({
      TableName: CUSTOMERS,
      Key: { id: customer.S },
      UpdateExpression: "ADD revenue :cents, paidOrders :ids",
      ConditionExpression: "NOT contains(paidOrders, :id)",
      ExpressionAttributeValues: { ":cents": Number(cents.N), ":ids": new Set([id.S]), ":id": id.S },
    });
    await succeeds(update);
  }
}
