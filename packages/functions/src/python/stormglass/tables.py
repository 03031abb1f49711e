"""The tables of pandas as JSON: {"$table": "DataFrame" or "Series", "columns", "types", "rows"}.

With `"index": n`, the first n columns are the index, and `freq` may be its frequency. Column labels that are
not plain texts have their `names` and `types` in `header`.
"""

from __future__ import annotations

import contextlib
import datetime
import decimal
import re
from typing import Any

from . import arrays
from .errors import RefusedValueError

_REQUIRED = {"$table", "columns", "rows"}
_OPTIONAL = {"types", "index", "freq", "header"}
_UNFIT = (ValueError, TypeError, ArithmeticError, LookupError, AttributeError, SyntaxError, ImportError)


def _zone_of(zone: Any) -> str:
    if name := getattr(zone, "key", None) or getattr(zone, "zone", None):
        return name
    if (offset := zone.utcoffset(None)) is None:
        raise RefusedValueError(f"has the time zone {zone}, which has no name: use tz_convert")
    return str(datetime.timezone(offset))


def _of_objects(objects: Any, pandas: Any) -> tuple[str, list[Any]]:
    is_missing = pandas.isna(objects)
    cells = arrays.without_missing(objects.tolist(), is_missing)
    kinds = set(map(type, cells)) - {type(None)}
    if kinds == {decimal.Decimal}:
        return "decimal", [None if one is None else str(one) for one in cells]
    # Since pandas 3, `str` is the type of texts whose missing entries are NaN.
    is_str = kinds == {str} and {type(one) for one in objects[is_missing]} == {float}
    return "date" if kinds == {datetime.date} else "str" if is_str else "object", cells


def _column_of(column: Any, pandas: Any, numpy: Any) -> tuple[object, list[Any]]:
    """The type and the cells of a series or an index."""
    dtype = column.dtype
    if isinstance(dtype, numpy.dtype):
        flat = column.to_numpy()
        return _of_objects(flat, pandas) if dtype.kind == "O" else (dtype.name, arrays.items_of(flat, numpy))
    array, is_missing = column.array, numpy.asarray(column.isna())
    if isinstance(dtype, pandas.CategoricalDtype):
        kind, categories = _column_of(dtype.categories, pandas, numpy)
        cells = [None if code < 0 else categories[code] for code in array.codes.tolist()]
        return {"categories": categories, "type": kind, "ordered": bool(dtype.ordered)}, cells
    if isinstance(dtype, pandas.DatetimeTZDtype):
        cells = arrays.instants_of(array.tz_convert(None).to_numpy(), numpy)
        return f"datetime64[{dtype.unit}, {_zone_of(dtype.tz)}]", cells
    if isinstance(dtype, pandas.IntervalDtype):
        kind, lefts = _column_of(array.left, pandas, numpy)
        pairs = list(zip(lefts, _column_of(array.right, pandas, numpy)[1]))
        return {"interval": array.closed, "type": kind}, arrays.without_missing(pairs, is_missing)
    if isinstance(dtype, (pandas.PeriodDtype, pandas.StringDtype)) or dtype.kind == "U":
        return dtype.name, arrays.without_missing([str(one) for one in array], is_missing)
    if dtype.kind in "biuf" and hasattr(dtype, "numpy_dtype"):
        flat = array.to_numpy(dtype.numpy_dtype, na_value=dtype.numpy_dtype.type(0))
        return dtype.name, arrays.without_missing(arrays.items_of(flat, numpy), is_missing)
    raise RefusedValueError(f"has a column of {dtype}, which JSON does not have: use .astype(object)")


def _levels_of(index: Any, pandas: Any, numpy: Any) -> list[tuple[object, list[Any]]]:
    return [_column_of(index.get_level_values(level), pandas, numpy) for level in range(index.nlevels)]


def _header_of(labels: Any, pandas: Any, numpy: Any) -> tuple[list[Any], dict[str, object]]:
    if labels.nlevels == 1 and labels.name is None and {isinstance(one, str) for one in labels} == {True}:
        return list(labels), {}
    levels = _levels_of(labels, pandas, numpy)
    cells = levels[0][1] if len(levels) == 1 else list(zip(*(level for _, level in levels)))
    return cells, {"header": {"names": list(labels.names), "types": [kind for kind, _ in levels]}}


def from_table(value: Any, pandas: Any, numpy: Any) -> dict[str, object]:
    is_series, index = isinstance(value, pandas.Series), value.index
    labels, more = (
        ([value.name], dict[str, object]()) if is_series else _header_of(value.columns, pandas, numpy)
    )
    own = [value] if is_series else [column for _, column in value.items()]
    columns = [_column_of(column, pandas, numpy) for column in own]
    is_count = index.dtype.kind == "i" and index.name is None and index.equals(pandas.RangeIndex(len(index)))
    if not is_count:
        columns[:0], labels[:0] = _levels_of(index, pandas, numpy), index.names
        more["index"] = index.nlevels
        if index.dtype.kind in "Mm" and getattr(index, "freq", None):
            more["freq"] = index.freqstr
    rows = list(zip(*(cells for _, cells in columns))) if columns else [()] * len(index)
    kind = "Series" if is_series else "DataFrame"
    return {"$table": kind, "columns": labels, "types": [one for one, _ in columns], **more, "rows": rows}


def _typed(kind: Any, cells: list[Any], pandas: Any, numpy: Any) -> Any:
    if kind.__class__ is dict and "interval" in kind:
        sides = [_typed(kind["type"], [one and one[at] for one in cells], pandas, numpy) for at in (0, 1)]
        return pandas.arrays.IntervalArray.from_arrays(*sides, closed=kind["interval"])
    if kind.__class__ is dict:
        categories = pandas.Index(_series_of(kind["type"], kind["categories"], pandas, numpy))
        places = {repr(one): at for at, one in enumerate(kind["categories"])}
        codes = [-1 if one is None else places[repr(one)] for one in cells]
        return pandas.Categorical.from_codes(codes, categories, kind["ordered"])
    if kind in ("date", "decimal"):
        parse = datetime.date.fromisoformat if kind == "date" else decimal.Decimal
        known = arrays.require(cells, str, None)
        return arrays.with_items("object", [None if one is None else parse(one) for one in known], numpy)
    if zoned := re.fullmatch(r"(datetime64\[\w+), (.+)\]", kind):
        instants = pandas.array(arrays.with_items(f"{zoned[1]}]", cells, numpy))
        return instants.tz_localize("UTC").tz_convert(zoned[2])
    if kind == "str" and int(pandas.__version__.partition(".")[0]) < 3:
        return arrays.with_items("object", [numpy.nan if one is None else one for one in cells], numpy)
    dtype = pandas.api.types.pandas_dtype(kind)
    if isinstance(dtype, numpy.dtype):
        return arrays.with_items(kind, cells, numpy)
    if dtype.kind not in "biuf":
        return pandas.array(arrays.require(cells, str, None), dtype)
    zero = False if dtype.kind == "b" else 0
    numbers = arrays.with_items(
        dtype.numpy_dtype.name, [zero if one is None else one for one in cells], numpy
    )
    array = pandas.array(numbers, dtype)
    array[numpy.array([one is None for one in cells], bool)] = None
    return array


def _series_of(kind: Any, cells: list[Any], pandas: Any, numpy: Any) -> Any:
    """JavaScript may have written cells that do not fit the type. Then pandas finds one that does."""
    try:
        array = _typed(kind, cells, pandas, numpy)
    except _UNFIT:
        return pandas.Series(cells, dtype=None if cells else object)
    return pandas.Series(array, dtype=object if array.dtype == object else None)


def _index_of(levels: list[Any], names: list[Any], pandas: Any) -> Any:
    names = [_label_of(name) for name in names]
    levels = [level.map(_label_of) if list in map(type, level) else level for level in levels]
    if len(levels) > 1:
        return pandas.MultiIndex.from_arrays(levels, names=names)
    return pandas.Index(levels[0], levels[0].dtype, name=names[0], tupleize_cols=False)


def _label_of(label: Any) -> Any:
    return tuple(map(_label_of, label)) if label.__class__ is list else label


def _table_of(fields: dict[str, Any], pandas: Any, numpy: Any) -> Any:
    labels, rows = arrays.require([fields["columns"], fields["rows"]], list)
    count, header = fields.get("index", 0), fields.get("header")
    if {len(row) for row in arrays.require(rows, list)} - {len(labels)}:
        return None
    # A column that JavaScript has added or removed leaves no telling which type is whose.
    kinds = fields["types"] if len(fields.get("types", ())) == len(labels) else [None] * len(labels)
    columns = [_series_of(kind, [row[at] for row in rows], pandas, numpy) for at, kind in enumerate(kinds)]
    table = pandas.DataFrame(dict(enumerate(columns[count:])), pandas.RangeIndex(len(rows)))
    if count:
        table.index = _index_of(columns[:count], labels[:count], pandas)
        # Rows may have been removed, and the names of frequencies differ between versions of pandas.
        with contextlib.suppress(*_UNFIT):
            table.index.freq = fields["freq"]
    own = labels[count:]
    if fields["$table"] == "Series":
        return table[0].rename(_label_of(own[0])) if len(own) == 1 else None
    if header is None:
        table.columns = pandas.Index([_label_of(one) for one in own], tupleize_cols=False)
        return table
    kinds = header["types"]
    cells = [own] if len(kinds) == 1 else [[label[at] for label in own] for at in range(len(kinds))]
    levels = [_series_of(kind, level, pandas, numpy) for kind, level in zip(kinds, cells)]
    table.columns = _index_of(levels, header["names"], pandas)
    return table


def to_table(fields: dict[str, Any]) -> object:
    """`None` without pandas, and for fields that describe no table."""
    is_table = _REQUIRED <= fields.keys() <= _REQUIRED | _OPTIONAL
    if not is_table or fields["$table"] not in ("DataFrame", "Series"):
        return None
    try:
        return _table_of(fields, __import__("pandas"), __import__("numpy"))
    except _UNFIT:
        return None
