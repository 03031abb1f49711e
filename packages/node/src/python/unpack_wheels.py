"""Unpacks each wheel of a folder into a folder beside it, and runs none of its code.

That folder is the wheel's part of `site-packages`. It also has `.sha256` with the wheel's hash, and `.prefix`
with the files that belong elsewhere in an environment, such as commands. pip would need a start for each one.
"""

from __future__ import annotations

import compileall
import glob
import hashlib
import json
import os
import re
import shutil
import sys
import warnings
import zipfile
from importlib import metadata
from typing import Any, cast

PREFIX = ".prefix"
# The folders of a wheel's `NAME.data`.
PLACES = {"purelib": "", "platlib": "", "data": PREFIX, "scripts": f"{PREFIX}/bin"}
# A function's PATH begins with its own interpreter.
SHEBANG = b"#!/usr/bin/env python3\n"


def place_of(name: str) -> str:
    parts = name.split("/")
    if parts[0] in ("", ".sha256") or ".." in parts:
        raise ValueError(f"it has the path {name}")
    if len(parts) > 2 and parts[0].endswith(".data"):
        return os.path.join(PLACES.get(parts[1], f"{PREFIX}/include"), *parts[2:])
    return name


def extract(wheel: zipfile.ZipFile, member: zipfile.ZipInfo, folder: str) -> None:
    place = place_of(member.filename)
    path, is_command = os.path.join(folder, place), place.startswith(PLACES["scripts"])
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with wheel.open(member) as source, open(path, "wb") as target:
        first = source.readline(256) if is_command else b""
        target.write(SHEBANG if first.startswith(b"#!python") else first)
        shutil.copyfileobj(source, target)
    if is_command or (member.external_attr >> 16) & 0o111:
        os.chmod(path, 0o755)


def write_command(point: metadata.EntryPoint, folder: str) -> None:
    module, _, attribute = re.sub(r"\s|\[.*", "", point.value).partition(":")
    path = os.path.join(folder, PLACES["scripts"], os.path.basename(point.name))
    os.makedirs(os.path.dirname(path), exist_ok=True)
    imports = f"import sys\nfrom {module} import {attribute.partition('.')[0]}\n"
    with open(path, "wb") as file:
        file.write(SHEBANG + f'{imports}if __name__ == "__main__":\n    sys.exit({attribute}())\n'.encode())
    os.chmod(path, 0o755)


def hash_of(path: str) -> str:
    digest = hashlib.sha256()
    with open(path, "rb") as file:
        while piece := file.read(2**20):
            digest.update(piece)
    return digest.hexdigest()


def unpack(path: str) -> dict[str, str]:
    folder = path.removesuffix(".whl")
    with zipfile.ZipFile(path) as wheel:
        for member in wheel.infolist():
            if not member.is_dir():
                extract(wheel, member, folder)
    package = metadata.Distribution.at(glob.glob(os.path.join(glob.escape(folder), "*.dist-info"))[0])
    for point in package.entry_points:
        if point.group in ("console_scripts", "gui_scripts"):
            write_command(point, folder)
    # A jail cannot write, so it would compile the modules at each start.
    compileall.compile_dir(folder, quiet=2)
    sha256 = hash_of(path)
    with open(os.path.join(folder, ".sha256"), "w") as file:
        file.write(sha256)
    os.remove(path)
    # Python 3.9 has no `name`, and no type for `metadata`.
    name: str = cast(Any, package).metadata["Name"]
    return {"name": name, "version": package.version, "sha256": sha256, "folder": folder}


def main() -> dict[str, object]:
    warnings.simplefilter("ignore")
    unpacked: list[dict[str, str]] = []
    for path in glob.glob(os.path.join(glob.escape(json.loads(sys.stdin.buffer.read())), "*.whl")):
        try:
            unpacked.append(unpack(path))
        except (OSError, ValueError, zipfile.BadZipFile) as error:
            sys.exit(f"{os.path.basename(path)} cannot be unpacked: {error}")
    return {"wheels": unpacked}


print(json.dumps(main()))
