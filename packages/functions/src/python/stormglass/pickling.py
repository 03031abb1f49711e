"""Makes the source that runs a pickled function."""

from __future__ import annotations

import base64
import hashlib
import inspect
import re
from pathlib import Path
from types import CodeType
from typing import Any

from . import pickles
from .pickled_function import CALL_PORT, EXPORT, MORE_PORT
from .pickler import find_cloudpickle, pickled

# With cloudpickle's files, both stay below the limit of a source.
_PICKLE_BYTES_MAX = 150_000
_LISTING_LENGTH_MAX = 150_000
# The connections that may lead to a function with `*args`.
_INPUTS = 32
_HEAD = [
    '"""This function runs from the pickle at the end. The comments list its code, and changing them has no',
    'effect: register it again instead."""',
    "",
    "from stormglass.pickled_function import PickledFunction",
]


class _Listing:
    """The source of the pickled code, as comments. Traces and tracebacks then have lines to show."""

    def __init__(self) -> None:
        self.lines = list(_HEAD)
        # Each has its file, its lines there, and the distance to its lines here.
        self._blocks: list[tuple[str, range, int]] = []

    def line_of(self, code: CodeType) -> int | None:
        for file, numbers, distance in self._blocks:
            if file == code.co_filename and code.co_firstlineno in numbers:
                return code.co_firstlineno + distance
        try:
            lines, first = inspect.getsourcelines(code)
        except Exception:
            return None
        numbers = range(first, first + len(lines))
        if code.co_firstlineno not in numbers or sum(map(len, self.lines + lines)) > _LISTING_LENGTH_MAX:
            return None
        self.lines.append("")
        self._blocks.append((code.co_filename, numbers, len(self.lines) + 1 - first))
        # In an indented line the sign takes the place of a blank, so that its columns stay.
        self.lines += [re.sub("[\r\n\0]", "", re.sub("^(?:  )?", "# ", line)).rstrip() for line in lines]
        return self.line_of(code)

    def reduce_code(self, code: CodeType, usual: Any) -> Any:
        line = self.line_of(code)
        return (pickles.in_listing, (*usual, line)) if line else usual


def _body_of(function: Any, export: str, entry: list[str], keys: pickles.Keys | None) -> dict[str, Any]:
    """The fields of the route that saves it. With `keys`, a large pickle lies in those."""
    if (cloudpickle := find_cloudpickle()) is None:
        raise ModuleNotFoundError(
            "This function is sent as a pickle, which needs cloudpickle 2 or newer: pip install cloudpickle",
            name="cloudpickle",
        )
    listing = _Listing()
    data, has_code = pickled(function, listing.reduce_code)
    if len(data) <= _PICKLE_BYTES_MAX:
        # The other alphabet could spell /tmp, for which a function gets a jail for each instance.
        text = base64.urlsafe_b64encode(data).decode()
        held = "\n".join(['"""', *(text[at : at + 100] for at in range(0, len(text), 100)), '"""'])
    elif keys is not None:
        digest = hashlib.sha256(data).hexdigest()
        held = f"{digest!r}, {pickles.put_parts(data, keys, f'cloudburst/functions/{digest}')!r}"
    else:
        raise ValueError(f"The function uses {len(data) // 1000} KB of data. Put that into a key instead.")
    python = pickles.PYTHON if has_code else None
    source = [*listing.lines, "", "", *entry, "", "", f"_pickled = PickledFunction({python!r}, {held})", ""]
    # Only the cloudpickle that has made a pickle is sure to open it.
    modules = sorted(Path(cloudpickle.__file__).parent.glob("*.py"))
    files = {f"cloudpickle/{path.name}": path.read_text("utf-8") for path in modules}
    return {"language": "python", "source": "\n".join(source), "export": export, "files": files}


def named_function(function: Any) -> dict[str, Any]:
    """A function whose ports have the names of its parameters."""
    name = function.__name__ if function.__name__.isidentifier() else "main"
    parameters = [
        one.replace(annotation=one.empty, default=one.empty if one.default is one.empty else ...)
        for one in inspect.signature(function).parameters.values()
    ]
    entry = [f"def {name}{inspect.Signature(parameters)}:", "    return _pickled.call_by_name(locals())"]
    return _body_of(function, name, entry, None)


def _ports_of(function: Any) -> list[str]:
    is_class = isinstance(function, type)
    called = getattr(function, "run", None) if is_class else function
    if not callable(called):
        raise TypeError("register takes a function, a class with a method run, or (class, arguments).")
    is_method = is_class and inspect.isfunction(inspect.getattr_static(function, "run"))
    kinds = [one.kind for one in inspect.signature(called).parameters.values()][is_method:]
    count = sum(kind <= inspect.Parameter.POSITIONAL_OR_KEYWORD for kind in kinds)
    ports = [f"arg{at}" for at in range(1, count)]
    if inspect.Parameter.VAR_POSITIONAL in kinds:
        return [*ports, MORE_PORT, *(f"input{at + 1}" for at in range(_INPUTS))]
    if count == 0:
        raise TypeError("A function of Cloudburst takes the library as its first parameter: lambda _, x: x.")
    return ports


def positional_function(function: Any, keys: pickles.Keys) -> dict[str, Any]:
    """A function of Cloudburst. Its ports are named by place, so that its DAGs fit its next version."""
    ports = _ports_of(function[0] if function.__class__ is tuple else function)
    parameters = "".join(f"{port}=..., " for port in ports)
    entry = [
        f"def {EXPORT}(cloud, {parameters}{CALL_PORT}=None):",
        "    return _pickled.call_by_place(locals())",
    ]
    return {**_body_of(function, EXPORT, entry, keys), "form": "ports"}
