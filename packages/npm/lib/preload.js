"use strict";

require("./redirect.js").redirectAsInherited();
