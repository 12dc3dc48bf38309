require("./story.js")({ test }, "one");
