"""Only understanding earns the points of the shipped challenges."""
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

FOLDER = Path(__file__).parents[2] / "scenarios/challenges"
CHALLENGES = sorted(path for path in FOLDER.glob("*.yaml") if ".solutions" not in path.name)
# Those that combine patterns take the longest.
COMBINED = sorted(CHALLENGES, key=lambda path: int(re.search(r"^minutes: (\d+)", path.read_text(), re.M)[1]))[-4:]


def probe(path, *words):
    return subprocess.run([os.environ["ORRERY_PROBE"], path, *words], capture_output=True, text=True)


class Shipped(unittest.TestCase):
    def check(self, paths, *words):
        for path in paths:
            with self.subTest(path.stem):
                done = probe(path, *words)
                self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_solutions_pass(self):
        self.assertGreaterEqual(len(CHALLENGES), 12)
        self.check(CHALLENGES, "solutions", os.environ["ORRERY_SEEDS"])

    def test_shortcuts_earn_less_than_half(self):
        self.check(CHALLENGES, "shortcuts")

    def test_few_random_designs_pass(self):
        self.check(COMBINED, "random", os.environ["ORRERY_DESIGNS"])

    def test_combined_challenges_have_solutions_with_different_parts(self):
        for path in COMBINED:
            solutions = probe(path, "solutions", "1").stdout.split(" points at a price")[:-1]
            parts = {frozenset(re.findall(r"^  (.*?) (?:at|on) ", one, re.M)) for one in solutions}
            self.assertGreaterEqual(len(parts), 2, path.stem)

    def test_planted_weak_goals_are_caught(self):
        with tempfile.TemporaryDirectory() as folder:
            for source in FOLDER.glob("lunch-rush.*"):
                text = re.sub(r"at_least: [\d.]+%", "at_least: 0%", source.read_text())
                (Path(folder) / source.name).write_text(re.sub(r"at_most: \d+ms", "at_most: 1h", text))
            for words in ["shortcuts"], ["random", "5"]:
                self.assertEqual(probe(Path(folder) / "lunch-rush.yaml", *words).returncode, 1)


if __name__ == "__main__":
    unittest.main()
