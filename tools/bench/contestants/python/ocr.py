"""Reads a line of text from a picture with PP-OCRv4, in three stages. Stormglass gets this file as text."""

from __future__ import annotations

import io
from importlib import import_module
from typing import Any

# Imported by name, because the type check runs without these packages.
numpy: Any = import_module("numpy")
onnxruntime: Any = import_module("onnxruntime")
Image: Any = import_module("PIL.Image")

_HEIGHT = 48
_kept: dict[str, Any] = {}


def prepare(picture: bytes) -> Any:
    """Scales the picture to the model's height. Its colours become blue, green and red, from -1 to 1."""
    image = Image.open(io.BytesIO(picture)).convert("RGB")
    scaled = image.resize((round(image.width * _HEIGHT / image.height), _HEIGHT), Image.BILINEAR)
    return numpy.asarray(scaled, "float32").transpose(2, 0, 1)[None, ::-1] / 127.5 - 1


def recognize(pixels: Any, cloud: Any) -> Any:
    """The probability of each character at every eighth column."""
    if "session" not in _kept:
        options = onnxruntime.SessionOptions()
        # Further threads would spin between calls, on cores that the client and the other contestant need.
        options.intra_op_num_threads = 1
        _kept["session"] = onnxruntime.InferenceSession(cloud.get("model"), options)
    return _kept["session"].run(None, {"x": pixels})[0][0]


def decode(scores: Any, cloud: Any) -> str:
    """Takes the likeliest character of each column, without repeats and blanks."""
    if "alphabet" not in _kept:
        _kept["alphabet"] = ["", *cloud.get("alphabet").decode().splitlines(), " "]
    best: list[int] = scores.argmax(axis=1).tolist()
    return "".join(_kept["alphabet"][one] for one, before in zip(best, [0, *best]) if one != before).strip()
