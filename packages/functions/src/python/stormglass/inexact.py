"""Decides what becomes of a value that would be changed on its way, or of a result that may be wrong."""

from __future__ import annotations

from typing import Callable


def _warn_in_program(text: str) -> None:
    import warnings

    warnings.warn(text, stacklevel=2)


class Inexact:
    """The function's setting `inexactValues`. An instance sets both fields, and a client neither."""

    fails = False
    warn: Callable[[str], None] = _warn_in_program
