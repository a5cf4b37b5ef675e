"""Run files and results on limited, read-only and full file systems, and beside other programs' readers."""
import contextlib
import os
import signal
import sqlite3
import subprocess
import unittest
from collections.abc import Iterator
from unittest import mock

import suite
from harness import ProgramTest

SCENARIO = """orrery: 1
title: A small queue
run_for: 1s
system:
  app: { kind: client, arrivals: poisson rate=200/s, calls: { svc: { timeout: 1s } } }
  svc: { kind: service, workers: 8 }
"""
LESSON = """lesson: 1
title: An election
summary: Three servers choose a leader.
goals: [Watch an election.]
steps:
  - { title: The winner, run: { scenario: leader-election/first-election }, stop: became_leader, say: One wins. }
"""
BATCH = ("batch", "s.yaml", "--jobs=1", "--measure=p99 latency of app")
FOLDERS = ("local", "vm", "nfs")


class FileSystems(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        self.environment.update(LD_PRELOAD=os.environ["ORRERY_LIMITED_FILE_SYSTEM"],
                                ASAN_OPTIONS="verify_asan_link_order=0")
        self.write("s.yaml", SCENARIO)
        for name in FOLDERS:
            (self.folder / name).mkdir()

    @contextlib.contextmanager
    def started(self, *arguments: str) -> Iterator[subprocess.Popen]:
        with subprocess.Popen([self.program, *arguments], cwd=self.folder, env=self.environment, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE, start_new_session=True) as process:
            try:
                yield process
            finally:
                if process.poll() is None:
                    os.killpg(process.pid, signal.SIGKILL)
                    process.communicate()

    @contextlib.contextmanager
    def recording(self, file: str) -> Iterator[subprocess.Popen]:
        """A run with seed 2 that has begun. Its narration fills the pipe, so it ends only in communicate()."""
        with self.started("run", "s.yaml", "--seed=2", "--verbose", "--set=run_for=10s", "--set=system.svc.workers=1",
                          "--set=system.svc.service_time=1s", "--trace", file) as run:
            run.stdout.read(2000)
            yield run

    def mounted(self, mount: str, script: str, code: int) -> subprocess.CompletedProcess:
        """Runs a script, in which $0 is the program, with a mount on the folder "local"."""
        if subprocess.run(["unshare", "-rm", "true"], check=False).returncode != 0 and not os.environ.get("ORRERY_CI"):
            self.skipTest("needs a mount namespace")
        # In a build with sanitizers, the preloaded library cannot be loaded into other programs.
        with mock.patch.dict(self.environment, LD_PRELOAD=""):
            return self.orrery("-rm", "sh", "-c", f"mount {mount} local || exit 9; {script}", self.program,
                               program="unshare", codes=(code,))

    def meta(self, file: str) -> tuple[int, str]:
        rows = dict(self.sql(file, "SELECT key, value FROM meta"))
        return rows["seed"], rows["state"]

    @suite.slow
    def test_a_run_is_read_while_it_replaces_another(self) -> None:
        for folder, journal in zip(FOLDERS, ("wal", "delete", "delete")):
            file = f"{folder}/r.orrery"
            self.orrery("run", "s.yaml", "--trace", file)
            earlier = self.orrery("log", file, "--all", "--limit=20").stdout
            with self.subTest(folder), self.recording(file) as run:
                self.assertNotEqual(self.orrery("log", file, "--all", "--limit=20").stdout, earlier)
                with contextlib.closing(sqlite3.connect(self.folder / f"{file}.partial")) as reader:
                    self.assertEqual(reader.execute("PRAGMA journal_mode").fetchall(), [(journal,)])
                    reader.execute("SELECT * FROM meta").fetchall()
                    self.assertEqual(run.communicate()[1], "")
                self.assertEqual(self.meta(file), (2, "complete"))
                self.assertEqual(self.sql(file, "PRAGMA journal_mode"), [("delete",)])
                self.assertEqual(os.listdir(self.folder / folder), ["r.orrery"])

    def test_a_killed_run_leaves_the_earlier_recording(self) -> None:
        self.orrery("run", "s.yaml", "--trace=local/r.orrery")
        with self.recording("local/r.orrery"):
            pass
        self.assertEqual(self.meta("local/r.orrery"), (1, "complete"))
        self.orrery("run", "s.yaml", "--seed=3", "--trace=local/r.orrery")
        self.assertEqual(os.listdir(self.folder / "local"), ["r.orrery"])

    def test_a_file_in_wal_mode_opens_without_a_shared_index(self) -> None:
        self.orrery("run", "s.yaml", "--trace=r.orrery")
        with contextlib.closing(sqlite3.connect(self.folder / "r.orrery")) as database:
            database.executescript("PRAGMA journal_mode = WAL; UPDATE nodes SET name = 'in-log' WHERE id = 0")
            for name, suffix in (("closed?%", ""), ("killed", ""), ("killed", "-wal")):
                self.write(f"vm/{name}{suffix}", (self.folder / f"r.orrery{suffix}").read_bytes())
        for name, node in (("closed?%", "app"), ("killed", "in-log")):
            self.assertIn(node, self.mounted("-o bind,ro vm", f'"$0" state "local/{name}"', 0).stdout)
            self.assertIn(node, self.orrery("state", f"vm/{name}").stdout)

    def test_a_batch_starts_and_resumes_without_shared_mappings(self) -> None:
        self.orrery(*BATCH, "--seeds=1..2", "--out=vm/r")
        self.sql("vm/r/results.sqlite", "PRAGMA journal_mode = WAL")
        self.orrery(*BATCH, "--seeds=1..4", "--out=vm/r")
        self.assertEqual(self.sql("vm/r/results.sqlite", "SELECT count(*) FROM runs"), [(4,)])

    @suite.slow
    def test_a_batch_waits_for_an_open_query(self) -> None:
        self.orrery(*BATCH, "--seeds=1..3", "--out=nfs/r")
        with contextlib.closing(sqlite3.connect(self.folder / "nfs/r/results.sqlite")) as reader:
            rows = reader.execute("SELECT * FROM runs")
            with self.started(*BATCH, "--seeds=1..5", "--out=nfs/r") as batch:
                self.assertIn("waiting for another program", batch.stderr.readline())
                rows.close()
                batch.communicate()
        self.assertEqual(batch.returncode, 0)
        self.assertEqual(self.sql("nfs/r/results.sqlite", "SELECT count(*) FROM runs"), [(5,)])

    def test_a_full_disk_leaves_the_earlier_recording(self) -> None:
        self.orrery("run", "s.yaml", "--trace=r.orrery")
        done = self.mounted("-t tmpfs -o size=1m tmpfs", 'cp r.orrery local; "$0" run s.yaml --set run_for=100s '
                            "--trace local/r.orrery >/dev/null; ls -A local; cmp r.orrery local/r.orrery", 0)
        self.assertIn("the disk is full; the earlier recording was kept", done.stderr)
        self.assertEqual(done.stdout, "r.orrery\n")

    @suite.slow
    def test_a_full_disk_is_named(self) -> None:
        self.orrery("run", "s.yaml", "--trace=r.orrery")
        for name in "ab":
            self.write(f"course/{name}.yaml", LESSON)
        for command in ("export r.orrery --to csv -o", "export ./course --to html -o", "run s.yaml --trace",
                        "batch s.yaml --measure 'p99 latency' --out"):
            with self.subTest(command):
                self.assertRegex(self.mounted("-t tmpfs -o size=16k tmpfs", f'"$0" {command} local/out', 2).stderr,
                                 "No space left|the disk is full")


if __name__ == "__main__":
    unittest.main()
