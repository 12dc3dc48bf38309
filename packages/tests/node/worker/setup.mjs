// A project's own set-up file may already use the application.
import { keys } from "./app.js";

if ((await keys()).join() !== "seed") throw new Error("the account does not have the fixtures");
