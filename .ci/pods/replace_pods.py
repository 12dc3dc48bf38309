"""Founds the manifest's cluster, and replaces its pods under load: one by one, then all at once."""

import configparser
import itertools
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import boto3
from botocore.exceptions import BotoCoreError, ClientError

from api_server import admit
from host import await_condition, run
from network import Network, start_service
from pod import Image, Pod

WRITERS = 4


class Load:
    """Puts new items through the Service, with the SDK's default retries."""

    def __init__(self, client: Any) -> None:
        self.acknowledged: list[str] = []
        self.failures: list[str] = []
        self.slowest_seconds = 0.0
        self._client, self._stop = client, threading.Event()
        self._writers = [
            threading.Thread(target=self._write, args=(n,), daemon=True) for n in range(WRITERS)]
        for writer in self._writers:
            writer.start()

    def _write(self, writer: int) -> None:
        for number in itertools.count():
            if self._stop.wait(0.1):
                return
            key, began = f"{time.time_ns()}-{writer}-{number}", time.monotonic()
            try:
                self._client.put_item(TableName="load", Item={"id": {"S": key}})
                self.acknowledged.append(key)
            except (BotoCoreError, ClientError) as failure:
                self.failures.append(str(failure))
            self.slowest_seconds = max(self.slowest_seconds, time.monotonic() - began)

    def finish(self, what: str) -> list[str]:
        """Waits for more successful puts, stops, and returns the acknowledged keys."""
        count = len(self.acknowledged)
        await_condition("puts", lambda: len(self.acknowledged) > count + 100)
        self._stop.set()
        for writer in self._writers:
            writer.join()
        print(f"{what}: {len(self.acknowledged)} puts, {len(self.failures)} failed, "
              f"the slowest took {self.slowest_seconds:.1f} s")
        return self.acknowledged


def create_secret(image: Image, names: list[str], directory: Path) -> None:
    """Follows docs/operate/kubernetes.md."""
    cert: list[str | Path] = [
        "env", f"JAVA_HOME={image.root}/opt/java", image.root / "opt/partita/bin/partita", "cert"]
    for arguments in (["authority", "shop"], ["node", *names], ["server", "partita", "localhost"]):
        run(*cert, *arguments, f"--directory={directory}")
    (directory / "authority.key").unlink()


def connect(work: Path, port: int, secret: Path) -> Any:
    file = work / "data-partita-0/partita/administrator.credentials"
    await_condition(str(file), file.exists)
    keys = configparser.ConfigParser()
    keys.read(file)
    return boto3.client(
        "dynamodb", endpoint_url=f"https://localhost:{port}", region_name="us-east-1",
        verify=str(secret / "authority.pem"),
        aws_access_key_id=keys["default"]["aws_access_key_id"],
        aws_secret_access_key=keys["default"]["aws_secret_access_key"])


def main(archive: Path, manifest: Path, work: Path) -> None:
    network = Network()
    objects = admit(manifest, work)
    print(f"the API server accepts {', '.join(objects)} and the pod as restricted")
    stateful_set = objects["StatefulSet/partita"]["spec"]
    names = [f"partita-{n}" for n in range(stateful_set["replicas"])]
    image = Image.unpack(archive, work / "image")
    secret = work / "partita-certificates"
    create_secret(image, names, secret)
    pods: dict[str, Pod] = {}

    def start(new: list[str]) -> None:
        began = time.monotonic()
        pods.update({name: Pod(name, objects, image, network, work) for name in new})
        await_condition("ready pods", lambda: all(pod.is_endpoint() for pod in pods.values()))
        print(f"{', '.join(new)}: ready after {time.monotonic() - began:.0f} s")

    def delete_all() -> None:
        with ThreadPoolExecutor() as threads:
            list(threads.map(Pod.delete, pods.values()))

    start(names)
    port = objects["Service/partita"]["spec"]["ports"][0]["port"]
    start_service(port, lambda: [pod.address for pod in pods.values() if pod.is_endpoint()])
    client = connect(work, port, secret)
    client.create_table(
        TableName="load", BillingMode="PAY_PER_REQUEST",
        KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}],
        AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "S"}])
    client.get_waiter("table_exists").wait(
        TableName="load", WaiterConfig={"Delay": 1, "MaxAttempts": 300})

    load = Load(client)
    for name in reversed(names):
        pods[name].delete()
        start([name])
        time.sleep(stateful_set["minReadySeconds"])
    acknowledged = load.finish("one by one")
    if load.failures:
        raise RuntimeError(f"puts failed during the rolling update: {load.failures[0]}")

    load = Load(client)
    delete_all()
    start(names)
    acknowledged += load.finish("all at once")

    pages = client.get_paginator("scan").paginate(TableName="load", ConsistentRead=True)
    lost = set(acknowledged) - {item["id"]["S"] for page in pages for item in page["Items"]}
    if lost:
        raise RuntimeError(f"{len(lost)} acknowledged items are lost, such as {min(lost)}")
    delete_all()
    print(f"all {len(acknowledged)} acknowledged items are present")


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
