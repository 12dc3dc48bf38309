"""Starts one Partita for the test run. PARTITA names the program if it is not on the PATH."""

import os
import subprocess
from collections.abc import Iterator

import pytest


@pytest.fixture(scope="session")
def endpoint() -> Iterator[str]:
    command = [os.environ.get("PARTITA", "partita"), "start", "--in-memory", "--port", "0"]
    # A partition accepts 10 write units a second instead of 1,000.
    command += ["--capacity", "enforced", "--partition-limit", "10"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            ready = next((line for line in server.stdout or [] if line.startswith("ready ")), None)
            assert ready, "Partita failed to start"
            yield ready.split()[1]
        finally:
            server.terminate()
