"""Runs programs on this machine and waits for conditions."""

import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

PATIENCE_SECONDS = 300


def run(*command: str | Path) -> str:
    """Returns the command's output; raises with its errors if it fails."""
    ended = subprocess.run(command, text=True, capture_output=True)
    if ended.returncode != 0:
        raise RuntimeError(f"{command[0]} failed: {ended.stderr}")
    return ended.stdout


@contextmanager
def started(log: Path, *command: str) -> Iterator[None]:
    with log.open("ab") as output:
        process = subprocess.Popen(command, stdout=output, stderr=output)
    try:
        yield
    finally:
        process.kill()
        process.wait()


def await_condition(what: str, holds: Callable[[], bool]) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not holds():
        if time.monotonic() > deadline:
            raise RuntimeError(f"timed out waiting for {what}")
        time.sleep(0.5)
