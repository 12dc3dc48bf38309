"""An old moto keeps its data when a mock ends, and its class decorator never resets. The tests run in
this order."""

import moto
import pytest
from shop import create, keys, put, tables
from test_moto import mock_aws


@pytest.fixture(scope="module", autouse=True)
def old_version():
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(moto, "__version__", "2.3.2")
        yield


@pytest.fixture(scope="module")
def set_up_in_its_own_mock():
    with mock_aws():
        create("Kept")


@pytest.mark.parametrize("key, expected", [("a", {"a"}), ("b", {"a", "b"})])
def test_a_mock_without_a_reset_continues_the_last(set_up_in_its_own_mock, key, expected):
    assert "Kept" not in tables()
    mock_aws()(put, reset=False)("Kept", key)
    assert mock_aws()(keys, reset=False)("Kept") == expected


def test_a_reset_removes_it():
    assert "Kept" not in mock_aws(tables)()


@pytest.fixture(scope="module")
def constructor():
    mock_aws()(tables, reset=False)()  # As when pytest makes an instance of a decorated TestCase.


@pytest.mark.parametrize("_", range(2))
def test_a_mock_of_a_test_leaves_nothing(constructor, _):
    assert "Kept" not in mock_aws()(tables, reset=False)()
    mock_aws()(create, reset=False)("Kept")


@pytest.fixture(scope="module")
def another_set_up():
    mock_aws(create)("Kept")


def test_data_from_outside_stays_visible(another_set_up):
    create("Between")
    assert "Between" in mock_aws()(tables, reset=False)()
