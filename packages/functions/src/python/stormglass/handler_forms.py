"""The events and the context of Lambda's handlers, and OpenLambda's way to answer a request."""

from __future__ import annotations

import binascii
import json
import os
import time
from typing import Any, Callable

from . import values
from .cloud import Cloud


class LambdaContext:
    client_context = identity = tenant_id = None

    def __init__(self, settings: dict[str, str], cloud: Cloud, deadline_s: float) -> None:
        self.cloud = cloud
        self.function_name = settings["functionName"]
        self.function_version = settings["functionVersion"]
        self.invoked_function_arn = settings["invokedFunctionArn"]
        self.memory_limit_in_mb = settings["memoryLimitInMB"]
        self.log_group_name = f"/aws/lambda/{self.function_name}"
        self.aws_request_id = self.log_stream_name = cloud.invocation.id
        self._deadline_s = deadline_s

    def get_remaining_time_in_millis(self) -> int:
        return max(0, int((self._deadline_s - time.monotonic()) * 1000))

    def log(self, message: object) -> None:
        print(message)

    def __repr__(self) -> str:
        return f"LambdaContext(aws_request_id={self.aws_request_id}, function_name={self.function_name})"


def set_lambda_variables(settings: dict[str, str], folder: str) -> None:
    """Handlers and their libraries read these. The function's own `env` comes first."""
    region = os.environ.get("AWS_REGION") or os.environ.get("AWS_DEFAULT_REGION")
    region = region or settings["invokedFunctionArn"].split(":")[3]
    variables = {
        "AWS_REGION": region,
        "AWS_DEFAULT_REGION": region,
        "AWS_LAMBDA_FUNCTION_NAME": settings["functionName"],
        "AWS_LAMBDA_FUNCTION_VERSION": settings["functionVersion"],
        "AWS_LAMBDA_FUNCTION_MEMORY_SIZE": settings["memoryLimitInMB"],
        "AWS_LAMBDA_LOG_GROUP_NAME": f"/aws/lambda/{settings['functionName']}",
        "LAMBDA_TASK_ROOT": folder,
    }
    for name, value in variables.items():
        os.environ.setdefault(name, value)


class _SentHeaders(dict[str, Any]):
    """Proxies change the spelling of a header, so another one finds it too."""

    def _name(self, wanted: object) -> str | None:
        return next((name for name in self if name.lower() == str(wanted).lower()), None)

    def __missing__(self, wanted: str) -> Any:
        if (name := self._name(wanted)) is None:
            raise KeyError(wanted)
        return self[name]

    def __contains__(self, wanted: object) -> bool:
        return self._name(wanted) is not None

    def get(self, wanted: str, default: Any = None, /) -> Any:
        return default if self._name(wanted) is None else self[wanted]


def _field(value: Any, name: str) -> Any:
    return value.get(name) if value.__class__ is dict else None


def with_sent_headers(event: Any) -> Any:
    """For an event in API Gateway's format 1.0."""
    for name in ("headers", "multiValueHeaders") if _field(event, "httpMethod") else ():
        if _field(event, name).__class__ is dict:
            event[name] = _SentHeaders(event[name])
    return event


def lambda_result(result: Any) -> Any:
    """Handlers put the bytes of `b64encode` into `body`, which Lambda's runtime writes as text."""
    body = _field(result, "body")
    return (
        {**result, "body": body.decode()}
        if _field(result, "isBase64Encoded") and type(body) is bytes
        else result
    )


def call_open_lambda(call: Callable[[Any], Any], event: Any) -> Any:
    """At a URL the event is the request's JSON body, and the result is the response's."""
    if _field(event, "rawPath") is None or _field(_field(event, "requestContext"), "http") is None:
        return call(event)
    body = event.get("body") or "{}"
    try:
        given = json.loads(binascii.a2b_base64(body) if event.get("isBase64Encoded") else body)
    except ValueError as error:
        return {"statusCode": 400, "body": f"The body is not JSON: {error}."}
    result = call(given)
    if hasattr(result, "__next__") or hasattr(result, "__anext__"):
        return result
    return {"statusCode": 200, "headers": {"content-type": "application/json"}, "body": values.dumps(result)}
