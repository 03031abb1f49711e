"""Cloudburst's client, for Stormglass (docs/guides/cloudburst.md)."""

import os
import pkgutil

# A checkout of Cloudburst later in the path adds its own packages, such as the benchmarks.
__path__ = pkgutil.extend_path([os.path.dirname(__file__)], __name__)
