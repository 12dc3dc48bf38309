"use strict";

const fs = require("fs");
const path = require("path");

const PLATFORMS = ["linux-x64", "linux-arm64", "darwin-arm64"];

/** @type {(manifest: string) => string} */
const versionOf = (manifest) => JSON.parse(fs.readFileSync(manifest, "utf8")).version;

/** Returns the path of `bin/partita` in this platform's package. */
function findLauncher() {
  const platform = `${process.platform}-${process.arch}`;
  if (!PLATFORMS.includes(platform)) {
    throw new Error(`there is no package for ${platform}; use Partita's container image`);
  }
  const version = versionOf(path.join(__dirname, "..", "package.json"));
  const name = `partita-${platform}`;
  let manifest;
  try {
    manifest = require.resolve(`${name}/package.json`);
  } catch {
    throw new Error(
      `the package ${name} is missing: install ${name}-${version}.tgz, or on Alpine use the container image`,
    );
  }
  const installed = versionOf(manifest);
  if (installed !== version) {
    throw new Error(`${name} has version ${installed}, but partita has ${version}: install the same version`);
  }
  return path.join(path.dirname(manifest), "runtime", "bin", "partita");
}

module.exports = { findLauncher };
