"""Anna's register."""

from stormglass.cloudburst_form import LWWPairLattice

__all__ = ["LWWPairLattice"]
