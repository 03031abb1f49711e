"""Compiles each pair of a path and a text, runs nothing, and prints the first mistake."""

from __future__ import annotations

import json
import sys


def mistake_in(text: str) -> dict[str, object] | None:
    try:
        # As bytes, like a file: it may begin with a byte order mark.
        compile(text.encode(), "<source>", "exec", dont_inherit=True)
    except SyntaxError as error:
        return {"message": error.msg, "line": error.lineno, "column": error.offset}
    except (ValueError, RecursionError, MemoryError) as error:
        return {"message": str(error) or "the source is nested too deeply"}
    return None


def main() -> dict[str, object]:
    for file, text in json.loads(sys.stdin.buffer.read()):
        mistake = mistake_in(text)
        if mistake is not None:
            return {"mistake": {"file": file, **mistake}}
    return {}


print(json.dumps(main()))
