import { once } from "node:events";
import { request } from "node:http";
import { expect, test } from "vitest";
import suite from "./clients.js";

test("redirects a function that was imported by name", async () => {
  const headers = { "X-Amz-Target": "DynamoDB_20120810.ListTables", "Content-Type": "application/x-amz-json-1.0" };
  const [response] = await once(request(process.env.DECOY, { method: "POST", headers }).end("{}"), "response");
  expect((await response.toArray()).join("")).toContain("Global");
});

suite({ test });
