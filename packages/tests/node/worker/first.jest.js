require("./suite.js")({ test, afterAll });
