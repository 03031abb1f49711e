"""An argument that stands for the value of a key."""

from stormglass.cloudburst_form import CloudburstReference

__all__ = ["CloudburstReference"]
