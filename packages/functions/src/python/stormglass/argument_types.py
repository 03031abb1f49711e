"""Gives each argument the type with which its parameter is annotated.

A query has only text, and JSON has no dates and no classes. Only loaded modules can have a type that an
annotation names, so none is imported here.

A released function may parse a date itself, or index what it annotates as a dataclass. So under the
rule `endpoints` only numbers and truth values are converted, and only in the run of an endpoint.
"""

from __future__ import annotations

import collections.abc
import enum
import functools
import math
import re
import sys
import types
import typing
from typing import Any, Callable

from .declarations import Annotations, is_typed
from .errors import ArgumentError
from .output import write_line

Convert = Callable[[Any], Any]

_NUMBER = r"[+-]?(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:[eE][+-]?[0-9]+)?"
_WORDS = {
    **dict.fromkeys(("true", "1", "yes", "on"), True),
    **dict.fromkeys(("false", "0", "no", "off"), False),
}
_COLLECTIONS: dict[object, type] = {
    **{kind: kind for kind in (list, tuple, set, frozenset)},
    **dict.fromkeys((collections.abc.Sequence, collections.abc.Iterable, collections.abc.Collection), list),
}
_MAPPINGS: set[object] = {dict, collections.abc.Mapping}
_NONE = type(None)
_DEPTH_MAX = 4


class _UnfitError(Exception):
    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.path = ""


def _unfit(kind: Any, value: object) -> _UnfitError:
    return _UnfitError(f"takes {getattr(kind, '__name__', kind)}, not {value!r:.60}")


def _at(step: object, convert: Convert, value: Any) -> Any:
    try:
        return convert(value)
    except _UnfitError as error:
        error.path = f"[{step!r}]{error.path}"
        raise


def _unchanged(value: Any) -> Any:
    return value


def _none_or_unfit(value: Any, kind: Any) -> None:
    if value is not None:
        raise _unfit(kind, value)


def _spelt(pattern: str, text: str) -> str:
    """Python's own parsers also take `1_000` and `nan`."""
    if re.fullmatch(pattern, text) is None:
        raise ValueError(text)
    return text


def _parse_int(text: str) -> int:
    return int(_spelt(r"[+-]?[0-9]+(?:\.0*)?", text).partition(".")[0])


def _parse_float(text: str) -> float:
    if not math.isfinite(number := float(_spelt(_NUMBER, text))):
        raise ValueError(text)
    return number


def _parser_of(kind: Any) -> Callable[[str], Any] | None:
    name = f"{kind.__module__}.{kind.__name__}"
    if name in ("datetime.date", "datetime.datetime", "datetime.time"):
        # Before 3.11 Python does not know the Z of JavaScript's dates.
        return lambda text: kind.fromisoformat(re.sub("Z$", "+00:00", text))
    parsers: dict[str, Callable[[str], Any]] = {
        "builtins.int": _parse_int,
        "builtins.float": _parse_float,
        "builtins.bool": lambda text: _WORDS[text.lower()],
        "builtins.str": str,
        "decimal.Decimal": lambda text: kind(_spelt(_NUMBER, text)),
        "uuid.UUID": kind,
    }
    return parsers.get(name)


def _of_scalar(kind: Any, parse: Callable[[str], Any]) -> Convert:
    fitting = (kind, int) if kind is float else kind

    def convert(value: Any) -> Any:
        if value is None or isinstance(value, fitting):
            return value
        given = value.__class__
        if given is str or (kind.__name__ == "Decimal" and given in (int, float)):
            try:
                return parse(str(value).strip())
            except (ValueError, KeyError, ArithmeticError):
                raise _unfit(kind, value) from None
        if kind is bool and given is int and value in (0, 1):
            return bool(value)
        raise _unfit(kind, value)

    return convert


def _of_choices(choices: list[tuple[Any, Any]]) -> Convert:
    """Each choice has the value that stands for it, and then itself."""

    def convert(value: Any) -> Any:
        for plain, choice in choices:
            if plain == value:
                return choice
        for plain, choice in choices:
            if value == (str(plain).lower() if isinstance(plain, bool) else str(plain)):
                return choice
        if value is not None:
            raise _unfit(" or ".join(repr(plain) for plain, _ in choices)[:200], value)

    return convert


def _of_union(members: list[Any], scope: dict[str, Any]) -> Convert:
    kinds = [_resolved(one, scope) for one in members]
    converters = [_converter_of(one, scope) for one in kinds if one is not _NONE]
    if _unchanged in converters:
        return _unchanged

    def convert(value: Any) -> Any:
        if value is None or value.__class__ in kinds:
            return value
        # A form sends an empty text for a field that was left blank.
        if value.__class__ is str and not value and _NONE in kinds:
            return None
        errors: list[_UnfitError] = []
        for one in converters:
            try:
                return one(value)
            except _UnfitError as error:
                errors.append(error)
        raise errors[0]

    return convert


def _of_collection(kind: Any, members: tuple[Any, ...], scope: dict[str, Any]) -> Convert:
    is_fixed = kind.__name__ == "tuple" and len(members) > 0 and members[-1] is not ...
    converters = [_converter_of(one, scope) for one in (members if is_fixed else members[:1] or [Any])]
    fitting = {one for one in (int, float, str, bool) if not is_fixed and members[:1] == (one,)}
    fitting |= {int} if float in fitting else set[type]()

    def convert(value: Any) -> Any:
        # A name that a query has only once gives a string.
        items: Any = ([value] if value else []) if value.__class__ is str else value
        if items.__class__ is not list:
            return _none_or_unfit(value, kind)
        if is_fixed and len(items) != len(converters):
            raise _unfit(f"{len(converters)} items", value)
        if converters != [_unchanged] and not set(map(type, items)) <= fitting:
            items = [_at(at, converters[at * is_fixed], one) for at, one in enumerate(items)]
        try:
            return kind(items)
        except TypeError:
            raise _unfit(kind, value) from None

    return convert


def _of_dict(key_kind: Any, value_kind: Any, scope: dict[str, Any]) -> Convert:
    to_key, to_value = _converter_of(key_kind, scope), _converter_of(value_kind, scope)

    def convert(value: Any) -> Any:
        if value.__class__ is not dict:
            return _none_or_unfit(value, dict)
        converted = {to_key(key): _at(key, to_value, one) for key, one in value.items()}
        if len(converted) < len(value):
            raise _UnfitError("has two keys that convert to the same value")
        return converted

    return convert


def _of_dataclass(kind: Any) -> Convert:
    dataclasses = sys.modules["dataclasses"]
    scope = vars(sys.modules.get(kind.__module__, kind))
    fields = {one.name: one for one in dataclasses.fields(kind)}
    missing = dataclasses.MISSING
    required = [name for name, one in fields.items() if one.default is one.default_factory is missing]
    # Filled at the first value, since a class may contain itself.
    converters: dict[str, Convert] = {}

    def convert(value: Any) -> Any:
        if value is None:
            return None
        if value.__class__ is not dict:
            raise _unfit(kind, value)
        if not converters:
            converters.update({name: _converter_of(one.type, dict(scope)) for name, one in fields.items()})
        for name in value.keys() - fields.keys():
            raise _UnfitError(f"takes {kind.__name__}, which has no field {name!r:.60}")
        for name in required:
            if name not in value and fields[name].init:
                raise _UnfitError(f"takes {kind.__name__}, which needs the field {name!r}")
        given = {name: _at(name, converters[name], one) for name, one in value.items()}
        made = kind(**{name: one for name, one in given.items() if fields[name].init})
        for name in given:
            if not fields[name].init:
                object.__setattr__(made, name, given[name])
        return made

    return convert


def _of_model(kind: Any) -> Convert:
    validate = getattr(kind, "model_validate", None) or kind.parse_obj

    def convert(value: Any) -> Any:
        try:
            return None if value is None else validate(value)
        except ValueError as error:
            raise _UnfitError(f"takes {kind.__name__}: {' '.join(str(error).split())[:1000]}") from None

    return convert


def _resolved(annotation: Any, scope: dict[str, Any]) -> Any:
    """`Any` for a string that names what the module imports only for a type checker."""
    text = getattr(annotation, "__forward_arg__", annotation)
    if not isinstance(text, str):
        return _NONE if annotation is None else annotation
    try:
        found = eval(text, scope)
    except TypeError:
        # Python 3.9 cannot evaluate `int | None`.
        members = re.split(r"\|(?![^\[]*\])", text)
        union: Any = typing.Union
        return union[tuple(_resolved(one.strip(), scope) for one in members)] if len(members) > 1 else Any
    except Exception:
        return Any
    return Any if isinstance(found, str) and found == text else _resolved(found, scope)


def _lazily(annotation: Any, scope: dict[str, Any]) -> Convert:
    """For a type that may contain itself."""
    converter = functools.cache(lambda: _converter_of(annotation, scope))
    return lambda value: converter()(value)


def _converter_of(annotation: Any, scope: dict[str, Any]) -> Convert:
    kind = _resolved(annotation, scope)
    origin: Any = typing.get_origin(kind) or kind
    members = typing.get_args(kind)
    if members and kind is not annotation:
        return _lazily(kind, scope)
    if origin is typing.Annotated:
        return _converter_of(members[0], scope)
    if hasattr(kind, "__supertype__"):
        return _converter_of(kind.__supertype__, scope)
    if kind.__class__.__name__ == "TypeAliasType" and not kind.__type_params__:
        try:
            return _lazily(kind.__value__, scope)
        except NameError:
            return _unchanged
    if origin is typing.Literal:
        return _of_choices([(getattr(one, "value", one), one) for one in members])
    if members and (origin is typing.Union or origin is getattr(types, "UnionType", None)):
        return _of_union(list(members), scope)
    if not issubclass(origin.__class__, type):
        return _unchanged
    # A text is a sequence too.
    if origin in _COLLECTIONS and (members or not issubclass(str, origin)):
        return _of_collection(_COLLECTIONS[origin], members, scope)
    if origin in _MAPPINGS and len(members) == 2:
        return _of_dict(members[0], members[1], scope)
    if enum.Enum in origin.__mro__ and enum.Flag not in origin.__mro__:
        return _of_choices([(one.value, one) for one in origin])
    if hasattr(origin, "__dataclass_fields__"):
        return _of_dataclass(origin)
    if any(f"{base.__module__}.{base.__name__}" == "pydantic.main.BaseModel" for base in origin.__mro__):
        return _of_model(origin)
    parse = _parser_of(origin)
    return _unchanged if parse is None else _of_scalar(origin, parse)


def _is_plain(annotation: Any, scope: dict[str, Any], depth: int = 0) -> bool:
    """Whether it names only numbers, truth values and texts, also in lists and unions."""
    kind = _resolved(annotation, scope)
    origin: Any = typing.get_origin(kind)
    members = typing.get_args(kind)
    if origin is typing.Annotated:
        return _is_plain(members[0], scope, depth)
    if origin is None:
        return kind in (int, float, bool, str, _NONE)
    is_container = origin in (list, typing.Union, getattr(types, "UnionType", list))
    # A type may contain itself.
    return is_container and depth < _DEPTH_MAX and all(_is_plain(one, scope, depth + 1) for one in members)


def _with_warning(name: str, annotation: Any, scope: dict[str, Any]) -> Convert:
    """Passes every value on. For a class that `typed` would make, the log says so."""
    kind = _resolved(annotation, scope)
    is_union = typing.get_origin(kind) in (typing.Union, getattr(types, "UnionType", typing.Union))
    members = [_resolved(one, scope) for one in typing.get_args(kind)] if is_union else [kind]
    kinds = [one for one in members if one is not _NONE]
    is_made = all(
        isinstance(one, type) and one.__module__ != "builtins" and _converter_of(one, scope) is not _unchanged
        for one in kinds
    )

    def convert(value: Any) -> Any:
        if is_made and value is not None and not isinstance(value, tuple(kinds)):
            got = f"{value.__class__.__name__} in place of {kinds[0].__name__}"
            write_line(
                "warn", f"The parameter {name} received {got}. With @stormglass.typed it is converted."
            )
        return value

    return convert


def _as_sent(name: str, convert: Convert) -> Convert:
    """Passes every value on. If `convert` would change or refuse it, the log says so."""

    def check(value: Any) -> Any:
        try:
            converted = convert(value)
            # `==` of an array is no truth value, and a list compares its members by identity first.
            if converted is value or (value.__class__ is list and converted == value):
                return value
        except _UnfitError:
            pass
        got = "a string in place of its type"
        write_line("warn", f"The parameter {name} received {got}. With @stormglass.typed it is converted.")
        return value

    return check


def _annotations_of(function: Any) -> dict[str, Any]:
    try:
        return getattr(function, "__annotations__", {})
    except NameError:
        # Since 3.14 they are evaluated when they are read.
        annotationlib: Any = __import__("annotationlib")
        return annotationlib.get_annotations(function, format=annotationlib.Format.STRING)


def converter_for(
    function: Any, defaults: dict[str, Any]
) -> Callable[[dict[str, Any], bool], dict[str, Any]]:
    """Returns what converts a call's arguments by name. That raises `ArgumentError`."""
    scope: dict[str, Any] = getattr(function, "__globals__", {})
    annotations = _annotations_of(function)

    @functools.cache
    def converter_of(name: str, is_of_endpoint: bool) -> Convert:
        annotation = annotations[name]
        if is_typed(function) or Annotations.rule == "convert":
            return _converter_of(annotation, scope)
        if Annotations.rule == "ignore":
            return _unchanged
        if not _is_plain(annotation, scope):
            return _with_warning(name, annotation, scope)
        converter = _converter_of(annotation, scope)
        return converter if is_of_endpoint else _as_sent(name, converter)

    def convert(values: dict[str, Any], is_of_endpoint: bool) -> dict[str, Any]:
        converted = dict(values)
        for name in [name for name in values if name in annotations]:
            try:
                converted[name] = converter_of(name, is_of_endpoint)(values[name])
            except _UnfitError as error:
                if values[name].__class__ is not str or values[name] or name not in defaults:
                    raise ArgumentError(f"The parameter {name}{error.path} {error}.", name) from None
                # The field of a form was left blank.
                del converted[name]
        return converted

    return convert
