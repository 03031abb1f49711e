"""Pickles a value with cloudpickle. The program's own modules go along by value."""

from __future__ import annotations

import inspect
import io
import os
import pickle
import re
import sys
from types import CodeType, ModuleType
from typing import Any, Callable

_PROTOCOL = 5
_PLATFORM = {"stormglass", "cloudburst", "anna", "cloudpickle", "__main__"}


def find_cloudpickle() -> Any:
    """`None` unless version 2 or newer is installed."""
    try:
        found = __import__("cloudpickle")
    except ImportError:
        return None
    return found if hasattr(found, "register_pickle_by_value") else None


def _is_own(module: ModuleType | None) -> bool:
    """Whether the module lies beside the program, so that no package would bring it to the server."""
    top = getattr(module, "__name__", "").partition(".")[0]
    if top in _PLATFORM or not str(getattr(module, "__file__", None)).endswith(".py"):
        return False
    script = getattr(sys.modules["__main__"], "__file__", None) or "."
    folders = {os.path.realpath(one) for one in (".", sys.path[0], os.path.dirname(script))}
    places = getattr(sys.modules.get(top), "__path__", None) or [getattr(module, "__file__", "")]
    homes = {os.path.realpath(os.path.dirname(place)) for place in places}
    # With `python -m pytest`, or a script in site-packages, one of the folders is a library's.
    is_installed = any(re.search(r"(?:site|dist)-packages\Z|lib.python[\d.]+\Z", home) for home in homes)
    return bool(homes & folders) and not is_installed


def pickled(value: Any, reduce_code: Callable[[CodeType, Any], Any] | None = None) -> tuple[bytes, bool]:
    """The pickle, and whether it has compiled code. Without cloudpickle, it only names classes.

    `reduce_code` gets each code object with cloudpickle's reduction of it, and returns the one to use.
    """
    cloudpickle = find_cloudpickle()
    if cloudpickle is None:
        return pickle.dumps(value, _PROTOCOL), False
    has_code = False
    by_value: list[ModuleType] = []
    seen: set[object] = set(cloudpickle.list_registry_pickle_by_value())
    base: Any = cloudpickle.CloudPickler

    class Pickler(base):
        def reducer_override(self, one: Any) -> Any:
            nonlocal has_code
            if isinstance(one, CodeType):
                has_code = True
                if reduce_code is not None:
                    return reduce_code(one, base.dispatch_table[CodeType](one))
            name = one.__name__ if isinstance(one, ModuleType) else None
            if isinstance(one, type) or inspect.isfunction(one):
                name = one.__module__
            if name is not None and name not in seen:
                seen.add(name)
                if _is_own(sys.modules.get(name)):
                    by_value.append(sys.modules[name])
                    cloudpickle.register_pickle_by_value(by_value[-1])
            return base.reducer_override(self, one)

    file = io.BytesIO()
    pickler: Any = Pickler(file, _PROTOCOL)
    try:
        pickler.dump(value)
    finally:
        for module in by_value:
            cloudpickle.unregister_pickle_by_value(module)
    return file.getvalue(), has_code
