"""What the publishers of all registries share."""

from __future__ import annotations

import os
import urllib.error
import urllib.request

from release_files import Refusal

TIMEOUT_SECONDS = 600


def secret(name: str) -> str:
    if not os.environ.get(name):
        raise Refusal(f"the secret {name} is not set")
    return os.environ[name]


def fetch(request: str | urllib.request.Request) -> str | None:
    """Returns the body, or None for status 404. Any other failure proves nothing."""
    url = request if isinstance(request, str) else request.full_url
    try:
        with urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS) as response:
            return str(response.read().decode())
    except urllib.error.HTTPError as error:
        if error.code == 404:
            return None
        raise Refusal(f"{url} returned {error.code}: {error.read(1000)!r}") from error
    except OSError as error:
        raise Refusal(f"failed to reach {url}: {error}") from error


def is_published(name: str, own_checksum: str, published_checksum: str | None) -> bool:
    """A version never changes, so a different file under the same name is an error."""
    if published_checksum is None:
        return False
    if published_checksum != own_checksum:
        raise Refusal(f"{name} is already published with other contents; release a new version")
    print(f"{name} is already published")
    return True
