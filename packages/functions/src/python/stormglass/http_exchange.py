"""Turns the bytes of an HTTP request into a `fetch` (python-fetches.ts), and its response into bytes."""

from __future__ import annotations

import errno
import itertools
import re
import sys
from typing import TYPE_CHECKING, Any

from .cloud import Invocation
from .errors import NetworkError

if TYPE_CHECKING:
    from .wire import Wire

_REQUEST_LINE = re.compile(r"(\S+) (\S+) HTTP/1\.[01]")
_FRAMING = {"connection", "content-length", "keep-alive", "transfer-encoding"}
# Stands for the handshake of a library that does TLS in memory (outbound.py).
TLS_HELLO = b"\x16TLS"
_ids = itertools.count(1)


def only_http() -> OSError:
    return NetworkError(
        errno.ENETUNREACH,
        "A function has no sockets. It has only HTTP, as with urllib, requests, httpx, aiohttp or boto3.",
    )


def _refusal(message: str, code: str = "fetch-failed") -> OSError:
    """urllib wraps only the errors of sending, and its callers expect a `URLError`."""
    urllib = sys.modules.get("urllib.error")
    bases = (NetworkError, ConnectionRefusedError, *([urllib.URLError] if urllib else []))
    kind = type(
        ConnectionRefusedError.__name__, bases, {"__init__": OSError.__init__, "__str__": OSError.__str__}
    )
    reason = f"{message} ({code})"
    error: Any = kind(errno.ECONNREFUSED, reason)
    error.is_final = code != "fetch-failed"
    error.reason = ConnectionRefusedError(errno.ECONNREFUSED, reason)
    return error


class Exchange:
    """The request leaves when its last byte is written, also if nobody reads the response."""

    def __init__(self, wire: Wire, host: str, port: int) -> None:
        self.host, self.scheme = host, "http"
        self.address = (host, port)
        self._wire = wire
        self._authority = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
        self._id = next(_ids)
        self._written, self._body = bytearray(), bytearray()
        self._method = self._target = ""
        self._headers: list[tuple[str, str]] = []
        self._unread = memoryview(b"")
        self._is_sent = self._has_ended = False
        # The bytes that a streamed body still lacks, if it has a length. Otherwise it is in chunks.
        self._missing: int | None = None

    def write(self, data: memoryview) -> None:
        if self._is_sent:
            raise only_http()
        self._written += data
        if not self._method and self._written.startswith(TLS_HELLO):
            self.scheme, self._written = "https", self._written[len(TLS_HELLO) :]
        if (self._method or (self._written and self._take_head())) and self._take_body():
            self._send()

    def read_into(self, buffer: memoryview, timeout_s: float | None) -> int:
        while not self._unread and not self._has_ended:
            if not self._is_sent:
                raise only_http()
            self._unread = memoryview(self._receive(timeout_s))
        return self._take(buffer)

    def close(self) -> None:
        if self._is_sent and not self._has_ended:
            self._has_ended = True
            self._wire.send("close", self._id)

    def _take(self, buffer: memoryview) -> int:
        count = min(len(buffer), len(self._unread))
        buffer[:count] = self._unread[:count]
        self._unread = self._unread[count:]
        return count

    def _header(self, wanted: str) -> str:
        return next((value.lower() for name, value in self._headers if name == wanted), "")

    def _take_head(self) -> bool:
        first, is_whole, _ = self._written.partition(b"\r\n")
        line = _REQUEST_LINE.fullmatch(first.decode("latin-1"))
        if (is_whole and line is None) or not self._written[:1].isalpha():
            raise only_http()
        head, is_whole, rest = self._written.partition(b"\r\n\r\n")
        if not is_whole or line is None:
            return False
        if not line[2].startswith("/"):
            raise _refusal("A function cannot choose a proxy, since the server sends its requests.")
        self._method, self._target, self._written = line[1], line[2], rest
        fields = (one.partition(":") for one in head.decode("latin-1").split("\r\n")[1:])
        self._headers = [(name.lower(), value.strip(" \t")) for name, _, value in fields]
        if self._header("upgrade") == "websocket":
            raise only_http()
        if self._header("expect") == "100-continue":
            self._unread = memoryview(b"HTTP/1.1 100 Continue\r\n\r\n")
        return True

    def _take_body(self) -> bool:
        written = self._written
        if self._header("transfer-encoding") != "chunked":
            self._body = written
            return len(written) >= int(self._header("content-length") or 0)
        while (start := written.find(b"\r\n") + 2) > 1:
            size = int(written[:start].split(b";")[0], 16)
            if size == 0:
                return written.endswith(b"\r\n\r\n")
            if len(written) < start + size + 2:
                break
            self._body += written[start : start + size]
            del written[: start + size + 2]
        return False

    def _send(self) -> None:
        headers = [
            (name, value) for name, value in self._headers if name not in {*_FRAMING, "expect", "host"}
        ]
        request = (
            self._method,
            f"{self.scheme}://{self._authority}",
            self._target,
            headers,
            self._body or None,
        )
        self._wire.ask("fetch", self._id, *request, Invocation.has_read_key)
        self._is_sent, self._unread = True, memoryview(b"")
        self._written = self._body = bytearray()

    def _receive(self, timeout_s: float | None) -> bytes:
        status, *fields = self._wire.ask("response", self._id, timeout_s and timeout_s * 1000)
        if status == "timeout":
            self._has_ended = True
            # Python 3.9 has a class of its own for this.
            raise sys.modules["socket"].timeout("timed out")
        if status == "error":
            self._has_ended = True
            raise _refusal(*fields)
        head, body, goes_on = fields
        self._has_ended = self._has_ended or not goes_on
        begin = b""
        if head is not None:
            length = next((int(value) for name, value in head[2] if name == "content-length"), None)
            self._missing = length if goes_on else len(body)
            framing = (
                "transfer-encoding: chunked" if self._missing is None else f"content-length: {self._missing}"
            )
            begin = self._head_of(head, framing)
        if self._missing is None:
            chunk = b"%x\r\n%b\r\n" % (len(body), body) if body else b""
            return begin + chunk + (b"" if goes_on else b"0\r\n\r\n")
        self._missing -= len(body)
        # The library closes at the last byte, which would abort a request that is not recorded yet.
        return begin + body + (self._receive(timeout_s) if goes_on and self._missing == 0 else b"")

    def _head_of(self, head: list[Any], framing: str) -> bytes:
        status, reason, headers = head
        # The length in the answer to a HEAD is that of the body which a GET would have.
        is_head = self._method == "HEAD"
        dropped = _FRAMING - {"content-length"} if is_head else _FRAMING
        lines = [f"{name}: {value}" for name, value in headers if name not in dropped]
        lines += ["connection: close"] if is_head else [framing, "connection: close"]
        return "\r\n".join([f"HTTP/1.1 {status} {reason}", *lines, "", ""]).encode("latin-1", "replace")
