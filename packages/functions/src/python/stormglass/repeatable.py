"""The clock, `random` and `uuid4`, in a form that a restart can repeat (bridge/repeatable.ts).

A module's top level gets the real clock and real randomness, and so does a process that a function forks.
"""

from __future__ import annotations

import gc
import itertools
import os
import time
from typing import Any, Callable

# As in bridge/repeatable.ts.
_CHANGES_MAX = 1_000
_READINGS_PER_MS = 1_000

_real_ns = time.time_ns
_gmtime, _localtime, _asctime, _strftime = time.gmtime, time.localtime, time.asctime, time.strftime


class _Call:
    def __init__(self, key: str | None, clock: dict[str, Any] | None) -> None:
        self.key = key
        self.uses_key = False
        self.uuids = itertools.count(1)
        self._earlier = (ms for ms, count in (clock or {}).get("readings", ()) for _ in range(count))
        self._stays_behind = clock is not None and "staysBehind" in clock
        self._last_ms: float | None = None
        self._further = itertools.count(1)
        self._changes = 0
        self.untaken: list[list[float]] = []

    def read_ms(self) -> float:
        """Whole microseconds, which JSON carries exactly."""
        ms: float | None = next(self._earlier, None)
        if ms is not None:
            self._last_ms = ms
        elif self._stays_behind and self._last_ms is not None:
            ms = self._last_ms + next(self._further) // _READINGS_PER_MS
        else:
            ms = _real_ns() // 1_000 / 1_000
        untaken = self.untaken
        if untaken and untaken[-1][0] == ms and self._changes < _CHANGES_MAX:
            untaken[-1][1] += 1
        elif self._changes < _CHANGES_MAX:
            self._changes += 1
            untaken.append([ms, 1])
        return ms


class _Sources:
    """Its bound methods replace built-in functions, which do not bind to a class that holds them either."""

    call: _Call | None = None
    # The function has seeded `random` itself, and expects that sequence to continue.
    has_own_seed = False
    seed_random: Callable[[str], None] | None = None

    def time_ns(self) -> int:
        return _real_ns() if self.call is None else round(self.call.read_ms() * 1_000) * 1_000

    def time(self) -> float:
        return self.time_ns() / 1e9

    def gmtime(self, seconds: float | None = None, /) -> time.struct_time:
        return _gmtime(self.time() if seconds is None else seconds)

    def localtime(self, seconds: float | None = None, /) -> time.struct_time:
        return _localtime(self.time() if seconds is None else seconds)

    def ctime(self, seconds: float | None = None, /) -> str:
        return _asctime(self.localtime(seconds))

    def asctime(self, *moment: Any) -> str:
        return _asctime(*(moment or (self.localtime(),)))

    def strftime(self, pattern: str, /, *moment: Any) -> str:
        return _strftime(pattern, *(moment or (self.localtime(),)))


_sources = _Sources()
os.register_at_fork(after_in_child=lambda: end_call())


def begin_call(key: str | None, clock: dict[str, Any] | None) -> None:
    _sources.call = _Call(key, clock)
    _seed_random()


def end_call() -> None:
    _sources.call = None


def take_report() -> tuple[list[list[float]], bool] | None:
    """The readings since the last report, and whether the call has newly used its key."""
    call = _sources.call
    if call is None or not (call.untaken or call.uses_key):
        return None
    report = (call.untaken, call.uses_key)
    call.untaken, call.uses_key = [], False
    return report


def _seed_random() -> None:
    call, seed = _sources.call, _sources.seed_random
    if call is not None and call.key is not None and seed is not None and not _sources.has_own_seed:
        call.uses_key = True
        seed(call.key)


def _patch_time(module: Any) -> None:
    for name in ("time", "time_ns", "gmtime", "localtime", "ctime", "asctime", "strftime"):
        setattr(module, name, getattr(_sources, name))


def _patch_datetime(module: Any) -> None:
    """Patches the type itself. A subclass would fail `isinstance` for the values of other modules."""

    def now(cls: Any, tz: Any = None) -> Any:
        return cls.fromtimestamp(_sources.time(), tz)

    def utcnow(cls: Any) -> Any:
        return cls.fromtimestamp(_sources.time(), module.timezone.utc).replace(tzinfo=None)

    members: dict[str, Any] = gc.get_referents(vars(module.datetime))[0]
    # The interpreter's cache of methods may still point to the originals.
    _originals.extend((members["now"], members.get("utcnow")))
    members.update(now=classmethod(now), utcnow=classmethod(utcnow))


_originals: list[object] = []


def _patch_random(module: Any) -> None:
    def noting(original: Callable[..., None]) -> Callable[..., None]:
        def set_state(*arguments: Any, **options: Any) -> None:
            _sources.has_own_seed = any(one is not None for one in (*arguments, *options.values()))
            original(*arguments, **options)

        return set_state

    # An integer, because seeding with a text would import hashlib.
    seed = module.seed
    _sources.seed_random = lambda key: seed(int(key[:32], 16))
    module.seed, module.setstate = noting(seed), noting(module.setstate)
    _seed_random()


def _patch_uuid(module: Any) -> None:
    real = module.uuid4

    def uuid4() -> Any:
        call = _sources.call
        if call is None or call.key is None:
            return real()
        import hmac

        call.uses_key = True
        digest = hmac.digest(call.key[32:64].encode(), b"%d" % next(call.uuids), "sha256")
        # The key ends with the run's tag (drawn-uuids.ts).
        last = int(digest[:4].hex(), 16) ^ int(call.key[64:], 16)
        return module.UUID(bytes=digest[:12] + last.to_bytes(4, "big"), version=4)

    uuid4.__module__, uuid4.__qualname__ = "uuid", "uuid4"
    module.uuid4 = uuid4


PATCHES: dict[str, Callable[[Any], None]] = {
    "time": _patch_time,
    "datetime": _patch_datetime,
    "random": _patch_random,
    "uuid": _patch_uuid,
}
