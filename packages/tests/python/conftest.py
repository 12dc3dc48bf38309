import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest


class Decoy(BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.calls.append(self.path)
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"Items": []}')

    do_CONNECT = do_GET = do_PUT = do_POST


@pytest.fixture
def decoy():
    with HTTPServer(("127.0.0.1", 0), Decoy) as server:
        server.calls = []
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()
