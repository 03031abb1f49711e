"""Describes a function's error for the worker, with the frames of the author's own files only."""

from __future__ import annotations

import os
import re
import sys
from typing import TYPE_CHECKING, NamedTuple

from .errors import ArgumentError, CloudError, NetworkError, members_of, wrapped_in

if TYPE_CHECKING:
    from traceback import FrameSummary

# The worker shortens texts further.
_LENGTH_MAX = 5000
_FRAMES_MAX = 20
_ERRORS_MAX = 20


class Sources(NamedTuple):
    # The name under which the function's source is compiled.
    main: str
    # All other files lie below `root`, and their paths are told from `folder`.
    root: str
    folder: str


def calling_line(sources: Sources, *, through_packages: bool) -> int:
    """The line of the function's source from which this package was called; 0 if the call is in another file.

    A request is always made by a library, so `through_packages` passes over those.
    """
    frame = sys._getframe(1)  # pyright: ignore[reportPrivateUsage]
    while frame is not None:
        file = frame.f_code.co_filename
        if file == sources.main:
            return frame.f_lineno
        if frame.f_globals.get("__package__") != __package__:
            # Beyond an event loop lies the line that started the loop, and not the one that started the task.
            is_end = file.startswith(sources.root + os.sep) or frame.f_globals.get("__package__") == "asyncio"
            if is_end or not through_packages:
                return 0
        frame = frame.f_back
    return 0


def _cause_of(error: BaseException) -> BaseException | None:
    return error.__cause__ or (None if error.__suppress_context__ else error.__context__)


def _message_of(error: BaseException, line: str) -> str:
    try:
        message = str(error)[:_LENGTH_MAX]
    except Exception:
        return ""
    # `lib` is the folder of shared code, so no package would help.
    if isinstance(error, ModuleNotFoundError) and str(error.name).partition(".")[0] != "lib":
        return f"{message}. Name its package in `packages`, or in requirements.txt"
    if isinstance(error, ImportError) and message.startswith("attempted relative import"):
        return f"{message}. Leave out the leading dots, as in `from lib import money` or `import helper`"
    if isinstance(error, TypeError) and "await" in message and re.search(r"\bawait\s+[\w.]*cloud\.", line):
        return f"{message}. The methods of cloud block, so leave out `await`"
    reason = next((one.strerror for one in wrapped_in(error) if isinstance(one, NetworkError)), None)
    # The code is at the end, and a library may have escaped the quotes before it.
    return message if reason is None or reason[-20:] in message else f"{message.rstrip('.')}. {reason}"


def _own_frames(error: BaseException, sources: Sources) -> list[FrameSummary]:
    import traceback  # It is slow to load, and most instances never need it.

    frames: list[FrameSummary] = []
    for frame in traceback.extract_tb(error.__traceback__):
        if frame.filename.startswith(sources.root + os.sep):
            frame.filename = os.path.relpath(frame.filename, sources.folder)
        elif frame.filename != sources.main:
            continue
        frames.append(frame)
    return frames[-_FRAMES_MAX:]


def _column_of(frame: FrameSummary, sources: Sources) -> int | None:
    """Python has columns since 3.11, and counts them in bytes."""
    import linecache

    offset: int | None = getattr(frame, "colno", None)
    path = frame.filename if frame.filename == sources.main else os.path.join(sources.folder, frame.filename)
    line = linecache.getline(path, frame.lineno or 0).encode(errors="replace")
    return None if offset is None else len(line[:offset].decode(errors="ignore")) + 1


def describe(error: BaseException, sources: Sources) -> dict[str, object]:
    import traceback

    left = _ERRORS_MAX

    def described(error: BaseException) -> dict[str, object]:
        nonlocal left
        left -= 1
        frames = _own_frames(error, sources)
        name = (isinstance(error, CloudError) and error.name) or type(error).__name__
        message = _message_of(error, (frames[-1].line or "") if frames else "")
        head = f"{name}: {message}" if message else name
        lines = ["Traceback (most recent call last):\n", *traceback.format_list(frames)] if frames else []
        found: dict[str, object] = {"name": name, "message": message, "stack": "".join(lines) + head}
        if frames:
            last = frames[-1]
            file = None if last.filename == sources.main else last.filename
            found.update(line=last.lineno, column=_column_of(last, sources), file=file)
        # An exception's own `code`, as that of `SystemExit`, may be any object.
        if isinstance(code := getattr(error, "__dict__", {}).get("code"), (str, int)):
            found["code"] = str(code)
        if isinstance(error, ArgumentError):
            found["parameter"] = error.parameter
        if (cause := _cause_of(error)) is not None and left > 0:
            found["cause"] = described(cause)
        found["errors"] = [described(one) for one in members_of(error) if left > 0]
        return found

    return described(error)
