"""A short slice of the sweep, and its command line."""
import os
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import rules
import suite
import sweep
from configuration import Configuration, drawn_settings
from registry import Registry
from runner import scenario_text

PROGRAM = os.environ["ORRERY_PROGRAM"]
HERE = Path(__file__).resolve().parent
SLICE = suite.sample([*range(1, 201), 1353], 8)


def command(*arguments):
    return subprocess.run([sys.executable, "-B", HERE / "sweep.py", *arguments], capture_output=True, text=True)


class Sweep(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(sweep.RUNNER.close)
        cls.registry = Registry(PROGRAM, sweep.RUNNER)
        cls.configurations = [Configuration(cls.registry, seed) for seed in SLICE]
        cls.runs = [configuration.settle(sweep.RUNNER) for configuration in cls.configurations]
        cls.reports = [sweep.Report(each.seed, each.scenario, run, each.stalled_groups(sweep.RUNNER, run))
                       for each, run in zip(cls.configurations, cls.runs)]

    @suite.sampled
    def test_the_slice_has_no_finding(self):
        for report in self.reports:
            self.assertEqual(report.findings, [], f"seed {report.seed}\n{scenario_text(report.scenario)}")

    @suite.long
    def test_the_slice_covers_every_kind_and_many_settings_and_invariants(self):
        groups = [(group, each.structure[name]) for each in self.configurations
                  for name, group in each.scenario["system"].items()]
        self.assertEqual({group["kind"] for group, _ in groups}, set(self.registry.kinds))
        self.assertGreater(len({(group["kind"], key) for group, structure in groups
                                for _, key in drawn_settings(group, structure)}), 400)
        self.assertGreater(len(set().union(*(report.exercised for report in self.reports))), 50)

    @suite.long
    def test_a_system_that_stays_down_after_a_crash_during_start_up_is_a_finding(self):
        each = next(each for each, run in zip(self.configurations, self.runs)
                    if each.faults == "start-up" and max(run["rates"].values(), default=0) > 10)
        with mock.patch.dict(each.scenario, faults=[{"at": "1ms", "crash": " and ".join(each.structure)}]):
            run = sweep.RUNNER.ask(each.scenario, each.seed)
            report = sweep.Report(each.seed, each.scenario, run, each.stalled_groups(sweep.RUNNER, run))
        self.assertIn("recovery", dict(report.findings))

    @suite.long
    def test_a_violation_without_a_rule_is_reproduced_by_the_printed_command(self):
        index = next(index for index, report in enumerate(self.reports) if report.rules and not report.risks)
        configuration, run = self.configurations[index], self.runs[index]
        with mock.patch.object(rules, "RULES", []):
            report = sweep.Report(configuration.seed, configuration.scenario, run)
        with tempfile.TemporaryDirectory() as folder, mock.patch("builtins.print") as printed:
            sweep.print_findings(report, Path(folder, "my findings"))
            arguments = shlex.split(printed.call_args.args[0].partition("reproduce: ./orrery")[2])
            done = subprocess.run([PROGRAM, *arguments], capture_output=True, text=True)
        self.assertEqual(done.returncode, 1)
        self.assertIn(report.findings[0][1], " ".join(done.stdout.split()))
        self.assertIn(run["fingerprint"], done.stdout)

    def test_the_replies_of_controllers_and_coordinators_are_lost_and_delayed(self) -> None:
        drawn = set()
        for seed in range(1, 1000):
            if self.registry.kinds[seed % len(self.registry.kinds)] not in ("controller", "scheduled-job", "shard"):
                continue
            faults = Configuration(self.registry, seed).scenario["faults"]
            drawn |= {(verb, fault[verb].split()[0]) for fault in faults for verb in ("loss", "delay") if verb in fault}
        for server in ("controller", "etcd", "zookeeper", "shard-directory"):
            self.assertLessEqual({("loss", server), ("delay", server)}, drawn)

    def test_a_rule_explains_only_its_invariants_and_only_with_its_setting(self):
        scenario = {"system": {"bank": {"kind": "command-handler", "expects": "nothing"}}, "faults": [],
                    "nemesis": {"of": ["bank"], "kinds": ["crash"]}}
        self.assertIsNotNone(rules.explanation(scenario, "valid-aggregates"))
        self.assertIsNone(rules.explanation(scenario, "dense-versions"))
        scenario["system"]["bank"]["expects"] = "version"
        self.assertIsNone(rules.explanation(scenario, "valid-aggregates"))

    @suite.long
    def test_the_command_line(self):
        self.assertEqual(command("--show", "7").stdout, scenario_text(self.configurations[6].scenario))
        done = command("5..8", "--jobs", "2")
        self.assertEqual((done.returncode, re.findall(r"^4 seeds, 0 failed", done.stdout)), (0, ["4 seeds, 0 failed"]))
        for arguments in (["9..1"], ["--show", "1..2"], ["--jobs", "0"]):
            self.assertEqual(command(*arguments).returncode, 2)


if __name__ == "__main__":
    suite.main()
