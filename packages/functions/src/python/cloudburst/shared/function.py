"""A registered function, which is called like a local one."""

from __future__ import annotations

from typing import Any, Callable

from .future import CloudburstFuture


class CloudburstFunction:
    def __init__(self, name: str, start: Callable[[str, tuple[Any, ...]], CloudburstFuture]) -> None:
        self.name = name
        self._start = start

    def get_name(self) -> str:
        return self.name

    def __call__(self, *args: Any) -> CloudburstFuture:
        return self._start(self.name, args)
