from typing import Any

from database import customers, orders, succeeds


def place(event: dict[str, Any], context: object) -> dict[str, int]:
    if "Item" not in customers.get_item(Key={"id": event["customer"]}):
        return {"statusCode": 404}
    item = {"id": event["id"], "customer": event["customer"], "cents": event["cents"], "state": "open"}
    is_new = succeeds(orders.put_item, Item=item, ConditionExpression="attribute_not_exists(id)")
    return {"statusCode": 201 if is_new else 409}


def pay(event: dict[str, Any], context: object) -> dict[str, int]:
    was_open = succeeds(
        orders.update_item,
        Key={"id": event["id"]},
        UpdateExpression="SET #state = :paid",
        ConditionExpression="#state = :open",
        ExpressionAttributeNames={"#state": "state"},
        ExpressionAttributeValues={":open": "open", ":paid": "paid"},
    )
    return {"statusCode": 200 if was_open else 409}
