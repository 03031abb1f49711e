"""Numpy's arrays as JSON: {"$ndarray": type, "shape", "data"}.

`data` has the bytes of numbers and booleans. Of any other type it lists the items, with `None` if missing.
"""

from __future__ import annotations

import re
from typing import Any

from .errors import RefusedValueError

_FIELDS = {"$ndarray", "shape", "data"}
_NUMERIC_KINDS = "biufc"
_EXACT_INTEGER_MAX = 2**53
_INFINITIES = {"Infinity": float("inf"), "-Infinity": float("-inf")}
_NAMES_OF_INFINITIES = {number: name for name, number in _INFINITIES.items()}
_SHORT_UNITS = ("D", "s", "ms", "us")


def from_scalar(value: Any) -> object:
    kind = value.dtype.kind
    if kind in "cmV":
        raise RefusedValueError(f"is a {value.dtype}, which JSON does not have")
    if kind == "M":
        # For some units `item` gives a date as a count of nanoseconds.
        return None if value != value else str(value)
    if kind == "f" and value == value and float(value) != value:
        raise RefusedValueError(f"is {value!s}, which would lose digits as a number in JSON: use str()")
    return float(value) if kind == "f" else value.item()


def without_missing(items: list[Any], is_missing: Any) -> list[Any]:
    for at in is_missing.nonzero()[0].tolist():
        items[at] = None
    return items


def _times_of(flat: Any, numpy: Any, units: tuple[str, ...]) -> list[Any]:
    """All in the shortest form that loses nothing."""
    is_missing, unit = numpy.isnat(flat), None
    if numpy.datetime_data(flat.dtype)[0] in ("s", "ms", "us", "ns"):
        known = flat[~is_missing]
        unit = next((one for one in units if (known.astype(f"M8[{one}]") == known).all()), None)
    return without_missing(numpy.datetime_as_string(flat, unit).tolist(), is_missing)


def instants_of(flat: Any, numpy: Any) -> list[Any]:
    """For times in UTC."""
    return [one and f"{one}Z" for one in _times_of(flat, numpy, _SHORT_UNITS[1:])]


def items_of(flat: Any, numpy: Any) -> list[Any]:
    """The items of an array with one dimension. A number that JSON would change is a text."""
    kind = flat.dtype.kind
    if kind == "M":
        return _times_of(flat, numpy, _SHORT_UNITS)
    if kind == "m":
        return without_missing(items_of(flat.astype("i8"), numpy), numpy.isnat(flat))
    if kind in "cV" or (kind == "f" and flat.itemsize > 8):
        raise RefusedValueError(f"has items of {flat.dtype}, which JSON does not have")
    items: list[Any] = flat.tolist()
    if kind in "iu" and items and max(int(flat.max()), -int(flat.min())) > _EXACT_INTEGER_MAX:
        return [str(one) if abs(one) > _EXACT_INTEGER_MAX else one for one in items]
    if kind == "f" and not numpy.isfinite(flat).all():
        return [None if one != one else _NAMES_OF_INFINITIES.get(one, one) for one in items]
    if kind in "OT":
        return [None if isinstance(one, (float, numpy.floating)) and one != one else one for one in items]
    return items


def from_array(value: Any, numpy: Any) -> dict[str, object]:
    kind = value.dtype.kind
    if hasattr(value, "mask"):
        raise RefusedValueError("is a masked array, which would lose its mask: use .filled() or .tolist()")
    if kind in _NUMERIC_KINDS:
        flat = numpy.ascontiguousarray(value, value.dtype.newbyteorder("<")).reshape(-1)
        return {"$ndarray": value.dtype.name, "shape": value.shape, "data": flat.view("u1").data}
    if kind == "V":
        raise RefusedValueError(f"is an array of {value.dtype}, which JSON does not have: use .tolist()")
    name = {"U": "str", "S": "bytes", "T": "object"}.get(kind, value.dtype.name)
    flat = numpy.asarray(value, value.dtype.newbyteorder("=") if kind in "Mm" else None).reshape(-1)
    return {"$ndarray": name, "shape": value.shape, "data": items_of(flat, numpy)}


def require(items: list[Any], *kinds: type | None) -> list[Any]:
    """Numpy would make 1 of 1.5, and "None" of a missing text."""
    if not set(map(type, items)) <= {kind or type(None) for kind in kinds}:
        raise ValueError("The items do not have the array's type.")
    return items


def _integers_of(items: list[Any]) -> list[Any]:
    return [int(one) if one.__class__ is str else one for one in require(items, int, str, None)]


def with_items(name: str, items: list[Any], numpy: Any) -> Any:
    """Undoes `items_of`. Raises `ValueError`, `TypeError` or `OverflowError` if the items do not fit."""
    dtype = numpy.dtype(name)
    kind = dtype.kind
    if name != (dtype.name if kind not in "US" else "str" if kind == "U" else "bytes") or kind in "cV":
        raise ValueError(f"No array has the type {name}.")
    if kind == "O":
        array = numpy.empty(len(items), object)
        # An assignment of all at once would take lists for a further dimension.
        for at, one in enumerate(items):
            array[at] = one
        return array
    if kind == "M":
        texts = [re.sub("Z$", "", one) if one else "NaT" for one in require(items, str, None)]
        array = numpy.array(texts, "M8")
        if not (numpy.isnat(array) | (array.astype(dtype).astype(array.dtype) == array)).all():
            raise ValueError("The times do not fit the array's unit.")
        return array.astype(dtype)
    if kind == "m":
        return numpy.array(["NaT" if one is None else one for one in _integers_of(items)], object).astype(
            dtype
        )
    if kind in "iu":
        integers, bounds = require(_integers_of(items), int), numpy.iinfo(dtype)
        if integers and (min(integers) < bounds.min or max(integers) > bounds.max):
            raise OverflowError(name)
        return numpy.array(integers, dtype)
    if kind == "f":
        numbers = [_INFINITIES.get(one, one) if one.__class__ is str else one for one in items]
        return numpy.array(require(numbers, float, int, None), dtype)
    return numpy.array(require(items, {"b": bool, "U": str, "S": bytes}[kind]), dtype)


def to_array(fields: dict[str, Any]) -> object:
    """`None` without numpy, and for fields that describe no array."""
    if fields.keys() != _FIELDS:
        return None
    name, shape, data = fields["$ndarray"], fields["shape"], fields["data"]
    if name.__class__ is not str or shape.__class__ is not list:
        return None
    try:
        numpy: Any = __import__("numpy")
        dtype = numpy.dtype(name)
        if dtype.kind not in _NUMERIC_KINDS:
            return with_items(name, data, numpy).reshape(shape) if data.__class__ is list else None
        if dtype.name != name or data.__class__ not in (bytes, bytearray):
            return None
        # An array over a bytearray can be changed.
        buffer = data if isinstance(data, bytearray) else bytearray(data)
        return numpy.frombuffer(buffer, dtype.newbyteorder("<")).reshape(shape)
    except (ImportError, TypeError, ValueError, SyntaxError, OverflowError, KeyError):
        return None
