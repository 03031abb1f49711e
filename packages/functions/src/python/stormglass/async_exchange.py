"""The exchange of a socket that does not block, as those of asyncio are.

An event loop watches the socket's descriptor. So that becomes one end of a pair, and a thread that waits for
the response puts a byte into the other end for as long as there is something to read.
"""

from __future__ import annotations

import _socket
import contextlib
import errno
import os
import threading
from typing import TYPE_CHECKING

from .errors import CloudError, NetworkError
from .http_exchange import Exchange, only_http
from .output import write_line

if TYPE_CHECKING:
    from .wire import Wire

# The client of a protocol in which the server speaks first would wait for ever.
_SILENCE_S = 2

# Those whose thread has not ended.
_waiting: set[AsyncExchange] = set()


def is_any_open() -> bool:
    return any(exchange._is_sent for exchange in list(_waiting))  # pyright: ignore[reportPrivateUsage]


def end_all() -> None:
    """A thread that still waited at the end of its call would cost the instance."""
    for exchange in list(_waiting):
        exchange.close()
    for exchange in list(_waiting):
        exchange.thread.join()


class AsyncExchange(Exchange):
    def __init__(self, wire: Wire, host: str, port: int, socket: _socket.socket) -> None:
        super().__init__(wire, host, port)
        self._socket = socket
        watched, self._bell = _socket.socketpair()
        watched.setblocking(False)
        os.dup2(watched.fileno(), socket.fileno(), inheritable=False)
        watched.close()
        self._error: Exception | None = None
        self._is_closed = False
        self._wanted = threading.Semaphore(0)
        self.thread = threading.Thread(target=self._receive_all, daemon=True)
        self.thread.start()
        # The thread ends only after a request or a `close`, so it cannot have left the set yet.
        _waiting.add(self)

    def write(self, data: memoryview) -> None:
        if self._is_closed:
            raise self._error or BrokenPipeError
        was_empty = not self._unread
        super().write(data)
        if self._is_sent:
            # The library need not have read its `100 Continue`.
            self._ask_for_more()
        elif self._unread and was_empty:
            self._bell.send(b"!")

    def read_into(self, buffer: memoryview, timeout_s: float | None) -> int:
        # It raises `BlockingIOError` until the thread has rung or ended.
        _socket.socket.recv(self._socket, 1, _socket.MSG_PEEK)
        if not self._unread and self._error is not None:
            raise self._error
        count = self._take(buffer)
        if not self._unread and not self._has_ended:
            self._ask_for_more()
        return count

    def close(self) -> None:
        if not self._has_ended:
            self._error = NetworkError(errno.ECONNABORTED, "The connection was closed when its call ended.")
        self._is_closed = True
        super().close()
        self._wanted.release()

    def _ask_for_more(self) -> None:
        with contextlib.suppress(BlockingIOError):
            _socket.socket.recv(self._socket, 1)
        if self._is_sent:
            self._wanted.release()

    def _receive_all(self) -> None:
        try:
            if not self._wanted.acquire(timeout=_SILENCE_S):
                if not self._method:
                    write_line(
                        "warn", f"The connection to {self._authority} is silent. {only_http().strerror}"
                    )
                self._wanted.acquire()
            while not self._is_closed:
                self._unread = memoryview(self._receive(None))
                if self._has_ended:
                    break
                if self._unread:
                    self._bell.send(b"!")
                    self._wanted.acquire()
        except (OSError, CloudError) as error:
            self._error = self._error or error
        finally:
            # From now on the socket is always readable.
            self._bell.close()
            _waiting.discard(self)
