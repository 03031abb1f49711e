"""Prints a picture of each argument, as a line with a PNG in base64."""

import base64
import io
import sys
from importlib import import_module
from typing import Any

# Imported by name, because the type check runs without this package.
Image: Any = import_module("PIL.Image")
ImageDraw: Any = import_module("PIL.ImageDraw")
ImageFont: Any = import_module("PIL.ImageFont")

for text in sys.argv[1:]:
    image = Image.new("RGB", (1280, 64), "white")
    ImageDraw.Draw(image).text((12, 32), text, "black", ImageFont.load_default(46), anchor="lm")
    png = io.BytesIO()
    image.save(png, "PNG")
    print(base64.b64encode(png.getvalue()).decode())
