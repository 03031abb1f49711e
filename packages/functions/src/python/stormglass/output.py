"""Sends what a function prints or logs to its run's log."""

from __future__ import annotations

import _thread
import io
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from logging import LogRecord

    from .wire import Wire

# The worker has the limits of the log. These higher ones only spare it what it would drop.
_LENGTH_MAX = 5000
_LINES_MAX = 2000


class _Log:
    wire: Wire | None = None
    lines = 0


def write_line(level: str, text: str) -> None:
    if _Log.wire is not None and _Log.lines < _LINES_MAX and text.strip():
        _Log.lines += 1
        _Log.wire.send("log", level, text[:_LENGTH_MAX])


class _Bytes(io.RawIOBase):
    def __init__(self, output: Output) -> None:
        self._output = output

    def write(self, data: Any) -> int:
        self._output.write(bytes(data).decode(errors="replace"))
        return len(data)

    def writable(self) -> bool:
        return True

    def close(self) -> None:
        """The next call needs it too."""


class Output(io.TextIOBase):
    """Stands for stdout or stderr. One `print` is one entry, so a secret of several lines is masked whole."""

    encoding = "utf-8"

    def __init__(self, level: str, descriptor: int) -> None:
        self._level, self._descriptor = level, descriptor
        # By thread, the text that has no end of line yet.
        self._begun: dict[int, str] = {}
        self.buffer = _Bytes(self)

    def write(self, text: str) -> int:
        thread = _thread.get_ident()
        whole = (self._begun.pop(thread, "") + text)[:_LENGTH_MAX]
        if text.endswith("\n"):
            write_line(self._level, whole)
        elif whole:
            self._begun[thread] = whole
        return len(text)

    def end_lines(self) -> None:
        while self._begun:
            write_line(self._level, self._begun.popitem()[1])

    def writable(self) -> bool:
        return True

    def fileno(self) -> int:
        return self._descriptor

    def reconfigure(self, **_options: object) -> None:
        """Scripts turn buffering off with it, and there is none."""

    def close(self) -> None:
        """The next call needs it too."""


OUTPUTS = Output("info", 1), Output("error", 2)


def begin_log(wire: Wire) -> None:
    _Log.wire = None
    end_log()
    _Log.wire, _Log.lines = wire, 0


def end_log() -> None:
    for output in OUTPUTS:
        output.end_lines()
    _Log.wire = None


def patch_logging(logging: Any) -> None:
    """A record for stdout or stderr keeps its level. The root logger has a handler, as it has on Lambda."""
    root, emit_to_stream, configure = logging.getLogger(), logging.StreamHandler.emit, logging.basicConfig

    def is_for_run(handler: Any) -> bool:
        return isinstance(getattr(handler, "stream", None), Output)

    def emit(handler: Any, record: LogRecord) -> None:
        if not is_for_run(handler):
            emit_to_stream(handler, record)
            return
        # A function that brings its own handler would otherwise have each line twice.
        if handler is default and (hasattr(record, "_is_logged") or sum(map(is_for_run, root.handlers)) > 1):
            return
        try:
            level = ("debug", "debug", "info", "warn", "error")[min(record.levelno // 10, 4)]
            write_line(level, handler.format(record))
            vars(record)["_is_logged"] = True
        except Exception:
            handler.handleError(record)

    def basic_config(**options: object) -> None:
        # It does nothing while the root logger has a handler.
        root.removeHandler(default)
        configure(**options)

    default = logging.StreamHandler(OUTPUTS[1])
    root.addHandler(default)
    logging.StreamHandler.emit = emit
    logging.basicConfig = basic_config
