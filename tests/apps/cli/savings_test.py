"""What a command saves by sharing a process or by measuring less changes none of its results."""
import json
import os
import random
import subprocess
from pathlib import Path

import suite
from harness import ProgramTest

SCENARIOS = Path(__file__).resolve().parents[3] / "scenarios"
NAMES = sorted(str(path.relative_to(SCENARIOS).with_suffix("")) for path in SCENARIOS.glob("*/*.yaml")
               if path.parent.name not in ("challenges", "lessons") and not path.name.endswith(".experiment.yaml"))
SAMPLE = NAMES if "ORRERY_ALL_SCENARIOS" in os.environ else suite.sample(random.Random(1).sample(NAMES, 16), 16)
STORE = """orrery: 1
title: A store
run_for: 10s
system:
  user: { kind: client, arrivals: poisson rate=20/s, mix: { get: 50%, put: 50% }, calls: { store: { timeout: 1s } } }
  store: { kind: quorum-store, like: cassandra, count: 300 }
"""


class Savings(ProgramTest):
    @suite.slow
    @suite.swept
    def test_runs_that_share_a_process_equal_runs_with_their_own(self):
        flows = ["leader-election/leader-crash", "--set=network.messages=flow"]
        for arguments in [flows, *([name] for name in SAMPLE)]:
            with self.subTest(arguments):
                command = ["run", *arguments, "--until=8s", "--json"]
                lines = self.orrery(*command, "--seeds=1..2", "--jobs=1", codes=[0, 1, 4]).stdout.splitlines()
                shared = [run for run in map(json.loads, lines) if run["seed"] == 2 and "fingerprint" in run]
                alone = json.loads(self.orrery(*command, "--seed=2", codes=[0, 1, 4]).stdout)["runs"]
                for run in shared + alone:
                    run["story"] = [line for line in run["story"] if line.get("warning")]
                self.assertEqual(shared, alone)

    @suite.slow
    @suite.swept
    def test_a_run_prints_the_same_as_one_that_measures_everything_for_its_run_file(self):
        for name in ["sharding/two-balancers", *SAMPLE]:
            for options in ([], ["--quiet"]):
                with self.subTest(name, options=options):
                    command = ["run", name, "--until=5s", *options]
                    traced = self.orrery(*command, "--trace=r.orrery", codes=[0, 1, 4]).stdout
                    self.assertEqual(self.orrery(*command, codes=[0, 1, 4]).stdout, traced.partition("Run file  ")[0])


class Sizes(ProgramTest):
    @suite.long
    def test_the_gossip_of_300_nodes_fits_in_200_mb(self):
        child = subprocess.Popen([self.program, "run", self.folder / self.write("s.yaml", STORE), "--quiet"],
                                 stdout=subprocess.DEVNULL)
        _, child.returncode, usage = os.wait4(child.pid, 0)
        self.assertEqual(child.returncode, 0)
        self.assertLess(usage.ru_maxrss, 200_000)

    def test_a_quadratic_protocol_has_a_limit(self):
        self.write("s.yaml", STORE.replace("300", "1001"))
        self.assertRegex(self.orrery("validate", "s.yaml", codes=[2]).stderr, r"s\.yaml:6:.*the limit is 1000")


if __name__ == "__main__":
    suite.main()
