from __future__ import annotations

import os
import re
from contextlib import suppress
from urllib.parse import urlsplit

from ._account import Account
from ._redirect import with_site

# They select other credentials, or make an SDK ignore or refuse the endpoint.
_REMOVED = (
    "AWS_PROFILE",
    "AWS_DEFAULT_PROFILE",
    "AWS_SESSION_TOKEN",
    "AWS_SECURITY_TOKEN",
    "AWS_CREDENTIAL_EXPIRATION",
    "AWS_ACCOUNT_ID",
    "AWS_DEFAULTS_MODE",
    "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS",
    "AWS_ENABLE_ENDPOINT_DISCOVERY",
    "AWS_ENDPOINT_DISCOVERY_ENABLED",
    "AWS_USE_FIPS_ENDPOINT",
    "AWS_USE_DUALSTACK_ENDPOINT",
)


def client_variables(account: Account, region: str) -> dict[str, str | None]:
    """The changes that point every AWS SDK client with default settings at `account`."""
    no_proxy = os.environ.get("no_proxy") or os.environ.get("NO_PROXY") or ""
    if no_proxy != "*":
        hosts = [*no_proxy.split(","), urlsplit(account.endpoint).hostname]
        no_proxy = ",".join(dict.fromkeys(host for host in hosts if host))
    endpoint = f"{account.endpoint}/account/{account.id}"
    return {
        **dict.fromkeys(_REMOVED),
        "PYTHONPATH": with_site(os.environ.get("PYTHONPATH")),
        "AWS_ENDPOINT_URL_DYNAMODB": endpoint,
        "AWS_ENDPOINT_URL_DYNAMODB_STREAMS": endpoint,
        "AWS_REGION": region,
        "AWS_DEFAULT_REGION": region,
        "AWS_ACCESS_KEY_ID": account.id,
        "AWS_SECRET_ACCESS_KEY": "partita",
        "AWS_CONFIG_FILE": os.devnull,
        "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
        "AWS_EC2_METADATA_DISABLED": "true",
        "NO_PROXY": no_proxy,
        "no_proxy": no_proxy,
    }


def profile_names() -> list[str]:
    """The default profile, and those in the files that `client_variables` hides."""
    names = ["default"]
    for variable, default, header in (
        ("AWS_CONFIG_FILE", "~/.aws/config", r"""\[profile\s+["']?(.+?)["']?\s*\]"""),
        ("AWS_SHARED_CREDENTIALS_FILE", "~/.aws/credentials", r"\[(.+)\]"),
    ):
        path = os.path.expanduser(os.path.expandvars(os.environ.get(variable, default)))
        if os.path.isfile(path):
            # botocore finds no profile in an unreadable file either.
            with suppress(OSError), open(path, encoding="utf-8", errors="replace") as lines:
                names += (found[1] for line in lines if (found := re.match(header, line)))
    return names


def change(variables: dict[str, str | None]) -> dict[str, str | None]:
    """Sets the variables, removes those that are None, and returns their earlier values."""
    before = {name: os.environ.get(name) for name in variables}
    for name, value in variables.items():
        if value is None:
            os.environ.pop(name, None)
        else:
            os.environ[name] = value
    return before
