"""Gives the fork server a function's environment and first imports, and each instance its files."""

from __future__ import annotations

import gc
import os
import sys
from importlib.machinery import PathFinder

from . import instance

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

    # The function, as load.ts sends it.
    Load = dict[str, Any]

# An instance runs the source as the module `function`. With these, a child process can import it too.
_SOURCE_MODULES = {
    "function.py": """__file__ = {path!r}
with open(__file__, encoding="utf-8-sig") as _source:
    exec(compile(_source.read(), __file__, "exec"))
""",
    "main.py": "import sys, function\nsys.modules[__name__] = function\n",
}


def _write(path: str, text: str) -> None:
    os.makedirs(os.path.dirname(path) or ".", exist_ok=True)
    with open(path, "w", encoding="utf-8", errors="surrogatepass") as file:
        file.write(text)
    if text.startswith("#!"):
        os.chmod(path, 0o755)


def _link(blob: str, path: str) -> None:
    os.makedirs(os.path.dirname(path) or ".", exist_ok=True)
    if not path.endswith(".py"):
        os.symlink(os.path.normpath(blob), path)
        return
    # A module is copied, since it may look for its neighbours by its resolved path.
    with open(blob, "rb") as source, open(path, "wb") as copy:
        copy.writelines(source)


def _unpack(load: Load, root: str) -> list[str]:
    """Writes the files, links the blobs, and returns the folders to import from.

    `../lib/money.py` is imported as `lib.money`.
    """
    files: dict[str, str] = load["files"]
    blobs: list[str] = load["blobs"]
    folders = [root]
    for _ in range(max((path.count("../") for path in [*files, *blobs]), default=0)):
        folders.insert(0, os.path.join(folders[0], "function"))
    load["folder"], load["root"] = folders[0], folders[-1]
    os.makedirs(folders[0])
    os.chdir(folders[0])
    for path, text in files.items():
        _write(path, text)
    for path in blobs:
        tree: str = load["tree"]
        _link(os.path.join(tree, path), path)
    return folders


def _write_source(load: Load, modules: str) -> None:
    """The source is `NAME.py`, unless that would hide another module: a function may be called `email`."""

    def is_free(name: str) -> bool:
        found = PathFinder.find_spec(name)
        return name != "function" and name not in sys.builtin_module_names and found is None

    name = next(filter(is_free, (load["name"], "main")), "__function__")
    load["file"] = os.path.join(load["folder"], f"{name}.py")
    _write(load["file"], load["source"])
    for file, text in _SOURCE_MODULES.items():
        _write(os.path.join(modules, file), text.format(path=load["file"]))
    sys.path_importer_cache.pop(load["folder"], None)


def _run_leading_imports(load: Load) -> None:
    """The author's own modules are left to each instance: they may open a device or start threads."""
    paths: list[str] = [path for path in [*load["files"], *load["blobs"]] if path.endswith((".py", ".so"))]
    own = {part.partition(".")[0] for path in paths for part in path.split("/")}
    for statement, names in load["leadingImports"]:
        if own.intersection(names):
            return
        try:
            exec(statement, {})
        except BaseException:
            return  # The instance meets the error again, and has its line.


def prepare(load: Load, may_import: bool) -> None:
    os.environ.update(load["env"])
    instance.adapt_interpreter()
    if may_import:
        _run_leading_imports(load)
    # Otherwise each instance's collector would write to, and so copy, every page.
    gc.freeze()


def take_folder(load: Load, path: str) -> None:
    """Gives an instance its own working folder and `TMPDIR`, so that no other call's file has its name."""
    folders, modules = _unpack(load, os.path.join(path, "code")), os.path.join(path, "modules")
    sys.path[:0] = folders
    _write_source(load, modules)
    sys.path.append(modules)
    runtime = os.path.dirname(os.path.dirname(__file__))
    os.environ.setdefault("PYTHONPATH", os.pathsep.join([*folders, modules, runtime]))
    os.environ["TMPDIR"] = os.path.join(path, "tmp")
    os.mkdir(os.environ["TMPDIR"])
    if "tempfile" in sys.modules:
        vars(sys.modules["tempfile"])["tempdir"] = None
