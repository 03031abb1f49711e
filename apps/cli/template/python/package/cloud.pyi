# The types of `cloud`, for editors and type checkers. `stormglass init` overwrites this file.
import builtins
from collections.abc import Callable, Iterable
from datetime import datetime
from typing import Any, NamedTuple, overload

from .errors import CloudError as CloudError

class Message(NamedTuple):
    sender: str
    message: Any

class Invocation(NamedTuple):
    id: str
    node: str
    attempt: int
    retry: int
    key: str
    @property
    def started_at(self) -> str:
        """In ISO 8601, and the same in every attempt and retry. For a schedule it is the planned time."""

class Lattice:
    """A value for `cloud.merge`."""

class Lattices:
    def counter(self, amount: float) -> Lattice:
        """Adds to a counter; concurrent additions all count.

        >>> cloud.merge("stock:tea", cloud.lattice.counter(-3))
        """
    def set(self, items: Iterable[Any]) -> Lattice:
        """Adds items to a set; concurrent additions are all kept.

        >>> cloud.merge("tags", cloud.lattice.set({"wind", "rain"}))
        """
    def map(self, fields: dict[str, Any]) -> Lattice:
        """Sets fields of a map; different fields never conflict.

        >>> cloud.merge("seats", cloud.lattice.map({"a1": "ann", "a2": "ben"}))
        """
    def max(self, value: float) -> Lattice:
        """Keeps the largest value ever joined.

        >>> cloud.merge("high-score", cloud.lattice.max(120))
        """

class Cloud:
    @overload
    def get(self, key: str, default: Any = None, *, shared: bool = False) -> Any:
        """The value at this session’s consistency level, or the default when absent. A list of keys is
        read in one round trip. With shared, the run promises not to write the key, so runs that read
        it before a request do not wait for each other.

        >>> cloud.get(["price:tea", "price:milk"], 0)
        """
    @overload
    def get(
        self, key: builtins.list[str], default: Any = None, *,
        shared: bool = False
    ) -> builtins.list[Any]:
        """The value at this session’s consistency level, or the default when absent. A list of keys is
        read in one round trip. With shared, the run promises not to write the key, so runs that read
        it before a request do not wait for each other.

        >>> cloud.get(["price:tea", "price:milk"], 0)
        """
    def siblings(self, key: str) -> builtins.list[Any]:
        """Every concurrent value of a key; one element when there is no conflict.

        >>> cloud.siblings("cart:ann")
        """
    def list(
        self, prefix: str = "", *,
        after: str | None = ..., limit: int | None = None
    ) -> builtins.list[str]:
        """The names of the keys with this prefix, in order: those in the store, with this session’s own
        writes. Without options it gives all, and throws beyond 10,000. For pages, state a limit of
        at most 1,000, and pass the last key as after.

        >>> cloud.list("fruit:", limit=2)
        """
    def query(
        self, *,
        index: str | None = None, prefix: str | None = None, where: dict[str, Any] | None = None,
        order: str | None = None, limit: int | None = None, cursor: str | None = ...
    ) -> dict[str, Any]:
        """Keys and their values in the order of an index, or of their names under a prefix. The where
        option gives values for the leading fields, and gt, gte, lt or lte for the next field. Each
        row counts as a read. Without limit and cursor it gives all rows, and throws beyond 10,000 or
        8 MB. A page has at most 1,000 rows, and a cursor if more follow.

        >>> cloud.query(prefix="log:", where={"$key": {"gt": "log:2026"}}, order="desc")["rows"]
        """
    def count(
        self, *,
        index: str | None = None, prefix: str | None = None, where: dict[str, Any] | None = None,
        limit: int | None = None
    ) -> int:
        """Counts the rows that a query would return, including this session’s own writes. It scans
        every row that it counts, and stops at limit.

        >>> cloud.count(prefix="seat:")
        """
    def put(self, key: str, value: Any, *, ttl_ms: float | None = None) -> None:
        """Writes a value. This session sees it immediately, and others see it when the invocation
        commits. With ttl_ms, this version is deleted after that many milliseconds.

        >>> cloud.put("user:ann", {"city": "Oslo"})
        """
    def update(
        self, key: str, change: Callable[[Any], Any], default: Any = None, *,
        ttl_ms: float | None = None, keep_ttl: bool | None = None
    ) -> Any:
        """Puts change(value) and returns it. No update is lost, at any level: if the key has changed by
        the commit, the run starts again. The new value expires when the old one would have, unless
        you pass ttl_ms, or keep_ttl=False.

        >>> cloud.update("visits", lambda count: count + 1, 0)
        """
    def put_if_absent(self, key: str, value: Any, *, ttl_ms: float | None = None) -> bool:
        """Writes the value only if the key has no value. Exactly one of the callers gets true, at any
        level.

        >>> cloud.put_if_absent("name:ann", {"id": 7})
        """
    def expires_at(self, key: str) -> str | None:
        """The expiry time of the key’s value, in ISO 8601; None if it never expires or is absent. This
        counts as a read of the key.

        >>> cloud.expires_at("session:ann")
        """
    def merge(self, key: str, lattice: Lattice) -> None:
        """Joins a lattice value into a key without reading it first. Create the value with
        cloud.lattice.

        >>> cloud.merge("following:ann", cloud.lattice.set(["ben"]))
        """
    def delete(self, key: str) -> None:
        """Writes a tombstone, ordered like any other write.

        >>> cloud.delete("draft:ann")
        """
    def flush(self) -> None:
        """Commits what this session has written so far.

        >>> cloud.flush()
        """
    def commit(self) -> None:
        """Validates and commits everything the run has done so far, and releases its locks. After that
        the run never restarts. Only for a function that is called alone, or the only sink of a DAG.

        >>> cloud.commit()
        """
    lattice: Lattices
    """Constructors for lattice values, which merge without conflicts.

    >>> cloud.merge("likes", cloud.lattice.counter(1))
    """
    def invoke(self, name: str, values: dict[str, Any] | None = None) -> Any:
        """Calls the function of this name, or else the DAG, in this session, with values by parameter.
        If it fails, its writes are dropped and a CloudError is raised here.

        >>> cloud.invoke("double", {"n": 21})
        """
    def start(
        self, name: str, values: dict[str, Any] | None = None, *,
        at: str | datetime | None = None
    ) -> str:
        """Starts the function of this name, or else the DAG, as a separate run, and returns its id. The
        run starts once, and only if this call’s writes commit. Set at to an ISO 8601 time to delay
        the start.

        >>> cloud.start("remind", {"user": "ann"}, at="2040-01-01T09:00:00Z")
        """
    def resume(self, id: str | dict[str, Any], node: str, value: Any = None) -> None:
        """Resumes a wait of the run with this id or name. This happens once, and only if this call’s
        writes commit. A value that arrives before the wait begins is kept. If the run does not exist
        or it is too late, this run logs a warning.

        >>> cloud.resume(run, "paid", {"ok": True})
        """
    def cancel(self, id: str | dict[str, Any], *, failed: bool = False) -> None:
        """Cancels the run with this id, or all runs with this name, only if this call’s writes commit.
        With `failed`, it also cancels a failed run, so that its onFailure handler starts. If the run
        does not exist or it is too late, this run logs a warning.

        >>> cloud.cancel(run)
        """
    def resume_url(self, node: str) -> str:
        """A signed link to a wait of this function’s DAG, the same in every attempt. A GET shows the
        question, and a POST resumes the run with its body.

        >>> cloud.resume_url("approve")
        """
    def watch(self, keys: str | builtins.list[str]) -> None:
        """At an endpoint with stream, keeps the connection open after the run, and sends each key’s
        newest value whenever it changes. The run must end without a result. At most 100 keys.

        >>> cloud.watch([f"room:{room}"])
        """
    id: str
    """This invocation’s address, unique for each call of a function.

    >>> cloud.send(cloud.id, "a note to myself")
    """
    invocation: Invocation
    """The run and the node of this call. key is an idempotency key for other services: each node,
    item and round has its own, which stays the same in every attempt and retry.

    >>> cloud.invocation.attempt
    """
    def send(self, to: str, message: Any) -> None:
        """Sends a message to another running function.

        >>> cloud.send(address, 21)
        """
    def recv(self, *, timeout_ms: float | None = None) -> Message | None:
        """The next message to this function, with its sender, or None at the timeout.

        >>> sender, message = cloud.recv()
        """
    def sleep(self, ms: float) -> None:
        """Pauses the function. The pause counts towards its timeout.

        >>> cloud.sleep(100)
        """
    aborted: bool
    """Whether the caller of an endpoint with stream has hung up.

    >>> if cloud.aborted: return
    """
    def secret(self, name: str) -> str:
        """The placeholder of a secret. The server puts the value in its place in a request to one of
        the secret’s hosts. A readable secret gives its value.

        >>> cloud.secret("PAY")
        """
    def hmac(
        self, name: str, data: str | bytes, *,
        algorithm: str | None = None, key_encoding: str | None = None, encoding: str | None = None
    ) -> str:
        """An HMAC with the value of a secret as the key; by default SHA-256, in hex.

        >>> cloud.hmac("HOOK", text)
        """
    def log(self, *values: object) -> None:
        """Appears in the trace and in the list of events. So do print and logging.

        >>> cloud.log("order", {"items": 2})
        """
