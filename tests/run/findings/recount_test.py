"""The findings of random systems agree with their run files. ORRERY_SYSTEMS=FIRST..LAST chooses the seeds."""
import copy
import json
import os
import sys
from collections import Counter
from pathlib import Path

import random_systems
import suite
from harness import ProgramTest
from recount import recount

sys.path.append(str(Path(__file__).parents[2] / "run/outcome"))
from mixed_systems import mixed_system  # noqa: E402

FIRST, LAST = map(int, os.environ.get("ORRERY_SYSTEMS", "1..100").split(".."))
SEEDS = suite.sample(range(FIRST, LAST + 1), 10)

PLANTED = """orrery: 1
title: A crash behind a breaker, and a slowdown
run_for: 12s
system:
  user: { kind: client, arrivals: constant rate=50/s, calls: { api: { timeout: 2s } } }
  api: { kind: service, workers: 64,
         calls: { db: { timeout: 200ms, breaker: { window: { calls: 20 }, wait_open: 2s } } } }
  db: { kind: service }
  guest: { kind: client, arrivals: constant rate=50/s, calls: { shop: { timeout: 300ms } } }
  shop: { kind: service, workers: 1, service_time: 10ms }
faults:
  - { id: dies, at: 5s, crash: db, for: 1s }
"""
SLOWDOWN = ("--set", "faults.dies={ at: 5s, slow: shop, factor: 4, for: 2s }")
DELAY = ("--set", "faults.dies={ at: 5s, delay: guest <-> shop, by: 400ms, for: 2s }")


class RecountTest(ProgramTest):
    def record(self, scenario, *options):
        self.file = str(self.folder / "run.orrery")
        Path(self.file).unlink(missing_ok=True)
        result = self.json("run", self.write("system.yaml", scenario), "--trace", self.file, *options)
        return result["runs"][0]["findings"]

    def check_systems(self, draw):
        checks = Counter()
        for seed in SEEDS:
            with self.subTest(seed=seed):
                findings = self.record(json.dumps(draw(seed)))
                result = recount(self.file, findings)
                checks += result.checks
                self.assertEqual(result.mismatches, [])
        print(self.id(), dict(checks))
        self.assertGreater(checks["reason"], 0)

    @suite.slow
    @suite.swept
    def test_systems_of_services(self):
        self.check_systems(lambda seed: (random_systems.with_errors if seed % 3 == 0 else dict)(
            random_systems.faulty_system(seed)))

    @suite.slow
    @suite.swept
    def test_systems_of_all_kinds(self):
        self.check_systems(lambda seed: mixed_system(seed).scenario)

    def assert_caught(self, topic, findings, plant):
        changed = copy.deepcopy(findings)
        plant(changed[0])
        self.assertNotEqual(changed, findings)
        self.assertIn(topic, {one.partition(":")[0] for one in recount(self.file, changed).mismatches})

    @suite.slow
    def test_planted_errors_in_a_finding_are_caught(self):
        def rewrite(old, new):
            return lambda one: one.update(mechanism=[text.replace(old, new) for text in one["mechanism"]])

        def blame_the_dead_node(finding):
            next(one for one in finding["reasons"] if one["clue"] == "called-down")["count"] = finding["amount"]

        findings = self.record(PLANTED)
        self.assertEqual(recount(self.file, findings).mismatches, [])
        self.assert_caught("reason", findings, blame_the_dead_node)
        self.assert_caught("count", findings, lambda one: one.update(amount=one["amount"] - 1))
        self.assert_caught("time", findings, lambda one: one["episodes"][0].update(last_ns=11 * 10**9))
        self.assert_caught("time", findings, rewrite("back at 6 s", "back at 6.1 s"))
        self.assert_caught("longest wait", findings, lambda one: one.update(longest_ns=one["longest_ns"] - 1))
        findings = self.record(PLANTED, *SLOWDOWN)
        peak = int(findings[0]["mechanism"][0].split()[2])
        for wrong in (peak - 1, peak + 1):
            self.assert_caught("peak", findings, rewrite(f"up to {peak} ", f"up to {wrong} "))
        self.assert_caught("timeout", self.record(PLANTED, *DELAY), rewrite("300 ms", "310 ms"))

    @suite.slow
    def test_planted_errors_in_the_log_are_caught(self):
        for damage in ("DELETE FROM spans WHERE id = (SELECT min(id) FROM spans WHERE role = 2)",
                       "UPDATE spans SET attempt = 2 WHERE id = (SELECT min(id) FROM spans WHERE role = 1)",
                       "UPDATE spans SET request = 9 WHERE id = (SELECT min(id) FROM spans WHERE role = 2)"):
            self.record(PLANTED, "--until", "1s")
            self.assertEqual(recount(self.file).mismatches, [])
            self.sql(self.file, damage)
            self.assertRegex(str(recount(self.file).mismatches), "log: ")


if __name__ == "__main__":
    suite.main()
