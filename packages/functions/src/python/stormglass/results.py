"""Runs a coroutine or a generator that a function has returned to its end."""

from __future__ import annotations

import binascii
import re
import sys
import time
from collections.abc import Awaitable
from json.encoder import encode_basestring_ascii
from types import AsyncGeneratorType, GeneratorType
from typing import TYPE_CHECKING, Any, Callable

from . import values
from .cloud import values_of
from .errors import CloudError

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop
    from threading import Timer

    from .left_work import LeftWork
    from .wire import Wire

_BODY_BYTES_MAX = 16 * 2**20
# A generator waits for its parts to be sent once it is this far ahead, and then hears of a hang-up.
_AHEAD_BYTES_MAX = 64 * 1024
_AHEAD_SECONDS_MAX = 0.01
# It waits for each of its first parts. The run may still restart before the very first.
_AWAITED_PARTS = 8
# While it runs ahead, the short parts of this time go to the worker in one frame.
_HELD_SECONDS_MAX = 0.002
_HELD_BYTES_MAX = 2048
# The worker refuses a whole frame for an integer that JavaScript would round.
_LONG_INTEGER = re.compile(r"\d{16}")

# One for all calls, since the locks and queues in a module's variables belong to a loop.
_loop: AbstractEventLoop | None = None


def _run(awaitable: Awaitable[Any]) -> Any:
    import asyncio

    global _loop
    if _loop is None or _loop.is_closed():
        _loop = asyncio.new_event_loop()
    asyncio.set_event_loop(_loop)
    return _loop.run_until_complete(awaitable)


def cancel_tasks() -> None:
    """The tasks that a call has left would otherwise go on in the next call."""
    if _loop is None or _loop.is_closed():
        return
    asyncio = sys.modules["asyncio"]
    tasks = [task for task in asyncio.all_tasks(_loop) if task.cancel()]
    if tasks:
        _run(asyncio.gather(*tasks, return_exceptions=True))


def awaited(result: Any) -> Any:
    return _run(result) if hasattr(result.__class__, "__await__") else result


async def _drain_async(parts: Any, take: Callable[[Any], bool]) -> None:
    async for part in parts:
        if not take(part):
            break


def _drain(parts: Any, take: Callable[[Any], bool] | None, sender: _Sender | None = None) -> None:
    """Ends when `take` returns false. Without `take`, it closes a generator that has not begun."""
    try:
        try:
            if take is not None and hasattr(parts, "__anext__"):
                _run(_drain_async(parts, take))
            elif take is not None:
                all(map(take, parts))
        finally:
            if sender is not None:
                sender.wait()
    finally:
        if close := getattr(parts, "aclose", None) or getattr(parts, "close", None):
            awaited(close())


def _answer(wire: Wire, *request: object) -> Any:
    return values_of(wire.ask(*request))[0][0]


class _Sender:
    """Passes the parts to the worker, and waits for the worker only now and then."""

    def __init__(self, wire: Wire, kind: str) -> None:
        self._wire = wire
        self._kind = kind
        self._count = 0
        self._ahead_bytes = 0
        self._deadline = 0.0
        self._may_hold = False
        self._timers: list[Timer] = []

    def send(self, part: object) -> bool:
        """Returns whether the caller still listens, as far as that is known."""
        size = (self._may_hold and self._hold(part)) or self._wire.send(self._kind, part)
        self._ahead_bytes += size
        self._count += 1
        may_go_on = (
            self._count > _AWAITED_PARTS
            and self._ahead_bytes < _AHEAD_BYTES_MAX
            and time.monotonic() < self._deadline
        )
        self._may_hold = may_go_on and size < _HELD_BYTES_MAX
        return may_go_on or self.wait()

    def wait(self) -> bool:
        if self._ahead_bytes == 0:
            return True
        self._ahead_bytes = 0
        # A thread that outlived its call would cost the instance.
        while self._timers:
            timer = self._timers.pop()
            timer.cancel()
            timer.join()
        is_open = _answer(self._wire, "drain")
        self._deadline = time.monotonic() + _AHEAD_SECONDS_MAX
        return is_open

    def _hold(self, part: Any) -> int:
        """Returns the size of the part, or 0 if it needs a frame of its own."""
        if part.__class__ is str:
            text = encode_basestring_ascii(part)
        elif part.__class__ is bytes:
            text = f'{{"$bytes":"{binascii.b2a_base64(part, newline=False).decode()}"}}'
        else:
            text = values.dumps_plain(part) or values.dumps(("", part), in_frame=True)[4:-1]
            if _LONG_INTEGER.search(text):
                return 0
        if len(text) >= _HELD_BYTES_MAX:
            return 0
        if self._wire.hold(self._kind, text):
            self._send_soon()
        return len(text) + 1

    def _send_soon(self) -> None:
        """The generator may block before its next part, so another thread sends the held ones."""
        import threading

        timer = threading.Timer(_HELD_SECONDS_MAX, self._wire.send)
        timer.daemon = True
        try:
            timer.start()
            self._timers.append(timer)
        except RuntimeError:
            # The function has used up its threads.
            self._wire.send()


def _bytes_of(part: object) -> bytes:
    if isinstance(part, str):
        return part.encode()
    if isinstance(part, (bytes, bytearray, memoryview)):
        return bytes(part)  # pyright: ignore[reportUnknownArgumentType]
    raise TypeError(f"A part of a response's body must be a str or bytes, not {type(part).__name__}.")


def _respond(response: dict[str, Any], wire: Wire) -> dict[str, Any]:
    """Streams the body if the caller takes a stream. Otherwise the result has the whole body."""
    head = {name: value for name, value in response.items() if name != "body"}
    if head.get("isBase64Encoded"):
        raise TypeError("A body in parts is not encoded: yield bytes, and leave out isBase64Encoded.")
    streams = _answer(wire, "respond", head)
    whole, is_text = bytearray(), True
    sender = _Sender(wire, "write")

    def send(part: object) -> bool:
        return sender.send(_bytes_of(part))

    def collect(part: object) -> bool:
        nonlocal is_text
        whole.extend(_bytes_of(part))
        is_text = is_text and isinstance(part, str)
        if len(whole) > _BODY_BYTES_MAX:
            raise CloudError(
                "The body is larger than 16 MB, and this call does not stream.", "value-too-large"
            )
        return True

    _drain(response["body"], None if streams is None else send if streams else collect, sender)
    if is_text:
        return {**head, "body": whole.decode()}
    return {**head, "body": binascii.b2a_base64(whole, newline=False).decode(), "isBase64Encoded": True}


def finish(result: Any, wire: Wire, work: LeftWork) -> Any:
    """Returns when the function and the work that it has left are done."""

    async def until_return(awaitable: Awaitable[Any]) -> Any:
        value = await awaitable
        # Tasks go on until the loop has stopped.
        work.note_return(_loop)
        return value

    value = _run(until_return(result)) if hasattr(result.__class__, "__await__") else result
    value = _drained(value, wire)
    if not wire.is_inherited:
        work.finish(_loop)
    return value


def _drained(result: Any, wire: Wire) -> Any:
    """The worker streams a generator's values, or collects them. It says when the caller has left."""
    if result.__class__ is dict and "statusCode" in result:
        is_in_parts = any(hasattr(result.get("body"), step) for step in ("__next__", "__anext__"))
        return _respond(result, wire) if is_in_parts else result
    if result.__class__ not in (GeneratorType, AsyncGeneratorType):
        return result
    is_wanted = _answer(wire, "generate") is not None
    sender = _Sender(wire, "yield")
    _drain(result, sender.send if is_wanted else None, sender)
    return None
