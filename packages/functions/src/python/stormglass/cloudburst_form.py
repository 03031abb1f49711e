"""The form `cloudburst`: the library that a function of Cloudburst takes as its first parameter."""

from __future__ import annotations

import sys
from importlib.machinery import PathFinder
from types import ModuleType
from typing import Any

from .cloud import Cloud, Message
from .errors import CloudError

_PAIR = "$lwwPair"


class LWWPairLattice:
    """Anna's register, in which functions wrap their bytes. The key's level orders writes, not `ts`."""

    def __init__(self, timestamp: int, value: Any) -> None:
        self.ts, self.val = timestamp, value

    def reveal(self) -> Any:
        return self.val


def provide_anna() -> None:
    """No index of packages has Anna's client, from which functions import the register."""
    if "anna" in sys.modules or PathFinder.find_spec("anna") is not None:
        return
    anna, lattices = ModuleType("anna"), ModuleType("anna.lattices")
    vars(lattices)["LWWPairLattice"] = LWWPairLattice
    vars(anna).update(lattices=lattices, __path__=[])
    sys.modules.update({"anna": anna, "anna.lattices": lattices})


def _loaded(value: Any, deserialize: bool) -> Any:
    stored: Any = value
    if not isinstance(value, dict) or stored.keys() != {_PAIR}:
        return stored
    return LWWPairLattice(0, stored[_PAIR]) if deserialize else stored[_PAIR]


class Library:
    """In Cloudburst a put is visible at once, and neither `send` nor `recv` waits for the other side."""

    def __init__(self, cloud: Cloud) -> None:
        self.cloud = cloud

    def get(self, ref: str | list[str], deserialize: bool = True) -> Any:
        if isinstance(ref, list):
            return {key: _loaded(value, deserialize) for key, value in zip(ref, self.cloud.get(ref))}
        return _loaded(self.cloud.get(ref), deserialize)

    def put(self, ref: str, value: Any) -> bool:
        is_pair = value.__class__.__name__ == LWWPairLattice.__name__
        self.cloud.put(ref, {_PAIR: value.reveal()} if is_pair else value)
        self.cloud.flush()
        return True

    def getid(self) -> str:
        return self.cloud.id

    def send(self, dest: str, bytestr: Any) -> None:
        try:
            self.cloud.send(dest, bytestr)
        except CloudError as error:
            if error.code != "receiver-gone":
                raise

    def recv(self) -> list[Message]:
        messages: list[Message] = []
        while (message := self.cloud.recv(timeout_ms=0)) is not None:
            messages.append(message)
        return messages

    # The names in Cloudburst's paper and manual.
    get_object, put_object, get_id = get, put, getid
