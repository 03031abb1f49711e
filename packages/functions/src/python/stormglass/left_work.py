"""Finishes the threads and tasks that a function has left, so that a call commits all its work or none."""

from __future__ import annotations

import os
import sys
import time
from typing import TYPE_CHECKING, Any

from . import outbound, output

if TYPE_CHECKING:
    from .wire import Wire

_POOL = os.path.join("concurrent", "futures", "thread.py")
_POLL_S = 0.001

_DROPPED = (
    "An asyncio task was still waiting when the function returned, and is cancelled. Await it, or cancel it."
)
_PARTIAL_WORK = (
    "The function returned while work that it had not awaited was writing, and an asyncio task was still "
    "waiting. Only a part of that work would commit. Await the task, or cancel it"
)


def _threads() -> set[Any]:
    """Most functions never import `threading`, and start sooner without."""
    threading = sys.modules.get("threading")
    return set() if threading is None else set(threading.enumerate())


def _is_pool_at_work(frame: Any) -> bool | None:
    """Gives `None` for a thread that is no pool's. A pool's worker never ends, so it cannot be joined."""
    while frame is not None:
        if frame.f_code.co_name == "_worker" and frame.f_code.co_filename.endswith(_POOL):
            names = frame.f_locals
            queue = names.get("work_queue")
            return names.get("work_item") is not None or (queue is not None and not queue.empty())
        frame = frame.f_back
    return None


class LeftWork:
    """Create it before the function is called."""

    def __init__(self, wire: Wire) -> None:
        self._wire = wire
        self._earlier_threads = _threads()
        # The number of writes, the loop's timers and its tasks at the time of the return.
        self._writes: int | None = None
        self._early_timers: list[Any] = []
        self._tasks: set[Any] = set()

    def note_return(self, loop: Any) -> None:
        if self._writes is not None:
            return
        self._writes = self._wire.writes
        if loop is not None and not loop.is_closed():
            self._early_timers = list(loop._scheduled)
            self._tasks = sys.modules["asyncio"].all_tasks(loop)

    def finish(self, loop: Any) -> None:
        """Raises what the work has raised."""
        self.note_return(loop)
        errors: list[BaseException] = []
        threading: Any = sys.modules.get("threading")
        if threading is None:
            return
        hook = threading.excepthook

        def take(failed: Any) -> None:
            if failed.thread.daemon or failed.exc_type is SystemExit:
                hook(failed)
            else:
                errors.append(failed.exc_value)

        threading.excepthook = take
        try:
            waiting: set[Any] = set()
            if loop is not None and not loop.is_closed() and sys.modules["asyncio"].all_tasks(loop):
                waiting = loop.run_until_complete(self._run_tasks(loop))
            while self._is_thread_at_work():
                time.sleep(_POLL_S)
        finally:
            threading.excepthook = hook
        # As with a rejection in JavaScript, only an error that nobody has retrieved counts.
        errors += [task.exception() for task in self._tasks if task.done() and task._log_traceback]
        if errors:
            raise errors[0]
        if waiting and self._wire.writes != self._writes:
            raise RuntimeError(_PARTIAL_WORK)
        if waiting:
            output.write_line("warn", _DROPPED)

    def _is_thread_at_work(self) -> bool:
        """A daemon says that it may be left."""
        frames = sys._current_frames()  # pyright: ignore[reportPrivateUsage]
        for thread in _threads():
            is_at_work = _is_pool_at_work(frames.get(thread.ident))
            is_main = thread is sys.modules["threading"].main_thread()
            is_own = thread not in self._earlier_threads and not is_main
            if not thread.daemon and (is_own if is_at_work is None else is_at_work):
                return True
        return False

    def _is_loop_at_work(self, loop: Any) -> bool:
        """Timers from before the return do not count, since they lose races on purpose."""
        early = set(map(id, self._early_timers))
        return (
            self._is_thread_at_work()
            or outbound.is_exchanging()
            or bool(loop._ready)
            or any(not timer.cancelled() and id(timer) not in early for timer in loop._scheduled)
        )

    async def _run_tasks(self, loop: Any) -> set[Any]:
        """Returns the tasks that wait for nothing but each other and early timers."""
        asyncio = sys.modules["asyncio"]
        while tasks := asyncio.all_tasks(loop) - {asyncio.current_task()}:
            self._tasks |= tasks
            was_at_work = self._is_loop_at_work(loop)
            await asyncio.sleep(_POLL_S if was_at_work and not loop._ready else 0)
            if not was_at_work and not self._is_loop_at_work(loop):
                return {task for task in tasks if not task.done()}
        return set()
