#!/usr/bin/env node
"use strict";

const { fail, runInForeground } = require("../lib/foreground.js");
const { findLauncher } = require("../lib/launcher.js");

const run = async () => runInForeground([findLauncher(), ...process.argv.slice(2)]);

run().catch(fail);
