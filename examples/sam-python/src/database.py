import os
from typing import Any

import boto3

dynamodb = boto3.resource("dynamodb")
orders = dynamodb.Table(os.environ["ORDERS_TABLE"])
customers = dynamodb.Table(os.environ["CUSTOMERS_TABLE"])


def succeeds(write: Any, **request: Any) -> bool:
    """Returns False if the condition of the write fails."""
    try:
        write(**request)
    except dynamodb.meta.client.exceptions.ConditionalCheckFailedException:
        return False
    return True
