"""`cloud` for Python. It only forwards, and the worker checks the arguments (cloud-calls.ts)."""

from __future__ import annotations

import _thread
import builtins
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any, Callable, NamedTuple, TypeVar

from . import data_objects
from .errors import CloudError

if TYPE_CHECKING:
    from datetime import datetime

    from .wire import Wire

__all__ = ["Cloud", "CloudError", "Invocation", "Lattice", "Lattices", "Message", "values_of"]

_Result = TypeVar("_Result")

# A call that names `after` or `cursor` is paging, even if the value is None.
_UNNAMED: Any = ...
# A list or a query without a limit gives everything or raises, as in listings.ts.
_PAGE_SIZE_MAX = 1_000
_WHOLE_KEYS_MAX = 10_000
_WHOLE_LENGTH_MAX = 8 * 1024 * 1024


class Message(NamedTuple):
    sender: str
    message: Any


class _InvocationFields(NamedTuple):
    id: str
    node: str
    attempt: int
    retry: int
    key: str


class Invocation(_InvocationFields):
    __slots__ = ()
    # Whether the current call has read its key. Its requests then count as sending that.
    has_read_key = False
    # That of the current call. It is no field, since programs unpack the tuple's five.
    started_at = ""

    @property
    def key(self) -> str:  # pyright: ignore[reportIncompatibleVariableOverride]
        Invocation.has_read_key = True
        return super().key


class Lattice:
    """An operand of `cloud.merge`."""

    def __init__(self, kind: str, content: object) -> None:
        self.kind = kind
        self.content = content


class Lattices:
    @staticmethod
    def counter(amount: float) -> Lattice:
        return Lattice("counter", amount)

    @staticmethod
    def set(items: Iterable[Any]) -> Lattice:
        # These can be iterated too, but whoever passes one means it as a single item.
        if isinstance(items, (str, bytes, Mapping)):
            raise TypeError("cloud.lattice.set takes a list or a set of items.")
        return Lattice("set", list(items))

    @staticmethod
    def map(fields: dict[str, Any]) -> Lattice:
        if not hasattr(fields, "keys"):
            raise TypeError("cloud.lattice.map takes a dict of fields.")
        return Lattice("map", dict(fields))

    @staticmethod
    def max(value: float) -> Lattice:
        return Lattice("max", value)


def values_of(reply: list[Any]) -> list[list[Any]]:
    """A list for each value of a reply, which is empty if the value is absent. Raises any other reply."""
    status, *fields = reply
    if status == "values":
        return fields
    raise TypeError(fields[0]) if status == "misused" else CloudError(*fields)


def _given(**options: object) -> dict[str, object]:
    return {name: value for name, value in options.items() if value is not None}


class Cloud:
    """The `cloud` of one call. Its methods block, and threads may call them."""

    lattice = Lattices()

    def __init__(self, wire: Wire, id: str, invocation: dict[str, Any]) -> None:
        self._wire: Wire | None = wire
        self._turns: dict[str, _thread.LockType] = {}
        # The threads that are inside an update, each with its key.
        self._updating: set[tuple[int, str]] = set()
        self.id = id
        Invocation.started_at = invocation.pop("startedAt")
        self.invocation = Invocation(**invocation)
        Invocation.has_read_key = False

    def get(self, key: str | builtins.list[str], default: Any = None, *, shared: bool = False) -> Any:
        read = self._all if isinstance(key, (list, tuple)) else self._one
        return read("get", key, *([{"shared": True}] if shared else []), default=default)

    def siblings(self, key: str) -> builtins.list[Any]:
        return self._all("siblings", key)

    def list(
        self, prefix: str = "", *, after: str | None = _UNNAMED, limit: int | None = None
    ) -> builtins.list[str]:
        if after is not _UNNAMED:
            return self._all("list", prefix, {"after": after, **_given(limit=limit)})
        if limit is not None:
            return self._all("list", prefix, {"limit": limit})
        page = self.list(prefix, limit=_PAGE_SIZE_MAX)
        keys = [*page]
        while len(page) == _PAGE_SIZE_MAX:
            page = self.list(prefix, after=page[-1], limit=_PAGE_SIZE_MAX)
            keys += page
            if len(keys) > _WHOLE_KEYS_MAX:
                raise ValueError(
                    "cloud.list found more than 10,000 keys. "
                    "State a limit, and pass the last key as after for the next page."
                )
        return keys

    def query(
        self,
        *,
        index: str | None = None,
        prefix: str | None = None,
        where: dict[str, Any] | None = None,
        order: str | None = None,
        limit: int | None = None,
        cursor: str | None = _UNNAMED,
    ) -> dict[str, Any]:
        options = _given(index=index, prefix=prefix, where=where, order=order, limit=limit)
        if cursor is not _UNNAMED:
            return self._one("query", {**options, "cursor": cursor})
        if limit is not None:
            return self._one("query", options)
        options["limit"] = _PAGE_SIZE_MAX
        page = self._one("query", options)
        rows, length = [*page["rows"]], 0
        while "cursor" in page:
            length += len(repr(page["rows"]))
            if len(rows) >= _WHOLE_KEYS_MAX or length >= _WHOLE_LENGTH_MAX:
                raise ValueError(
                    "cloud.query found more than 10,000 rows or 8 MB. "
                    "State a limit, and pass the cursor for the next page."
                )
            page = self._one("query", {**options, "cursor": page["cursor"]})
            rows += page["rows"]
        return {"rows": rows}

    def count(
        self,
        *,
        index: str | None = None,
        prefix: str | None = None,
        where: dict[str, Any] | None = None,
        limit: int | None = None,
    ) -> int:
        return self._one("count", _given(index=index, prefix=prefix, where=where, limit=limit))

    def put(self, key: str, value: Any, *, ttl_ms: float | None = None) -> None:
        self._ask("put", key, value, _given(ttlMs=ttl_ms))

    def update(
        self,
        key: str,
        change: Callable[[Any], Any],
        default: Any = None,
        *,
        ttl_ms: float | None = None,
        keep_ttl: bool | None = None,
    ) -> Any:
        if not callable(change):
            raise TypeError(
                "cloud.update: the second argument must be a function from the old value to the new one."
            )

        def update() -> Any:
            value = change(self._one("get for update", key, default=default))
            self._ask("put for update", key, value, _given(ttlMs=ttl_ms, keepTtl=keep_ttl))
            data_objects.note(value)
            return value

        return self._in_turn(key, update)

    def put_if_absent(self, key: str, value: Any, *, ttl_ms: float | None = None) -> bool:
        def put() -> bool:
            if self._ask("get for putIfAbsent", key)[0]:
                return False
            self._ask("put for putIfAbsent", key, value, _given(ttlMs=ttl_ms))
            return True

        return self._in_turn(key, put)

    def expires_at(self, key: str) -> str | None:
        return self._one("expiresAt", key)

    def merge(self, key: str, lattice: Lattice) -> None:
        self._ask("merge", key, [lattice.kind, lattice.content] if type(lattice) is Lattice else None)

    def delete(self, key: str) -> None:
        self._ask("delete", key)

    def flush(self) -> None:
        self._ask("flush")

    def commit(self) -> None:
        self._ask("commit")

    def invoke(self, name: str, values: dict[str, Any] | None = None) -> Any:
        return self._one("invoke", name, {} if values is None else values, data_objects.names_of_data(values))

    def start(
        self, name: str, values: dict[str, Any] | None = None, *, at: str | datetime | None = None
    ) -> str:
        return self._one("start", name, {} if values is None else values, _given(at=at))

    def resume(self, id: str | dict[str, Any], node: str, value: Any = None) -> None:
        self._ask("resume", id, node, value, data_objects.is_data(value))

    def cancel(self, id: str | dict[str, Any], *, failed: bool = False) -> None:
        self._ask("cancel", id, {"failed": failed})

    def resume_url(self, node: str) -> str:
        return self._one("resumeUrl", node)

    def watch(self, keys: str | builtins.list[str]) -> None:
        self._ask("watch", keys)

    def send(self, to: str, message: Any) -> None:
        self._ask("send", to, message)

    def recv(self, *, timeout_ms: float | None = None) -> Message | None:
        found = self._all("recv", _given(timeoutMs=None if timeout_ms == float("inf") else timeout_ms))
        return Message(*found) if found else None

    def sleep(self, ms: float) -> None:
        self._ask("sleep", ms)

    @property
    def aborted(self) -> bool:
        return self._one("aborted")

    def secret(self, name: str) -> str:
        return self._one("secret", name)

    def hmac(
        self,
        name: str,
        data: str | bytes,
        *,
        algorithm: str | None = None,
        key_encoding: str | None = None,
        encoding: str | None = None,
    ) -> str:
        options = _given(algorithm=algorithm, keyEncoding=key_encoding, encoding=encoding)
        return self._one("hmac", name, data, options)

    def log(self, *values: object) -> None:
        print(*values)

    def _end(self) -> None:
        """A `cloud` that is kept in a module's variable must not act for a later call."""
        self._wire = None

    def _in_turn(self, key: object, update: Callable[[], _Result]) -> _Result:
        """Two threads that updated a key side by side would read the same value."""
        name = str(key)
        own = (_thread.get_ident(), name)
        if own in self._updating:
            raise TypeError(
                "cloud.update: a key cannot be updated inside its own change, which would wait for itself. "
                "Return the new value instead."
            )
        with self._turns.setdefault(name, _thread.allocate_lock()):
            self._updating.add(own)
            try:
                return update()
            finally:
                self._updating.remove(own)

    def _ask(self, method: str, *arguments: object) -> builtins.list[builtins.list[Any]]:
        if self._wire is None:
            raise CloudError(
                "This `cloud` belongs to a call that has ended. Do not keep it in a module variable "
                "or a cached client: each call gets its own.",
                "cancelled",
            )
        return values_of(self._wire.ask(method, *arguments))

    def _one(self, method: str, *arguments: object, default: Any = None) -> Any:
        found = self._ask(method, *arguments)
        return found[0][0] if found and found[0] else default

    def _all(self, method: str, *arguments: object, default: Any = None) -> builtins.list[Any]:
        return [one[0] if one else default for one in self._ask(method, *arguments)]
