"""The process `partita supervised`. It exits when its input ends, so it cannot outlive this one."""

from __future__ import annotations

import contextlib
import queue
import subprocess
import threading
from collections import deque
from collections.abc import Sequence
from pathlib import Path
from urllib.parse import quote

LAUNCHER = Path(__file__).resolve().parent / "runtime" / "bin" / "partita"
START_SECONDS_MAX = 600
STOP_SECONDS_MAX = 10
OUTPUT_LINES_MAX = 50
READY = "ready "


class StartError(RuntimeError):
    """The server failed to start. The message ends with its output."""


class Child:
    def __init__(self) -> None:
        self._process = subprocess.Popen(
            [LAUNCHER, "supervised"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            errors="replace",
        )
        self._output: deque[str] = deque(maxlen=OUTPUT_LINES_MAX)
        self._endpoints: queue.Queue[str | None] = queue.Queue()
        threading.Thread(target=self._read, name="partita-output", daemon=True).start()

    def _read(self) -> None:
        assert self._process.stdout
        with self._process.stdout as lines:
            for line in lines:
                self._output.append(line)
                if line.startswith(READY):
                    self._endpoints.put(line.removeprefix(READY).strip())
        self._endpoints.put(None)

    def serve(self, words: Sequence[str]) -> str:
        """Replaces the running server by `partita start WORDS`, and returns its URL."""
        assert self._process.stdin
        # An exit is reported below, with the output.
        with contextlib.suppress(BrokenPipeError):
            print(*(quote(word, safe="") for word in words), file=self._process.stdin, flush=True)
        with contextlib.suppress(queue.Empty):
            endpoint = self._endpoints.get(timeout=START_SECONDS_MAX)
            if endpoint:
                self._output.clear()
                return endpoint
        raise StartError("Partita failed to start:\n" + self.output())

    def output(self) -> str:
        """The last lines of the process."""
        return "".join(self._output.copy())

    def stop(self) -> None:
        assert self._process.stdin
        with contextlib.suppress(BrokenPipeError):
            self._process.stdin.close()
        # A fork of this process may keep the input open.
        for escalate in self._process.terminate, self._process.kill:
            try:
                self._process.wait(STOP_SECONDS_MAX)
                return
            except subprocess.TimeoutExpired:
                escalate()
        self._process.wait()
