"""The advisor's report at the end of a test run."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Sequence
from pathlib import Path

from ._child import LAUNCHER


def advise(endpoint: str, words: Sequence[str], root: Path) -> subprocess.CompletedProcess[str]:
    """Runs `partita advise` in `root`, with the options `words`. All its output is in `stdout`."""
    # Without a key, the default account's tables stand in for those of dropped accounts.
    environment = {name: value for name, value in os.environ.items() if not name.startswith("AWS_")}
    environment.update(
        AWS_CONFIG_FILE=os.devnull, AWS_SHARED_CREDENTIALS_FILE=os.devnull, AWS_EC2_METADATA_DISABLED="true"
    )
    return subprocess.run(
        [str(LAUNCHER), "advise", "--suite", "--endpoint", endpoint, *words],
        cwd=root,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        errors="replace",
    )
