"""`cloud` for Python. It only forwards: the checks of arguments are those of the JavaScript `cloud`, on the worker."""

from collections import namedtuple

Message = namedtuple("Message", "sender message")
Invocation = namedtuple("Invocation", "id key node attempt retry")
Operand = namedtuple("Operand", "kind content")


class CloudError(Exception):
    """A refusal of the platform, or the error of an invoked function. `code` is the problem's type."""

    def __init__(self, message, code=None, name=None):
        super().__init__(message)
        self.code = code
        self.name = name


class Lattice:
    counter = staticmethod(lambda amount: Operand("counter", amount))
    set = staticmethod(lambda elements: Operand("set", elements if isinstance(elements, (str, bytes)) else list(elements)))
    map = staticmethod(lambda fields: Operand("map", fields))
    max = staticmethod(lambda number: Operand("max", number))


def _given(**options):
    return {name: value for name, value in options.items() if value is not None}


class Cloud:
    lattice = Lattice

    def __init__(self, wire, id, invocation):
        self._wire = wire
        self.id = id
        self.invocation = Invocation(**invocation)

    def _ask(self, method, *arguments):
        """Returns a list for each value: empty if the value is absent."""
        if self._wire is None:
            raise CloudError("This call has ended.", "cancelled")
        status, *rest = self._wire.ask(method, *arguments)
        if status == "misused":
            raise TypeError(rest[0])
        if status != "values":
            raise CloudError(*rest)
        return rest

    def _one(self, method, *arguments, default=None):
        found = self._ask(method, *arguments)
        return found[0][0] if found and found[0] else default

    def _all(self, method, *arguments, default=None):
        return [one[0] if one else default for one in self._ask(method, *arguments)]

    def get(self, key, default=None):
        return (self._all if isinstance(key, (list, tuple)) else self._one)("get", key, default=default)

    def siblings(self, key):
        return self._all("siblings", key)

    def list(self, prefix="", *, after=None, limit=None):
        return self._all("list", prefix, _given(after=after, limit=limit))

    def put(self, key, value, *, ttl_ms=None):
        self._ask("put", key, value, _given(ttlMs=ttl_ms))

    def update(self, key, change, default=None, *, ttl_ms=None):
        value = change(self._one("get-validated", key, default=default))
        self._ask("put-validated", key, value, _given(ttlMs=ttl_ms))
        return value

    def put_if_absent(self, key, value, *, ttl_ms=None):
        if self._ask("get-validated", key)[0]:
            return False
        self._ask("put-validated", key, value, _given(ttlMs=ttl_ms))
        return True

    def merge(self, key, lattice):
        self._ask("merge", key, lattice if isinstance(lattice, Operand) else None)

    def delete(self, key):
        self._ask("delete", key)

    def flush(self):
        self._ask("flush")

    def invoke(self, name, values=None):
        return self._one("invoke", name, values or {})

    def start(self, name, values=None, *, at=None):
        return self._one("start", name, values or {}, _given(at=at))

    def resume_url(self, node):
        return self._one("resumeUrl", node)

    def send(self, to, message):
        self._ask("send", to, message)

    def recv(self, *, timeout_ms=None):
        found = self._all("recv", _given(timeoutMs=timeout_ms))
        return Message(*found) if found else None

    def sleep(self, ms):
        self._ask("sleep", ms)

    def secret(self, name):
        return self._one("secret", name)

    def hmac(self, name, data, *, algorithm=None, key_encoding=None, encoding=None):
        return self._one("hmac", name, data, _given(algorithm=algorithm, keyEncoding=key_encoding, encoding=encoding))

    def log(self, *values):
        print(*values)
