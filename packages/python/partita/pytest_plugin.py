"""The fixtures `partita_account`, in a server that all workers share, and `partita`, in one per worker."""

# The type checker may run without pytest.
# mypy: allow-untyped-decorators

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest

from ._account import Account
from ._server import Partita
from ._shared import Broker, BrokerClient, Servers

# Not in the stash, which pytest 6 lacks; the plugin loads in every run.
_BROKERS: dict[pytest.Config, Broker] = {}


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("partita_init", "directory with the schemas and items for each test")
    parser.addini("partita_options", "more options of partita start", type="args")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line(
        "markers", "partita(init=None, options=()): overrides partita_init and partita_options"
    )


@pytest.fixture(scope="session")
def _partita_process() -> Iterator[Partita]:
    with Partita() as server:
        yield server


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node: Any) -> None:
    """Lets the local workers of pytest-xdist share the controller's servers."""
    if node.gateway.spec.popen:
        if node.config not in _BROKERS:
            _BROKERS[node.config] = Broker(_own_servers(node.config))
        node.workerinput["partita"] = _BROKERS[node.config].address


def _own_servers(config: pytest.Config) -> Servers:
    servers = Servers()
    config.add_cleanup(servers.stop)
    return servers


@pytest.fixture(scope="session")
def _partita_servers(pytestconfig: pytest.Config) -> Servers | BrokerClient:
    address = getattr(pytestconfig, "workerinput", {}).get("partita")
    return BrokerClient(address) if address else _own_servers(pytestconfig)


def _settings(request: pytest.FixtureRequest) -> dict[str, Any]:
    settings = {
        "init": request.config.getini("partita_init") or None,
        "options": request.config.getini("partita_options"),
    }
    # From the module to the test, so that the nearest marker prevails.
    for marker in reversed(list(request.node.iter_markers("partita"))):
        if marker.args or marker.kwargs.keys() - settings.keys():
            raise TypeError("the marker partita takes only the keywords init and options")
        settings.update(marker.kwargs)
    if isinstance(settings["options"], str):
        raise TypeError("options must be a list of strings")
    return {
        "init": None if settings["init"] is None else str(request.config.rootpath / settings["init"]),
        "options": [str(option) for option in settings["options"]],
    }


@pytest.fixture
def partita(_partita_process: Partita, request: pytest.FixtureRequest) -> Partita:
    """A restarted server for this test."""
    _partita_process.configure(**_settings(request))
    _partita_process.restart()
    return _partita_process


@pytest.fixture
def partita_account(
    _partita_servers: Servers | BrokerClient, request: pytest.FixtureRequest
) -> Iterator[Account]:
    """A new account for this test, forked from `init`."""
    with _partita_servers.account(_settings(request)) as account:
        yield account
