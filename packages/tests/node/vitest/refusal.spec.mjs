import * as partita from "partita/vitest";
import { describe, expect, test } from "vitest";
import { testRefusal } from "../default-client.js";

testRefusal({ describe, expect, test }, partita);
