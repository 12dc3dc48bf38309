"""A hot key is throttled although its table has capacity to spare. Write sharding cures it."""

from typing import Any

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError
from partita import Account

# A partition accepts 10 write units a second instead of 1,000.
pytestmark = pytest.mark.partita(options=["--capacity", "enforced", "--partition-limit", "10"])

DAY = "2026-12-06"
SHARDS = 4
# 350 write units: a partition that accepts one is in debt for half a minute.
REPORT = "x" * 350 * 1024


@pytest.fixture
def table(partita_account: Account) -> Any:
    no_retries = Config(retries={"total_max_attempts": 1})
    dynamodb = boto3.resource("dynamodb", config=no_retries, **partita_account.client_options)
    created = dynamodb.create_table(
        TableName="Reports",
        BillingMode="PAY_PER_REQUEST",
        AttributeDefinitions=[{"AttributeName": n, "AttributeType": "S"} for n in ("pk", "sk")],
        KeySchema=[
            {"AttributeName": "pk", "KeyType": "HASH"},
            {"AttributeName": "sk", "KeyType": "RANGE"},
        ],
    )
    created.meta.client.get_waiter("table_exists").wait(
        TableName=created.name, WaiterConfig={"Delay": 0.05, "MaxAttempts": 6000}
    )
    return created


def write(table: Any, keys: list[str]) -> list[str]:
    """Writes one report per key and returns the reasons of the throttled writes."""
    reasons = []
    for number, key in enumerate(keys):
        try:
            table.put_item(Item={"pk": key, "sk": str(number), "report": REPORT})
        except ClientError as error:
            reasons.append(error.response["throttlingReasons"][0]["reason"])
    return reasons


def test_one_key_is_throttled(table: Any) -> None:
    assert set(write(table, [DAY] * SHARDS)) == {"TableWriteKeyRangeThroughputExceeded"}


def test_sharded_keys_are_not(table: Any) -> None:
    # These four keys hash to the table's four partitions. In general, use more shards.
    keys = [f"{DAY}.{shard}" for shard in range(SHARDS)]
    assert write(table, keys) == []
    # The price: a reader has to query every shard.
    counts = [
        table.query(KeyConditionExpression="pk = :pk", ExpressionAttributeValues={":pk": key})["Count"]
        for key in keys
    ]
    assert sum(counts) == SHARDS
