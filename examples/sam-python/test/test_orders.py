from database import customers
from orders import pay, place
from partita import WorkerAccount

# All tests use the same id: each begins with the items in test/items.
ORDER = {"id": "o-1", "customer": "c-1", "cents": 1200}


def revenue() -> int:
    return int(customers.get_item(Key={"id": "c-1"})["Item"]["revenue"])


def test_an_order_is_placed_and_paid_once_without_a_scan(partita_worker: WorkerAccount) -> None:
    responses = [handler(ORDER, None) for handler in (place, place, pay, pay)]
    assert [each["statusCode"] for each in responses] == [201, 409, 200, 409]
    assert partita_worker.requests.scans() == []


def test_an_order_needs_a_customer() -> None:
    assert place({**ORDER, "customer": "unknown"}, None) == {"statusCode": 404}


def test_a_throttled_order_is_retried(partita_worker: WorkerAccount) -> None:
    partita_worker.controls.fail("Orders", "throttle")
    assert place(ORDER, None) == {"statusCode": 201}


def test_only_paid_orders_count(partita_worker: WorkerAccount) -> None:
    place(ORDER, None)
    place({**ORDER, "id": "o-2"}, None)
    pay(ORDER, None)
    assert partita_worker.wait_for_triggers(120) == 1
    assert revenue() == 1200


def test_a_payment_counts_once_if_the_response_to_its_update_is_lost(partita_worker: WorkerAccount) -> None:
    place(ORDER, None)
    partita_worker.controls.fail("Customers", "error-after", operation="UpdateItem")
    pay(ORDER, None)
    partita_worker.wait_for_triggers(120)
    assert revenue() == 1200
