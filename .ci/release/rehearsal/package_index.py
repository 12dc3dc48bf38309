"""Imitates PyPI for the project partita: the upload API, and the simple index."""

from __future__ import annotations

import base64
import hashlib
import re
from http.server import SimpleHTTPRequestHandler
from pathlib import Path

TOKEN = "rehearsal"


class PackageIndex(SimpleHTTPRequestHandler):
    """Serves its directory, and never replaces a file."""

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        boundary = b"\r\n--" + self.headers["Content-Type"].partition("boundary=")[2].encode()
        (part,) = [p for p in body.split(boundary) if b'name="content"' in p[:200]]
        head, _, content = part.partition(b"\r\n\r\n")
        (name,) = re.findall(r'filename="([\w.-]+)"', head.decode())
        folder = Path(self.translate_path("/simple/partita"))
        credentials = base64.b64encode(f"__token__:{TOKEN}".encode()).decode()
        if self.headers["Authorization"] != f"Basic {credentials}":
            self.send_error(403)
        elif (folder / name).exists():
            self.send_error(400, "File already exists")
        else:
            folder.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(content)
            link = f"{name}#sha256={hashlib.sha256(content).hexdigest()}"
            with open(folder / "index.html", "a") as page:
                page.write(f'<a href="{link}">{name}</a>\n')
            self.send_response(200)
            self.end_headers()

    def log_message(self, format: str, *args: object) -> None:
        pass
