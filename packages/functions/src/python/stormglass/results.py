"""Runs a coroutine or a generator that a function has returned to its end."""

from __future__ import annotations

import sys
from collections.abc import AsyncGenerator, Awaitable, Generator
from types import AsyncGeneratorType, GeneratorType
from typing import TYPE_CHECKING, Any, Callable

from .cloud import values_of

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop

    from .wire import Wire

# One for all calls, since the locks and queues in a module's variables belong to a loop.
_loop: AbstractEventLoop | None = None


def _run(awaitable: Awaitable[Any]) -> Any:
    import asyncio

    global _loop
    if _loop is None or _loop.is_closed():
        _loop = asyncio.new_event_loop()
    asyncio.set_event_loop(_loop)
    return _loop.run_until_complete(awaitable)


def cancel_tasks() -> int:
    """Returns how many tasks the call has left. They would otherwise go on in the next call."""
    if _loop is None or _loop.is_closed():
        return 0
    asyncio = sys.modules["asyncio"]
    tasks = [task for task in asyncio.all_tasks(_loop) if task.cancel()]
    if tasks:
        _run(asyncio.gather(*tasks, return_exceptions=True))
    return len(tasks)


def awaited(result: Any) -> Any:
    return _run(result) if hasattr(result.__class__, "__await__") else result


def _drain(generator: Generator[Any, None, Any], take: Callable[[Any], bool]) -> None:
    try:
        all(map(take, generator))
    finally:
        generator.close()


async def _drain_async(generator: AsyncGenerator[Any, None], take: Callable[[Any], bool]) -> None:
    try:
        async for value in generator:
            if not take(value):
                break
    finally:
        await generator.aclose()


def finish(result: Any, wire: Wire) -> Any:
    """The worker streams a generator's values, or collects them. It says when the caller has left."""

    def take(value: Any) -> bool:
        return values_of(wire.ask("yield", value))[0][0]

    result = awaited(result)
    whole: Any = result
    if not isinstance(result, (GeneratorType, AsyncGeneratorType)):
        return result
    is_wanted = values_of(wire.ask("generate"))[0][0] is not None
    if not is_wanted:
        awaited(whole.close() if isinstance(result, GeneratorType) else whole.aclose())
    elif isinstance(result, GeneratorType):
        _drain(whole, take)
    else:
        _run(_drain_async(whole, take))
    return None
