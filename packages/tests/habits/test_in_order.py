"""Tests that build on each other, as against a DynamoDB Local that keeps running."""

import pytest
from shop import client, create, keys, put


@pytest.fixture(scope="module", autouse=True)
def clean_up():
    yield
    client.delete_table(TableName="Shared")


def test_creates():
    create("Shared")
    put("Shared", "a")


def test_reads():
    assert keys("Shared") == {"a"}
