"""Runs Partita, a database with Amazon DynamoDB's API, in a child process."""

from ._child import StartError
from ._controls import Controls
from ._server import ClientOptions, Partita, start

__all__ = ["ClientOptions", "Controls", "Partita", "StartError", "start"]
