"""Cloudburst's connection, over `stormglass.client`."""

from __future__ import annotations

import builtins
import json
import os
import uuid
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple
from urllib.parse import quote

from stormglass import pickles, pickling
from stormglass.client import Client, ref
from stormglass.cloudburst_form import CloudburstReference, LWWPairLattice, opened, store
from stormglass.errors import CloudError
from stormglass.pickled_function import CALL_PORT, EXPORT, MORE_PORT

from ..shared.function import CloudburstFunction
from ..shared.future import CloudburstFuture
from ..shared.proto.cloudburst_pb2 import DAG_ALREADY_EXISTS, MULTI, NO_ERROR, NO_SUCH_DAG, NORMAL, SINGLE

_LEVELS: dict[object, str] = {NORMAL: "lww", SINGLE: "single-key-causal", MULTI: "causal"}
# Cloudburst limits neither time nor memory.
_SETTINGS = {"timeoutMs": 300_000, "memoryMb": 1024}
_SETTINGS_VARIABLE = "STORMGLASS_FUNCTION_SETTINGS"
# The ports that this connection remembers may have changed since.
_OUTDATED = ("unknown-node", "unknown-parameter", "parameter-bound-twice", "missing-argument")
_ADD_TO_SET = "export default (key, items, cloud) => cloud.merge(key, cloud.lattice.set(items))"
_READ_SECRET = "export default (name, cloud) => cloud.secret(name)"


class CallError(CloudError, RuntimeError):
    """A refusal or a failed run. Cloudburst's programs catch a `RuntimeError`."""


class _Client(Client):
    def __init__(self, url: str | None, token: str | None) -> None:
        super().__init__(url, token)
        self._secrets: dict[str, str] = {}

    def error_of(self, problem: Mapping[str, Any]) -> CloudError:
        error = super().error_of(problem)
        refusal = CallError(*error.args)
        vars(refusal).update(vars(error))
        return refusal

    def add_to_set(self, key: str, items: builtins.list[Any]) -> None:
        """No route merges, so a draft does."""
        self._run_draft("add_to_set", _ADD_TO_SET, {"key": key, "items": items})

    def secret(self, name: str, /) -> str:
        return self._secrets.get(name) or self.load_secret(name)

    def load_secret(self, name: str) -> str:
        """Makes a random one if it is absent. No route gives a secret's value, so a draft does."""
        made: dict[str, Any] = {"value": os.urandom(32).hex(), "hosts": [], "readable": True}
        try:
            self.request("PUT", f"secrets/{name}", made, {"if-none-match": "*"})
        except CloudError as error:
            if error.code == "role-needed":
                message = "A value that is not JSON travels as a pickle, which needs the role deploy."
                raise CallError(message, error.code) from None
            if error.code != "version-conflict":
                raise
        self._secrets[name] = self._run_draft("read_secret", _READ_SECRET, {"name": name})
        return self._secrets[name]

    def _run_draft(self, name: str, source: str, values: Mapping[str, Any]) -> Any:
        return self.invoke(name, values, draft={"functions": [{"name": name, "source": source}]})


class _Node(NamedTuple):
    # Those that a call fills, in order.
    ports: builtins.list[str]
    # Any other function gets JSON.
    is_pickled: bool
    is_sink: bool = True


def _url_of(address: str) -> str | None:
    """`None` leaves it to `Client`. The host that a program names for Cloudburst yields to STORMGLASS_URL."""
    host = address.strip()
    if "://" in host:
        return host
    if not host or os.environ.get("STORMGLASS_URL", "").strip():
        return None
    return host if ":" in host else f"{host}:4600"


def _settings_of_variable() -> dict[str, Any]:
    try:
        return {**json.loads(os.environ.get(_SETTINGS_VARIABLE, "").strip() or "{}")}
    except (ValueError, TypeError):
        example = '{"packages": {"numpy": "*"}}'
        raise ValueError(f"{_SETTINGS_VARIABLE} must be a JSON object, such as {example}.") from None


def _node_of(function: Mapping[str, Any]) -> _Node:
    is_pickled = function.get("export") == EXPORT
    return _Node([port for port in function["parameters"] if not is_pickled or port != CALL_PORT], is_pickled)


def _unsupported(what: str, instead: str) -> NotImplementedError:
    return NotImplementedError(f"Stormglass has no {what}. {instead}")


class _Registers:
    """`kvs_client`, which reads and writes Anna's registers."""

    def __init__(self, client: _Client) -> None:
        self._client = client

    def put(self, key: str, lattice: LWWPairLattice) -> dict[str, bool]:
        store(key, lattice, self._client, self._client.add_to_set)
        return {key: True}

    def get(self, keys: str | builtins.list[str]) -> dict[str, LWWPairLattice | None]:
        stored = {key: self._client.get(key) for key in ([keys] if isinstance(keys, str) else keys)}
        return {
            key: None if value is None else LWWPairLattice(0, opened(value, self._client, deserialize=False))
            for key, value in stored.items()
        }


class CloudburstConnection:
    """`ip`, `tid` and `local` have no effect. `settings` are fields of each function, such as `packages`."""

    def __init__(
        self,
        func_addr: str = "",
        ip: str | None = None,
        tid: int = 0,
        local: bool = False,
        *,
        token: str | None = None,
        **settings: Any,
    ) -> None:
        self._client = _Client(_url_of(func_addr), token)
        self._settings = {**_SETTINGS, **_settings_of_variable(), **settings}
        # By the path of a function or a DAG.
        self._nodes: dict[str, dict[str, _Node]] = {}
        self.kvs_client = _Registers(self._client)

    def list(self, prefix: str | None = None) -> None:
        for function in self._client.request("GET", "functions")["functions"]:
            if function["name"].startswith(prefix or ""):
                print(function["name"])

    def get_function(self, name: str) -> CloudburstFunction | None:
        found = self._client.find(f"functions/{quote(name, '')}", "function-not-found")
        return None if found is None else CloudburstFunction(name, self._start_function)

    def register(self, function: Any, name: str, **settings: Any) -> CloudburstFunction:
        """`function` may also be a class with a method `run`, or such a class with its arguments."""
        body = pickling.positional_function(function, self._client)
        self._client.save_pickled(name, body, {**self._settings, **settings})
        # The function signs its results with it.
        self._client.load_secret(pickles.SIGNING_SECRET)
        self._nodes.clear()
        return CloudburstFunction(name, self._start_function)

    def register_dag(
        self,
        name: str,
        functions: Iterable[Any],
        connections: Iterable[Sequence[str]],
        gpu_functions: Sequence[str] = (),
        batching_functions: Sequence[str] = (),
        colocated: Sequence[str] = (),
    ) -> tuple[bool, int]:
        """`colocated` has no effect, since the scheduler keeps a run's nodes together where it can."""
        names, pairs = builtins.list(functions), builtins.list(connections)
        if not all(isinstance(one, str) for one in names):
            raise _unsupported("functions with invalid results", "Give the DAG's edges conditions instead.")
        if batching_functions:
            raise _unsupported("batching_functions", "Pass the batch as a list.")
        found = {one: self._client.request("GET", f"functions/{quote(one, '')}") for one in names}
        if not all(found.get(one, {}).get("needs") for one in gpu_functions):
            raise _unsupported("gpu_functions without a label", 'Register them with needs=["gpu"].')
        edges: builtins.list[dict[str, str]] = []
        for sink in dict.fromkeys(to for _, to in pairs):
            sources = [source for source, to in pairs if to == sink]
            if sink not in found:
                raise CallError(f"A connection leads to {sink}, which is not among the functions.")
            ports = self._fed_ports(found[sink], len(sources))
            edges += [{"from": source, "to": sink, "parameter": port} for source, port in zip(sources, ports)]
        dag = {"nodes": [{"id": one, "function": one} for one in names], "edges": edges}
        try:
            self._client.request("PUT", f"dags/{quote(name, '')}", dag, {"if-none-match": "*"})
        except CloudError as error:
            if error.code != "version-conflict":
                raise
            return False, DAG_ALREADY_EXISTS
        self._nodes.clear()
        return True, NO_ERROR

    def delete_dag(self, dname: str) -> tuple[bool, int]:
        try:
            self._client.request("DELETE", f"dags/{quote(dname, '')}")
        except CloudError as error:
            if error.code != "dag-not-found":
                raise
            return False, NO_SUCH_DAG
        return True, NO_ERROR

    def call_dag(
        self,
        dname: str,
        arg_map: Mapping[str, Any],
        direct_response: bool = False,
        consistency: int | str = NORMAL,
        output_key: str | None = None,
        client_id: str | None = None,
        dry_run: bool = False,
        continuation: object = None,
    ) -> Any:
        """Returns a future, or with `direct_response` the result. `consistency` may also name a level."""
        if dry_run or continuation is not None:
            raise _unsupported("continuations", "Pass the future of one call as an argument of the next.")
        given = {node: args if args.__class__ is builtins.list else [args] for node, args in arg_map.items()}
        path, level = f"dags/{quote(dname, '')}", _LEVELS.get(consistency, consistency)
        if not direct_response:
            return self._start(path, given, output_key, consistency=level)
        answer = self._invoke(path, given, {"consistency": level, "store": output_key}, {})
        if "session" not in answer:
            raise CallError(f"The run {answer['invocation']} is suspended, so it has no result yet.")
        if "results" in answer:
            return {node: opened(result, self._client) for node, result in answer["results"].items()}
        return opened(answer.get("result"), self._client)

    def exec_func(self, name: str, args: Iterable[Any]) -> str:
        """Returns the key of the result."""
        return self._start_function(name, tuple(args)).obj_id

    def get_object(self, key: str) -> Any:
        return opened(self._client.get(key), self._client)

    def put_object(self, key: str, value: Any) -> dict[str, bool]:
        store(key, value, self._client, self._client.add_to_set)
        return {key: True}

    get, put = get_object, put_object

    def _fed_ports(self, function: Mapping[str, Any], count: int) -> builtins.list[str]:
        """The results of other functions come after the arguments of the call."""
        node = _node_of(function)
        ports = node.ports[node.ports.index(MORE_PORT) + 1 :] if _is_open(node) else node.ports
        if count > len(ports):
            raise CallError(f"{count} connections lead to {function['name']}, which can take {len(ports)}.")
        required = [port for port in ports if port not in function["optional"]]
        return (required if len(required) >= count else ports)[-count:]

    def _start_function(self, name: str, args: tuple[Any, ...]) -> CloudburstFuture:
        return self._start(f"functions/{quote(name, '')}", {name: builtins.list(args)}, consistency="lww")

    def _start(
        self, path: str, given: Mapping[str, builtins.list[Any]], key: str | None = None, **fields: Any
    ) -> CloudburstFuture:
        obj_id = key or f"cloudburst/results/{uuid.uuid4()}"
        answer = self._invoke(path, given, {**fields, "store": obj_id}, {"prefer": "respond-async"})
        return CloudburstFuture(obj_id, answer["invocation"], self._client, self._client, is_new_key=not key)

    def _invoke(
        self,
        path: str,
        given: Mapping[str, builtins.list[Any]],
        fields: dict[str, Any],
        headers: dict[str, str],
    ) -> Any:
        is_remembered = path in self._nodes
        nodes = self._nodes.get(path) or self._read_nodes(path, given)
        try:
            arguments = self._arguments_of(nodes, given, fields["store"])
            body = {name: value for name, value in fields.items() if value is not None}
            body["arguments"] = arguments if path.startswith("dags/") else arguments.popitem()[1]
            return self._client.request("POST", f"{path}/invocations", body, headers)
        except CloudError as error:
            if not is_remembered or error.code not in _OUTDATED or error.invocation is not None:
                raise
        self._nodes.pop(path, None)
        return self._invoke(path, given, fields, headers)

    def _read_nodes(self, path: str, given: Iterable[str]) -> dict[str, _Node]:
        found = self._client.request("GET", path)
        nodes = (
            self._nodes_of_dag(found) if path.startswith("dags/") else dict.fromkeys(given, _node_of(found))
        )
        # Only the ports of a pickled function are named by their places, whatever its next version is.
        if all(node.is_pickled for node in nodes.values()):
            self._nodes[path] = nodes
        return nodes

    def _nodes_of_dag(self, dag: Mapping[str, Any]) -> dict[str, _Node]:
        fed = {(edge["to"], edge.get("parameter")) for edge in dag["edges"]}
        sources = {edge["from"] for edge in dag["edges"]}
        nodes: dict[str, _Node] = {}
        for one in [one for one in dag["nodes"] if "function" in one]:
            id, node = one["id"], _node_of(self._client.request("GET", f"functions/{one['function']}"))
            ports = [port for port in node.ports if (id, port) not in fed]
            nodes[id] = _Node(ports, node.is_pickled, id not in sources)
        return nodes

    def _arguments_of(
        self, nodes: Mapping[str, _Node], given: Mapping[str, builtins.list[Any]], key: str | None
    ) -> dict[str, dict[str, Any]]:
        for name in given.keys() - nodes.keys():
            raise CallError(f"The DAG has no function {name}. It has {', '.join(nodes)}.", "unknown-node")
        placed = {name: _by_port(name, node, given.get(name, [])) for name, node in nodes.items()}
        # All arguments share one request.
        room = pickles.LENGTH_MAX // max(1, sum(map(len, placed.values())))
        arguments: dict[str, dict[str, Any]] = {}
        for name, node in nodes.items():
            values = arguments[name] = {}
            keys: dict[str, str] = {}
            for port, value in placed[name].items():
                if isinstance(value, CloudburstFuture):
                    value.wait()
                    value = CloudburstReference(value.obj_id, True)
                if isinstance(value, CloudburstReference) and (value.deserialize or not node.is_pickled):
                    values[port], keys[port] = ref(value.key), value.key
                else:
                    values[port] = pickles.pack(value, self._client, room=room) if node.is_pickled else value
            call = {"keys": keys, "store": node.is_sink and key}
            if node.is_pickled and any(call.values()):
                values[CALL_PORT] = {field: value for field, value in call.items() if value}
        return arguments


def _is_open(node: _Node) -> bool:
    """Whether the function takes any number of arguments."""
    return node.is_pickled and MORE_PORT in node.ports


def _by_port(name: str, node: _Node, args: builtins.list[Any]) -> dict[str, Any]:
    if _is_open(node) and len(args) > (named := node.ports.index(MORE_PORT)):
        return dict(zip(node.ports, [*args[:named], args[named:]]))
    if len(args) > len(node.ports):
        raise CallError(
            f"{name} takes {len(node.ports)} arguments from this call, and was given {len(args)}.",
            "unknown-parameter",
        )
    return dict(zip(node.ports, args))
