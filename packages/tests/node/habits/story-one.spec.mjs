import { test } from "vitest";
import suite from "./story.js";

suite({ test }, "one");
