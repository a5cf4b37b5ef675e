"""`orrery explain --apply`, and what the command shows while it searches."""
import contextlib
import difflib
import json
import os
import pty
import shlex
import signal
import subprocess
import unittest

import suite
from harness import ProgramTest

SHOP = """orrery: 1
title: One of two instances crashes
run_for: 3s
system:
  # The customers
  user:
    kind: client
    arrivals: constant rate=30/s
    calls:
      api:
        timeout: 100ms  # agreed
  api: { kind: service, count: 2, service_time: 2ms }
faults: [{ id: down, at: 1s, crash: api-1, for: 1s }]
"""
APPLY = "explain", "shop.yaml", "--apply", "1", "-o"


class Apply(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        self.write("shop.yaml", SHOP)

    def fingerprint(self, *arguments: str) -> str:
        return str(self.json("run", *arguments)["runs"][0]["fingerprint"])

    def test_it_prints_the_difference_and_commands_that_work(self) -> None:
        text = self.orrery(*APPLY, "it's new.yaml").stdout
        new = (self.folder / "it's new.yaml").read_text()
        self.assertEqual(new.count("#"), 2)
        diff = difflib.unified_diff(SHOP.splitlines(True), new.splitlines(True), "shop.yaml", "it's new.yaml")
        self.assertIn("".join(diff), text)
        commands = [shlex.split(rest.splitlines()[0], comments=True) for rest in text.split(" orrery ")[1:]]
        self.assertEqual({command[0] for command in commands}, {"run", "export"})
        for command in commands:
            self.orrery(*command)

    @suite.slow
    def test_the_file_has_the_variant_the_overrides_and_the_input_files(self) -> None:
        self.write("my data/times.csv", "2ms\n3ms\n")
        self.write("out/times.csv", "90ms\n")
        variants = "variants: [{ id: calm, set: { faults.down: none } }, { id: long, set: { run_for: 4s } }]\n"
        self.write("my data/shop.yaml", (SHOP + variants).replace("\n", "\r\n"))
        context = "my data/shop.yaml", "--set", "system.api.service_time=empirical file=times.csv"
        report = self.json("explain", *context, "--apply", "1", "-o", "out/new.yaml")
        self.assertEqual((report["variant"], report["applied"]["file"]), ("long", "out/new.yaml"))
        self.assertEqual(self.fingerprint("out/new.yaml", "--variant=long"),
                         self.fingerprint(*context, "--variant=long", *shlex.split(report["remedies"][0]["option"])))
        self.assertNotRegex((self.folder / "out/new.yaml").read_bytes(), b"[^\r]\n")

    def test_mistakes_write_nothing(self) -> None:
        self.write("mine.yaml", "mine")
        for options, error in {
            "--apply 1": "needs -o",
            "-o new.yaml": "needs --apply",
            "--apply 0 -o new.yaml": "from 1 to 3",
            "--apply 4 -o new.yaml": "from 1 to 3",
            "--apply best -o new.yaml": "from 1 to 3",
            "--apply 1 -o new.yaml --causes-only": "contradict each other",
            "--apply 1 -o ./shop.yaml": "is the input file",
            "--apply 1 -o mine.yaml": "already exists",
            "--apply 1 -o .": "is a folder",
            "--apply 1 -o missing/new.yaml": "missing/new.yaml",
            "--apply 1 -o new.yaml --set faults.down=none": "nothing to repair",
            "--apply 2 -o new.yaml --runs 1": "no remedy 2: .* --runs",
        }.items():
            done = self.orrery("explain", "shop.yaml", "--progress", *shlex.split(options), codes=(2,))
            self.assertRegex(done.stderr, error)
            self.assertEqual(done.stdout, "")
            if "no remedy" not in done.stderr:
                self.assertNotIn("planned", done.stderr)
        self.assertEqual({file.name: file.read_text() for file in self.folder.iterdir()},
                         {"shop.yaml": SHOP, "mine.yaml": "mine"})

    def test_progress_has_the_causes_first_and_then_remedies(self) -> None:
        lines = map(json.loads, self.orrery("explain", "shop.yaml", "--progress").stderr.splitlines())
        reports = [line["report"] for line in lines if "report" in line]
        self.assertEqual(reports[0]["findings"][0]["lines"][0]["faults"], ["down"])
        self.assertTrue(reports[-1]["remedies"])

    @suite.slow
    def test_a_terminal_replaces_provisional_results_by_the_final_text(self) -> None:
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        shown = b""
        with subprocess.Popen([self.program, "explain", "shop.yaml", "--color=never"], cwd=self.folder, stdout=theirs,
                              env=dict(self.environment, TERM="xterm", COLUMNS="80")):
            os.close(theirs)
            with contextlib.suppress(OSError):
                while block := os.read(ours, 4096):
                    shown += block
        *provisional, final = shown.decode().replace("\r", "").split("\033[J")
        self.assertIn("\n1. ", provisional[-1])
        for text in provisional:
            self.assertTrue(text.endswith("\033[%dA" % text.count("\n")))
        self.assertEqual(final, self.orrery("explain", "shop.yaml").stdout)

    def test_an_interrupt_prints_what_was_found_and_applies_nothing(self) -> None:
        command = [self.program, *APPLY, "new.yaml", "--progress", "--jobs=1", "--set=run_for=10min",
                   "--set=faults.down.for=9min"]
        with subprocess.Popen(command, cwd=self.folder, env=self.environment, stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE, encoding="utf-8", start_new_session=True) as process:
            next(line for line in process.stderr or () if '"report"' in line)
            os.killpg(process.pid, signal.SIGINT)
            text, errors = process.communicate()
        self.assertEqual(process.returncode, -signal.SIGINT)
        self.assertIn("the crash of api-1", text)
        self.assertNotIn("--runs", text)
        self.assertIn("new.yaml was not written", errors)
        self.assertEqual(os.listdir(self.folder), ["shop.yaml"])


if __name__ == "__main__":
    unittest.main()
