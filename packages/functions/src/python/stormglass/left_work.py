"""Finishes the threads and tasks that a function has left, so that a call commits all its work or none."""

from __future__ import annotations

import gc
import os
import sys
import time
from typing import TYPE_CHECKING, Any, Callable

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
_NOT_AWAITED = "{}() was never awaited, so its work was not done. Await it, or call its close()"

# The errors of this call's threads, and one for each coroutine that it has dropped.
_errors: list[BaseException] = []
# This call's failed pool futures whose errors no code has retrieved.
_futures: set[Any] = set()
# This call's tasks that are running, or that have failed.
_tasks: set[Any] = set()


def _patch_threading(threading: Any) -> None:
    report = threading.excepthook

    def take(failed: Any) -> None:
        if failed.thread.daemon or failed.exc_type is SystemExit:
            report(failed)
        else:
            _errors.append(failed.exc_value)

    threading.excepthook = take


def _patch_futures(base: Any) -> None:
    set_exception = base.Future.set_exception

    def note_failure(future: Any, exception: BaseException) -> None:
        # A callback, such as that of `asyncio.to_thread`, takes over the error.
        if not future._done_callbacks:
            _futures.add(future)
        set_exception(future, exception)

    def retrieving(method: Callable[..., Any]) -> Callable[..., Any]:
        def retrieve(future: Any, *given: object, **named: object) -> Any:
            try:
                return method(future, *given, **named)
            finally:
                _futures.discard(future)

        return retrieve

    base.Future.set_exception = note_failure
    for name in ("result", "exception", "cancel"):
        setattr(base.Future, name, retrieving(getattr(base.Future, name)))


def _patch_tasks(events: Any) -> None:
    create_task = events.BaseSelectorEventLoop.create_task

    def forget_unless_failed(task: Any) -> None:
        if not task._log_traceback:
            _tasks.discard(task)

    def create_and_follow(loop: object, *given: object, **named: object) -> Any:
        task = create_task(loop, *given, **named)
        _tasks.add(task)
        task.add_done_callback(forget_unless_failed)
        return task

    events.BaseSelectorEventLoop.create_task = create_and_follow


def _patch_warnings(warnings: Any) -> None:
    warn = warnings._warn_unawaited_coroutine
    phases = ["stop"]

    def note_phase(phase: str, _: object) -> None:
        phases[0] = phase

    def take(coroutine: Any) -> None:
        # What the collector of cycles finds may be left from an earlier call.
        if phases[0] == "stop":
            _errors.append(RuntimeError(_NOT_AWAITED.format(coroutine.__qualname__)))
        warn(coroutine)

    gc.callbacks.append(note_phase)
    warnings._warn_unawaited_coroutine = take


PATCHES: dict[str, Callable[[Any], None]] = {
    "warnings": _patch_warnings,
    "threading": _patch_threading,
    "concurrent.futures._base": _patch_futures,
    "asyncio.selector_events": _patch_tasks,
}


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
        # The number of writes and the loop's timers at the time of the return.
        self._writes: int | None = None
        self._early_timers: list[Any] = []
        for of_earlier_call in (_errors, _futures, _tasks):
            of_earlier_call.clear()

    def note_return(self, loop: Any) -> None:
        if self._writes is not None:
            return
        self._writes = self._wire.writes
        if loop is not None and not loop.is_closed():
            self._early_timers = list(loop._scheduled)

    def finish(self, loop: Any) -> None:
        """Raises what the work has raised."""
        self.note_return(loop)
        if "threading" not in sys.modules and not _errors:
            return
        waiting: set[Any] = set()
        if loop is not None and not loop.is_closed() and sys.modules["asyncio"].all_tasks(loop):
            waiting = loop.run_until_complete(self._run_tasks(loop))
        while self._is_thread_at_work():
            time.sleep(_POLL_S)
        # As with a rejection in JavaScript, only an error that nobody has retrieved counts.
        errors = [*_errors, *(future.exception() for future in list(_futures))]
        errors += [task.exception() for task in list(_tasks) if task.done() and task._log_traceback]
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
            was_at_work = self._is_loop_at_work(loop)
            await asyncio.sleep(_POLL_S if was_at_work and not loop._ready else 0)
            if not was_at_work and not self._is_loop_at_work(loop):
                return {task for task in tasks if not task.done()}
        return set()
