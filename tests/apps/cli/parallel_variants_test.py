"""Variants that run in parallel print what they print one after the other, and leave no process behind."""
import os
import signal
import subprocess
import unittest
from pathlib import Path

import suite
from harness import VERDICTS, ProgramTest

CLUSTER = """orrery: 1
title: A cluster
run_for: 3s
system:
  server: { kind: raft, count: 3 }
faults:
  - { at: 2s, crash: leader of server, for: 500ms }
variants:
"""
MODES = [[], ["--narration"], ["--verbose"], ["--metrics"], ["--quiet"], ["--quiet", "--metrics"], ["--json"]]


def parent_of(pid):
    try:
        return int(Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()[1])
    except OSError:
        return None


class ParallelVariants(ProgramTest):
    def scenario(self, *changes):
        return self.write("s.yaml", CLUSTER + "".join(f"  - {{ id: v{number}, set: {{ {change} }} }}\n"
                                                      for number, change in enumerate(changes, 1)))

    def with_any_jobs(self, *arguments, codes=VERDICTS):
        first, *others = (self.orrery("run", *arguments, f"--jobs={jobs}", codes=codes) for jobs in (1, 2, 5))
        for other in others:
            self.assertEqual((other.returncode, other.stderr), (first.returncode, first.stderr))
            self.assertTrue(other.stdout == first.stdout, f"the output differs with {other.args}")
        return first

    def blocked_command(self, *options, run_for="60s"):
        """Nobody reads its output, so the first variant cannot end. Returns the command and its children."""
        command = self.enterContext(subprocess.Popen(
            [self.program, "run", self.scenario(*[f"run_for: {run_for}"] * 3), "--verbose", *options],
            cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True))
        self.addCleanup(command.kill)
        self.assertIn("A cluster", command.stdout.readline())
        return command, [int(pid) for pid in os.listdir("/proc") if pid.isdigit() and parent_of(pid) == command.pid]

    @suite.slow
    def test_each_kind_of_output_is_the_same(self):
        scenario = self.scenario("run_for: 20s", "run_for: 3s", "system.server.count: 5", "run_for: 4s")
        for mode in MODES:
            with self.subTest(mode):
                self.assertRegex(self.with_any_jobs(scenario, *mode).stdout, "(?s)v1.*v2.*v3.*v4")
        self.assertEqual(self.with_any_jobs(scenario).stdout.count("as in v1 until"), 2)

    def test_a_narration_that_is_too_long_to_store_is_whole(self):
        text = self.with_any_jobs(self.scenario("run_for: 3s", "run_for: 200s"), "--verbose").stdout
        self.assertGreater(text.partition("Variant v2")[2].count("\n"), 15_000)

    @suite.slow
    def test_an_error_ends_the_output_at_its_variant(self):
        scenario = self.scenario("run_for: 20s", "system.server.election_timeout: 10s..11s", "run_for: 3s")
        for mode in MODES:
            with self.subTest(mode):
                done = self.with_any_jobs(scenario, *mode, codes=[2])
                self.assertRegex(done.stderr, r"(?s)s.yaml:7:\d+: error.*optional: true")
                self.assertEqual("Variant v2" in done.stdout, mode not in (["--quiet"], ["--json"]))
                self.assertNotIn("v3", done.stdout)

    def test_the_number_of_processes(self):
        for options, run_for, count in [([], "900s", min(3, len(os.sched_getaffinity(0)))), (["--jobs=1"], "60s", 1),
                                        ([], "901s", 1), (["--jobs=2"], "901s", 2), (["--trace=r.orrery"], "60s", 1)]:
            with self.subTest(options=options, run_for=run_for):
                self.assertEqual(len(self.blocked_command(*options, run_for=run_for)[1]), count)

    def test_jobs_that_cannot_be_used_get_a_note(self):
        for option in ("--trace=r.orrery", "--variant=v1"):
            done = self.orrery("run", self.scenario("run_for: 3s", "run_for: 4s"), "--jobs=2", option)
            self.assertIn("several variants without --trace", done.stderr)

    def test_any_variant_that_is_killed_is_reported(self):
        for victim in range(3):
            command, children = self.blocked_command("--jobs=3", run_for="200s")
            os.kill(children[victim], signal.SIGKILL)
            self.assertIn("terminated externally by signal 9", command.communicate()[1])
            self.assertEqual(command.returncode, 2)

    def test_waiting_variants_end_with_the_command(self):
        for end, code in ((lambda one: one.stdout.close(), signal.SIGPIPE), (subprocess.Popen.kill, signal.SIGKILL)):
            command, _ = self.blocked_command("--jobs=3")
            end(command)
            self.assertEqual(command.wait(), -code)
            command.communicate(timeout=600)  # standard error stays open while any child lives


if __name__ == "__main__":
    unittest.main()
