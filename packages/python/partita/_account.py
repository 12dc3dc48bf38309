from __future__ import annotations

from typing import TypedDict

from ._admin import request
from ._controls import Controls
from ._redirect import allow_account
from ._requests import Requests


class ClientOptions(TypedDict):
    endpoint_url: str
    region_name: str
    aws_access_key_id: str
    aws_secret_access_key: str


def client_options(endpoint: str, access_key: str) -> ClientOptions:
    return {
        "endpoint_url": endpoint,
        "region_name": "us-east-1",
        "aws_access_key_id": access_key,
        "aws_secret_access_key": "partita",
    }


class Account:
    """An isolated database in a server with `--accounts`. Its `id` is also its access key."""

    def __init__(self, endpoint: str, account_id: str) -> None:
        self.endpoint = endpoint
        self.id = account_id
        self.controls = Controls(lambda: endpoint, account_id)
        self.requests = Requests(lambda: endpoint, account_id)
        allow_account(endpoint, account_id)

    @property
    def client_options(self) -> ClientOptions:
        """For `boto3.client("dynamodb", **client_options)`."""
        return client_options(self.endpoint, self.id)

    def fork(self) -> Account:
        """Creates an account with this one's current tables."""
        return fork(self.endpoint, {"From": self.id})

    def reset(self) -> None:
        """Restores the state at the fork."""
        request(self.endpoint, "accounts/reset", {"Account": self.id}, "to reset the account")

    def drop(self) -> None:
        request(self.endpoint, "accounts/drop", {"Account": self.id}, "to drop the account")

    def __enter__(self) -> Account:
        return self

    def __exit__(self, *_: object) -> None:
        try:
            self.drop()
        except ValueError as refused:
            if "there is no account" not in str(refused):  # The block may have dropped it.
                raise


def fork(endpoint: str, parameters: dict[str, str]) -> Account:
    return Account(endpoint, request(endpoint, "accounts/fork", parameters, "to fork an account")["Account"])
