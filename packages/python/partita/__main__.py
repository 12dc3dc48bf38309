"""The partita command."""

import os
import signal
import sys

from ._child import LAUNCHER


def main() -> None:
    # Python ignores it, and the program would inherit that.
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    os.execv(LAUNCHER, [str(LAUNCHER), *sys.argv[1:]])


if __name__ == "__main__":
    main()
