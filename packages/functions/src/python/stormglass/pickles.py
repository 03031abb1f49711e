"""Cloudburst's values. One that JSON would change is {"$pickle": its repr, "data", "signature"}.

A pickle that is too large for one value has `parts` in place of `data`: the keys that hold its bytes.
Opening a pickle runs code, and a stranger can send any JSON to an endpoint. So each is signed. The key is
a readable secret: no answer and no trace has it, and only code can read it, which takes the role deploy.
"""

from __future__ import annotations

import functools
import hashlib
import hmac
import io
import math
import os
import pickle
import re
import reprlib
import sys
from _blake2 import blake2b
from types import CodeType
from typing import Any, Callable, Protocol

from .errors import CloudError

# Of a value's JSON text. It leaves room for the rest of a request.
LENGTH_MAX = 15 * 2**20
SIGNING_SECRET = "CLOUDBURST_SIGNING_KEY"
PYTHON = "{}.{}".format(*sys.version_info)
# A placeholder, which traces show, does not have this form.
_SIGNING_KEY = re.compile(r"[0-9a-fA-F]{64}")
_PART_BYTES = 8 * 2**20
# The parts of an argument, a message or a result between two nodes outlast their run by so much.
_PASSING_MS = 7 * 24 * 3600 * 1000
_DEPTH_MAX = 100
_TEXT_LENGTH_MAX = 200
# Such keys mark the forms of other values, or are reordered by JavaScript.
_CHANGED_KEY = re.compile(r"\$|[0-9]+\Z")


class Keys(Protocol):
    """A function's `cloud`, or a client."""

    def get(self, key: str, /) -> Any: ...
    def put(self, key: str, value: Any, /, *, ttl_ms: float | None = None) -> None: ...
    def delete(self, key: str, /) -> None: ...
    def secret(self, name: str, /) -> str: ...


def _length_of(value: Any, depth: int = 0) -> float:
    """At least the length of the value's JSON text. It is infinite if that would not give the value back."""
    kind = value.__class__
    if value is None or kind is bool or (kind is int and abs(value) <= 2**53):
        return 18
    if kind is float:
        return 25 if math.isfinite(value) and not value.is_integer() else math.inf
    if kind is str:
        return 3 + len(value) * (2 if value.isascii() and value.isprintable() else 12)
    if kind is bytes:
        return 20 + len(value) * 4 / 3
    if (numpy := sys.modules.get("numpy")) and kind is numpy.ndarray:
        return (
            1000 + value.nbytes * 4 / 3 if value.dtype.kind in "biufc" and value.dtype.isnative else math.inf
        )
    if kind is dict and all(key.__class__ is str and not _CHANGED_KEY.match(key) for key in value):
        members = [*value, *value.values()]
    elif kind is list:
        members = value
    else:
        return math.inf
    length = 3 if depth < _DEPTH_MAX else math.inf
    for member in members:
        if length > LENGTH_MAX:
            return math.inf
        length += _length_of(member, depth + 1)
    return length


def _signature_of(data: bytes, keys: Keys) -> str:
    """It is no HMAC, which `cloud.hmac` would compute for any data. `hashlib` would refuse a placeholder."""
    if not _SIGNING_KEY.fullmatch(key := keys.secret(SIGNING_SECRET)):
        raise ValueError(
            f"A pickle needs the readable secret {SIGNING_SECRET}, of 64 hexadecimal digits. "
            "Cloudburst's client creates it at `register`, if no secret has that name."
        )
    return blake2b(data, key=bytes.fromhex(key), digest_size=32).hexdigest()


def put_parts(data: bytes, keys: Keys, prefix: str, ttl_ms: float | None = None) -> list[str]:
    names = [f"{prefix}/{at}" for at in range(math.ceil(len(data) / _PART_BYTES))]
    for at, name in enumerate(names):
        keys.put(name, data[at * _PART_BYTES : (at + 1) * _PART_BYTES], ttl_ms=ttl_ms)
    return names


def get_parts(names: list[str], keys: Keys) -> bytes:
    parts = [keys.get(name) for name in names]
    if None in parts:
        missing = names[parts.index(None)]
        raise CloudError(f"A part of a large value is gone: the key {missing} is absent.", "key-not-found")
    return b"".join(parts)


def pack(value: Any, keys: Keys, *, room: int = LENGTH_MAX, key: str | None = None) -> Any:
    """The value as JSON of at most `room` characters. If it goes to a `key`, its parts lie below that."""
    if _length_of(value) <= room:
        return value
    from .pickler import pickled  # It is slow to load, and most values need no pickle.

    data, has_code = pickled(value)
    packed: dict[str, Any] = {"$pickle": reprlib.repr(value)[:_TEXT_LENGTH_MAX]}
    packed.update({"python": PYTHON} if has_code else {}, signature=_signature_of(data, keys))
    if _length_of(data) + 3000 <= room:
        return {**packed, "data": data}
    prefix = f"{key or 'cloudburst'}/parts/{os.urandom(8).hex()}"
    return {**packed, "parts": put_parts(data, keys, prefix, None if key else _PASSING_MS)}


def is_pickle(value: Any) -> bool:
    return value.__class__ is dict and "$pickle" in value and "signature" in value


def own_parts(value: Any, key: str) -> list[str]:
    """The parts that `pack` has made for the value of this key."""
    names: list[Any] = value.get("parts", []) if is_pickle(value) else []
    return [name for name in names if str(name).startswith(f"{key}/parts/")]


def in_listing(make: Callable[..., CodeType], fields: tuple[Any, ...], line: int, file: str = "") -> CodeType:
    """Makes a code object whose lines are those of its listing in the function's source."""
    return make(*fields).replace(co_filename=file, co_firstlineno=line)


def load(data: bytes, python: str | None, subject: str, file: str = "") -> Any:
    """`python` is the version that has compiled the code in the pickle, and `file` has its listing."""
    if python not in (None, PYTHON):
        raise RuntimeError(
            f"{subject} was pickled by Python {python}, and Python {PYTHON} cannot run its code. "
            "Use the same version for the client and the server."
        )

    class Unpickler(pickle.Unpickler):
        def find_class(self, module: str, name: str) -> Any:
            found = super().find_class(module, name)
            if module == "_hashlib":
                # In a jail, `hashlib` has the constructors that refuse a placeholder.
                return getattr(hashlib, name.removeprefix("openssl_"), found)
            return functools.partial(in_listing, file=file) if found is in_listing else found

    try:
        return Unpickler(io.BytesIO(data)).load()
    except ModuleNotFoundError as error:
        message = f"{subject} was pickled with the module {error.name}, which is missing where it is opened"
        raise ModuleNotFoundError(message, name=error.name) from None


def unpack(value: Any, keys: Keys) -> Any:
    """Undoes `pack`."""
    if not is_pickle(value):
        return value
    data: Any = get_parts(value["parts"], keys) if "parts" in value else value.get("data")
    given = ascii(value["signature"])
    if not isinstance(data, bytes) or not hmac.compare_digest(given, ascii(_signature_of(data, keys))):
        raise ValueError(f"The pickle is not opened, since it was not signed with {SIGNING_SECRET}.")
    return load(data, value.get("python"), "The value")
