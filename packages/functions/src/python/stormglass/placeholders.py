"""Keeps `hashlib` and `hmac` from taking a secret's placeholder for its value (placeholder-refusal.ts)."""

from __future__ import annotations

import binascii
import re
from typing import Any, Callable

_PLACEHOLDER = rb"secret-((?:[A-Za-z0-9]|-[01]){1,64})--[0-9a-f]{30}"
# `b64decode` takes a placeholder for base64, and drops its dashes.
_WITHOUT_DASHES = rb"secret[A-Za-z0-9]{1,128}[0-9a-f]{29}"
# No key in base64 is longer, since no secret is.
_DECODED_BYTES_MAX = 8192
_BYTES_MIN = 26


def _secret_in(data: memoryview) -> str | None:
    """The secret's name, or `NAME` if decoding has blurred that."""
    found = re.search(_PLACEHOLDER, data)
    if found is None and len(data) <= _DECODED_BYTES_MAX and b"secret" in (text := binascii.b2a_base64(data)):
        found = re.search(_PLACEHOLDER, text.replace(b"+", b"-"))
        if found is None and re.search(_WITHOUT_DASHES, text):
            return "NAME"
    return found and re.sub("-[01]", lambda escape: "_-"[int(escape[0][1])], found[1].decode())


def _check(*materials: Any) -> None:
    for material in materials:
        if material.__class__ is bytes and len(material) < _BYTES_MIN:
            continue
        try:
            data = memoryview(material).cast("B")
        except (TypeError, ValueError):
            continue
        if (name := _secret_in(data)) is None:
            continue
        cause = f"The function has only the placeholder of the secret {name}"
        remedy = (
            f"Use cloud.hmac('{name}', data), or let functions read the value: "
            f"stormglass secret set {name} --readable."
        )
        # Verifiers of signatures catch a `ValueError`, and would answer that the signature is wrong.
        raise RuntimeError(f"{cause}, so this result would be wrong. {remedy}")


class _Hash:
    """Each algorithm is a subclass. Like the built-in constructor, a class never becomes a bound method."""

    __slots__ = ("_hash",)
    make: Any = None

    def __init__(self, *given: Any, **named: Any) -> None:
        _check(*given, *named.values())
        self._hash = type(self).make(*given, **named)

    def update(self, data: Any, /) -> None:
        _check(data)
        self._hash.update(data)

    def digest(self, *length: int, **named: int) -> bytes:
        return self._hash.digest(*length, **named)

    def hexdigest(self, *length: int, **named: int) -> str:
        return self._hash.hexdigest(*length, **named)

    def copy(self) -> _Hash:
        return self.around(self._hash.copy())

    @classmethod
    def around(cls, built_in: Any) -> _Hash:
        checking = object.__new__(cls)
        checking._hash = built_in
        return checking

    def __getattr__(self, name: str) -> Any:
        return getattr(object.__getattribute__(self, "_hash"), name)


def _checking(function: Callable[..., Any]) -> Callable[..., Any]:
    def checked(*given: Any, **named: Any) -> Any:
        _check(*given, *named.values())
        return function(*given, **named)

    return checked


def _patch_hashlib(hashlib: Any) -> None:
    names: set[str] = set(dir(hashlib))
    for name in names.intersection(hashlib.algorithms_guaranteed):
        make = getattr(hashlib, name)
        sizes = {size: getattr(make, size) for size in dir(make) if size.isupper()}
        fields: dict[str, Any] = {"__slots__": (), "__module__": "hashlib", "make": make, **sizes}
        setattr(hashlib, name, type(name, (_Hash,), fields))
    for name in {"pbkdf2_hmac", "scrypt"} & names:
        setattr(hashlib, name, _checking(getattr(hashlib, name)))
    by_name = hashlib.new

    def new(*given: Any, **named: Any) -> _Hash:
        _check(*given, *named.values())
        return _Hash.around(by_name(*given, **named))

    hashlib.new = new


def _patch_hmac(hmac: Any) -> None:
    begin, at_once = hmac.HMAC.__init__, hmac.digest

    def built_in(algorithm: Any) -> Any:
        """OpenSSL computes the whole HMAC only for a constructor that it knows."""
        return getattr(algorithm, "make", None) or algorithm

    def init(self: Any, key: Any, msg: Any = None, digestmod: Any = "") -> None:
        _check(key, msg)
        begin(self, key, msg, built_in(digestmod))

    def digest(key: Any, msg: Any, digest: Any) -> bytes:
        _check(key, msg)
        return at_once(key, msg, built_in(digest))

    hmac.HMAC.__init__, hmac.HMAC.update, hmac.digest = init, _checking(hmac.HMAC.update), digest


PATCHES: dict[str, Callable[[Any], None]] = {"hashlib": _patch_hashlib, "hmac": _patch_hmac}
