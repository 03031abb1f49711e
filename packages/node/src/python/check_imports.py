"""Finds what a function's code uses and its jail lacks, and runs none of that code.

It follows the imports from the source through the function's own modules. An import is left alone where the
code expects it to fail, or does not run it on a server: in a `try` with a handler for that, or under an `if`.
"""

from __future__ import annotations

import ast
import importlib.util
import json
import posixpath
import sys
import warnings
from collections.abc import Iterator

# The runtime provides these.
PROVIDED = {"stormglass", "function", "main", "anna", "cloudburst", "__future__", "__main__"}
# They speak other protocols than HTTP.
WITH_SOCKETS = {
    *("smtplib", "ftplib", "imaplib", "poplib", "telnetlib", "nntplib", "paramiko", "grpc", "pika"),
    *("psycopg", "psycopg2", "asyncpg", "pymysql", "MySQLdb", "pymongo", "redis", "kafka"),
}
# Of Flask's request, which Google's functions get, and of Azure's.
OF_REQUESTS = {"get_json", "get_data", "get_body", "args", "form", "params", "headers", "method", "json"}
CATCHES = {"ImportError", "ModuleNotFoundError", "Exception", "BaseException"}

Finding = dict[str, object]


def catches(handler: ast.ExceptHandler) -> bool:
    names = [] if handler.type is None else [getattr(one, "id", "") for one in ast.walk(handler.type)]
    return handler.type is None or not CATCHES.isdisjoint(names)


def imports_in(node: ast.AST, is_guarded: bool) -> Iterator[tuple[ast.Import | ast.ImportFrom, bool]]:
    if isinstance(node, (ast.Import, ast.ImportFrom)):
        yield node, is_guarded
    guards = isinstance(node, (ast.If, ast.With)) or any(map(catches, getattr(node, "handlers", [])))
    for child in ast.iter_child_nodes(node):
        if not isinstance(child, ast.expr):
            yield from imports_in(child, is_guarded or guards)


def names_of(statement: ast.Import | ast.ImportFrom, module: str) -> list[str]:
    """The absolute names of the modules that it may load."""
    if isinstance(statement, ast.Import):
        return [alias.name for alias in statement.names]
    above = module.split(".")[: -statement.level] if statement.level > 0 else []
    base = [*above, *filter(None, [statement.module])]
    return [".".join([*base, alias.name]) for alias in statement.names]


def module_of(path: str) -> str:
    """`../lib/money.py` is `lib.money`."""
    return posixpath.normpath(f"/{path}")[1:].partition(".")[0].replace("/", ".")


def lack_of(name: str) -> str | None:
    if name in WITH_SOCKETS:
        return f"{name} needs a socket, and a function has only HTTP. Use a service's HTTP API."
    if name in PROVIDED or name in sys.modules or importlib.util.find_spec(name) is not None:
        return None
    return f"No module {name} is installed. Name its package in `packages`, or in requirements.txt."


def requests_in(source: ast.Module, export: str) -> Iterator[Finding]:
    for function in source.body:
        if not isinstance(function, (ast.FunctionDef, ast.AsyncFunctionDef)) or function.name != export:
            continue
        nodes, ports = list(ast.walk(function)), {one.arg for one in function.args.args[:1]} - {"cloud"}
        ports -= {one.id for one in nodes if isinstance(one, ast.Name) and isinstance(one.ctx, ast.Store)}
        for node in nodes:
            if not isinstance(node, ast.Attribute) or node.attr not in OF_REQUESTS:
                continue
            if isinstance(node.value, ast.Name) and node.value.id in ports:
                detail = (
                    f"{node.value.id} is a port, which gets a JSON value and has no `{node.attr}`. Python "
                    "has no form for Google's or Azure's request. Write a Lambda handler, or name the ports."
                )
                yield {"detail": detail, "file": "", "line": node.lineno, "column": node.col_offset + 1}
                return


def main() -> dict[str, object]:
    warnings.simplefilter("ignore")
    task = json.loads(sys.stdin.buffer.read())
    texts: dict[str, str] = dict(task["texts"])
    paths = {module_of(path).removesuffix(".__init__"): path for path in texts if path != ""}
    own = {module_of(path).partition(".")[0] for path in task["paths"]}
    found: list[Finding] = []
    reached, told = [""], {"", *own}
    for path in reached:
        tree = ast.parse(texts[path].encode())
        found.extend(requests_in(tree, task["withPorts"]) if path == "" else [])
        for statement, is_guarded in imports_in(tree, False):
            for parts in (name.split(".") for name in names_of(statement, module_of(path))):
                loaded = (paths.get(".".join(parts[: at + 1])) for at in range(len(parts)))
                reached.extend(one for one in loaded if one is not None and one not in reached)
                if is_guarded or parts[0] in told or getattr(statement, "level", 0) > 0:
                    continue
                told.add(parts[0])
                if (detail := lack_of(parts[0])) is not None:
                    place = {"file": path, "line": statement.lineno, "column": statement.col_offset + 1}
                    found.append({"detail": detail, **place})
    return {"warnings": found}


print(json.dumps(main()))
