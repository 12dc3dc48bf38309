"""Runs in an empty project that has installed partita by name."""

from typing import Any

import boto3


def test_writes_and_reads_an_item(partita: Any) -> None:
    client = boto3.client("dynamodb", **partita.client_options)
    client.create_table(
        TableName="Orders",
        BillingMode="PAY_PER_REQUEST",
        KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}],
        AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "S"}],
    )
    client.get_waiter("table_exists").wait(TableName="Orders", WaiterConfig={"Delay": 1})
    item = {"id": {"S": "a"}, "total": {"N": "42"}}
    client.put_item(TableName="Orders", Item=item)
    response = client.get_item(TableName="Orders", Key={"id": item["id"]}, ConsistentRead=True)
    assert response["Item"] == item
