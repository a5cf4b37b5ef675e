"""Submissions as students and learning platforms package them."""
import io
import re
import shlex
import shutil
import tarfile
import warnings
import zipfile

import suite
from small_exercise import SCENARIO, ExerciseTest, proxy

GOOD, HALF = proxy(), proxy(backends=1)
WITH_HELPER = proxy(on_start="import helper")


def zipped(files):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", zipfile.ZIP_DEFLATED) as archive, warnings.catch_warnings():
        warnings.simplefilter("ignore")  # about a name that occurs twice
        for name, content in files.items() if isinstance(files, dict) else files:
            archive.writestr(name, content)
    return data.getvalue()


def tarred(name, text):
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w:gz") as archive:
        member = tarfile.TarInfo(name)
        member.size = len(text)
        archive.addfile(member, io.BytesIO(text.encode()))
    return data.getvalue()


class Packaging(ExerciseTest):
    def rows(self, *submissions, codes=(0,)):
        done = self.orrery("grade", "task", *submissions, "--no-sandbox", "--no-shrink", "--out", "out", codes=codes)
        self.printed = done.stdout + done.stderr
        return self.csv("out/grades.csv")

    @suite.long
    def test_a_correct_program_gets_its_points_in_any_package(self):
        packages = {
            "case": {"Solution.py": GOOD}, "text": {"solution.py.txt": GOOD},
            "named": {"router.py": WITH_HELPER, "helper.py": "class Oops(Exception): pass", "test_it.py": HALF},
            "nested": {"hw ü/src/solution.py": WITH_HELPER, "hw ü/src/helper.py": "", "hw ü/src/old/solution.py": HALF},
            "tools": {"a/mine.py": GOOD, "__MACOSX/a/mine.py": HALF, "a/._mine.py": HALF, "a/.venv/solution.py": HALF,
                      "a/env/lib/solution.py": HALF, "a/env/pyvenv.cfg": "", "a/orrery.py": HALF},
            "inner": {"report.pdf": "", "hw.zip": zipped({"hw\\solution.py": GOOD})},
        }
        for package, files in packages.items():
            self.write(f"{package}.zip", zipped(files))
            for name, content in files.items():
                self.write(f"{package}/{name}", content)
        rows = self.rows(*packages, *(f"{name}.zip" for name in packages), self.write("a.tgz", tarred("./a.py", GOOD)))
        self.assertEqual([row["points"] for row in rows], ["10"] * 13)
        self.assertEqual(rows[2]["note"], "graded router.py as solution.py")

    @suite.long
    def test_the_skeleton_gives_way_and_another_version_is_named(self) -> None:
        self.write("task/skeleton.py", proxy(0))
        skeleton = {"solution.py": proxy(0).replace("\n", "\r\n")}
        others = [{"solution (1).py": GOOD}, {"mine.py": GOOD}, {"hw.Zip": zipped({"solution.py": GOOD})}, {},
                  {"solution.py": HALF, "solution (1).py": GOOD}]
        rows = self.rows(*(self.write(f"{number}.zip", zipped(skeleton | files))
                           for number, files in enumerate(others)), codes=(1,))
        self.assertEqual([row["points"] for row in rows], ["10", "10", "10", "0", "3"])
        self.assertEqual([row["note"] for row in rows[3:]],
                         ["solution.py is the unchanged skeleton", "not graded: solution (1).py"])

    def test_an_earlier_skeleton_never_hides_the_work(self) -> None:
        self.write("task/skeleton.py", '"""Write a proxy."""\n' + proxy(0, "self.mark = '#1'  # TODO"))
        reworded = '\ufeff"""Write it.\nSee "task.md".\n"""\n' + proxy(0, "self.mark = '#1'  # It's yours.")
        rows = self.rows(*(self.write(f"{number}.zip", zipped({"solution.py": old, "mine.py": GOOD}))
                           for number, old in enumerate([reworded, proxy(0, "self.mark = '#2'")])), codes=(1,))
        self.assertEqual([(row["points"], row["note"]) for row in rows],
                         [("10", "graded mine.py as solution.py; solution.py is the unchanged skeleton"),
                          ("0", "not graded: mine.py")])

    def test_an_exercise_that_never_runs_a_file_is_refused(self) -> None:
        self.write("task/crash.yaml", SCENARIO.replace("kind: program", "kind: service"))
        for command in (["validate", "task"], ["grade", "task", self.write("a.py", "raise SystemExit(1)")]):
            self.assertRegex(self.orrery(*command, codes=(2,)).stderr, "exercise.yaml:6:.*'proxy' of `kind: program`")
        self.use_two_groups()
        self.write("task/calm.yaml", SCENARIO)
        self.orrery("validate", "task")
        self.write("task/crash.yaml", SCENARIO)
        self.assertRegex(self.orrery("validate", "task", codes=(2,)).stderr, "exercise.yaml:3:.*no stage runs back.py")

    def use_built_in_stage(self, points):
        self.write("task/crash.yaml", SCENARIO.replace("kind: program", "kind: ambassador"))
        text = (self.folder / "task/exercise.yaml").read_text()
        self.write("task/exercise.yaml", re.sub(r"(crash.yaml, points: )\d+", rf"\g<1>{points}", text))

    def test_a_stage_without_points_may_run_a_built_in_kind(self) -> None:
        self.use_built_in_stage(0)
        self.assertRegex(self.orrery("validate", "task", codes=(0,)).stderr, "exercise.yaml:6:.*warning.*never runs")

    @suite.slow
    def test_a_frozen_exercise_and_its_copies_grade_although_a_stage_runs_a_built_in_kind(self) -> None:
        self.use_built_in_stage(7)
        self.write("task/frozen.txt", "exercise_digest: e57183f2b2f10c89\norrery_version: 0.4.0 (9165588)\n")
        self.assertEqual([row["points"] for row in self.rows(self.write("a.py", GOOD))], ["10"])
        self.assertRegex(self.printed, "exercise.yaml:6:.*warning.*never runs the submission")
        self.write("task/skeleton.py", proxy(0))
        for copy in (["handed"], ["again", "--freeze"]):
            self.orrery("exercise", "task", *copy, codes=(0,))
            self.orrery("validate", copy[0], codes=(0,))
        self.write("portable/lib/ld.so", "")
        portable = shutil.make_archive(str(self.folder / "orrery"), "tar", self.folder, "portable")
        self.orrery("exercise", "task", "--gradescope", "upload.zip", "--archive", portable)
        with zipfile.ZipFile(self.folder / "upload.zip") as upload:
            self.assertIn("exercise/frozen.txt", upload.namelist())

    @suite.slow
    def test_a_packaging_problem_is_not_a_zero(self):
        problems = {
            "report.pdf": ("%PDF", "there is no solution.py; the submission has report.pdf"),
            "two.zip": (zipped({"a/solution.py": GOOD, "b/solution.py": HALF}), "several files could be"),
            "cut.zip": (zipped({"solution.py": GOOD})[:-30], "cannot read cut.zip"),
            "up.zip": (zipped({"../solution.py": GOOD}), "unsafe"),
            "root.tgz": (tarred(f"{self.folder}/solution.py", GOOD), "unsafe"),
            "big.zip": (zipped({"solution.py": "#" * (33 << 20)}), "larger than 32 MiB"),
            "twice.zip": (zipped([("solution.py", GOOD), ("solution.py", HALF)]), "two files"),
            "many.zip": (zipped({f"{number}.zip": "" for number in range(9)}), "more than 8 archives"),
        }
        rows = self.rows(*(self.write(name, content) for name, (content, _) in problems.items()), codes=(4,))
        self.assertEqual([(row["status"], row["points"], row["stage_calm"]) for row in rows],
                         [("packaging", "", "")] * len(problems))
        for row in rows:
            self.assertIn(problems[row["submission"]][1], row["first_failure"])
        self.assertIn("Not graded", self.results("two")["tests"][0]["output"])
        self.assertNotIn("score", self.results("two")["tests"][0])
        self.assertFalse((self.folder / "solution.py").exists())

    @suite.slow
    def test_a_moodle_download_has_a_row_for_each_student(self):
        download = zipped({"Zoë Li_11_assignsubmission_file/solution.py": GOOD,
                           "Zoë Li_11_assignsubmission_onlinetext/onlinetext.html": "",
                           "Zoë Li_12_assignsubmission_file_/hw.zip": zipped({"hw/solution.py": HALF}),
                           "=Bo_13_assignsubmission_file_my_proxy.py": GOOD,
                           "Cy_14_assignsubmission_file/hw.zip": "damaged", "notes.py": ""})
        rows = self.rows(self.write("moodle.zip", download), codes=(1,))
        self.assertEqual({row["student_id"]: (row["student"], row["points"]) for row in rows},
                         {"11": ("Zoë Li", "10"), "12": ("Zoë Li", "3"), "13": ("'=Bo", "10"), "14": ("Cy", "")})
        self.assertRegex(self.printed, "not graded.*notes.py")
        watch = re.search("(?m)orrery gui (.*?)( --request .*)?$", self.printed)[1]
        self.orrery("run", *shlex.split(watch), codes=(1,))

    @suite.long
    def test_a_canvas_download_packed_or_not(self):
        files = {"liann_101_9001_solution-2.py": WITH_HELPER, "liann_101_9002_helper-1.py": "",
                 "raybo_LATE_102_9003_hw.zip": zipped({"solution.py": GOOD}), "ngcy_103_text.html": "",
                 "LATE_anon_x7Kp2_9004_solution.py": GOOD}
        names = [self.write(f"canvas/{name}", content) for name, content in files.items()]
        for arguments in ([self.write("canvas.zip", zipped(files))], ["canvas"], names):
            self.assertEqual({row["student_id"]: row["points"] for row in self.rows(*arguments, codes=(4,))[-4:]},
                             {"101": "10", "102": "10", "103": "", "anon_x7Kp2": "10"})
        self.assertEqual(len(self.csv("out/grades.csv")), 8)

    @suite.long
    def test_a_missing_file_leaves_only_its_stages_without_points(self):
        files = self.use_two_groups()
        rows = self.rows(self.write("all.zip", zipped(files)), self.write("front.py", files["front.py"]), codes=(4,))
        self.assertEqual([(row["status"], row["stage_calm"], row["stage_crash"]) for row in rows],
                         [("passed", "3", "7"), ("packaging", "3", "")])


if __name__ == "__main__":
    suite.main()
