"""Prints what the server must know of this interpreter. It also runs on versions that are too old."""

import compileall
import glob
import importlib.util
import json
import os
import site
import sys
import sysconfig


def places_of_pip() -> "list[str]":
    """An environment without pip, as uv makes it, borrows that of its base, or the wheel of `ensurepip`."""
    if importlib.util.find_spec("pip") is not None:
        return []
    base = [sys.base_prefix]
    folders = [one for one in site.getsitepackages(base) if os.path.isdir(os.path.join(one, "pip"))]
    bundled = os.path.join(os.path.dirname(os.__file__), "ensurepip", "_bundled")
    stores = filter(None, [sysconfig.get_config_var("WHEEL_PKG_DIR"), bundled])
    return folders + [wheel for store in stores for wheel in glob.glob(os.path.join(store, "pip-*.whl"))]


runtime = json.loads(sys.stdin.buffer.read())
if sys.hexversion >= 0x03090000:
    # A jail cannot write, so it would compile the runtime at each start.
    compileall.compile_dir(os.path.join(runtime, "stormglass"), quiet=2)
prefixes = [sys.prefix, sys.exec_prefix, sys.base_prefix, sys.base_exec_prefix]
is_inside = sys.executable.startswith(os.path.join(sys.prefix, ""))
description = {
    "version": ".".join(map(str, sys.version_info[:3])),
    "executable": sys.executable if is_inside else os.path.realpath(sys.executable),
    "prefixes": sorted({*prefixes, *map(os.path.realpath, prefixes)}),
    "tag": "-".join([sys.implementation.cache_tag, sys.platform, os.uname().machine]),
    "home": getattr(sys, "_home", None) or os.path.dirname(os.path.realpath(sys.executable)),
    "library": os.path.basename(os.path.dirname(os.__file__)),
    "siteFolders": [one for one in site.getsitepackages() if os.path.isdir(one)],
    "pipPaths": places_of_pip()[:1],
}
print(json.dumps(description))
