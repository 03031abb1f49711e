# Lets tests import the package `stormglass`, and each function the modules beside it.
import sys
from pathlib import Path

folder = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(folder / ".stormglass" / "python"))
sys.path += [str(one) for one in [folder / "functions", *sorted(folder.glob("functions/*/"))]]
