"""Finds the threads that a call has begun and leaves at work, which go no further in that call."""

from __future__ import annotations

import os
import sys
from typing import Any

from . import output

_POOL = os.path.join("concurrent", "futures", "thread.py")


def threads() -> set[Any]:
    """Most functions never import `threading`, and start sooner without."""
    threading = sys.modules.get("threading")
    return set() if threading is None else set(threading.enumerate())


def _is_at_work(thread: Any) -> bool:
    """A daemon says that it may be left. The worker of a pool is idle while it runs only the pool's loop."""
    frame = sys._current_frames().get(thread.ident)  # pyright: ignore[reportPrivateUsage]
    if frame is None or thread.daemon:
        return False
    return not (frame.f_code.co_name == "_worker" and frame.f_code.co_filename.endswith(_POOL))


def warn(earlier: set[Any], tasks: int) -> None:
    """Takes the threads from before the call, and the number of its tasks that were cancelled."""
    count = sum(map(_is_at_work, threads() - earlier))
    for noun, number, remedy in (("thread", count, "Join"), ("task", tasks, "Await")):
        if number > 0:
            output.write_line(
                "warn",
                f"The function returned with {number} {noun}{'' if number == 1 else 's'} still running. "
                f"That work is dropped. {remedy} each {noun} first, or pass its work to cloud.start.",
            )
