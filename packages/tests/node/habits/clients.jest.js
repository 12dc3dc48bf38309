require("./clients.js")({ test });
