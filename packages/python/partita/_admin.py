from __future__ import annotations

import http.client
import json
from contextlib import closing
from typing import Any
from urllib.parse import urlsplit

TIMEOUT_SECONDS = 300


def request(endpoint: str, path: str, parameters: dict[str, Any] | None, subject: str) -> dict[str, Any]:
    """Sends a POST to the admin API, or a GET without `parameters`. Raises ValueError with `subject`
    and the server's message if it is refused."""
    # Not urllib, which would use the proxy of the environment.
    address = urlsplit(endpoint).netloc
    with closing(http.client.HTTPConnection(address, timeout=TIMEOUT_SECONDS)) as connection:
        method, body = ("GET", None) if parameters is None else ("POST", json.dumps(parameters))
        try:
            connection.request(method, "/_partita/" + path, body, {"Content-Type": "application/json"})
        except ConnectionRefusedError as refused:
            raise ConnectionRefusedError(refused.errno, f"Partita is no longer running at {endpoint}") from None
        response = connection.getresponse()
        content = response.read().decode()
    if response.status != 200:
        raise ValueError(f"Partita refused {subject}: {content}")
    return dict(json.loads(content))
