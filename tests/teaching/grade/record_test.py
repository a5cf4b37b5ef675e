"""A recorded grade is never lost or silently changed."""
import os
import re
import shutil
import signal
import subprocess
import time
from pathlib import Path

import suite
from harness import RELEASED
from small_exercise import ONE_STAGE, SCENARIO, OneStageTest, proxy

GOOD, BAD = proxy(), "def ("
GRADE = ("grade", "task", "--no-sandbox", "--jobs=1", "--out=out")


class RecordTest(OneStageTest):
    def if_exists(self, name: str, action: str, backends: int = 2) -> str:
        """A program that depends on the machine."""
        return proxy(backends, f"import os, signal\nif os.path.exists({str(self.folder / name)!r}): {action}")

    def waiting_program(self, name: str, backends: int = 2) -> str:
        wait = "signal.sigtimedwait([signal.SIGUSR2], 60)"  # the library refuses time.sleep
        return self.if_exists(name, f"open({str(self.folder / 'waits')!r}, 'w'); {wait}", backends)

    def signal_when_waiting(self, number: int, *arguments: str) -> str:
        with subprocess.Popen([self.program, *arguments], cwd=self.folder, stdout=subprocess.PIPE, text=True,
                              stderr=subprocess.STDOUT, env=self.environment | {"TMPDIR": str(self.folder)}) as process:
            while not (self.folder / "waits").exists():
                self.assertIsNone(process.poll())
                time.sleep(0.01)
            process.send_signal(number)
            printed = process.communicate()[0]
        self.assertEqual(process.returncode, -number, printed)
        return printed

    def column(self, name: str, file: str = "out/grades.csv") -> list[str]:
        return [row[name] for row in self.csv(file)]

    def files(self) -> dict[Path, bytes]:
        """Where they were before a refusal set them aside. The dates for Moodle are those of the clock."""
        return {Path(re.sub(r"earlier/\d+/", "", str(path))): re.sub(rb"[\d-]{10}T[\d:]{8}Z", b"", path.read_bytes())
                for path in (self.folder / "out").rglob("*") if path.is_file() and path.name != ".orrery-files"}


class Interruptions(RecordTest):
    def test_the_grade_is_saved_before_shrinking_is_announced(self) -> None:
        self.write("a.py", self.waiting_program("out/grades.csv", backends=0))
        self.assertRegex(self.signal_when_waiting(signal.SIGKILL, *GRADE, "a.py"), "0 of 3 points\n +Shrinking")
        self.assertEqual(self.column("points"), ["0"])

    @suite.long
    def test_a_killed_class_resumes_and_gives_the_files_of_an_undisturbed_one(self) -> None:
        size = int(os.environ.get("ORRERY_CLASS_SIZE", 6))
        for number in range(size):
            text = self.waiting_program("gate") if number == size // 2 else [GOOD, BAD, GOOD, proxy(0)][number % 4]
            self.write(f"class/Student {number:03}_{number}_assignsubmission_file/solution.py", f"# {number}\n{text}")
        command = (*GRADE, "class", "--no-shrink", "--private-seeds=7001")
        undisturbed = self.json(*command), self.files()
        shutil.rmtree(self.folder / "out")
        self.write("gate", "")
        self.signal_when_waiting(signal.SIGKILL, *command)
        (self.folder / "gate").unlink()
        self.assertEqual(self.orrery(*command, codes=(1,)).stdout.count("already graded"), size // 2)
        self.assertEqual(self.files(), undisturbed[1])
        self.assertEqual(self.json(*command), undisturbed[0])

    @suite.slow
    def test_an_interrupted_regrading_marks_the_old_rows(self) -> None:
        command = (*GRADE, self.write("a.py", GOOD), self.write("b.py", self.waiting_program("gate")))
        self.orrery(*command)
        self.write("gate", "")
        printed = self.signal_when_waiting(signal.SIGINT, *command, "--private-seeds=7")
        self.assertRegex(printed, "(?s)1 of 2 rows.*other seeds.*1 of 2 submissions.*resume")
        self.assertEqual(self.column("warning"), ["", "unlike the latest row, graded with other seeds"])
        self.assertEqual([path.parent.name for path in self.folder.glob("out/**/class-report.html")], ["1"])
        (self.folder / "gate").unlink()
        self.orrery(*command, "--private-seeds=7")
        self.assertEqual(self.column("warning"), ["", ""])


class FailingMachine(RecordTest):
    @suite.long
    def test_a_full_temporary_folder_is_named_and_changes_nothing(self) -> None:
        if subprocess.run(["unshare", "-rm", "true"], check=False).returncode != 0 and not os.environ.get("ORRERY_CI"):
            self.skipTest("needs a mount namespace")
        self.write("a/solution.py", GOOD)
        self.write("a/notes.py", "#" * 1_500_000)
        (self.folder / "small").mkdir()
        self.orrery(*GRADE, "a")
        before = self.files()
        for fill, command in [("true", GRADE), ("cat /dev/zero", ("grade", "task", "--out=out"))]:
            script = f'mount -t tmpfs -o size=1m tmpfs small || exit 9; {fill} >small/x 2>&-; TMPDIR=$PWD/small "$@"'
            done = self.orrery("-rm", "sh", "-c", script, "sh", self.program, *command, "a", program="unshare",
                               codes=(2,))
            self.assertIn("No space left", done.stderr)
            self.assertEqual(self.files(), before)

    @suite.long
    def test_a_killed_run_a_missing_file_and_a_broken_python_leave_the_grade(self) -> None:
        self.orrery(*GRADE, self.write("a.py", self.if_exists("gate", "os.kill(os.getpid(), 9)")),
                    self.write("b.py", GOOD))
        before = self.files()
        (self.folder / "b.py").rename(self.folder / "gate")
        done = self.orrery(*GRADE, "a.py", "b.py", "--private-seeds=7", codes=(4,))
        self.assertEqual(done.stderr.count("3/3 stays"), 2)
        self.environment["ORRERY_PYTHON"] = "/bin/false"
        self.orrery(*GRADE, "a.py", codes=(2,))
        self.assertEqual(self.files(), before)

    @suite.slow
    def test_the_same_files_lose_points_only_on_request(self) -> None:
        command = (*GRADE, "--no-shrink", self.write("a.py", self.if_exists("gate", "raise MemoryError")))
        self.orrery(*command)
        self.write("gate", "")
        self.assertFalse(self.json(*command)["submissions"][0]["recorded"])
        self.assertEqual(self.column("points"), ["3"])
        self.assertIn("from 3/3 to 0/3", self.orrery(*command, "--regrade", codes=(1,)).stderr)
        self.assertEqual((self.column("points"), self.column("points", "out/earlier-grades.csv")), (["0"], ["3"]))


class Revisions(RecordTest):
    def test_a_table_that_mixes_revisions_says_so(self) -> None:
        self.orrery(*GRADE, self.write("a/solution.py", GOOD))
        self.write("task/exercise.yaml", ONE_STAGE.replace("points: 3", "points: 2"))
        self.assertRegex(self.orrery(*GRADE, self.write("b/solution.py", GOOD)).stderr, "1 of 2 rows.*other stages")
        old, new = self.csv("out/grades.csv")
        self.assertEqual([name for name in old if "digest" in name and old[name] != new[name]], ["exercise_digest"])
        self.assertIn("other stages", old["warning"])
        self.assertEqual((new["orrery_version"], new["warning"]), (self.version(), ""))
        # Frozen exercises and tables store these.
        self.assertEqual((old["exercise_digest"], old["seeds_digest"], old["submission_digest"]),
                         ("f14d670162501c47", "08bddf50c4e0a62f", "fb74631ab9eccc60"))

    @suite.slow
    def test_only_the_lecturer_can_compute_the_digest_of_private_seeds(self) -> None:
        def digest(user: str, folder: str, seeds: str) -> str:
            self.environment["XDG_CONFIG_HOME"] = str(self.folder / user)
            return self.json("grade", "task", self.write("a.pdf", ""), "b.pdf", "--no-sandbox", "-o", folder,
                             "--private-seeds", seeds)["seeds_digest"]

        first = digest("lecturer", "out", "7001..7003")
        self.assertEqual(digest("lecturer", "appeal", "7001,7002,7003"), first)
        self.assertEqual(digest("assistant", "out", "7001..7003"), first)
        self.assertNotEqual(digest("lecturer", "out", "7002..7004"), first)
        self.assertNotEqual(digest("student", "guess", "7001..7003"), first)
        self.assertIn("private: 7001..7003", (self.folder / f"out/private/{first}.seeds").read_text())

    @suite.slow
    def test_a_frozen_exercise_neither_follows_its_source_nor_accepts_edits(self) -> None:
        self.write("task/calm.yaml", SCENARIO.replace("1ms", "empirical file=d.csv"))
        for name, text in {"d.csv": "latency\n1ms\n2ms\n", "skeleton.py": "pass", "solution.py": GOOD}.items():
            self.write(f"task/{name}", text)
        self.orrery("exercise", "task", "term", "--freeze")
        self.assertFalse((self.folder / "term/solution.py").exists())
        self.write("task/exercise.yaml", ONE_STAGE.replace("points: 3", "points: 2"))
        for options in (["--freeze"], []):
            self.assertIn("frozen", self.orrery("exercise", "task", "term", *options, codes=(2,)).stderr)
        for file in (self.folder / "term").iterdir():
            file.write_text(file.read_text().replace(self.version(), "0.3.9"), newline="\r\n")
        grade = ("grade", "term", "task/solution.py", "--no-sandbox")
        done = self.orrery(*grade)
        self.assertRegex(done.stderr + done.stdout, "(?s)Orrery 0.3.9 froze.*3 of 3 points")
        self.orrery("exercise", "term", "mine")
        self.write("term/d.csv", "latency\n1ms\n3ms\n")
        for command in (grade, ("validate", "term"), ("exercise", "term", "other")):
            self.assertIn("changed since it was frozen", self.orrery(*command, codes=(2,)).stderr)


class Releases(RecordTest):
    @suite.slow
    def test_released_exercises_keep_their_stages_and_points(self) -> None:
        def stages(exercise: str | Path) -> list[tuple[str, str]]:
            listed = self.orrery("describe", exercise).stdout.partition("\nStages")[2]
            return re.findall(r"(?ms)^  (\S+) .*?\((\d+)\s+points", listed)

        files = list(self.unpack_scenarios().glob("exercises/*/exercise.yaml"))
        self.assertGreaterEqual(len(files), 9)
        for file in files:
            released = stages(file.parent)
            self.assertEqual(sum(int(points) for _, points in released), 100)
            self.assertEqual(stages(f"exercises/{file.parent.name}"), released)

    def test_a_released_folder_keeps_its_rows_columns_and_files(self) -> None:
        subprocess.run(["tar", "-xf", RELEASED / "grades.574100d4.tar.gz"], cwd=self.folder, check=True)
        old, files = self.csv("out/grades.csv"), self.files()
        self.assertRegex(self.orrery(*GRADE, self.write("class/b.py", GOOD)).stderr, "(?s)3/10 to 3/3.*2 of 3 rows")
        rows = self.csv("out/grades.csv")
        for before, after in zip(old, [rows[0], *self.csv("out/earlier-grades.csv"), rows[2]], strict=True):
            self.assertLessEqual(before.items() - {("results", "./b")}, after.items())
        self.assertLessEqual(files.keys(), self.files().keys())

    @suite.long
    def test_a_folder_with_digests_takes_a_submission_that_has_a_released_skeleton(self) -> None:
        subprocess.run(["tar", "-xf", RELEASED / "grades.9165588a.tar.gz"], cwd=self.folder, check=True)
        old, files = self.csv("grades/grades.csv"), set(self.folder.glob("grades/**/*"))
        released = self.unpack_scenarios()
        self.write("class/c/solution.py", (released / "exercises/cqrs/skeleton.py").read_text())
        self.write("class/c/mine.py", (released.parent / "tests/exercises/solutions/cqrs.py").read_text())
        self.orrery("grade", released / "exercises/cqrs", "class/c", "--no-sandbox", "--out=grades")
        *kept, new = self.csv("grades/grades.csv")
        self.assertEqual((new["points"], new["exercise_digest"]), ("100", old[0]["exercise_digest"]))
        for before, after in zip(old, [*kept, *self.csv("grades/earlier-grades.csv")], strict=True):
            self.assertLessEqual(before.items() - {("results", "./c"), ("warning", "")}, after.items())
        self.assertLessEqual(files, set(self.folder.glob("grades/**/*")))


if __name__ == "__main__":
    suite.main()
