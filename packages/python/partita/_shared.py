"""Servers that many tests share, also across the workers of pytest-xdist."""

from __future__ import annotations

import json
import secrets
import sys
import threading
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from multiprocessing import AuthenticationError
from multiprocessing.connection import Client, Connection, Listener
from typing import Any

from ._account import Account
from ._child import StartError
from ._server import Partita

# Beyond this many, the least recently used servers without a running test are stopped.
SERVERS_MAX = 4


class Servers:
    """One server with accounts for each combination of `init` and `options`. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._servers: dict[str, Partita] = {}
        self._users: Counter[str] = Counter()

    @contextmanager
    def account(self, settings: dict[str, Any]) -> Iterator[Account]:
        key = json.dumps(settings, sort_keys=True)
        with self._lock:
            account = self._fork(key, settings)
            self._users[key] += 1
        try:
            with account:
                yield account
        finally:
            with self._lock:
                self._users[key] -= 1

    def _fork(self, key: str, settings: dict[str, Any]) -> Account:
        server = self._servers.pop(key, None) or Partita()
        for idle in [other for other in self._servers if not self._users[other]]:
            if len(self._servers) >= SERVERS_MAX:
                self._servers.pop(idle).stop()
        self._servers[key] = server
        try:
            return server.fork()
        except RuntimeError:  # It has not started yet.
            pass
        except OSError:
            print("Partita has died and is restarted. Its last output:", server._output(), sep="\n", file=sys.stderr)
        server.configure(init=settings["init"], options=[*settings["options"], "--accounts"])
        server.restart()
        return server.fork()

    def stop(self) -> None:
        with self._lock:
            while self._servers:
                self._servers.popitem()[1].stop()


class Broker:
    """Lends the accounts of `servers` to other processes, each for the life of a connection."""

    def __init__(self, servers: Servers) -> None:
        self._servers = servers
        key = secrets.token_bytes()
        self._listener = Listener(("127.0.0.1", 0), backlog=1024, authkey=key)
        self.address = {"port": self._listener.address[1], "key": key.hex()}
        threading.Thread(target=self._accept, name="partita-broker", daemon=True).start()

    def _accept(self) -> None:
        while True:
            with suppress(AuthenticationError, EOFError, ConnectionError):
                threading.Thread(target=self._lend, args=[self._listener.accept()], daemon=True).start()

    def _lend(self, connection: Connection) -> None:
        # A worker that has crashed reads no response.
        with connection, suppress(EOFError, OSError):
            settings = _receive(connection)
            try:
                with self._servers.account(settings) as account:
                    _send(connection, {"endpoint": account.endpoint, "id": account.id})
                    _receive(connection)
            except (StartError, ValueError, OSError) as error:
                _send(connection, {"error": str(error)})
            else:
                _send(connection, {})


class BrokerClient:
    """Stands for the `Servers` of the `Broker` at `address`."""

    def __init__(self, address: dict[str, Any]) -> None:
        self._address = address

    @contextmanager
    def account(self, settings: dict[str, Any]) -> Iterator[Account]:
        key = bytes.fromhex(self._address["key"])
        with Client(("127.0.0.1", self._address["port"]), authkey=key) as connection:
            lent = _call(connection, settings)
            yield Account(lent["endpoint"], lent["id"])
            _call(connection, {})


def _send(connection: Connection, message: dict[str, Any]) -> None:
    connection.send_bytes(json.dumps(message).encode())


def _receive(connection: Connection) -> dict[str, Any]:
    return dict(json.loads(connection.recv_bytes()))


def _call(connection: Connection, message: dict[str, Any]) -> dict[str, Any]:
    _send(connection, message)
    response = _receive(connection)
    if "error" in response:
        raise StartError(response["error"])
    return response
