"""A client for AWS in a test with a fixture. Its proxy is the decoy, so nothing leaves this machine."""

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import BotoCoreError

from partita import allow_endpoint


def call_aws(decoy, region="eu-west-1"):
    proxies = {"https": f"http://127.0.0.1:{decoy.server_port}"}
    config = Config(proxies=proxies, retries={"total_max_attempts": 1})
    keys = {"aws_access_key_id": "developer", "aws_secret_access_key": "developer"}
    url = f"https://dynamodb.{region}.amazonaws.com"
    boto3.client("dynamodb", region_name=region, endpoint_url=url, config=config, **keys).list_tables()


def assert_refused(decoy):
    with pytest.raises(RuntimeError, match="partita_worker"):
        call_aws(decoy)
    assert decoy.calls == []


def assert_sent(decoy, region):
    with pytest.raises(BotoCoreError):
        call_aws(decoy, region)
    assert decoy.calls == [f"dynamodb.{region}.amazonaws.com:443"]


@pytest.fixture
def earlier_fixture(decoy):
    assert_refused(decoy)
    yield
    assert_refused(decoy)


def test_partita_refuses_aws(earlier_fixture, partita, decoy):
    assert_refused(decoy)


@pytest.mark.parametrize("fixture", ["partita", "partita_account"])
def test_a_fixture_requested_later_refuses_aws(request, fixture, decoy):
    request.getfixturevalue(fixture)
    assert_refused(decoy)


def test_an_allowed_endpoint_is_reached(partita_account, decoy):
    allow_endpoint("https://dynamodb.eu-north-1.amazonaws.com")
    assert_sent(decoy, "eu-north-1")


def test_nothing_is_refused_without_a_fixture(decoy):
    assert_sent(decoy, "eu-west-1")
