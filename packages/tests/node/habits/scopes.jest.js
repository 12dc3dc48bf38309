require("./scopes.js")(require("@jest/globals"), require("./tables.js").create("File"), "global,preset");
