"""Suites for moto rely on its order of items where AWS guarantees none."""

import pytest
from shop import client, create, put
from test_moto import VERSION, mock_aws

WRITTEN = [7, 30, 2, 11, 100, 5, 9, 1]
EXPECTED = sorted(WRITTEN) if VERSION >= (5, 0, 5) else WRITTEN


def key(number, sort="a"):
    return {"id": {"N": str(number)}, "sort": {"S": sort}}


def ids(items):
    return [int(item["id"]["N"]) for item in items]


def schema(*names):
    return [{"AttributeName": name, "KeyType": kind} for name, kind in zip(names, ["HASH", "RANGE"])]


@pytest.fixture(scope="module", autouse=True)
def table():
    with mock_aws():
        types = {"id": "N", "sort": "S", "owner": "S"}
        client.create_table(
            TableName="Ordered",
            KeySchema=schema("id", "sort"),
            AttributeDefinitions=[{"AttributeName": name, "AttributeType": types[name]} for name in types],
            GlobalSecondaryIndexes=[
                {"IndexName": "ByOwner", "KeySchema": schema("owner", "sort"), "Projection": {"ProjectionType": "ALL"}}
            ],
            BillingMode="PAY_PER_REQUEST",
        )
        items = [{**key(number), "owner": {"S": "o"}} for number in WRITTEN]
        client.put_item(TableName="Ordered", Item=items[0])
        update = {"UpdateExpression": "SET #o = :o", "ExpressionAttributeNames": {"#o": "owner"}}
        update["ExpressionAttributeValues"] = {":o": {"S": "o"}}
        client.update_item(TableName="Ordered", Key=key(WRITTEN[1]), **update)
        client.transact_write_items(TransactItems=[{"Put": {"TableName": "Ordered", "Item": items[2]}}])
        client.batch_write_item(RequestItems={"Ordered": [{"PutRequest": {"Item": item}} for item in items[3:]]})
        client.put_item(TableName="Ordered", Item={**key(7, "0"), "owner": {"S": "o"}})
        yield


def test_a_scan_keeps_each_collection_sorted():
    found = [(int(item["id"]["N"]), item["sort"]["S"]) for item in client.scan(TableName="Ordered")["Items"]]
    assert found == [(number, sort) for number in EXPECTED for sort in ("0a" if number == 7 else "a")]


def test_equal_keys_of_an_index():
    index = {"TableName": "Ordered", "IndexName": "ByOwner"}
    query = {"KeyConditions": {"owner": {"ComparisonOperator": "EQ", "AttributeValueList": [{"S": "o"}]}}, **index}
    assert ids(client.scan(**index)["Items"]) == ids(client.query(**query)["Items"]) == [7, *EXPECTED]
    assert ids(client.query(**query, ScanIndexForward=False)["Items"]) == [*reversed(EXPECTED), 7]


def test_a_page_ends_with_its_last_key():
    pages = list(client.get_paginator("scan").paginate(TableName="Ordered", Limit=5))
    assert pages[0]["LastEvaluatedKey"].items() <= pages[0]["Items"][-1].items()
    assert sorted(ids(item for page in pages for item in page["Items"])) == sorted([7, *WRITTEN])


def test_a_projection_without_the_key():
    assert client.scan(TableName="Ordered", AttributesToGet=["owner"])["Items"] == [{"owner": {"S": "o"}}] * 9
    assert client.scan(TableName="Ordered", Select="COUNT")["Count"] == 9


def test_an_item_that_is_written_again_after_its_deletion():
    create("Simple")
    for name in "cadbe":
        put("Simple", name)
    client.delete_item(TableName="Simple", Key={"id": {"S": "a"}})
    put("Simple", "a")
    put("Simple", "c")
    found = "".join(item["id"]["S"] for item in client.scan(TableName="Simple")["Items"])
    assert found == ("abcde" if VERSION >= (5, 0, 5) else "cdbea")


def test_an_invalid_request_gets_the_error_of_the_server():
    for item in {"id": {"N": "text"}, "sort": {"S": "a"}}, {"id": {"M": {}}}, {"id": {"N": "sNaN"}}:
        with pytest.raises(client.exceptions.ClientError, match="ValidationException"):
            client.put_item(TableName="Ordered", Item=item)
    with pytest.raises(client.exceptions.ClientError, match="ValidationException"):
        client.scan(TableName="Ordered", IndexName="Missing")
