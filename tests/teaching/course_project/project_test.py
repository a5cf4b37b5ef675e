"""The course project accepts its reference solution and rejects wrong ones."""
import re
import shutil
from pathlib import Path

import suite
from harness import ProgramTest
from mistakes import MISTAKES

SOLUTION = Path(__file__).resolve().parent / "solution"
PROJECT = SOLUTION.parents[3] / "scenarios/exercises/sharded-store"
EXERCISE = (PROJECT / "exercise.yaml").read_text()
FILES = dict(re.findall(r"([\w-]+): (\w+\.py)", EXERCISE))
STAGES = {id: (int(points), range(int(first), int(last or first) + 1)) for id, points, first, last in
          re.findall(r"id: ([\w-]+),.*points: (\d+), seeds: (\d+)(?:\.\.(\d+))?", EXERCISE)}


class ProjectTest(ProgramTest):
    def failures(self, stage, folder, seed):
        nodes = [f"--node={group}={folder / file}" for group, file in FILES.items()]
        result = self.json("run", PROJECT / f"{stage}.yaml", "--seeds", f"{seed}..{seed}", *nodes)
        self.assertFalse(result.get("program_failure"))
        return "\n".join(f"{found['claim']}: {found['figure']}" for found in result["expectations"]
                         if found["verdict"] == "failed")


class Reference(ProjectTest):
    def test_the_task_names_every_stage_with_its_points(self):
        rows = re.findall(r"^\| `([\w-]+)\.yaml` \| (\d+)", (PROJECT / "task.md").read_text(), re.M)
        self.assertEqual(rows, [(id, str(points)) for id, (points, _) in STAGES.items()])

    @suite.long
    def test_the_reference_gets_full_marks(self):
        self.orrery("grade", "sharded-store", SOLUTION, "--no-sandbox", "--out", "grades")
        self.assertEqual(self.csv("grades/grades.csv")[0]["points"], "100")

    @suite.slow
    @suite.sampled
    def test_the_skeleton_that_is_handed_out_runs_and_passes_no_stage(self):
        self.orrery("exercise", "sharded-store", "mine")
        for stage in suite.sample(STAGES, len(STAGES)):
            with self.subTest(stage):
                self.assertIn("Hint: Rule", self.failures(stage, self.folder / "mine", 1))


class Mistakes(ProjectTest):
    @suite.long
    def test_each_mistake_fails_at_a_public_seed_for_its_reason(self):
        for number, mistake in suite.sweep(enumerate(MISTAKES), 1):
            with self.subTest(mistake.name):
                folder = shutil.copytree(SOLUTION, self.folder / str(number))
                text = (folder / mistake.file).read_text()
                for old, new in mistake.patch.items():
                    self.assertEqual(text.count(old), 1, old)
                    text = text.replace(old, new)
                (folder / mistake.file).write_text(text)
                self.assertIn(mistake.seed, STAGES[mistake.stage][1])
                self.assertRegex(self.failures(mistake.stage, folder, mistake.seed), mistake.failure)


if __name__ == "__main__":
    suite.main()
