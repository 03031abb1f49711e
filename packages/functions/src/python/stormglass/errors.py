"""The errors that the platform raises in a function."""

from __future__ import annotations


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


class NetworkError(OSError):
    """The platform's reason why a connection has failed. Libraries often wrap it in a vaguer error."""
