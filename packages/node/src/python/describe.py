"""Prints what the server must know of this interpreter. It also runs on versions that are too old."""

import compileall
import json
import os
import sys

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
}
print(json.dumps(description))
