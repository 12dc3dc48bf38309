"use strict";

const { JEST_STOP } = require("./shared.js");

/** @returns {Promise<void>} */
module.exports = async () => Reflect.get(globalThis, JEST_STOP)?.();
