"""Signs the Maven artifacts, and publishes them through the Central Portal's Publisher API."""

from __future__ import annotations

import base64
import json
import re
import subprocess
import time
import urllib.request
import uuid
import zipfile
from pathlib import Path

from registries import fetch, is_published, secret
from release_files import Refusal, Release, digest

PATIENCE_SECONDS = 3600
POLL_SECONDS = 5


def write_runtime_pom(release: Release, work: Path) -> Path:
    """partita-runtime has only a jar for each platform, and partita-junit's other metadata."""
    pom = release.junit[0].read_text("utf-8")
    for pattern, replacement in (
        ("<artifactId>partita-junit<", "<artifactId>partita-runtime<"),
        ("<name>partita-junit</name>", "<name>partita-runtime</name><packaging>pom</packaging>"),
        ("<description>.*?<", "<description>The Java runtime for partita-junit.<"),
        ("<name>Apache-2.0<", "<name>GPL-2.0-only WITH Classpath-exception-2.0<"),
        ("https://www.apache.org/licenses/[^<]*", "https://openjdk.org/legal/gplv2+ce.html"),
        ("<dependencies>.*</dependencies>", ""),
    ):
        pom, count = re.subn(pattern, replacement, pom, flags=re.DOTALL)
        if count != 1:
            raise Refusal(f"{release.junit[0].name} has {count} matches of {pattern}")
    file = work / f"partita-runtime-{release.version}.pom"
    file.write_text(pom, "utf-8")
    return file


def write_bundle(files: dict[str, Path], work: Path) -> Path:
    """A part of a Maven repository, with checksums and signatures."""
    (work / "gnupg").mkdir(mode=0o700)
    gpg = ["gpg", "--homedir", str(work / "gnupg"), "--batch", "--quiet"]
    sign = [*gpg, "--pinentry-mode=loopback", "--passphrase-fd=0", "--armor", "--output=-"]
    passphrase = secret("SIGNING_PASSPHRASE").encode()
    subprocess.run([*gpg, "--import"], input=secret("SIGNING_KEY").encode(), check=True)
    with zipfile.ZipFile(work / "bundle.zip", "w") as bundle:
        for path, file in files.items():
            bundle.write(file, path)
            for algorithm in "md5", "sha1":
                bundle.writestr(f"{path}.{algorithm}", digest(file, algorithm).hex())
            signature = subprocess.check_output([*sign, "--detach-sign", file], input=passphrase)
            bundle.writestr(f"{path}.asc", signature)
    return work / "bundle.zip"


def post(url: str, body: bytes = b"", content_type: str = "text/plain") -> str:
    token = base64.b64encode(secret("CENTRAL_TOKEN").encode()).decode()
    request = urllib.request.Request(url, body, {"Content-Type": content_type})
    request.add_unredirected_header("Authorization", f"Bearer {token}")
    response = fetch(request)
    if response is None:
        raise Refusal(f"{url} returned 404")
    return response


def upload(api: str, bundle: Path, name: str) -> None:
    boundary = uuid.uuid4().hex
    head = (
        f"--{boundary}\r\n"
        'Content-Disposition: form-data; name="bundle"; filename="bundle.zip"\r\n'
        "Content-Type: application/octet-stream\r\n\r\n"
    )
    deployment = post(
        f"{api}/upload?name={name}&publishingType=AUTOMATIC",
        head.encode() + bundle.read_bytes() + f"\r\n--{boundary}--\r\n".encode(),
        f"multipart/form-data; boundary={boundary}",
    ).strip()
    print(f"uploaded as deployment {deployment}")
    deadline = time.monotonic() + PATIENCE_SECONDS
    while True:
        status = json.loads(post(f"{api}/status?id={deployment}"))
        state = status["deploymentState"]
        if state == "PUBLISHED":
            return
        if state == "FAILED" or time.monotonic() > deadline:
            raise Refusal(f"deployment {deployment} is {state}: {status.get('errors')}")
        time.sleep(POLL_SECONDS)


def publish(release: Release, work: Path, portal: str, repository: str) -> None:
    artifacts = {
        "partita-junit": release.junit,
        "partita-runtime": [write_runtime_pom(release, work), *release.runtimes],
    }
    files = {
        f"dev/partita/{artifact}/{release.version}/{file.name}": file
        for artifact, members in artifacts.items()
        for file in members
    }
    published = [
        is_published(file.name, digest(file, "sha1").hex(), fetch(f"{repository}/{path}.sha1"))
        for path, file in files.items()
    ]
    if all(published):
        return
    if any(published):
        raise Refusal("only some files are visible; repeat this when the deployment has finished")
    upload(f"{portal}/api/v1/publisher", write_bundle(files, work), f"partita-{release.version}")
