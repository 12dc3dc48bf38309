"""Gives items the order of moto's DynamoDB where AWS guarantees none, because suites rely on it."""

from __future__ import annotations

import base64
import functools
import itertools
import json
import math
from collections.abc import Callable, Iterator
from contextlib import suppress
from decimal import Decimal
from typing import Any

_TABLES_MAX = 1000
# Of all tables. Later keys come last.
_KEYS_MAX = 100_000
_WRITES = "PutItem", "UpdateItem", "DeleteItem", "BatchWriteItem", "TransactWriteItems"


def _value(attribute: dict[str, str]) -> Any:
    """A key attribute as a value that compares as in DynamoDB."""
    if "N" in attribute:
        return Decimal(attribute["N"])
    return attribute["S"] if "S" in attribute else base64.b64decode(attribute["B"])


def _writes(operation: str, request: dict[str, Any]) -> Iterator[tuple[str, dict[str, Any], bool]]:
    """The table and the item or key of each write, and whether it deletes."""
    if operation == "BatchWriteItem":
        actions = [(name, action) for name, each in request["RequestItems"].items() for action in each]
    else:
        actions = [("", action) for action in request.get("TransactItems", [{operation: request}])]
    for table, action in actions:
        for kind, write in action.items():
            if kind != "ConditionCheck":
                yield table or write["TableName"], write.get("Item") or write["Key"], kind.startswith("Delete")


class _Table:
    def __init__(self, description: dict[str, Any]) -> None:
        indexes = [*description.get("GlobalSecondaryIndexes", ()), *description.get("LocalSecondaryIndexes", ())]
        # The partition key and any sort key of each index; None stands for the table.
        self.keys: dict[str | None, list[str]] = {
            each.get("IndexName"): [key["AttributeName"] for key in each["KeySchema"]]
            for each in (description, *indexes)
        }
        # When each value of a partition key was first written.
        self.written: dict[tuple[str, Any], int] = {}


class Order:
    """Sorts item collections, and index entries with equal keys, by their partition key or else by its
    first write. It knows the tables and writes that it has observed."""

    def __init__(self, by_key: bool) -> None:
        self._by_key = by_key
        self._tables: dict[str, _Table] = {}
        self._clock = itertools.count()

    def observe(self, operation: str, body: bytes) -> Callable[[bytes], bytes] | None:
        """Takes a request, and returns the edit of its response."""
        if operation == "CreateTable":
            return self._created
        if operation == "Scan" or operation == "Query" and b'"IndexName"' in body:
            return functools.partial(self._sorted, json.loads(body))
        if operation in _WRITES and not self._by_key:
            return functools.partial(self._written, operation, json.loads(body))
        return None

    def _created(self, body: bytes) -> bytes:
        description = _response(body).get("TableDescription")
        if description:
            self._tables.pop(description["TableName"], None)
            self._tables[description["TableName"]] = _Table(description)
            if len(self._tables) > _TABLES_MAX:
                del self._tables[next(iter(self._tables))]
        return body

    def _written(self, operation: str, request: dict[str, Any], body: bytes) -> bytes:
        if "__type" in _response(body):  # The server has refused it.
            return body
        is_full = sum(len(table.written) for table in [*self._tables.values()]) >= _KEYS_MAX
        for name, item, deletes in _writes(operation, request):
            table = self._tables.get(name)
            if table is None or table.keys[None][0] not in item:  # Or it has been replaced unobserved.
                continue
            partition_key, *sort_key = table.keys[None]
            if deletes and not sort_key:
                table.written.pop((partition_key, _value(item[partition_key])), None)
            elif not deletes and not is_full:
                for attribute in {key[0] for key in table.keys.values()} & item.keys():
                    table.written.setdefault((attribute, _value(item[attribute])), next(self._clock))
        return body

    def _sorted(self, request: dict[str, Any], body: bytes) -> bytes:
        table, response = self._tables.get(request.get("TableName", "")), _response(body)
        # The order of several pages is the server's.
        if table is None or request.get("ExclusiveStartKey") or "LastEvaluatedKey" in response:
            return body
        keys, written = table.keys, table.written

        def rank(item: dict[str, Any], attribute: str) -> Any:
            value = _value(item[attribute])
            return value if self._by_key else (written.get((attribute, value), math.inf), value)

        def position(item: dict[str, Any]) -> Any:
            partition_key, *sort_key = keys[request.get("IndexName")]
            if "IndexName" not in request:  # The sort is stable, so each collection stays sorted.
                return rank(item, partition_key)
            return rank(item, partition_key), [_value(item[name]) for name in sort_key], rank(item, keys[None][0])

        with suppress(KeyError):  # An error, a count, a later index, or a projection without the keys.
            items = sorted(response["Items"], key=position, reverse=request.get("ScanIndexForward") is False)
            return json.dumps({**response, "Items": items}).encode()
        return body


def _response(body: bytes) -> dict[str, Any]:
    try:
        return dict(json.loads(body))
    except ValueError:  # Such as the error page of a mocked transport.
        return {"__type": None}
