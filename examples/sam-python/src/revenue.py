from typing import Any

from database import customers, succeeds


def count(event: dict[str, Any], context: object) -> None:
    """Receives only payments, because of the filter in the template."""
    for record in event["Records"]:
        order = record["dynamodb"]["NewImage"]
        order_id = order["id"]["S"]
        # A record can arrive twice, so each order is counted only if it is not in the set yet.
        succeeds(
            customers.update_item,
            Key={"id": order["customer"]["S"]},
            UpdateExpression="ADD revenue :cents, paidOrders :ids",
            ConditionExpression="NOT contains(paidOrders, :id)",
            ExpressionAttributeValues={":cents": int(order["cents"]["N"]), ":ids": {order_id}, ":id": order_id},
        )
