"""Opens and calls a function that a client has pickled (pickling.py). Saved sources import this."""

from __future__ import annotations

import base64
import hashlib
import inspect
import sys
import time
from typing import Any

from . import forms, pickles
from .cloud import Cloud
from .cloudburst_form import CloudburstReference, PicklingLibrary, opened
from .errors import CloudError
from .results import awaited

EXPORT = "pickled_function"
# Has the `keys` of the ports that are references, and the key in which the run will `store` this result.
CALL_PORT = "call"
# Has the list of the further arguments of a function with `*args`.
MORE_PORT = "more"
# In Cloudburst, a reference waits for its key without end.
_KEY_WAIT_S = 30
_KEY_PAUSE_MS = 20


def _await_key(key: str, cloud: Cloud) -> Any:
    until_s = time.monotonic() + _KEY_WAIT_S
    while (stored := cloud.get(key, ...)) is ...:
        if time.monotonic() > until_s:
            message = f"An argument refers to the key {key!r}, which has had no value for {_KEY_WAIT_S} s."
            raise CloudError(message, "key-not-found")
        cloud.sleep(_KEY_PAUSE_MS)
    return stored


def _resolved(value: Any, cloud: Cloud) -> Any:
    if isinstance(value, CloudburstReference):
        return opened(_await_key(value.key, cloud), cloud, value.deserialize)
    if value.__class__ is list and any(isinstance(one, CloudburstReference) for one in value):
        return [_resolved(one, cloud) if isinstance(one, CloudburstReference) else one for one in value]
    return value


class PickledFunction:
    """`text` is the pickle in base64, or its SHA-256 if it lies in the keys `parts`."""

    def __init__(self, python: str | None, text: str, parts: list[str] | None = None) -> None:
        self._python, self._text, self._parts = python, text, parts
        self._file = sys._getframe(1).f_code.co_filename  # pyright: ignore[reportPrivateUsage]
        self._call: Any = None
        self._library: PicklingLibrary | None = None

    def call_by_name(self, given: dict[str, Any]) -> Any:
        if self._call is None:
            self._call = forms.by_name(self._load(base64.urlsafe_b64decode(self._text)))
        return self._call({name: value for name, value in given.items() if value is not ...})

    def call_by_place(self, given: dict[str, Any]) -> Any:
        ports = dict(given)
        cloud: Cloud = ports.pop("cloud")
        call: dict[str, Any] = ports.pop(CALL_PORT) or {}
        self._library = library = self._library or PicklingLibrary(cloud)
        library.begin_call(cloud)
        if self._call is None:
            self._call = self._made(library)
        # Cloudburst spreads a tuple over several parameters, unless it comes from a key.
        whole: list[Any] = []
        spread: list[Any] = []
        for port, value in ports.items():
            if (key := call.get("keys", {}).get(port)) is not None:
                whole.append(opened(_await_key(key, cloud) if value is ... else value, cloud))
                spread.append(whole[-1])
            elif value is not ...:
                for one in opened(value, cloud) if port == MORE_PORT else [opened(value, cloud)]:
                    whole.append(one)
                    spread += one if one.__class__ is tuple else [one]
        is_whole = len(spread) != len(whole) and not self._takes(spread) and self._takes(whole)
        arguments = [_resolved(one, cloud) for one in (whole if is_whole else spread)]
        return pickles.pack(awaited(self._call(library, *arguments)), cloud, key=call.get("store"))

    def _takes(self, arguments: list[Any]) -> bool:
        try:
            inspect.signature(self._call).bind(None, *arguments)
        except TypeError:
            return False
        return True

    def _load(self, data: bytes) -> Any:
        return pickles.load(data, self._python, "The function", self._file)

    def _made(self, library: PicklingLibrary) -> Any:
        if self._parts is None:
            data = base64.urlsafe_b64decode(self._text)
        else:
            data = pickles.get_parts(self._parts, library.cloud)
            if hashlib.sha256(data).hexdigest() != self._text:
                raise ValueError(f"The key {self._parts[0]} or a later part was changed. Register it again.")
        function = self._load(data)
        kind, given = function if function.__class__ is tuple else (function, ())
        if not isinstance(kind, type):
            return function
        make: Any = kind
        arguments = given if given.__class__ is tuple else (given,)
        return (make(*arguments) if make.__init__ is object.__init__ else make(library, *arguments)).run
