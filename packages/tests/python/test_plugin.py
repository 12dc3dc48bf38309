import time
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError


@pytest.fixture
def client(partita):
    no_retries = Config(retries={"total_max_attempts": 1}, read_timeout=300)
    return boto3.client("dynamodb", config=no_retries, **partita.client_options)


def put(client, key, **attributes):
    client.put_item(TableName="Orders", Item={"id": {"S": key}, **attributes})


def keys(client, **members):
    return sorted(item["id"]["S"] for item in client.scan(TableName="Orders", **members)["Items"])


def wait_until(condition):
    deadline = time.monotonic() + 300
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)


@pytest.mark.parametrize("key", "abcdef")
def test_each_test_has_its_own_database(partita, client, key):
    put(client, key)
    assert keys(client) == [key, "seed"]
    partita.controls.fail("Orders", "error-before", count=100)


@pytest.mark.partita(init=None, options=["--region", "eu-west-1"])
class TestMarkers:
    def test_the_class_overrides_the_ini_file(self, client):
        assert client.list_tables()["TableNames"] == []

    @pytest.mark.partita(init="../tables")
    def test_the_nearest_setting_prevails(self, client):
        assert ":eu-west-1:" in client.describe_table(TableName="Orders")["Table"]["TableArn"]


def test_failures(partita, client):
    partita.controls.fail("Orders", "throttle", count=2, operation="PutItem")
    assert keys(client) == ["seed"]
    with pytest.raises(ClientError, match="ThrottlingException"):
        put(client, "a")
    partita.controls.reset()
    put(client, "a")
    with pytest.raises(ValueError, match="there is no table Order"):
        partita.controls.expire_now("Order")
    with pytest.raises(ValueError, match="unknown"):
        partita.controls.like_aws("unknown")
    with pytest.raises(ValueError, match="unknown"):
        partita.controls.capacity("Orders", "unknown")


def test_delays(partita, client):
    partita.controls.delay_indexes("Orders", "hold")
    partita.controls.stale_reads("hold")
    put(client, "a", customer={"S": "c"})
    assert keys(client) == ["seed"]
    partita.controls.stale_reads("off")
    assert keys(client) == ["a", "seed"]
    assert keys(client, IndexName="byCustomer") == []
    partita.controls.delay_indexes("Orders", "off")
    wait_until(lambda: keys(client, IndexName="byCustomer") == ["a"])


def test_held_transactions(partita, client):
    partita.controls.hold_transactions("Orders")
    puts = [{"Put": {"TableName": "Orders", "Item": {"id": {"S": key}}}} for key in "ab"]
    with ThreadPoolExecutor() as threads:
        written = threads.submit(client.transact_write_items, TransactItems=puts)
        wait_until(lambda: partita.controls.held_transactions() == 1)
        partita.controls.release_transactions("Orders")
        written.result()
    assert keys(client) == ["a", "b", "seed"]


def test_time_and_partitions(partita, client):
    specification = {"AttributeName": "expires", "Enabled": True}
    client.update_time_to_live(TableName="Orders", TimeToLiveSpecification=specification)
    put(client, "a", expires={"N": str(int(time.time()) + 3600)})
    assert partita.controls.expire_now("Orders") == 0
    partita.controls.shift_clock(timedelta(hours=2))
    partita.controls.expire_now("Orders")
    assert keys(client) == ["seed"]
    assert partita.controls.roll_shards("Orders") > 0
    assert partita.controls.split_partitions("Orders") > 0
