import boto3
import partita as package
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError


def connect(account):
    no_retries = Config(retries={"total_max_attempts": 1}, read_timeout=300)
    return boto3.client("dynamodb", config=no_retries, **account.client_options)


def put(client, key):
    client.put_item(TableName="Orders", Item={"id": {"S": key}})


def keys(client):
    return sorted(item["id"]["S"] for item in client.scan(TableName="Orders")["Items"])


@pytest.mark.parametrize("key", "abcdef")
def test_each_test_has_its_own_account_in_one_server(partita_account, key, tmp_path_factory, worker_id):
    client = connect(partita_account)
    put(client, key)
    assert keys(client) == [key, "seed"]
    partita_account.controls.fail("Orders", "error-before", count=100)
    with pytest.raises(ClientError, match="InternalServerError"):
        put(client, key)
    run = tmp_path_factory.getbasetemp()
    with (run if worker_id == "master" else run.parent).joinpath("endpoints").open("a+") as seen:
        print(partita_account.endpoint, file=seen, flush=True)
        seen.seek(0)
        assert set(seen.read().split()) == {partita_account.endpoint}


def test_forks_and_resets(partita_account):
    client = connect(partita_account)
    put(client, "a")
    with partita_account.fork() as fork:
        partita_account.reset()
        assert keys(client) == ["seed"]
        assert keys(connect(fork)) == ["a", "seed"]
    with pytest.raises(ValueError, match="there is no account"):
        fork.controls.reset()
    partita_account.drop()  # The fixture tolerates it.


@pytest.mark.partita(options=["--dax"])
def test_a_failed_start_is_reported(request):
    with pytest.raises(package.StartError, match="accounts excludes dax"):
        request.getfixturevalue("partita_account")


@pytest.mark.partita(options=["--inspect"])
def test_an_account_lists_its_requests(partita_account):
    client, requests = connect(partita_account), partita_account.requests
    put(client, "a")
    assert (requests.scans(), requests.write_units()) == ([], 1)
    requests.clear()
    keys(client)
    assert [(each.table, each.is_scan, each.items_read) for each in requests.all()] == [("Orders", True, 2)]
    assert requests.read_units() == 2  # Half a unit for each partition.
