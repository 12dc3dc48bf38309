"""Gives the worker's account the life cycle of moto's own DynamoDB, which no request reaches."""

from __future__ import annotations

import functools
import os
import re
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from . import _redirect
from ._order import Order
from ._stacks import follow_stacks
from ._states import States

_states: States | None = None
_is_switching = False


@contextmanager
def follow_moto(states: States) -> Iterator[None]:
    global _states
    previous, _states = _states, states
    _patch()
    try:
        yield
    finally:
        _states = previous
        _redirect.moto_account = _redirect.moto_observer = None


@functools.lru_cache(maxsize=None)
def _patch() -> None:
    for owner in "MockAWS", "BaseMockAWS":
        for method, wrapper in ("start", _start), ("stop", _stop):
            _redirect.patch("moto.core.models", owner, method, wrapper, required=False)
    _redirect.patch("moto.core.models", "MockAWS", "reset", _reset, required=False)
    _redirect.patch("moto.moto_api._internal.models", "MotoAPIBackend", "reset", _reset, required=False)
    follow_stacks()


def _version() -> tuple[int, ...]:
    return tuple(int(number) for number in re.findall(r"\d+", sys.modules["moto"].__version__)[:3])


def _has_one_service(mock: Any) -> bool:
    """Before version 5, each service has its own mock."""
    return hasattr(mock, "backends")


def _covers_dynamodb(mock: Any) -> bool:
    if not _has_one_service(mock):
        return True
    service = getattr(mock.backends, "service_name", None)
    modules = (type(backend).__module__ for backend in mock.backends.values())
    return service == "dynamodb" or any(module.startswith(("moto.dynamodb.", "moto.dynamodb2.")) for module in modules)


@contextmanager
def _switching() -> Iterator[None]:
    """Hides the calls that moto makes to itself; in version 4, two classes have each method."""
    global _is_switching
    _is_switching = True
    try:
        yield
    finally:
        _is_switching = False


def _start(original: Any, mock: Any, *arguments: Any, **named: Any) -> Any:
    if _states is None or _is_switching:
        return original(mock, *arguments, **named)
    with _switching():
        result = original(mock, *arguments, **named)
    if _covers_dynamodb(mock):
        reset = arguments[0] if arguments else named.get("reset", True)
        reset = reset and (_states.open_mocks == 0 or _has_one_service(mock))
        # Before version 3, a decorated class has the data of a mock in its setUpClass.
        _states.begin_mock(reset, is_kept=_version() < (3,))
        _states.open_mocks += 1
        _redirect.moto_account = os.environ.get("MOTO_ACCOUNT_ID", "123456789012")
        _redirect.moto_version = _version()
        if reset or _redirect.moto_observer is None:
            _redirect.moto_observer = Order(by_key=_version() >= (5, 0, 5)).observe
    return result


def _stop(original: Any, mock: Any, *arguments: Any, **named: Any) -> Any:
    if _states is None or _is_switching:
        return original(mock, *arguments, **named)
    if _covers_dynamodb(mock) and _states.open_mocks:
        _states.open_mocks -= 1
        if not _states.open_mocks:
            _redirect.moto_account = None
    with _switching():
        return original(mock, *arguments, **named)


def _reset(original: Any, owner: Any) -> Any:
    """An explicit reset of a mock, or `POST /moto-api/reset`."""
    if _states is not None and not _is_switching and not _has_one_service(owner):
        _states.reset_mock()
    return original(owner)
