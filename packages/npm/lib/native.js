"use strict";

const path = require("path");

/**
 * The hooks change Node's own modules, which all sandboxes of a thread share. Node's own loader gives
 * them one state, and keeps them from a sandbox's mocks, fake timers and teardown.
 * @returns {typeof import("./redirect.js")}
 */
const redirection = () => Reflect.get(require("module"), "_load")(path.join(__dirname, "redirect.js"));

module.exports = { redirection };
