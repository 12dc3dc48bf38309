import * as vitest from "vitest";
import suite from "./scopes.js";
import tables from "./tables.js";

await tables.create("File");
suite(vitest, Promise.resolve());
