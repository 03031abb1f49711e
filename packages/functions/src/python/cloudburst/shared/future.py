"""The result of an accepted run, which the run stores in a key."""

from __future__ import annotations

import time
from typing import Any

from stormglass.client import Client
from stormglass.cloudburst_form import CloudburstReference, opened
from stormglass.errors import CloudError
from stormglass.pickles import Keys

_PAUSE_S_MIN = 0.001
_PAUSE_S_MAX = 0.25
# The share of the time waited so far by which a result may be noticed late.
_PAUSE_SHARE = 0.2
# A key is quicker to read than a run, but only the run tells of a failure.
_KEY_ONLY_S = 0.2


class CloudburstFuture:
    """`obj_id` is the key of the result, and `invocation` the id of the run."""

    def __init__(self, obj_id: str, invocation: str, client: Client, keys: Keys, *, is_new_key: bool) -> None:
        self.obj_id, self.invocation = obj_id, invocation
        self._client, self._keys, self._is_new_key = client, keys, is_new_key
        self._stored: Any = ...

    def get(self, timeout: float | None = None) -> Any:
        """Raises `CloudError` if the run has failed, and `TimeoutError` after `timeout` seconds."""
        self.wait(timeout)
        return opened(self._stored, self._keys)

    def wait(self, timeout: float | None = None) -> None:
        began_s, waited_s = time.monotonic(), 0.0
        while self._stored is ...:
            has_ended = (not self._is_new_key or waited_s > _KEY_ONLY_S) and self._has_ended()
            if has_ended or self._is_new_key:
                self._stored = self._client.get(self.obj_id, ...)
            if self._stored is not ...:
                return
            if has_ended:
                message = f"The run {self.invocation} ended, but {self.obj_id} does not have its result."
                raise CloudError(message, "key-not-found")
            waited_s = time.monotonic() - began_s
            if timeout is not None and waited_s >= timeout and not self._has_ended():
                raise TimeoutError(f"The run {self.invocation} has not ended yet.")
            time.sleep(min(_PAUSE_S_MAX, max(_PAUSE_S_MIN, waited_s * _PAUSE_SHARE)))

    def _has_ended(self) -> bool:
        """Raises the run's failure. The history may have forgotten a run that has ended."""
        run = self._client.find(f"invocations/{self.invocation}", "invocation-not-found")
        if run is not None and run["status"] in ("failed", "cancelled"):
            raise self._client.error_of({**run["error"], "invocation": self.invocation})
        return run is None or run["status"] == "succeeded"

    def __reduce__(self) -> tuple[type[CloudburstReference], tuple[str, bool]]:
        """Inside an argument, it stands for its result."""
        self.wait()
        return CloudburstReference, (self.obj_id, True)
