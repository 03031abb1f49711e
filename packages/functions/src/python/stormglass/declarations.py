"""What a function can declare about itself."""

from __future__ import annotations

from typing import Any, Callable, TypeVar

Function = TypeVar("Function", bound=Callable[..., Any])

_TYPED = "__stormglass_typed__"


class Annotations:
    """The function's setting `annotations`: `convert`, `endpoints` or `ignore`."""

    rule = "endpoints"


def typed(function: Function) -> Function:
    """Gives every argument the type with which its parameter is annotated, also a date or a dataclass."""
    # Ports are read from the innermost function, wherever this stands among the decorators.
    inner: object = function
    while inner is not None:
        setattr(inner, _TYPED, True)
        inner = getattr(inner, "__wrapped__", None)
    return function


def is_typed(function: object) -> bool:
    return hasattr(function, _TYPED)
