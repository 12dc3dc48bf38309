const { testRefusal } = require("../default-client.js");

testRefusal({ describe, expect, test }, require("partita/jest"));
