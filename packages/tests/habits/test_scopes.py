"""What is set up once lasts as long as its scope. The tests run in this order."""

import unittest

import pytest
from shop import client, create, keys, put, tables

create("Imported")


def setUpModule():
    create("Module")


@pytest.fixture(scope="session")
def late():
    create("Late")


@pytest.fixture(scope="session")
def unrelated():
    return tables()


@pytest.mark.parametrize("key", "ab")
def test_only_the_set_up_survives(key):
    assert tables() == {"Imported", "Module"}
    put("Module", key)
    assert keys("Module") == {key}
    create("Own")


def test_a_removed_table_is_explained():
    with pytest.raises(client.exceptions.ResourceNotFoundException, match="a reset .* removed table Own"):
        keys("Own")


class TestWithoutTeardown(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        create("Class")
        put("Module", "of the class")

    def test_first(self):
        assert keys("Module") == {"of the class"}
        client.delete_table(TableName="Class")

    def test_second(self):
        assert tables() == {"Imported", "Module", "Class"}


def test_a_fixture_that_is_requested_by_name_saves_nothing_of_the_test(request):
    assert (tables(), keys("Module")) == ({"Imported", "Module"}, set())
    create("Own")
    assert "Own" in request.getfixturevalue("unrelated")


@pytest.fixture(scope="class")
def table():
    create("Class")
    yield
    client.delete_table(TableName="Class")


@pytest.mark.usefixtures("table")
class TestBelowALongerFixture:
    def test_first(self):
        put("Module", "of a test")

    def test_second(self, late, partita_worker):
        assert (tables(), keys("Module")) == ({"Imported", "Module", "Class", "Late"}, set())
        put("Late", "of a test")
        partita_worker.controls.fail("Late", "error", count=100)


def test_the_longer_fixture_remains(late):
    assert (tables(), keys("Late")) == ({"Imported", "Module", "Late"}, set())


def tearDownModule():
    client.delete_table(TableName="Module")
