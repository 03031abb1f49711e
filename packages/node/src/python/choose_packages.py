"""Meets requirements from what this machine has: the interpreter's packages, and installed wheels.

It reads metadata only. pip would see the store only on its own path, where a package could run code.
"""

from __future__ import annotations

import importlib
import json
import sys
from collections.abc import Iterator
from importlib import metadata
from typing import Any, NamedTuple

# Past this many steps, pip's resolver is the better one.
STEPS_MAX = 5_000

task = json.loads(sys.stdin.buffer.read())


def packaging(module: str) -> Any:
    own = sys.path[:]
    sys.path += task["pipPaths"]
    try:
        return importlib.import_module(f"pip._vendor.packaging.{module}")
    except ImportError:
        try:
            return importlib.import_module(f"packaging.{module}")
        except ImportError:
            sys.exit(f"{sys.executable} has no pip. Install it (Debian: python3-pip)")
    finally:
        # The packages beside a borrowed pip are not the interpreter's.
        sys.path[:] = own


Requirement = packaging("requirements").Requirement
Version = packaging("version").Version
normalised = packaging("utils").canonicalize_name


class Candidate(NamedTuple):
    version: str
    folder: str | None  # None for a package of the interpreter
    requires: list[str]


def fits(requirement: Any, version: str) -> bool:
    if not requirement.specifier:
        return True
    try:
        return bool(requirement.specifier.contains(version, prereleases=True))
    except ValueError:
        return False


class Chooser:
    def __init__(self, wheels: list[dict[str, str]], pins: dict[str, str]) -> None:
        self.wheels = wheels
        self.pins = pins
        self.steps = 0
        self.missing: str | None = None

    def candidates(self, name: str, requirement: Any, takes_others: bool) -> list[Candidate]:
        """The pinned version first, then the interpreter's, then the store's from the newest."""
        found = [Candidate(one.version, None, one.requires or []) for one in own_package(name)]
        pin = self.pins.get(name)
        folders = {one["version"]: one["folder"] for one in self.wheels if one["name"] == name}
        for version in sorted(folders, key=Version, reverse=True):
            if Version(version).is_prerelease and version != pin and not requirement.specifier.prereleases:
                continue
            folder = folders[version]
            requires = [line for one in metadata.distributions(path=[folder]) for line in one.requires or []]
            found.append(Candidate(version, folder, requires))
        pinned = [one for one in found if one.version == pin]
        # A pin that fits is installed again, and not replaced by whatever is here.
        if pin is not None and not pinned and not takes_others and fits(requirement, pin):
            return []
        return pinned + [one for one in found if one.version != pin]

    def choose(
        self, wanted: list[Any], chosen: dict[str, Candidate], seen: set[str], takes_others: bool
    ) -> dict[str, Candidate] | None:
        wanted = [one for one in wanted if str(one) not in seen]
        if not wanted:
            return chosen
        self.steps += 1
        requirement, *rest = wanted
        name = normalised(requirement.name)
        candidates = [chosen[name]] if name in chosen else self.candidates(name, requirement, takes_others)
        for candidate in candidates:
            if self.steps < STEPS_MAX and fits(requirement, candidate.version):
                more = [*rest, *dependencies(candidate, requirement.extras)]
                found = self.choose(
                    more, {**chosen, name: candidate}, {*seen, str(requirement)}, takes_others
                )
                if found is not None:
                    return found
        self.missing = self.missing or f"{name}{requirement.specifier}"
        return None


def own_package(name: str) -> Iterator[metadata.Distribution]:
    # Python 3.9 does not normalise the dot in a name such as zope.interface.
    for spelling in (name, name.replace("-", ".")):
        try:
            yield metadata.distribution(spelling)
            return
        except metadata.PackageNotFoundError:
            continue


def dependencies(candidate: Candidate, extras: set[str]) -> Iterator[Any]:
    """A package of the interpreter is used as it is, so only its extras count."""
    if task["isLocked"]:
        return
    for requirement in map(Requirement, candidate.requires):
        marker = requirement.marker
        if marker is None or marker.evaluate({"extra": ""}):
            if candidate.folder is not None:
                yield requirement
        elif any(marker.evaluate({"extra": extra}) for extra in extras):
            yield requirement


def main() -> dict[str, object]:
    wanted: list[Any] = []
    for line in task["requirements"]:
        try:
            wanted.append(Requirement(line))
        except ValueError:
            return {"status": "invalid", "requirement": line}
    sys.setrecursionlimit(STEPS_MAX + 1_000)
    chooser = Chooser(task["wheels"], task["pins"])
    chosen = chooser.choose(wanted, {}, set(), task["takesOthers"])
    if chosen is not None:
        found = [{"name": name, "version": one.version, "folder": one.folder} for name, one in chosen.items()]
        return {"status": "met", "packages": found}
    excluded = {
        normalised(one.name) for one in wanted if not fits(one, chooser.pins.get(normalised(one.name), "0"))
    }
    kept = [f"{name}=={version}" for name, version in chooser.pins.items() if name not in excluded]
    return {"status": "missing", "requirement": chooser.missing, "keptPins": kept}


print(json.dumps(main()))
