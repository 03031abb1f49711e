"""The constants that programs import from Cloudburst's protocol."""

NORMAL, SINGLE, MULTI = range(3)

_ERRORS = (
    "NO_ERROR",
    "FUNC_NOT_FOUND",
    "EXECUTION_ERROR",
    "NOT_PINNED",
    "INVALID_TARGET",
    "NO_RESOURCES",
    "DAG_ALREADY_EXISTS",
    "NO_SUCH_DAG",
)
(
    NO_ERROR,
    FUNC_NOT_FOUND,
    EXECUTION_ERROR,
    NOT_PINNED,
    INVALID_TARGET,
    NO_RESOURCES,
    DAG_ALREADY_EXISTS,
    NO_SUCH_DAG,
) = range(len(_ERRORS))


class CloudburstError:
    @staticmethod
    def Name(number: int) -> str:
        return _ERRORS[number]

    @staticmethod
    def Value(name: str) -> int:
        return _ERRORS.index(name)
