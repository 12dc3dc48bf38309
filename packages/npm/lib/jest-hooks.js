"use strict";

const { afterAll, afterEach, beforeEach } = require("@jest/globals");
const { HOOK_MILLIS_MAX } = require("./shared.js");
const { workerAccount } = require("./worker.js");

const account = workerAccount();
beforeEach(() => account.reset(), HOOK_MILLIS_MAX);
afterEach(() => account.checkKeys(), HOOK_MILLIS_MAX);
// The account stays for the file's own afterAll hooks, which run later, and for the next file.
afterAll(() => account.stopTriggers(), HOOK_MILLIS_MAX);
