// Kills Vitest, and holds a connection for as long as this worker lives.
import { once } from "node:events";
import { connect } from "node:net";
import { test } from "vitest";

test("outlives Vitest", { timeout: 600_000 }, async () => {
  const socket = connect(Number(process.env.WATCHER_PORT), "127.0.0.1");
  await once(socket, "connect");
  process.kill(process.ppid, "SIGKILL");
  await once(socket, "close");
  process.kill(process.pid, "SIGKILL");
});
