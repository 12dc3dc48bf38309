require("./story.js")({ test }, "two");
