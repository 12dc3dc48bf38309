"""The fixture `partita`. Each worker of pytest-xdist has its own server process."""

# The type checker may run without pytest.
# mypy: allow-untyped-decorators

from __future__ import annotations

from collections.abc import Iterator

import pytest

from ._server import Partita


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


@pytest.fixture
def partita(_partita_process: Partita, request: pytest.FixtureRequest) -> Partita:
    """A new database for this test."""
    settings = {
        "init": request.config.getini("partita_init") or None,
        "options": request.config.getini("partita_options"),
    }
    # From the module to the test, so that the nearest marker prevails.
    for marker in reversed(list(request.node.iter_markers("partita"))):
        if marker.args:
            raise TypeError("the marker partita takes only the keywords init and options")
        settings.update(marker.kwargs)
    if settings["init"] is not None:
        settings["init"] = request.config.rootpath / settings["init"]
    _partita_process.configure(**settings)
    _partita_process.restart()
    return _partita_process
