"""Finds and measures the descendants of a process, through Linux's /proc. Without it, none are found.

A container may lend the jail its own /proc, which lists processes under other ids than the jail's. So a
process has a `path` for reading, and a `pid` for signals.
"""

from __future__ import annotations

import os

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterator

HAS_PROC = os.path.exists("/proc/self/status")
_LISTS_CHILDREN = os.path.exists("/proc/thread-self/children")


def _read(path: str) -> bytes:
    """Empty if the process has ended."""
    try:
        with open(path, "rb", 0) as file:
            return file.readall()
    except OSError:
        return b""


def _names(path: str) -> list[str]:
    try:
        return os.listdir(path)
    except OSError:
        return []


def _field(text: bytes, name: bytes) -> list[bytes]:
    start = text.find(b"\n" + name + b":")
    return [] if start < 0 else text[start + len(name) + 2 : text.find(b"\n", start + 1)].split()


def _number(text: bytes, name: bytes) -> int:
    return int((_field(text, name) or [b"0"])[0])


class Process:
    """A process as it was when this was made."""

    def __init__(self, listed_id: str, parent: Process | None = None) -> None:
        self._listed_id = listed_id
        self.path = f"/proc/{listed_id}"
        self.parent = parent
        status = _read(f"{self.path}/status")
        ids = _field(status, b"NSpid") or _field(status, b"Pid")
        self._depth: int = len(ids) - 1 if parent is None else parent._depth
        # 0 if it has ended.
        self.pid = int(ids[self._depth]) if 0 <= self._depth < len(ids) else 0
        self.threads = _number(status, b"Threads")
        state = _field(status, b"State")[:1]
        self.is_stopped = state == [b"T"] or (state == [b"Z"] and self.threads <= 1)
        # How often it has gone to sleep, if it sleeps now.
        self.sleeps = _number(status, b"voluntary_ctxt_switches") if state == [b"S"] else None
        if state == [b"Z"] and self.threads > 1:
            # The main thread has ended, and only the others still show the memory.
            tasks = _names(f"{self.path}/task")
            status = _read(f"{self.path}/task/{tasks[-1]}/status") if tasks else status
        # Resident memory that no file on a disk backs.
        self.bytes = (_number(status, b"RssAnon") + _number(status, b"RssShmem")) * 1024

    def again(self) -> Process:
        return Process(self._listed_id, self.parent)

    def children(self) -> Iterator[Process]:
        """Those of all its threads."""
        if _LISTS_CHILDREN:
            tasks = [self._listed_id] if self.threads == 1 else _names(f"{self.path}/task")
            ids = [
                one.decode() for task in tasks for one in _read(f"{self.path}/task/{task}/children").split()
            ]
        else:
            own = int(self._listed_id)
            listed = filter(str.isdigit, _names("/proc"))
            ids = [one for one in listed if _number(_read(f"/proc/{one}/status"), b"PPid") == own]
        return (child for child in (Process(one, self) for one in ids) if child.pid != 0)

    def tree(self) -> Iterator[Process]:
        """Itself and its descendants. Each is read only when it is asked for."""
        pending: list[Iterator[Process]] = [iter([self])]
        while pending:
            process = next(pending[-1], None)
            if process is None:
                pending.pop()
            else:
                pending.append(process.children())
                yield process

    def computes(self) -> bool:
        """Whether any of its threads runs now, or waits for the CPU."""
        tasks = _names(f"{self.path}/task")
        return any(_field(_read(f"{self.path}/task/{task}/status"), b"State")[:1] == [b"R"] for task in tasks)

    def signal(self, number: int) -> None:
        try:
            os.kill(self.pid, number)
        except OSError:
            return  # It has ended.


def own_process() -> Process:
    return Process(os.readlink("/proc/self"))


def proportional_bytes(tree: list[Process]) -> int:
    """The memory of these processes, in which a page that they share counts once. It is slow to read."""
    rollups = {process: _read(f"{process.path}/smaps_rollup") for process in tree}
    total = 0
    for process, rollup in rollups.items():
        if not _field(rollup, b"Pss_Anon"):
            # It hides its pages, or has ended since it was listed, and then has none.
            total += process.again().bytes
        # Between `vfork` and `exec`, a child shows its parent's memory.
        elif process.parent is None or rollup != rollups.get(process.parent):
            total += (_number(rollup, b"Pss_Anon") + _number(rollup, b"Pss_Shmem")) * 1024
    return total
