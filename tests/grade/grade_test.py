"""`orrery exercise` and `orrery grade`, apart from the sandbox."""
import re
import shlex
import unittest

from small_exercise import EXERCISE, ExerciseTest, proxy


class Exercises(ExerciseTest):
    def test_a_handed_out_skeleton_runs_and_is_never_overwritten(self):
        self.assertEqual(self.orrery("exercise").stdout.count(" stages)"), 8)
        printed = self.orrery("exercise", "circuit-breaker", "my work").stdout
        self.assertIn("success_rate", self.orrery(*shlex.split(re.search("orrery (run .*)", printed)[1]),
                                                  codes=(1,)).stdout)
        self.write("my work/solution.py", "mine")
        (self.folder / "my work/task.md").unlink()
        self.assertIn("nothing was written", self.orrery("exercise", "circuit-breaker", "my work", codes=(2,)).stderr)
        self.assertEqual((self.folder / "my work/solution.py").read_text(), "mine")
        self.assertFalse((self.folder / "my work/task.md").exists())

    def test_mistakes_in_an_exercise_are_located(self):
        self.assertIn("did you mean 'sharding'", self.orrery("exercise", "shardin", codes=(2,)).stderr)
        for old, new, message in [("points: 3", "pionts: 3", "5:.*unknown key"),
                                  ("id: crash", "id: calm", "6:.*this id"),
                                  ("1..2", "2..1", "6:.*FIRST..LAST"), ("calm.yaml", "none.yaml", "5:.*no such file"),
                                  ("group: proxy", "group: other", "5:.*no group 'other'")]:
            self.write("task/exercise.yaml", EXERCISE.replace(old, new))
            self.assertRegex(self.orrery("grade", "task", "x.py", codes=(2,)).stderr, f"exercise.yaml:{message}")


class Grades(ExerciseTest):
    def test_a_class_gets_points_for_each_stage_whatever_one_submission_does(self):
        rows = self.grade({"=syntax.py": "def (", "raises.py": proxy(on_start="raise ValueError('\\x1b[2J,\"')"),
                           "half.py": proxy(backends=1), "good.py": proxy()}, "--no-sandbox")
        self.assertEqual({name: (row["stage_calm"], row["stage_crash"], row["points"]) for name, row in rows.items()},
                         {"=syntax.py": ("0", "0", "0"), "raises.py": ("0", "0", "0"), "half.py": ("3", "0", "3"),
                          "good.py": ("3", "7", "10")})
        self.assertIn("ValueError", rows["raises.py"]["first_failure"])
        self.assertNotIn("\x1b", self.printed)
        self.assertEqual([(test["score"], test["max_score"]) for test in self.results("half")["tests"]],
                         [(3, 3), (0, 7)])

        watch = shlex.split(re.search(r"orrery gui (.*half\.py.*)", self.printed)[1])
        self.orrery("run", *watch, codes=(1,))
        self.orrery("run", *watch[:-1], "proxy=class/good.py")
        shrunk = (self.folder / watch[0]).read_text().partition("\n")[2]
        self.assertIn(shrunk, self.results("half")["tests"][1]["output"])

    def test_a_private_seed_counts_and_stays_out_of_the_students_results(self):
        self.write("task/exercise.yaml", EXERCISE.replace("1..2", "1"))
        unlucky = {"a.py": proxy(on_start="print('draw', self.random.random())")}
        self.grade(unlucky, "--no-sandbox", codes=(0,))
        self.orrery("run", "task/calm.yaml", "--node", "proxy=class/a.py", "--trace", "run.orrery")
        draw = re.search(r"draw (0\.\d+)", self.orrery("log", "run.orrery", "--all").stdout)[1]
        unlucky = {"a.py": proxy(on_start=f"assert self.random.random() == {draw}")}
        self.assertEqual(self.grade(unlucky, "--no-sandbox", codes=(0,))["a.py"]["points"], "10")
        self.assertEqual(self.grade(unlucky, "--no-sandbox", "--private-seeds", "4711")["a.py"]["points"], "0")
        self.assertIn("private seed 4711", self.printed)
        self.assertNotIn("4711", str(self.results()))

    def test_a_submission_sees_its_own_folder_and_no_other_submission(self):
        self.write("class/good.py", proxy())
        self.write("class/folder/helper.py", "ANSWER = 42")
        self.write("class/folder/solution.py", proxy(on_start="import helper"))
        self.write("class/copier.py", proxy(on_start="import good"))
        (self.folder / "class/link.py").symlink_to("good.py")
        names = ["class/folder", "class/copier.py", "class/link.py", "class/missing.py"]
        self.orrery("grade", "task", *names, "--out", "out", "--no-sandbox", codes=(1,))
        self.assertEqual([row["points"] for row in self.csv("out/grades.csv")], ["10", "0", "0", "0"])

    def test_without_a_sandbox_it_refuses(self):
        self.write("bin/bwrap", "#!/bin/sh\necho 'no namespaces here' >&2\nexit 1\n")
        (self.folder / "bin/bwrap").chmod(0o755)
        self.environment["PATH"] = f"{self.folder / 'bin'}:{self.environment['PATH']}"
        marker = self.folder / "started"
        program = self.write("a.py", f"open({str(marker)!r}, 'w')")
        self.assertRegex(self.orrery("grade", "task", program, codes=(2,)).stderr, "no namespaces here.*--no-sandbox")
        self.assertFalse(marker.exists())


if __name__ == "__main__":
    unittest.main()
