"""Only understanding earns the points of the shipped challenges."""
import json
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).parent
FOLDER = Path(__file__).parents[3] / "scenarios/challenges"
CHALLENGES = sorted(path for path in FOLDER.glob("*.yaml") if ".solutions" not in path.name)
# Those that combine patterns take the longest.
COMBINED = sorted(CHALLENGES, key=lambda path: int(re.search(r"^minutes: (\d+)", path.read_text(), re.M)[1]))[-4:]


def probe(path, *words):
    return subprocess.run([os.environ["ORRERY_PROBE"], path, *words], capture_output=True, text=True)


def grade(design: Path) -> dict:
    """Grades a design whose file name begins with the name of its challenge."""
    challenge = FOLDER / f"{design.name.split('.')[0]}.yaml"
    with tempfile.TemporaryDirectory() as folder:
        options = ["--json", "--no-shrink", "--jobs", "1", "-o", folder]
        command = [os.environ["ORRERY_PROGRAM"], "grade", challenge, design, *options]
        done = subprocess.run(command, capture_output=True, text=True)
    assert done.returncode in (0, 1), done.stderr
    return json.loads(done.stdout)["submissions"][0]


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

    def test_loopholes_do_not_pass(self) -> None:
        designs = sorted(HERE.glob("loopholes/*.yaml"))
        self.assertTrue(designs)
        for design in designs:
            with self.subTest(design.stem):
                result = grade(design)
                self.assertEqual(bool(result["problems"]), design.stem.endswith(".forbidden"), result["problems"])
                self.assertEqual(result["status"], "failed")
                self.assertLess(result["points"], 100)

    def test_stored_designs_keep_their_points(self) -> None:
        # Students keep such files. If a changed move breaks one, repair the move instead of the file.
        for path in CHALLENGES:
            with self.subTest(path.stem):
                result = grade(HERE / "designs" / path.name)
                self.assertEqual(result["points"], 100, result)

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
