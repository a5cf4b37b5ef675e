"""No command loses a user's file, and none leaves a temporary file behind."""
import os
import random
import re
import signal
import subprocess
import sys
import time
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "teaching/grade"))
import suite  # noqa: E402
from harness import WINDOW  # noqa: E402
from small_exercise import ExerciseTest, proxy  # noqa: E402

SCENARIO = "leader-election/first-election"
FAILING = """orrery: 1
title: A crash fails requests
run_for: 2s
system:
  app: { kind: client, arrivals: constant rate=10/s, calls: { db: { timeout: 100ms } } }
  db: { kind: service, service_time: 1ms }
faults: [{ at: 1s, crash: db, for: 500ms }]
expect: [{ metric: success_rate, of: app, at_least: 99% }]
"""
LESSON = f"lesson: 1\ntitle: T\nsteps: [{{ run: {{ scenario: {SCENARIO} }}, stop: end, say: Done. }}]\n"
GRADE = ("grade", "task", "--no-sandbox")
# Commands that choose the names of their files in the folder `out`.
INTO_FOLDERS = {
    "batch": ("batch", "failing.yaml", "--seeds=1..2", "--measure=success_rate of app", "--out=out"),
    "shrink": ("shrink", "failing.yaml", "--shrink-runs=1", "--out=out"),
    "fuzz": ("fuzz", "failing.yaml", "--expectations", "--first", "--shrink-runs=0", "-o", "out"),
    "course": ("export", "course", "--to=html", "--out=out"),
    "runs": ("export", "course/one.yaml", "--to=runs", "--out=out"),
    "exercise": ("exercise", "task", "out"),
    "grade": (*GRADE, "bad.py", "--output=out"),
}
# Commands that write the file `named`.
INTO_FILES = [
    ("export", "run.orrery", "--to=csv", "-o", "named"),
    ("export", "run.orrery", "--to=svg", "-o", "named"),
    ("export", "course/one.yaml", "--to=html", "-o", "named"),
    ("export", "circuit-breaker/cascade", "--call=shop.payments", "--to=envoy", "-o", "named"),
    ("shrink", "failing.yaml", "--shrink-runs=0", "--junit", "named"),
    ("run", "failing.yaml", "--junit", "named"),
    ("batch", "failing.yaml", "--seeds=1..2", "--junit", "named"),
]


class OutputTest(ExerciseTest):
    def setUp(self):
        super().setUp()
        self.write("failing.yaml", FAILING)
        self.write("course/one.yaml", LESSON)
        self.write("bad.py", "def (")
        self.write("good.py", proxy())
        self.write("task/skeleton.py", "pass")
        self.write("task/task.md", "The task")
        (self.folder / "tmp").mkdir()
        self.environment["TMPDIR"] = str(self.folder / "tmp")

    def files(self, folder):
        return {path: path.read_bytes() for path in (self.folder / folder).rglob("*")
                if path.is_file() and path.name not in (".orrery-files", "results.sqlite")}

    def temporary_files(self):
        return [path for path in self.folder.rglob("*") if path.parent.name == "tmp"
                or path.name != ".orrery-files" and re.match(r"\.orrery-|.*-(wal|shm|journal)$", path.name)]


class Replacing(OutputTest):
    @suite.slow
    @suite.sampled
    def test_a_folder_keeps_every_edited_and_foreign_file(self):
        choose = random.Random(1).choice
        for name, command in suite.sample(INTO_FOLDERS.items(), 4):
            with self.subTest(name):
                self.write("out/notes.txt", "mine")
                self.orrery(*command, codes=(0, 1))
                written = self.files("out")
                self.assertGreater(len(written), 1)
                self.orrery(*command, codes=(0, 1))
                self.assertEqual(self.files("out").keys(), written.keys())
                victim = choose(sorted(path for path in written if path.name != "notes.txt"))
                for content, has_manifest in ((written[victim] + b"\n# edited\n", True), (b"foreign", False)):
                    victim.write_bytes(content)
                    if not has_manifest:
                        (victim.parent / ".orrery-files").unlink()
                    done = self.orrery(*command, codes=(0, 1, 2))
                    self.assertEqual(victim.read_bytes(), content)
                    if done.returncode == 2:
                        self.assertIn("was not written by Orrery, or was edited", done.stderr)
                self.assertEqual((self.folder / "out/notes.txt").read_text(), "mine")
                self.assertFalse(self.temporary_files())
            (self.folder / "out").rename(self.folder / f"done-{name}")

    @suite.long
    def test_a_named_file_is_replaced_with_its_permissions_and_nothing_beside_it(self):
        self.orrery("run", SCENARIO, "--trace", "run.orrery")
        self.write("named.part", "mine")
        for command in INTO_FILES:
            (self.folder / self.write("named", "old")).chmod(0o640)
            self.orrery(*command, codes=(0, 1))
            self.assertNotEqual((self.folder / "named").read_text(), "old")
            self.assertEqual((self.folder / "named").stat().st_mode & 0o777, 0o640)
        self.assertEqual((self.folder / "named.part").read_text(), "mine")
        self.assertIn("--junit failing.yaml is the input",
                      self.orrery("fuzz", "failing.yaml", "--junit", "failing.yaml", codes=(2,)).stderr)
        self.assertIn("not overwritten", self.orrery("run", SCENARIO, "--trace", "named.part", codes=(2,)).stderr)

    def test_an_example_takes_another_name_than_an_edited_one(self):
        self.orrery(*INTO_FOLDERS["shrink"], codes=(1,))
        [example] = self.files("out")
        example.write_text("edited")
        for _ in range(2):
            self.assertIn(f"{example.stem}-2.yaml", self.orrery(*INTO_FOLDERS["shrink"], codes=(1,)).stdout)
        self.assertEqual(len(self.files("out")), 2)

    @suite.long
    def test_commands_that_share_a_folder_keep_the_files_of_the_others(self):
        self.orrery("shrink", "failing.yaml", "--shrink-runs=0", "--out=out/failures", codes=(1,))
        for name in ("batch", "grade", "course", "batch"):
            before = self.files("out").keys()
            self.orrery(*INTO_FOLDERS[name], codes=(0, 1))
            self.assertLessEqual(before, self.files("out").keys(), name)

    def test_a_course_from_before_manifests_is_replaced_and_kept(self):
        self.orrery(*INTO_FOLDERS["course"])
        (self.folder / "out/.orrery-files").unlink()
        before = self.files("out")
        self.write("course/one.yaml", LESSON.replace("title: T", "title: Another"))
        self.orrery(*INTO_FOLDERS["course"])
        self.assertIn("Another", (self.folder / "out/index.html").read_text())
        self.assertLessEqual(set(before.values()), set(self.files("out").values()))


class Interrupting(OutputTest):
    def interrupt(self, command, is_under_way, number=signal.SIGINT, program=None):
        with open(self.folder / "printed", "wb") as printed, subprocess.Popen(
                [program or self.program, *command], cwd=self.folder, env=self.environment, stdout=printed,
                stderr=printed, start_new_session=True,
                preexec_fn=lambda: signal.signal(number, signal.SIG_DFL)) as process:
            while not is_under_way():
                self.assertIsNone(process.poll(), command)
                time.sleep(0.01)
            os.killpg(process.pid, number)
        output = (self.folder / "printed").read_text()
        self.assertEqual(process.returncode, -number, output)
        self.assertFalse(self.temporary_files(), command)
        return output

    def has(self, pattern):
        return lambda: any(name.endswith(pattern) for _, _, names in os.walk(self.folder / "tmp") for name in names)

    @suite.long
    def test_no_signal_leaves_a_temporary_file(self):
        for number in range(300):
            self.write(f"course/{number}.yaml", LESSON)
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            self.interrupt((*GRADE, "good.py", "--private-seeds=3..900000"), self.has("good.py"), number)
            self.interrupt(("validate", "course", "--seeds=1..900000"), self.has(".orrery"), number)
            self.interrupt(INTO_FOLDERS["course"], lambda: list(self.folder.glob(".orrery-new-*")), number)
        self.assertFalse((self.folder / "out").exists())

    def test_a_batch_says_how_to_resume(self):
        command = ("batch", SCENARIO, "--seeds=1..900000", "--out=out")
        self.assertIn("repeat the command to resume",
                      self.interrupt(command, (self.folder / "out/results.sqlite-wal").exists))

    @unittest.skipUnless(WINDOW, "needs the window")
    def test_the_window_leaves_nothing_either(self):
        self.interrupt((SCENARIO,), self.has("run.orrery"), program=WINDOW)


if __name__ == "__main__":
    suite.main()
