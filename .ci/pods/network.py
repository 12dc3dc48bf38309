"""The pods' network: a bridge, the cluster's DNS, and the Service that clients use."""

import itertools
import random
import select
import socket
import struct
import threading
from collections.abc import Callable

from host import run

GATEWAY = "10.77.0.1"
# The default of the kubernetes plugin of CoreDNS.
TTL_SECONDS = 5


class Network:
    def __init__(self) -> None:
        self.records: dict[str, str] = {}
        self._numbers = itertools.count(2)
        run("ip", "link", "set", "lo", "up")
        run("ip", "link", "add", "pods", "up", "type", "bridge")
        run("ip", "address", "add", f"{GATEWAY}/24", "dev", "pods")
        dns = socket.socket(type=socket.SOCK_DGRAM)
        dns.bind((GATEWAY, 53))
        threading.Thread(target=self._serve_dns, args=(dns,), daemon=True).start()

    def attach(self, name: str) -> tuple[str, str]:
        """Returns a new namespace and its address, which no pod has had."""
        number = next(self._numbers)
        namespace, address = f"pod{number}", f"10.77.0.{number}"
        run("ip", "netns", "add", namespace)
        run("ip", "link", "add", namespace, "up", "master", "pods", "type", "veth",
            "peer", "eth0", "netns", namespace)
        run("ip", "-n", namespace, "address", "add", f"{address}/24", "dev", "eth0")
        for device in ("lo", "eth0"):
            run("ip", "-n", namespace, "link", "set", device, "up")
        self.records[name] = address
        return namespace, address

    def detach(self, name: str, namespace: str) -> None:
        del self.records[name]
        run("ip", "link", "delete", namespace)
        run("ip", "netns", "delete", namespace)

    def _serve_dns(self, server: socket.socket) -> None:
        while True:
            query, caller = server.recvfrom(512)
            labels, end = [], 12
            while query[end]:
                labels.append(query[end + 1:end + 1 + query[end]].decode())
                end += 1 + query[end]
            address = self.records.get(".".join(labels))
            answer = b""
            if address and query[end + 1:end + 3] == b"\0\1":  # Type A.
                answer = struct.pack("!HHHIH", 0xC00C, 1, 1, TTL_SECONDS, 4)
                answer += socket.inet_aton(address)
            flags = 0x8580 if address else 0x8583  # The latter is NXDOMAIN.
            header = query[:2] + struct.pack("!5H", flags, 1, bool(answer), 0, 0)
            server.sendto(header + query[12:end + 5] + answer, caller)


def start_service(port: int, endpoints: Callable[[], list[str]]) -> None:
    """Forwards each connection on loopback to a ready pod, where it stays, as with kube-proxy."""
    listener = socket.create_server(("127.0.0.1", port))

    def forward(client: socket.socket) -> None:
        try:
            with client, socket.create_connection((random.choice(endpoints()), port), 5) as pod:
                while True:
                    source = select.select([client, pod], [], [])[0][0]
                    data = source.recv(65536)
                    if not data:
                        return
                    (pod if source is client else client).sendall(data)
        except (OSError, IndexError):
            return  # The client sees a closed connection.

    def accept() -> None:
        while True:
            threading.Thread(target=forward, args=(listener.accept()[0],), daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()
