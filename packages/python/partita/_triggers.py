"""The process `partita triggers --control`. It exits when its input ends."""

from __future__ import annotations

import contextlib
import json
import subprocess
import sys
import threading
from collections import deque
from collections.abc import Mapping, Sequence
from typing import Any

from ._child import LAUNCHER, OUTPUT_LINES_MAX, STOP_SECONDS_MAX


class TriggerError(RuntimeError):
    """A stream handler has failed or could not be started, or the wait for it has timed out."""


class Triggers:
    def __init__(self, words: Sequence[str], environment: Mapping[str, str]) -> None:
        self._process = subprocess.Popen(
            [LAUNCHER, "triggers", "--control", *words],
            env=environment,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            encoding="utf-8",
            errors="replace",
        )
        self._output: deque[str] = deque(maxlen=OUTPUT_LINES_MAX)
        self._copier = threading.Thread(target=self._copy_output, name="partita-triggers", daemon=True)
        self._copier.start()
        # The first response comes unasked, and a test's timeout may interrupt the wait for another.
        self._unread = 1

    def _copy_output(self) -> None:
        assert self._process.stderr
        with self._process.stderr as lines:
            for line in lines:
                self._output.append(line)
                with contextlib.suppress(ValueError):  # pytest may have closed its capture.
                    sys.stderr.write(line)

    def send(self, command: str) -> dict[str, Any]:
        """Sends a command and returns its response."""
        assert self._process.stdin and self._process.stdout
        # An exit is reported below, with the output.
        with contextlib.suppress(BrokenPipeError):
            print(command, file=self._process.stdin, flush=True)
        self._unread += 1
        line = ""
        while self._unread:
            line = self._process.stdout.readline()
            if not line:
                self._copier.join(STOP_SECONDS_MAX)
                raise TriggerError("partita triggers has exited:\n" + "".join(self._output.copy()))
            self._unread -= 1
        response = dict(json.loads(line))
        if not response["ok"]:
            raise TriggerError(response["error"])
        return response

    def close(self) -> None:
        assert self._process.stdin and self._process.stdout
        with contextlib.suppress(BrokenPipeError):
            self._process.stdin.close()
        try:
            self._process.wait(STOP_SECONDS_MAX)
        except subprocess.TimeoutExpired:  # A fork of this process may keep the input open.
            self._process.terminate()
            self._process.wait()
        self._process.stdout.close()
