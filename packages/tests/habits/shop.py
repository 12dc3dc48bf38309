import boto3

client = boto3.client("dynamodb")


def create(name, through=client, **members):
    return through.create_table(
        TableName=name,
        KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}],
        AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "S"}],
        ProvisionedThroughput={"ReadCapacityUnits": 5, "WriteCapacityUnits": 5},
        **members,
    )["TableDescription"]


def tables(through=client):
    return set(through.list_tables()["TableNames"])


def put(table, key, through=client):
    through.put_item(TableName=table, Item={"id": {"S": key}})


def keys(table, through=client):
    return {item["id"]["S"] for item in through.scan(TableName=table)["Items"]}
