// Like jest-dynalite, this preset prepares each test.
beforeEach(() => require("../tables.js").put("preset"), 300_000);
