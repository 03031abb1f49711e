"""The errors that the platform raises in a function."""

from __future__ import annotations

from collections.abc import Iterator

_WRAPPED_MAX = 20


class CloudError(Exception):
    """A refusal of the platform, or the error of an invoked function.

    `code` is the problem's type, or the code of the function's error. `name` is the class of that error.
    """

    def __init__(
        self, message: str, code: str | None = None, name: str | None = None, refusal: int | None = None
    ) -> None:
        super().__init__(message)
        self.code = code
        self.name = name
        # The worker's number for its refusal. Uncaught, that refusal becomes the call's failure.
        self.refusal = refusal
        # In a client, the id of the run that has failed.
        self.invocation: str | None = None


class ArgumentError(TypeError):
    """A call's argument does not fit the annotation of its parameter, so the function has not begun."""

    def __init__(self, message: str, parameter: str) -> None:
        super().__init__(message)
        self.parameter = parameter


class RefusedValueError(TypeError):
    """A part of a value that JSON would lose or distort. `path` leads to it."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.path: list[object] = []


class NetworkError(OSError):
    """The platform's reason why a connection has failed. Libraries often wrap it in a vaguer error."""

    # Whether another try would be refused too.
    is_final = False


def members_of(error: BaseException) -> tuple[BaseException, ...]:
    is_group = any(kind.__name__ == "BaseExceptionGroup" for kind in type(error).__mro__)
    return getattr(error, "exceptions", ()) if is_group else ()


def wrapped_in(error: BaseException) -> Iterator[BaseException]:
    errors = [error]
    for one in errors:
        yield one
        if len(errors) < _WRAPPED_MAX:
            inner = (one.__cause__ or one.__context__, *one.args, *members_of(one))
            errors.extend(part for part in inner if isinstance(part, BaseException))
