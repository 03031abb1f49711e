# Run with `python3 -m unittest` or `pytest`. It needs Node, but no server: the keys are in memory.
import unittest

from functions.hello import main

from stormglass.testing import memory_cloud


class HelloTest(unittest.TestCase):
    def test_greets_by_name(self):
        with memory_cloud() as cloud:
            self.assertEqual(main(cloud, "Ada"), "Hello, Ada! This is visit 1.")

    def test_each_name_has_its_own_count(self):
        with memory_cloud() as cloud:
            for name in ["Ada", "Ben", "Ada"]:
                main(cloud, name)
            self.assertEqual(cloud.get(["visits:Ada", "visits:Ben"]), [2, 1])
