"""Imitates the Central Portal: verifies a bundle, and unpacks it into a Maven folder."""

from __future__ import annotations

import base64
import hashlib
import io
import json
import subprocess
import tempfile
import zipfile
from http.server import SimpleHTTPRequestHandler
from pathlib import Path
from xml.etree import ElementTree

TOKEN = "name:password"
REQUIRED = "name description url licenses developers scm".split()


def problems(bundle: zipfile.ZipFile) -> list[str]:
    found = []
    with tempfile.TemporaryDirectory() as work:
        bundle.extractall(work)
        for file in [*Path(work).rglob("*.jar"), *Path(work).rglob("*.pom")]:
            for algorithm in "md5", "sha1":
                checksum = hashlib.new(algorithm, file.read_bytes()).hexdigest()
                if Path(f"{file}.{algorithm}").read_text() != checksum:
                    found.append(f"{file.name}: wrong {algorithm}")
            verify = ["gpg", "--verify", f"{file}.asc", str(file)]
            if subprocess.run(verify, capture_output=True).returncode:
                found.append(f"{file.name}: wrong signature")
            if file.suffix == ".pom":
                pom = ElementTree.parse(file)
                found += [f"{file.name}: no {n}" for n in REQUIRED if pom.find("{*}" + n) is None]
                if pom.find("{*}parent") is not None or "${" in file.read_text():
                    found.append(f"{file.name}: not self-contained")
    return found


class Portal(SimpleHTTPRequestHandler):
    """Serves its directory. It rejects deployments while that has a file named outage."""

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        folder = Path(self.translate_path("/"))
        if self.headers["Authorization"] != "Bearer " + base64.b64encode(TOKEN.encode()).decode():
            self.respond(401, "invalid token")
        elif self.path.startswith("/api/v1/publisher/upload?"):
            content = body.partition(b"\r\n\r\n")[2].rpartition(b"\r\n--")[0]
            bundle = zipfile.ZipFile(io.BytesIO(content))
            errors = ["outage"] if (folder / "outage").exists() else problems(bundle)
            errors += [f"{name} exists" for name in bundle.namelist() if (folder / name).exists()]
            if not errors:
                bundle.extractall(folder)
            status = {"deploymentState": "FAILED" if errors else "PUBLISHED", "errors": errors}
            (folder / "status").write_text(json.dumps(status))
            self.respond(201, "1")
        elif self.path == "/api/v1/publisher/status?id=1":
            self.respond(200, (folder / "status").read_text())
        else:
            self.respond(404, "")

    def respond(self, status: int, text: str) -> None:
        self.send_response(status)
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, format: str, *args: object) -> None:
        pass
