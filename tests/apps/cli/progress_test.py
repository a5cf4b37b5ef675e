"""Long commands show their progress, and all commands treat seeds and --quiet alike."""
import json
import os
import re
import signal
import subprocess

import suite
from harness import ProgramTest

SHOP = """orrery: 1
title: Shop
run_for: 2s
system:
  user: { kind: client, arrivals: constant rate=50/s, calls: { api: { timeout: 100ms } } }
  api: { kind: service, service_time: 5ms }
faults: [{ at: 1s, crash: api, for: 500ms }]
expect: [{ metric: success_rate, of: user, at_least: 50% }]
"""
ENDLESS = ("--set", "run_for=2000h")


class Progress(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("shop.yaml", SHOP)

    def wait_for_progress(self, pattern, *arguments):
        """Standard error is a terminal. The command would run for hours, so it must show the pattern before its end."""
        reader, terminal = os.openpty()
        with subprocess.Popen([self.program, *arguments, "--jobs=1"], cwd=self.folder, stdout=subprocess.DEVNULL,
                              stderr=terminal, env=self.environment | {"TMPDIR": str(self.folder)},
                              start_new_session=True) as process, open(reader, "rb", buffering=0) as screen:
            os.close(terminal)
            shown = ""
            try:
                while not re.search(pattern, shown):
                    shown += screen.read(4096).decode()
            finally:
                os.killpg(process.pid, signal.SIGKILL)
        return shown

    @suite.long
    def test_a_terminal_shows_progress_before_the_first_run_ends(self):
        for command in (["run", "--quiet"], ["run", "--seeds=1..3"], ["run", "shop.yaml"], ["batch"], ["explain"]):
            self.assertIn(" s", self.wait_for_progress(r"0 of \d+ runs, \d+ s", *command, "shop.yaml", *ENDLESS))

    @suite.long
    def test_a_single_run_counts_by_its_simulated_time(self):
        shown = self.wait_for_progress(r"[1-9]%, 0 of 1 runs", "run", "shop.yaml", "--quiet", "--set", "run_for=300h")
        self.assertNotIn("\n", shown)

    def test_a_program_gets_json_lines_and_the_same_result(self):
        for command in ("run", "batch"):
            arguments = (command, "shop.yaml", "--seeds=1..4", "--quiet")
            done = self.orrery(*arguments, "--progress")
            lines = [json.loads(line) for line in done.stderr.splitlines()]
            self.assertEqual(lines[0], {"runs": 0, "planned": 4, "share": 0})
            self.assertEqual(done.stdout, self.orrery(*arguments).stdout)

    @suite.slow
    def test_every_command_says_once_that_one_number_is_one_seed(self):
        for command in (["run"], ["run", "shop.yaml"], ["batch"], ["fuzz", "--shrink-runs=0"], ["shrink"],
                        ["explain", "--runs=5"], ["weak-points"]):
            said = self.orrery(*command, "shop.yaml", "--seeds", 20, "--quiet", codes=(0, 1, 4)).stderr
            self.assertEqual(said.count("20 is a single seed"), 1, command)
        self.assertEqual(self.orrery("run", "shop.yaml", "--seed", 20).stderr, "")

    @suite.slow
    def test_seed_and_seeds_give_the_same_run(self):
        self.orrery("batch", "shop.yaml", "--seed", 3, "-o", "out")
        self.assertEqual([row["seed"] for row in self.csv("out/runs.csv")], ["3"])
        for command in (["explain", "--causes-only"], ["weak-points"]):
            reports = [self.json(*command, "shop.yaml", option, 3) for option in ("--seed", "--seeds")]
            self.assertEqual([report["seed"] for report in reports], [3, 3])

    @suite.long
    def test_quiet_prints_a_part_of_the_report(self):
        for command in ("explain", "weak-points"):
            whole = self.orrery(command, "shop.yaml").stdout.splitlines()
            quiet = self.orrery(command, "shop.yaml", "--quiet").stdout.splitlines()
            self.assertLess(len(quiet), len(whole))
            self.assertEqual(quiet[-1] in whole, True, quiet)


if __name__ == "__main__":
    suite.main()
