"""Gives the fork server a function's environment and first imports, and each instance its files."""

from __future__ import annotations

import gc
import os
import sys

from . import instance

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

    # The function, as load.ts sends it.
    Load = dict[str, Any]


def _unpack(load: Load, root: str) -> list[str]:
    """Writes the files, so that `open` finds them too, and returns the folders to import from.

    `../lib/money.py` is imported as `lib.money`.
    """
    files: dict[str, str] = load["files"]
    folders = [root]
    for _ in range(max((path.count("../") for path in files), default=0)):
        folders.insert(0, os.path.join(folders[0], "function"))
    load["folder"], load["root"] = folders[0], folders[-1]
    os.makedirs(folders[0])
    os.chdir(folders[0])
    for path, text in files.items():
        os.makedirs(os.path.dirname(path) or ".", exist_ok=True)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
    return folders


def _run_leading_imports(load: Load) -> None:
    """The author's own modules are left to each instance: they may open a device or start threads."""
    files: dict[str, str] = load["files"]
    own = {os.path.splitext(part)[0] for path in files for part in path.split("/")}
    for statement, names in load["leadingImports"]:
        if own.intersection(names):
            return
        try:
            exec(statement, {})
        except BaseException:
            return  # The instance meets the error again, and has its line.


def prepare(load: Load, packages: list[str], may_import: bool) -> None:
    os.environ.update(load["env"])
    instance.adapt_interpreter()
    sys.path[:0] = packages
    if may_import:
        _run_leading_imports(load)
    # Otherwise each instance's collector would write to, and so copy, every page.
    gc.freeze()


def take_folder(load: Load, path: str) -> None:
    """Gives an instance its own working folder and `TMPDIR`, so that no other call's file has its name."""
    sys.path[:0] = _unpack(load, os.path.join(path, "code"))
    os.environ["TMPDIR"] = os.path.join(path, "tmp")
    os.mkdir(os.environ["TMPDIR"])
    if "tempfile" in sys.modules:
        vars(sys.modules["tempfile"])["tempdir"] = None
