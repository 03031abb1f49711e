"""The form `cloudburst`: the library that a function of Cloudburst takes as its first parameter."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Callable

from .cloud import Cloud, Message
from .errors import CloudError

if TYPE_CHECKING:
    from .pickles import Keys

_PAIR = "$lwwPair"


class LWWPairLattice:
    """Anna's register, in which functions wrap their bytes. The key's level orders writes, not `ts`."""

    def __init__(self, timestamp: int, value: Any) -> None:
        self.ts, self.val = timestamp, value

    def reveal(self) -> Any:
        return self.val


class CloudburstReference:
    """Without `deserialize`, it stands for the content of a register, and not for the register."""

    def __init__(self, key: str, deserialize: bool = True) -> None:
        self.key, self.deserialize = key, deserialize

    def __repr__(self) -> str:
        return f"CloudburstReference({self.key!r})"


def _is_pair(value: Any) -> bool:
    return value.__class__.__name__ == LWWPairLattice.__name__


def _in_pair(stored: Any) -> bool:
    return stored.__class__ is dict and stored.keys() == {_PAIR}


def _is_marked(stored: Any) -> bool:
    return stored.__class__ is dict and "$pickle" in stored


def unpickled(stored: Any, keys: Keys) -> Any:
    """Opens a pickle, or those among the members of a set."""
    is_list = stored.__class__ is list
    members: list[Any] = stored if is_list else [stored]
    if dict not in map(type, members) or not any(map(_is_marked, members)):
        return stored
    from .pickles import unpack  # It is slow to load, and most functions never meet a pickle.

    return [unpack(one, keys) for one in stored] if is_list else unpack(stored, keys)


def opened(stored: Any, keys: Keys, deserialize: bool = True) -> Any:
    if not _in_pair(stored):
        return unpickled(stored, keys)
    content = unpickled(stored[_PAIR], keys)
    return LWWPairLattice(0, content) if deserialize else content


def store(key: str, value: Any, keys: Keys, add_to_set: Callable[[str, list[Any]], None]) -> None:
    """Puts any value that can be pickled. As in Anna, a set joins the one that the key has."""
    from .pickles import own_parts, pack

    if value.__class__ is set:
        add_to_set(key, [pack(one, keys, key=key) for one in value])
        return
    packed = pack(value.reveal() if _is_pair(value) else value, keys, key=key)
    # Only a large value is worth a read of the one that it replaces.
    old = keys.get(key) if own_parts(packed, key) else None
    keys.put(key, {_PAIR: packed} if _is_pair(value) else packed)
    for part in own_parts(old[_PAIR] if old is not None and _in_pair(old) else old, key):
        keys.delete(part)


class Library:
    """In Cloudburst a put is visible at once, and neither `send` nor `recv` waits for the other side."""

    def __init__(self, cloud: Cloud) -> None:
        self.cloud = cloud

    def get(self, ref: str | list[str], deserialize: bool = True) -> Any:
        if isinstance(ref, list):
            return {key: opened(one, self.cloud, deserialize) for key, one in zip(ref, self.cloud.get(ref))}
        return opened(self.cloud.get(ref), self.cloud, deserialize)

    def put(self, ref: str, value: Any) -> bool:
        self._put(ref, value)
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
        while (found := self.cloud.recv(timeout_ms=0)) is not None:
            messages.append(Message(found.sender, unpickled(found.message, self.cloud)))
        return messages

    def _put(self, key: str, value: Any) -> None:
        self.cloud.put(key, {_PAIR: value.reveal()} if _is_pair(value) else value)

    # The names in Cloudburst's paper and manual.
    get_object, put_object, get_id = get, put, getid


class PicklingLibrary(Library):
    """The library of a function that Cloudburst's client has registered. Its values need not be JSON."""

    def __init__(self, cloud: Cloud) -> None:
        super().__init__(cloud)
        self._mail: list[Message] = []

    def begin_call(self, cloud: Cloud) -> None:
        """An object may have kept the library that its constructor got."""
        self.cloud, self._mail = cloud, []

    def recv(self) -> list[Message]:
        mail, self._mail = self._mail, []
        return mail + super().recv()

    def send(self, dest: str, bytestr: Any) -> None:
        from .pickles import pack

        # Peers that all send before they receive would otherwise wait for room in each other's inboxes.
        self._mail = self.recv()
        packed = pack(bytestr, self.cloud)
        # The recipient reads the parts of a large message from their keys.
        if _is_marked(packed) and "parts" in packed:
            self.cloud.flush()
        super().send(dest, packed)

    def _put(self, key: str, value: Any) -> None:
        cloud = self.cloud
        store(key, value, cloud, lambda name, items: cloud.merge(name, cloud.lattice.set(items)))
