"""Stops boto3 and urllib3 from repeating a request that the server has refused for its host or its secret.

To them such a refusal is a broken connection, which they try again for longer than a call may take.
"""

from __future__ import annotations

from typing import Any, Callable

from .errors import NetworkError, wrapped_in


def _is_final(error: BaseException | None) -> bool:
    return error is not None and any(
        isinstance(one, NetworkError) and one.is_final for one in wrapped_in(error)
    )


def _patch_botocore(handlers: Any) -> None:
    def give_up(caught_exception: BaseException | None = None, **_: object) -> None:
        if caught_exception is not None and _is_final(caught_exception):
            raise caught_exception

    handlers.BUILTIN_HANDLERS.append(("needs-retry", give_up))


def _patch_urllib3(retry: Any) -> None:
    increment = retry.Retry.increment

    def increment_unless_final(self: Any, *given: Any, **named: Any) -> Any:
        is_last = self.total is not False and _is_final(named.get("error"))
        return increment(self.new(total=0) if is_last else self, *given, **named)

    retry.Retry.increment = increment_unless_final


PATCHES: dict[str, Callable[[Any], None]] = {
    "botocore.handlers": _patch_botocore,
    "urllib3.util.retry": _patch_urllib3,
}
