"""The command as a process: its two programs, the processors that it uses, and valgrind."""
import contextlib
import os
import shutil
import subprocess
import unittest
from pathlib import Path

import suite
from harness import ProgramTest

SCENARIO = "leader-election/first-election"
TOOLS = Path(ProgramTest.program).parents[1] / "tools/orrery-tools"
# A node's program that notes whether the program of another run is still alive, and then exits without an answer.
OVERLAP = """#!/bin/sh
for mark in running.*; do [ -d "/proc/${mark#running.}" ] && touch overlapped; done
touch "running.$$"
sleep 0.2
"""


class Process(ProgramTest):
    def test_both_programs_have_the_same_help_and_completion(self):
        for arguments in (["help"], ["help", "export"], ["help", "fuzz"], ["list"], ["complete", "grade", ""]):
            self.assertEqual(self.orrery(*arguments).stdout, self.orrery(*arguments, program=TOOLS).stdout)

    def test_only_an_engine_needs_the_simgrid_module(self):
        (self.folder / "bin").mkdir()
        (self.folder / "share/orrery").mkdir(parents=True)
        (self.folder / "share/orrery/scenarios").symlink_to(TOOLS.parents[2] / "source-scenarios")
        alone = shutil.copy(self.program, self.folder / "bin")
        self.orrery("run", SCENARIO, "--seeds=1..2", program=alone)
        if TOOLS.with_name("orrery-simgrid.so").exists():
            error = self.orrery("run", SCENARIO, program=alone, codes=[2]).stderr
            self.assertRegex(error, "cannot load SimGrid: .*libexec/orrery-simgrid.so")

    def test_only_a_capable_terminal_gets_colours(self):
        for name, has_colours in (("xterm", True), ("dumb", False)):
            reader, terminal = os.openpty()
            with subprocess.Popen([self.program, "run", SCENARIO], stdout=terminal, env={"TERM": name}):
                os.close(terminal)
                printed = b""
                with open(reader, "rb", buffering=0) as screen, contextlib.suppress(OSError):
                    while block := screen.read(4096):
                        printed += block
            self.assertIn(b"Verdict", printed)
            self.assertEqual(b"\x1b[" in printed, has_colours, name)

    def test_a_command_that_moves_to_the_tools_prints_and_reads_once(self):
        text = "orrery: 1\ntitle: T\nrun_for: 1s\nsystem: { server: { kind: raft } }\n"
        done = subprocess.run([self.program, "validate", "-", SCENARIO, "experiments/jitter"], input=text, text=True,
                              capture_output=True, check=True)
        self.assertEqual([line.split(":")[0] for line in done.stdout.splitlines()],
                         ["-", SCENARIO, "experiments/jitter"])

    @suite.long
    def test_one_allowed_processor_makes_one_run_at_a_time(self):
        (self.folder / self.write("node", OVERLAP)).chmod(0o755)
        self.write("s.yaml", "orrery: 1\ntitle: T\nrun_for: 1s\nresult: '{messages_delivered}'\n"
                             "system: { one: { kind: program } }\n")

        def overlaps(*arguments):
            (self.folder / "overlapped").unlink(missing_ok=True)
            self.orrery("-c", min(os.sched_getaffinity(0)), self.program, *arguments, "--node=one=node",
                        program="taskset", codes=(1,))
            return (self.folder / "overlapped").exists()

        self.assertFalse(overlaps("run", "s.yaml", "--seeds=1..4"))
        self.assertFalse(overlaps("batch", "s.yaml", "--seeds=1..4"))

    @suite.long
    @unittest.skipUnless(shutil.which("valgrind") or os.environ.get("ORRERY_CI"), "needs valgrind")
    def test_both_programs_start_under_valgrind(self):
        for program in (self.program, TOOLS):
            self.assertIn("orrery ", self.orrery("--tool=none", program, "--version", program="valgrind").stdout)


if __name__ == "__main__":
    suite.main()
