"""The settings of the fork server's and the instances' processes that the limits rest on."""

from __future__ import annotations

import contextlib
import os
import resource
import sys

_PR_SET_DUMPABLE = 4
_PR_SET_CHILD_SUBREAPER = 36
# The processes and threads of a whole jail. Linux does not hold root to it.
_TASKS_MAX = 4096
# That of a worker that computes, so that the server, short calls and the fork server go first.
_NICENESS = 3

if sys.platform == "linux":
    import ctypes

    _libc = ctypes.CDLL(None)

    def _prctl(option: int, value: int) -> None:
        _libc.prctl(option, *map(ctypes.c_ulong, (value, 0, 0, 0)))

else:

    def _prctl(option: int, value: int) -> None:
        """Only Linux has these settings."""


def _set_own(name: str, value: int) -> None:
    # A container's /proc is read-only, and macOS has none.
    with contextlib.suppress(OSError), open(f"/proc/self/{name}", "wb", 0) as setting:
        setting.write(b"%d" % value)


def confine_fork_server() -> None:
    # A machine that runs out of memory loses a jail before it loses the server.
    _set_own("oom_score_adj", 1000)
    # The jail is a session, and Linux usually shares the CPU among sessions first.
    _set_own("autogroup", _NICENESS)
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    _prctl(_PR_SET_CHILD_SUBREAPER, 1)
    # Instances have the same user, and could otherwise write to this process's memory.
    _prctl(_PR_SET_DUMPABLE, 0)


def confine_instance(is_jailed: bool) -> None:
    # Not a session, to which Linux would give as much of the CPU as to the whole server.
    os.setpgid(0, 0)
    os.nice(_NICENESS)
    # A process that detaches itself thereby stays a descendant, and is counted.
    _prctl(_PR_SET_CHILD_SUBREAPER, 1)
    _prctl(_PR_SET_DUMPABLE, 1)
    most = resource.getrlimit(resource.RLIMIT_NPROC)[1]
    # Without a jail, all processes of the user would count.
    if is_jailed and (most == resource.RLIM_INFINITY or most > _TASKS_MAX):
        resource.setrlimit(resource.RLIMIT_NPROC, (_TASKS_MAX, _TASKS_MAX))
    # The jail's own error output goes to the server.
    nothing = os.open(os.devnull, os.O_WRONLY)
    os.dup2(nothing, 2)
    os.close(nothing)
