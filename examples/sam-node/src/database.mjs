import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";

export const database = DynamoDBDocument.from(new DynamoDBClient({}));
export const ORDERS = process.env.ORDERS_TABLE;
export const CUSTOMERS = process.env.CUSTOMERS_TABLE;

/** Resolves to false if the condition of a write fails. @param {Promise<unknown>} write */
export async function succeeds(write) {
  try {
    await write;
    return true;
  } catch (error) {
    if (error instanceof Error && error.name === "ConditionalCheckFailedException") return false;
    throw error;
  }
}
