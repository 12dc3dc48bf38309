"""Runs Partita, a database with Amazon DynamoDB's API, in a child process."""

from ._account import Account, ClientOptions
from ._child import StartError
from ._controls import Controls
from ._redirect import allow_endpoint
from ._requests import Request, Requests
from ._server import Partita, start
from ._triggers import TriggerError
from ._worker import WorkerAccount

__all__ = [
    "Account",
    "ClientOptions",
    "Controls",
    "Partita",
    "Request",
    "Requests",
    "StartError",
    "TriggerError",
    "WorkerAccount",
    "allow_endpoint",
    "start",
]
