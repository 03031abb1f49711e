"""Remembers the dicts with a `statusCode` that came from a request, the store or a service.

None of them becomes a response (bridge/data-objects.ts).
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from typing import Any

_FIELD_OF_DATA = '"\\u0073tatusCode":'
_IN_BOTH = 'tatusCode"'
# Stands for that spelling while a frame is parsed.
_MARKED = "statusCode\0"

# By id. The references keep the ids from being used again.
_data: dict[int, object] = {}
_has_status = False


def end_call() -> None:
    global _has_status
    _data.clear()
    _has_status = False


def _with_status(value: Any) -> Iterator[dict[str, Any]]:
    rest, seen = [value], set[int]()
    while rest:
        whole = one = rest.pop()
        if isinstance(one, (dict, list, tuple)) and id(whole) not in seen:
            seen.add(id(whole))
            if isinstance(one, dict) and ("statusCode" in one or _MARKED in one):
                yield whole
            rest.extend(whole.values() if isinstance(one, dict) else whole)


def note(value: Any) -> None:
    for one in _with_status(value) if _has_status else ():
        _data[id(one)] = one


def load_frame(text: str, load: Callable[[str], Any]) -> Any:
    """Parses a frame, and remembers the dicts that are spelled as data."""
    global _has_status
    if _IN_BOTH not in text:
        return load(text)
    _has_status = True
    frame = load(text.replace(_FIELD_OF_DATA, '"statusCode\\u0000":'))
    for one in _with_status(frame):
        if _MARKED in one:
            fields = [("statusCode" if name == _MARKED else name, value) for name, value in one.items()]
            one.clear()
            one.update(fields)
            _data[id(one)] = one
        else:
            # Only the outermost dict of a response that a function has built stays a response.
            note(list(one.values()) if _FIELD_OF_DATA not in text else None)
    return frame


def is_data(result: Any) -> bool:
    if not _data:
        return False
    if isinstance(result, dict) and "statusCode" in result:
        return id(result) in _data  # pyright: ignore[reportUnknownArgumentType]
    return any(id(one) in _data for one in _with_status(result))


def names_of_data(values: Any) -> list[Any]:
    """The parameters of a callee that get data."""
    whole = values
    return [name for name in whole if is_data(whole[name])] if _data and isinstance(values, dict) else []


def watch_json() -> None:
    """Every HTTP library parses a response with `json.loads`."""
    real = json.loads

    def loads(s: Any, **options: Any) -> Any:
        global _has_status
        value = real(s, **options)
        # Any letter of the name may be spelled as an escape.
        signs: list[Any] = [one if isinstance(s, str) else one.encode() for one in (_IN_BOTH, "\\u00")]
        if any(sign in s for sign in signs):
            _has_status = True
            note(value)
        return value

    loads.__module__, loads.__qualname__, loads.__doc__ = "json", "loads", real.__doc__
    json.loads = loads
