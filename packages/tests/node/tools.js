// Runs the commands of installed packages.
const { execFile } = require("node:child_process");
const fs = require("node:fs");
const path = require("node:path");

/** The directory of a package, whatever it exports. */
function directoryOf(name) {
  return module.paths.map((modules) => path.join(modules, name)).find((each) => fs.existsSync(each));
}

function commandOf(name) {
  const { bin } = require(path.join(directoryOf(name), "package.json"));
  return path.join(directoryOf(name), typeof bin === "string" ? bin : Object.values(bin)[0]);
}

/** Resolves to all output of Node.js, and rejects with it unless the exit status is 0. */
function node(words, directory, variables) {
  const options = { cwd: path.join(__dirname, directory), env: { ...process.env, ...variables }, timeout: 600_000 };
  return new Promise((resolve, reject) => {
    execFile(process.execPath, words, options, (error, stdout, stderr) => {
      if (error) reject(new Error(stdout + stderr));
      else resolve(stdout + stderr);
    });
  });
}

module.exports = { commandOf, directoryOf, node };
