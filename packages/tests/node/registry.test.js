const assert = require("node:assert/strict");
const { execFile, execFileSync } = require("node:child_process");
const { once } = require("node:events");
const fs = require("node:fs");
const http = require("node:http");
const os = require("node:os");
const path = require("node:path");
const { test } = require("node:test");
const { promisify } = require("node:util");
const { version } = require("partita/package.json");

const run = promisify(execFile);

test("from a registry, the package brings this platform's runtime", async (t) => {
  const runtime = `partita-${process.platform}-${process.arch}`;
  const files = new Map([
    ["partita", path.join(process.env.BUILT, `partita-${version}-registry.tgz`)],
    [runtime, path.join(process.env.BUILT, `${runtime}-${version}.tgz`)],
  ]);
  const registry = http.createServer((request, response) => {
    const [, name, tarball] = request.url.split("/");
    if (!files.has(name)) return response.writeHead(404).end("{}");
    if (tarball) return fs.createReadStream(files.get(name)).pipe(response);
    const manifest = JSON.parse(execFileSync("tar", ["-xzOf", files.get(name), "package/package.json"]));
    manifest.dist = { tarball: `${url}/${name}/package.tgz` };
    response.end(JSON.stringify({ name, "dist-tags": { latest: version }, versions: { [version]: manifest } }));
  });
  await once(registry.listen(0, "127.0.0.1"), "listening");
  t.after(() => registry.close());
  const url = `http://127.0.0.1:${registry.address().port}`;
  const project = fs.mkdtempSync(path.join(os.homedir(), "project-"));

  await run("npm", ["install", "--registry", url, "--no-audit", "--no-update-notifier", "--prefix", project, "partita"]);

  assert.ok(fs.existsSync(path.join(project, "node_modules", runtime)));
  const { stdout } = await run(path.join(project, "node_modules/.bin/partita"), ["--version"]);
  assert.ok(stdout.includes(version), stdout);
});
