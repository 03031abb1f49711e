"""The stages of ocr.py in one process, behind the request that Stormglass's DAG takes."""

from __future__ import annotations

import base64
import json
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from ocr import decode, prepare, recognize


class Files:
    """Stands in for `cloud`. The variable KEY_MODEL names the file of the key `model`."""

    @staticmethod
    def get(key: str) -> bytes:
        return Path(os.environ[f"KEY_{key.upper()}"]).read_bytes()


class Route(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    # Otherwise the body would wait 40 ms for the acknowledgement of the headers.
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        self._answer("ready")

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["content-length"])))
        picture = base64.b64decode(request["arguments"]["prepare"]["picture"]["$bytes"])
        self._answer({"result": decode(recognize(prepare(picture), Files), Files), "session": ""})

    def log_request(self, code: object = "-", size: object = "-") -> None:
        pass

    def _answer(self, value: object) -> None:
        body = json.dumps(value).encode()
        self.send_response(200)
        self.send_header("content-length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Route).serve_forever()
