"""Each exercise accepts its reference solution and rejects wrong ones. Usage: exercises_test.py PATTERN"""
import re
import sys
import tempfile
import unittest
from pathlib import Path

import suite
from mistakes import MISTAKES
from stages import EXERCISES, SOLUTIONS, failures, patterns, reference_of, stages_of


class Exercise(unittest.TestCase):
    pattern = ""

    def setUp(self):
        self.stages = stages_of(self.pattern)

    def sample(self, items):
        """The choice differs between the patterns."""
        return suite.sweep(items, len(items), patterns().index(self.pattern))

    def test_the_task_names_every_stage(self):
        task = (EXERCISES / self.pattern / "task.md").read_text()
        self.assertEqual(re.findall(r"^\| `([\w-]+)\.yaml`", task, re.M), list(self.stages))
        self.assertEqual(sum(map(int, re.findall(r"^\| `[\w-]+\.yaml` \| (\d+)", task, re.M))), 100)

    @suite.sampled
    def test_the_reference_passes_every_public_seed(self):
        for stage, seed in self.sample([(stage, seed) for stage in self.stages.values() for seed in stage.seeds]):
            with self.subTest(stage.id, seed=seed):
                [result] = stage.run(reference_of(self.pattern), [seed])
                self.assertEqual(result["verdict"], "held", failures(result))

    @suite.sampled
    def test_a_program_without_a_solution_passes_no_stage(self):
        solutions = (EXERCISES / self.pattern / "skeleton.py", SOLUTIONS / "silent.py", SOLUTIONS / "inventor.py")
        for solution, stage in self.sample([(one, stage) for one in solutions for stage in self.stages.values()]):
            with self.subTest(solution.name, stage=stage.id):
                self.assertEqual(stage.run(solution, stage.seeds[:1])[0]["verdict"], "failed")

    @suite.sampled
    def test_each_mistake_fails_at_a_public_seed(self):
        for mistake in self.sample(MISTAKES[self.pattern]):
            with self.subTest(mistake.name), tempfile.TemporaryDirectory() as folder:
                text = reference_of(self.pattern).read_text()
                for old, new in mistake.patch.items():
                    self.assertEqual(text.count(old), 1, old)
                    text = text.replace(old, new)
                solution = Path(folder) / "solution.py"
                solution.write_text(text)
                stage = self.stages[mistake.stage]
                self.assertIn(mistake.seed, stage.seeds)
                [result] = stage.run(solution, [mistake.seed])
                self.assertEqual(result["verdict"], "failed")
                self.assertRegex("\n".join(failures(result)), f"(?m)^{mistake.claim}")


if __name__ == "__main__":
    Exercise.pattern = sys.argv.pop(1)
    suite.main()
