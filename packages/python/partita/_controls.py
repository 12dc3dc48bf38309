from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from typing import Any, Literal
from urllib.parse import quote

from ._admin import request


def _text(time: timedelta | str) -> str:
    return time if isinstance(time, str) else f"{time // timedelta(milliseconds=1)}ms"


class Controls:
    """Forces effects that are rare on AWS. Each method returns when the control is in effect, and
    raises ValueError with the server's message if it is refused."""

    def __init__(self, endpoint: Callable[[], str], account: str | None = None) -> None:
        self._endpoint = endpoint
        self._query = "" if account is None else f"?account={account}"

    def fail(
        self,
        table: str,
        error: Literal["throttle", "conflict", "error-before", "error-after"],
        *,
        count: int = 1,
        operation: str | None = None,
    ) -> None:
        """Fails the next requests to a table. Each retry of an SDK counts."""
        self.send("fail", TableName=table, Error=error, Count=count, Operation=operation)

    def delay_indexes(self, table: str, delay: timedelta | Literal["hold", "off"]) -> None:
        """Delays the updates of a table's global indexes."""
        self.send("delay-indexes", TableName=table, Delay=_text(delay))

    def stale_reads(self, lag: timedelta | Literal["hold", "off"]) -> None:
        """Makes eventually consistent reads return an earlier state."""
        self.send("stale-reads", Lag=_text(lag))

    def capacity(self, table: str, limits: Literal["enforced", "observed", "usual"]) -> None:
        """Sets whether a table is throttled beyond its throughput."""
        self.send("capacity", TableName=table, Limits=limits)

    def hold_transactions(self, table: str) -> None:
        """Pauses transactions on a table after they have locked their items."""
        self.send("hold-transactions", TableName=table)

    def held_transactions(self) -> int:
        """Returns the number of transactions that are paused now."""
        return int(self._request("", None)["HeldTransactions"])

    def release_transactions(self, table: str) -> None:
        self.send("release-transactions", TableName=table)

    def shift_clock(self, by: timedelta) -> None:
        """Advances the clock of time to live, stream retention and capacity."""
        self.send("shift-clock", By=_text(by))

    def expire_now(self, table: str) -> int:
        """Deletes a table's expired items and returns their number."""
        return int(self.send("expire-now", TableName=table)["DeletedItems"])

    def roll_shards(self, table: str) -> int:
        """Closes the open shards of a table's stream and returns their number."""
        return int(self.send("roll-shards", TableName=table)["RolledShards"])

    def split_partitions(self, table: str) -> int:
        """Splits each partition of a table and returns how many were split."""
        return int(self.send("split-partitions", TableName=table)["SplitPartitions"])

    def like_aws(self, behaviours: str) -> None:
        """Sets the behaviours of `--like-aws`, such as "indexes,batches"."""
        self.send("like-aws", Habits=behaviours)

    def reset(self) -> None:
        """Ends all controls."""
        self.send("reset")

    def send(self, name: str, **parameters: str | int | None) -> dict[str, Any]:
        """Sets any control by its name in the admin API, and returns the response."""
        given = {key: value for key, value in parameters.items() if value is not None}
        return self._request("/" + quote(name, safe=""), given)

    def _request(self, path: str, parameters: dict[str, Any] | None) -> dict[str, Any]:
        return request(self._endpoint(), f"test-controls{path}{self._query}", parameters, "the test control")
