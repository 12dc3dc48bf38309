import socket

_resolve = socket.getaddrinfo


def _only_loopback(host, *more, **named):  # Keeps a broken redirection from calling AWS.
    assert host in ("127.0.0.1", "localhost"), host
    return _resolve(host, *more, **named)


socket.getaddrinfo = _only_loopback
