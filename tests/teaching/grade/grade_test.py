"""`orrery exercise` and `orrery grade`, apart from the sandbox."""
import random
import re
import shlex
import shutil
import zipfile

import suite
from small_exercise import EXERCISE, ExerciseTest, proxy


class Exercises(ExerciseTest):
    @suite.long
    def test_a_handed_out_skeleton_runs_and_is_never_overwritten(self):
        self.assertEqual(self.orrery("exercise").stdout.count(" stages)"), 9)
        printed = self.orrery("exercise", "circuit-breaker", "my work").stdout
        self.assertIn("success_rate", self.orrery(*shlex.split(re.search("orrery (run .*)", printed)[1]),
                                                  codes=(1,)).stdout)
        self.write("my work/solution.py", "mine")
        (self.folder / "my work/task.md").unlink()
        self.assertIn("nothing was written", self.orrery("exercise", "circuit-breaker", "my work", codes=(2,)).stderr)
        self.assertEqual((self.folder / "my work/solution.py").read_text(), "mine")
        self.assertFalse((self.folder / "my work/task.md").exists())

    def test_the_handout_has_what_the_stages_read_and_the_task_mentions(self):
        stage = (self.folder / "task/calm.yaml").read_text().replace("1ms", "empirical file=data/d.csv")
        files = {"exercise.yaml": EXERCISE.replace("calm.yaml", "stages/calm.yaml"), "stages/calm.yaml": stage,
                 "stages/data/d.csv": "latency\n1ms\n2ms\n", "skeleton.py": "pass", "figure.png": "",
                 "task.md": "Edit solution.py. See [hints](hints.md).", "hints.md": "![](./figure.png)"}
        for name, text in (files | {"ANSWERS.md": "secret", "solution.py": "secret"}).items():
            self.write(f"task/{name}", text)
        done = self.orrery("exercise", "task", "mine")
        self.assertIn("ANSWERS.md", done.stderr)
        handed = {str(path.relative_to(self.folder / "mine")): path.read_text()
                  for path in (self.folder / "mine").rglob("*.*")}
        self.assertLessEqual(files.keys() - {"skeleton.py"}, handed.keys())
        self.assertNotIn("secret", handed.values())
        self.orrery("validate", "mine", re.search(r"orrery run (\S+)", done.stdout)[1])
        self.write("d.csv", files["stages/data/d.csv"])
        self.write("task/stages/calm.yaml", stage.replace("data/d.csv", "../../d.csv"))
        self.assertIn("outside", self.orrery("exercise", "task", "other", codes=(2,)).stderr)

    @suite.long
    def test_each_group_has_its_file_and_a_stage_binds_only_its_own(self):
        files = self.use_two_groups()
        self.write("task/skeleton/front.py", files["front.py"])
        self.assertIn("no skeleton/back.py", self.orrery("exercise", "task", "mine", codes=(2,)).stderr)
        self.write("task/skeleton/back.py", files["back.py"].replace("'ok'", "'failed'"))
        printed = self.orrery("exercise", "task", "mine").stdout
        self.orrery(*shlex.split(re.search("orrery (run .*)", printed)[1]))
        grade = [*shlex.split(re.search("orrery (grade .*)", printed)[1]), "--no-sandbox"]
        printed = self.orrery(*grade, codes=(1,)).stdout
        self.assertIn("3 of 10 points", printed)
        self.write("mine/back.py", files["back.py"])
        self.orrery("run", *shlex.split(re.search("(?m)orrery gui (.*?)( --request .*)?$", printed)[1]))
        self.orrery(*grade)

    @suite.long
    def test_mistakes_in_an_exercise_are_located(self):
        self.assertIn("did you mean 'sharding'", self.orrery("exercise", "shardin", codes=(2,)).stderr)
        for old, new, message in [("points: 3", "pionts: 3", "5:.*unknown key"),
                                  ("id: crash", "id: calm", "6:.*this id"),
                                  ("1..2", "2..1", "6:.*FIRST..LAST"), ("calm.yaml", "none.yaml", "5:.*no such file"),
                                  ("group: proxy", "group: other", "5:.*no group 'other'"),
                                  ("group: proxy", "", "1:.*either `group` or `groups`"),
                                  ("group: proxy", "groups: { proxy: ../a.py }", "3:.*without a folder")]:
            self.write("task/exercise.yaml", EXERCISE.replace(old, new))
            self.assertRegex(self.orrery("grade", "task", "x.py", codes=(2,)).stderr, f"exercise.yaml:{message}")


class Grades(ExerciseTest):
    @suite.slow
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

        watch = shlex.split(re.search(r"orrery gui (.*half\.py.*) --request '?[\w-]+:\d+@", self.printed)[1])
        self.orrery("run", *watch, codes=(1,))
        self.orrery("run", *watch[:-1], "proxy=class/good.py")
        shrunk = (self.folder / watch[0]).read_text().partition("\n")[2]
        self.assertIn(shrunk, self.results("half")["tests"][1]["output"])

    @suite.slow
    def test_stages_that_run_together_get_their_own_programs_and_verdicts(self):
        files = self.use_two_groups()
        self.write("task/exercise.yaml", (self.folder / "task/exercise.yaml").read_text()
                   + "  - { id: again, title: Answer again, scenario: calm.yaml, points: 20, seeds: 2..3 }\n")
        self.write("mine/front.py", files["front.py"])
        for status, scores in (("'failed'", [3, 0, 20]), ("'ok'", [3, 7, 20])):
            self.write("mine/back.py", files["back.py"].replace("'ok'", status))
            self.orrery("grade", "task", "mine", "--out=out", "--no-sandbox", "--no-shrink", "--jobs=5", codes=(0, 1))
            self.assertEqual([test["score"] for test in self.results()["tests"]], scores)

    @suite.long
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

    @suite.long
    def test_a_submission_sees_its_own_folder_and_no_other_submission(self):
        self.write("class/good.py", proxy())
        self.write("class/folder/helper.py", "ANSWER = 42")
        self.write("class/folder/solution.py", proxy(on_start="import helper"))
        self.write("class/copier.py", proxy(on_start="import good"))
        (self.folder / "class/link.py").symlink_to("good.py")
        names = ["class/folder", "class/copier.py", "class/link.py", "class/missing.py"]
        self.orrery("grade", "task", *names, "--out", "out", "--no-sandbox", codes=(1,))
        self.assertEqual([row["points"] for row in self.csv("out/grades.csv")], ["10", "0", "", ""])

    def test_an_environment_beside_the_solution_is_no_part_of_it(self):
        self.write("a/solution.py", proxy())
        self.write("a/env/pyvenv.cfg", "")
        for name in (".venv/lib/big.py", "env/lib/big.py"):
            with open(self.folder / self.write(f"a/{name}", ""), "w", encoding="utf-8") as file:
                file.truncate(40 << 20)
        self.assertEqual(self.json("grade", "task", "a", "--no-sandbox")["submissions"][0]["points"], 10)

    @suite.long
    def test_grading_again_updates_only_those_rows(self):
        """A dictionary of each student's latest attempt is the second method."""
        draw, latest = random.Random(1), {}
        attempts = {"10": proxy(), "": None}
        for _ in range(10):
            students = draw.sample(["a/x", "a/y", "b/x", "b/failures"], draw.choice([1, 1, 2]))
            for student in students:
                latest[student] = draw.choice(["", "", "10"])
                self.write(f"{student}/solution.py", attempts[latest[student]] or "")
                if latest[student] == "":
                    (self.folder / student / "solution.py").unlink()
            spelt = [draw.choice(["{}", "./{}/", "{}/solution.py" if latest[name] == "10" else "{}"]).format(name)
                     for name in students]
            self.orrery("grade", "task", *spelt, "--no-sandbox", "--out", "out", codes=(0, 4))
            rows = self.csv("out/grades.csv")
            self.assertEqual([(row["program"], row["points"]) for row in rows],
                             [(f"../{name}/solution.py", points) for name, points in latest.items()])
            self.assertEqual(len({row["results"] for row in rows}), len(rows))
            for row in rows:
                self.assertEqual(str(self.results(row["results"])["score"]), row["points"] or "0")

    @suite.long
    def test_only_the_first_stage_that_fails_gives_its_hint(self):
        for stage in ("calm", "crash"):
            text = (self.folder / f"task/{stage}.yaml").read_text()
            self.write(f"task/{stage}.yaml", text.replace("is: 100%", f"is: 100%, hint: About {stage}"))
        for backends, hints in [(0, ["calm"]), (1, ["crash"])]:
            self.grade({"a.py": proxy(backends)}, "--no-sandbox", "--no-shrink")
            self.assertEqual(re.findall(r"Hint: About (\w+)", self.printed), hints)

    @suite.long
    def test_a_failure_goes_when_its_stage_passes(self):
        self.grade({"a.py": proxy(backends=1)}, "--no-sandbox")
        self.assertTrue((self.folder / "out/failures/crash.yaml").exists())
        self.grade({"a.py": proxy()}, "--no-sandbox", codes=(0,))
        self.assertFalse((self.folder / "out/failures").exists())

    def test_a_table_of_the_release_keeps_its_rows_and_a_copy(self):
        old = ("submission,status,points,points_max,stage_calm,stage_crash,first_failure\n"
               'class/a.py,failed,0,10,0,0,"a, ""b"""\nclass/b.py,failed,0,10,0,0,\n')
        self.write("out/grades.csv", old)
        self.orrery("grade", "task", self.write("class/b.py", proxy()), "--no-sandbox", "--out", "out")
        self.assertEqual([(row["points"], row["first_failure"]) for row in self.csv("out/grades.csv")],
                         [("0", 'a, "b"'), ("10", "")])
        self.assertEqual(self.results("b")["score"], 10)
        self.assertEqual((self.folder / "out/grades.csv.old").read_text(), old)

    @suite.long
    def test_chosen_stages_leave_the_recorded_grade_alone(self):
        self.grade({"a.py": proxy(backends=1)}, "--no-sandbox", "--no-shrink")
        self.assertTrue((self.folder / "out/failures/crash.yaml").read_text().endswith(
            (self.folder / "task/crash.yaml").read_text() + "\nstage: true\n"))
        self.assertRegex(self.printed, r"(?s)3/3 +calm.*0/7 +crash.*3 of 10 points\n +Watch crash")
        rows = self.grade({"a.py": proxy()}, "--no-sandbox", "--stage", "crash", codes=(0,))
        self.assertEqual(rows["a.py"]["points"], "3")
        self.assertIn("7 of 7 points", self.printed)
        self.assertEqual(self.results()["score"], 3)
        self.assertIn("calm, crash", self.orrery("grade", "task", "class/a.py", "--stage", "x", codes=(2,)).stderr)

    def test_an_autograder_has_its_scripts_the_stages_and_the_archive(self):
        self.write("task/solution.py", "secret")
        self.write("portable/lib/ld.so", "")
        write = ["exercise", "task", "--gradescope", "a.zip", "--private-seeds", "7..9", "--archive"]
        other = shutil.make_archive(self.folder / "no", "tar", self.folder / "task")
        self.assertIn("not Orrery's", self.orrery(*write, other, codes=(2,)).stderr)
        self.assertFalse((self.folder / "a.zip").exists())
        self.orrery(*write, shutil.make_archive(self.folder / "yes", "gztar", self.folder, "portable"))
        with zipfile.ZipFile(self.folder / "a.zip") as archive:
            self.assertCountEqual(archive.namelist(), ["setup.sh", "run_autograder", "orrery.tar.gz",
                                                       "exercise/calm.yaml", "exercise/crash.yaml",
                                                       "exercise/exercise.yaml"])
            self.assertIn(b"--private-seeds 7..9", archive.read("run_autograder"))


if __name__ == "__main__":
    suite.main()
