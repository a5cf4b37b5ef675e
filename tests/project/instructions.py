"""Short runs, recordings, scenes, a search and the start execute no more instructions than in the last release.

Unlike a time, that depends on no machine. The counts in instructions.json are for release builds by one compiler each.
ORRERY_UPDATE_GOLDENS=1 lowers them and adds missing ones, but never raises one. Valgrind takes ten seconds to start a
run, so CI takes one case of each test.
"""
import json
import os
import re
import shutil
import sys
import unittest
from pathlib import Path

import suite
from harness import ProgramTest

STORED = Path(__file__).with_suffix(".json")
BUILD = os.environ["ORRERY_BUILD_KIND"]
RUNS = ["experiments/m-m-1 --quiet",
        "composed/shop --variant sale --until 15s",
        "circuit-breaker/cascade --variant with-breaker --until 5s",
        "circuit-breaker/cascade --variant without-breaker --until 15s",
        "leader-election/leader-crash --json --set run_for=20s",
        "circuit-breaker/cascade --variant with-breaker --until 5s --quiet --trace=r.orrery",
        "circuit-breaker/cascade --variant with-breaker --until 5s --quiet --trace=r.orrery --packed"]
# The same work differs by so much between two builds of a library.
TOLERANCE = 1.03
# What the work since the last release may cost, as a factor of the stored count. A release empties this table.
ACCEPTED_RISES = {
    # Nodes report their spans, and the findings check each kind's promises.
    "experiments/m-m-1 --quiet": 1.02,
    "circuit-breaker/cascade --variant with-breaker --until 5s": 1.06,
    "circuit-breaker/cascade --variant without-breaker --until 15s": 1.04,
    "leader-election/leader-crash --json --set run_for=20s": 1.03,
    # In addition, its read model and its relay run on the loop of all consumers.
    "composed/shop --variant sale --until 15s": 1.08,
    # A run file holds the call log.
    "circuit-breaker/cascade --variant with-breaker --until 5s --quiet --trace=r.orrery": 1.2,
    "circuit-breaker/cascade --variant with-breaker --until 5s --quiet --trace=r.orrery --packed": 1.1,
    # The one client also records the first attempt of each request.
    "scene of leader-election/leader-crash": 1.06,
    "scene of leader-election/leader-crash --packed": 1.06,
    # The search tries the settings on the harm's path, and each remedy meets the family of the fault.
    "explain": 3.1,
}
PAUSED = """orrery: 1
title: A shop waits for its reviews
run_for: 10s
system:
  user: { kind: client, arrivals: constant rate=50/s, calls: { shop: { timeout: 1s } } }
  shop: { kind: service, workers: 4, calls: { reviews: { timeout: 1s } } }
  reviews: { kind: service, count: 2 }
faults: [{ during: 2s..6s, pause: reviews }]
"""
GUARDED = """orrery: 1
title: A migration that waits for a guard
run_for: 20s
system:
  user: { kind: client, arrivals: constant rate=200/s, mix: { get: 50%, put: 50% }, calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  old: { kind: service, workers: 64, data: key-value }
  new: { kind: service, workers: 64, data: key-value }
  news: { kind: topic }
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=500/s }
  mailer: { kind: subscriber, subscribes_to: news, service_time: 1ms }
  migration:
    kind: migration
    interval: 100ms
    guards:
      on_breach: wait
      metrics: p99 latency of user <= 1ns, max staleness of user < 1s, double_effects of old < 1, trips of user < 1,
        lost_messages of mailer < 1
"""


def ci_sample(cases: list, index: int = 0) -> list:
    return [cases[index]] if suite.IS_CI_SAMPLE and "ORRERY_UPDATE_GOLDENS" not in os.environ else cases


class Instructions(ProgramTest):
    def counts(self, arguments, command):
        """Of each process. That of a child includes what its parent did before the fork."""
        done = self.orrery("--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=%p.out",
                           "--trace-children=yes", "--demangle=no",
                           self.program, command, *arguments, program="valgrind", codes=[0, 1, 4])
        return [int(count.replace(",", "")) for count in re.findall(r"I +refs: +([\d,]+)", done.stderr)]

    def count(self, arguments, command="run"):
        """Of the process that runs the scenario."""
        return max(self.counts(arguments, command))

    def check(self, name, count):
        stored = json.loads(STORED.read_text())
        if "ORRERY_UPDATE_GOLDENS" in os.environ:
            counts = stored.setdefault(BUILD, {})
            counts[name] = min(round(count, -5), counts.get(name, 2 * count))
            STORED.write_text(json.dumps(stored, indent=2) + "\n")
        ratio = count / stored[BUILD][name]
        self.assertLess(ratio, TOLERANCE * ACCEPTED_RISES.get(name, 1), f"{name}: {count:,} instructions")
        self.assertGreater(ratio, 0.9, f"{name}: store the gain with ORRERY_UPDATE_GOLDENS=1, so that it stays")

    def test_start(self):
        self.check("--version", self.count([], "--version"))

    def test_scene(self):
        for run in ci_sample(["leader-election/leader-crash", "leader-election/leader-crash --packed"]):
            with self.subTest(run):
                self.orrery("run", *run.split(), "--until=4s", "--trace=r.orrery", codes=[0, 1, 4])
                self.check(f"scene of {run}", self.count(["r.orrery", "--to=svg"], "export"))

    def test_no_run_does_more_work_than_stored(self):
        for run in ci_sample(RUNS, index=1):
            with self.subTest(run):
                # Loading the libraries and the scenario is left out.
                arguments = run.split()
                count = self.count(arguments) - self.count([*re.sub(r"--until \S+", "", run).split(), "--until=1ns"])
                self.check(run, count)

    def test_explain(self):
        if not suite.IS_CI_SAMPLE or "ORRERY_UPDATE_GOLDENS" in os.environ:
            self.check("explain", sum(self.counts([self.write("s.yaml", PAUSED), "--jobs=1"], "explain")))

    def test_guards_cost_the_same_in_each_second(self):
        self.write("s.yaml", GUARDED)
        start, short, long = (self.count(["s.yaml", "--quiet", f"--until={end}"]) for end in ("1ns", "5s", "20s"))
        self.assertLess((long - start) / (short - start), 5)

    def test_each_node_of_a_group_costs_the_same(self):
        for scenario, variant, group in ci_sample([("cqrs/primary-failover", "synchronous", "orders"),
                                                   ("cqrs/hole-in-the-numbers", "waits", "stock")]):
            with self.subTest(scenario):
                few, more, many = (self.count([scenario, f"--variant={variant}", "--quiet", "--until=1s",
                                               f"--set=system.{group}.count={count}"]) for count in (100, 200, 600))
                self.assertLess((many - more) / 400, 1.25 * (more - few) / 100)


if __name__ == "__main__":
    is_known = BUILD in json.loads(STORED.read_text()) or "ORRERY_UPDATE_GOLDENS" in os.environ
    if not is_known or not (shutil.which("valgrind") or os.environ.get("ORRERY_CI")):
        print(f"Skipped: it needs valgrind and stored counts for {BUILD}.")
        sys.exit(77)
    unittest.main()
