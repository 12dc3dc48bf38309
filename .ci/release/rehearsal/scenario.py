"""The step publish of .ci/release/rehearse, inside its network namespace."""

from __future__ import annotations

import fcntl
import functools
import json
import os
import shutil
import socket
import struct
import subprocess
import sys
import threading
import time
import urllib.request
from http.server import ThreadingHTTPServer
from pathlib import Path

import package_index
import portal
import stand_ins

HERE = Path(__file__).resolve().parent
VERSION = sys.argv[1]
COMMIT = subprocess.check_output(["git", "-C", HERE, "rev-parse", "HEAD"], text=True).strip()
IDENTITY = ["--tag", f"v{VERSION}", "--commit", COMMIT]
RUN = Path.home()
FILES = RUN / "files"
NPM = "http://127.0.0.1:4873"
INDEX = "http://127.0.0.1:4874"
MAVEN = "http://127.0.0.1:4875"
PLACES = {
    "archives": ["owner/partita"],
    "npm": [NPM],
    "pypi": [INDEX, f"{INDEX}/simple"],
    "maven": [MAVEN, MAVEN],
}


def start_loopback() -> None:
    if os.getpid() != 1 or len(Path("/proc/net/route").read_text().splitlines()) > 1:
        sys.exit("a rehearsal needs a network namespace of its own")
    set_flags, up = 0x8914, 1
    with socket.socket() as control:
        fcntl.ioctl(control, set_flags, struct.pack("16sH22x", b"lo", up))


def start_server(name: str, port: int, *command: str | Path) -> None:
    with open(RUN / f"{name}.log", "w") as log:
        server = subprocess.Popen(command, stdout=log, stderr=log)
    while server.poll() is None:
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", port)) == 0:
                return
        time.sleep(0.1)
    sys.exit((RUN / f"{name}.log").read_text())


def start_registries() -> None:
    verdaccio = {
        "storage": "npm",
        "max_body_size": "200mb",
        "web": {"enable": False},
        "auth": {"htpasswd": {"file": "htpasswd"}},
        "packages": {"*": {"access": "$all", "publish": "$authenticated"}},
    }
    (RUN / "verdaccio.yaml").write_text(json.dumps(verdaccio))
    options = ["--config", str(RUN / "verdaccio.yaml"), "--listen", NPM]
    start_server("verdaccio", 4873, "node_modules/.bin/verdaccio", *options)
    user = json.dumps({"name": "owner", "password": "rehearsal"}).encode()
    headers = {"Content-Type": "application/json"}
    url = f"{NPM}/-/user/org.couchdb.user:owner"
    with urllib.request.urlopen(urllib.request.Request(url, user, headers, method="PUT")) as added:
        os.environ["NPM_TOKEN"] = json.load(added)["token"]

    imitations = ("index", 4874, package_index.PackageIndex), ("maven", 4875, portal.Portal)
    for name, port, kind in imitations:
        (RUN / name).mkdir()
        handler = functools.partial(kind, directory=str(RUN / name))
        server = ThreadingHTTPServer(("127.0.0.1", port), handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()


def create_secrets() -> None:
    gpg = ["gpg", "--batch", "--quiet", "--pinentry-mode=loopback", "--passphrase=rehearsal"]
    subprocess.run([*gpg, "--quick-generate-key", "Rehearsal", "ed25519", "sign"], check=True)
    key = subprocess.check_output([*gpg, "--armor", "--export-secret-keys"], text=True)
    os.environ.update(SIGNING_KEY=key, SIGNING_PASSPHRASE="rehearsal", CENTRAL_TOKEN=portal.TOKEN)
    os.environ.update(PYPI_TOKEN=package_index.TOKEN, GH_TOKEN="rehearsal")


def failing_path(tool: str, call: int) -> str:
    """A PATH on which this call of the tool fails."""
    script = RUN / f"failing-{tool}" / tool
    script.parent.mkdir()
    script.write_text(
        f'#!/bin/sh\necho >>"$0.calls"\n[ $(wc -l <"$0.calls") != {call} ] || exit 75\n'
        f'exec "{shutil.which(tool)}" "$@"\n'
    )
    script.chmod(0o755)
    return f"{script.parent}:{os.environ['PATH']}"


def publish(place: str, expected: str, *options: str, **variables: str) -> None:
    """Expects success exactly if the expected text does not start with "!"."""
    command = [str(HERE.parent / "publish.py"), "--files", str(FILES), *IDENTITY, *options]
    result = subprocess.run(
        [*command, place, *PLACES[place]],
        env={**os.environ, **variables},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    if (result.returncode != 0) != (expected[0] == "!") or expected.strip("!") not in result.stdout:
        sys.exit(f"{place}: expected {expected}, but it printed:\n{result.stdout}")
    print(f"{place}, as expected: {expected.strip('!')}")


def rehearse_refusals(built: Path) -> None:
    publish("npm", "!expected one")
    stand_ins.write(FILES, built, VERSION, "a stand-in")
    publish("npm", "!the build for linux-x64 is", "--tag", "v9.9.9")
    publish("npm", "!not the version of a release", "--tag", f"v{VERSION}-SNAPSHOT")
    publish("npm", "!the build for linux-x64 is", "--commit", "0" * 40)
    file = FILES / f"partita-darwin-arm64-{VERSION}.tgz"
    file.unlink()
    publish("pypi", f"!expected one {file.name}")
    file.write_text("truncated")
    publish("maven", "!is not the file that was built")
    stand_ins.write(FILES, built, VERSION, "a stand-in")
    publish("npm", "!the secret NPM_TOKEN is not set", NPM_TOKEN="")
    publish("maven", "!returned 401", CENTRAL_TOKEN="wrong")


def rehearse_publishing(built: Path) -> None:
    for place, tool, call in ("archives", "gh", 4), ("npm", "npm", 2), ("pypi", "twine", 2):
        publish(place, "!exit status 75", PATH=failing_path(tool, call))
    (RUN / "maven/outage").touch()
    publish("maven", "!is FAILED")
    (RUN / "maven/outage").unlink()
    for place in PLACES:
        publish(place, "done")
        publish(place, "is already published")
    stand_ins.write(FILES, built, VERSION, "another build")
    for place in PLACES:
        publish(place, "!already published with other contents")


def install_by_name() -> None:
    """The SDKs and pytest come from the step tools."""
    for test, commands in {
        "install.test.js": f"""
            echo {{}} >package.json
            npm install --registry {NPM} --no-audit --no-update-notifier --save-dev partita
            npm exec --no -- partita --version | grep -x 'commit {COMMIT}'
            node --test install.test.js""",
        "test_install.py": f"""
            python3 -m venv --system-site-packages --without-pip venv
            venv/bin/python -m pip install --disable-pip-version-check -i {INDEX}/simple partita
            venv/bin/partita --version | grep -x 'commit {COMMIT}'
            venv/bin/python -m pytest -q test_install.py""",
    }.items():
        project = RUN / f"project-{test.rpartition('.')[2]}"
        project.mkdir()
        shutil.copy(HERE / test, project)
        subprocess.run(["bash", "-eo", "pipefail", "-c", commands], cwd=project, check=True)


def main() -> None:
    start_loopback()
    (built,) = Path("files").glob("*.build")
    shutil.copytree("files", FILES)
    os.environ["PATH"] = f"{HERE}:{os.environ['PATH']}"
    start_registries()
    create_secrets()
    rehearse_refusals(built)
    rehearse_publishing(built)
    install_by_name()


if __name__ == "__main__":
    main()
