"""Requests that are never answered count in expectations and in the targets of batches."""
import json
import math
import os
import random

import suite
from harness import ProgramTest

FIRST, LAST = map(int, os.environ.get("ORRERY_SEEDS", "1..30").split(".."))
HUNG = """orrery: 1
title: A backend hangs
run_for: 20s
system:
  user: { kind: client, arrivals: poisson rate=20/s, calls: { api: { timeout: 24h } } }
  other: { kind: client, arrivals: poisson rate=20/s, calls: { healthy: { timeout: 24h } } }
  healthy: { kind: service }
  api: { kind: service, workers: 4, calls: { backend: { timeout: 24h } } }
  backend: { kind: service, count: 2 }
faults:
  - { id: hang, at: 5s, pause: backend-1 }
  - { id: leave, at: 15s, stop: user, enabled: false }
"""
SUCCESS = "{ metric: success_rate, of: user, at_least: 99.9% }"
LATENCY = "{ metric: latency, stat: p99, of: user, at_most: 100ms }"


class UnansweredTest(ProgramTest):
    def verdicts(self, bounds, *settings):
        options = [word for setting in settings for word in ("--set", setting)]
        file = self.write("hung.yaml", f"{HUNG}expect: [{', '.join(bounds)}]\n")
        return [one["verdict"] for one in self.json("run", file, *options)["runs"][0]["expectations"]]

    def test_a_hang_affects_only_the_bounds_that_depend_on_it(self):
        bounds = {SUCCESS: "undecided", LATENCY: "failed",
                  "{ metric: success_rate, of: user, at_least: 5% }": "held",
                  "{ metric: success_rate, of: user, during: 0s..5s, is: 100% }": "held",
                  "{ metric: success_rate, of: user, during: 2s..10s, is: 100% }": "undecided",
                  "{ metric: success_rate, of: other, is: 100% }": "held",
                  "{ metric: fallback_rate, of: user, at_most: 1% }": "undecided",
                  "{ metric: latency, stat: p50, of: user, during: 10s..15s, at_most: 1s }": "failed",
                  "{ metric: latency, stat: mean, of: user, at_most: 1h }": "undecided",
                  "{ metric: latency, stat: min, of: user, at_most: 1s }": "held",
                  "{ metric: server_latency, stat: p99, of: api, at_most: 1s }": "undecided",
                  "{ metric: server_latency, stat: max, of: healthy, at_most: 1s }": "held",
                  "{ metric: goodput, of: user, at_least: 15/s }": "failed"}
        self.assertEqual(dict(zip(bounds, self.verdicts(bounds))), bounds)
        self.assertEqual(set(self.verdicts(bounds, "faults.hang.enabled=false")), {"held"})

    def test_requests_that_are_timing_out_can_lower_a_success_rate_but_not_raise_it(self):
        bounds = ["{ metric: success_rate, of: user, during: 5800ms..20s, is: 0% }",
                  "{ metric: success_rate, of: user, at_least: 60% }"]
        self.assertEqual(self.verdicts(bounds, "system.user.calls.api.timeout=14s"), ["held", "undecided"])

    def test_a_hang_is_no_recovery(self):
        self.assertEqual(self.verdicts(["{ metric: time_to_recover, of: user, at_most: 2s }"]), ["undecided"])

    def test_stopping_the_client_hides_nothing(self):
        self.assertNotIn("held", self.verdicts([SUCCESS, LATENCY], "faults.leave.enabled=true"))

    def test_an_overload_without_a_fault_counts(self):
        self.assertEqual(self.verdicts([SUCCESS], "faults.hang.enabled=false", "system.user.arrivals.rate=600/s"),
                         ["undecided"])

    def test_an_undecided_bound_says_why(self):
        text = self.orrery("run", self.write("hung.yaml", f"{HUNG}expect: [{SUCCESS}]\n"), codes=(4,)).stdout
        self.assertRegex(" ".join(text.split()), r"100.00%, but 2\d.\d+% to 100.00% with the \d+ unanswered requests")

    def test_a_comparison_of_variants_counts_them(self):
        variants = "variants: [{ id: hung }, { id: sound, set: { faults.hang.enabled: false } }]\n"
        for bound, code in (("success_rate, at_least: 0.9", 4), ("latency, stat: p50, at_most: 2", 1)):
            expect = f"expect: [{{ metric: {bound} times sound, of: user, variant: hung }}]\n"
            done = self.orrery("run", self.write("both.yaml", HUNG + variants + expect), codes=(code,))
            self.assertIn("unanswered", done.stdout)

    def test_a_batch_target_counts_them_also_in_stored_runs(self):
        command = ("batch", self.write("hung.yaml", HUNG), "--seeds", "1..3", "--out", "batch",
                   "--vary", "faults.hang.enabled=false,true", "--target", SUCCESS, "--target", LATENCY)
        self.assertIn("Unanswered requests leave the bound", " ".join(self.orrery(*command).stdout.split()))
        answer = self.json_lines(*command)[-1]["answer"]
        self.assertEqual([(row["met"], row["undecided"]) for row in answer["conditions"]],
                         [(True, False), (True, False), (False, True), (False, False)])

    @suite.slow
    @suite.sampled
    def test_random_systems_agree_with_the_run_file(self):
        for seed in suite.sample(range(FIRST, LAST + 1), 6):
            draw = random.Random(seed)
            unit = draw.choice([1, 10, 300])  # milliseconds
            time = draw.choice([f"{unit}ms", f"exponential mean={unit}ms", f"lognormal median={unit}ms sigma=1"])
            hang = [{"at": f"{draw.randint(50, 800) * unit}ms", "pause": "api-1"}] * draw.randint(0, 1)
            limit, share = draw.choice([3, 10, 100]) * unit, draw.choice([50, 90, 100])
            scenario = {"orrery": 1, "title": "Random", "run_for": f"{unit}s", "faults": hang, "system": {
                "user": {"kind": "client", "arrivals": f"poisson rate={900 / unit}/s",
                         "calls": {"api": {"timeout": "24h"}}},
                "api": {"kind": "service", "count": draw.randint(1, 3), "workers": 2, "service_time": time}},
                "expect": [{"metric": "latency", "stat": "p90", "at_most": f"{limit}ms"},
                           {"metric": "success_rate", "at_least": f"{share}%"}]}
            with self.subTest(seed=seed):
                file = self.write("random.yaml", json.dumps(scenario))
                result = self.json("run", file, "--seed", seed, "--trace", f"{seed}.orrery")["runs"][0]
                latency, success = (one["verdict"] for one in result["expectations"])
                rows = self.sql(f"{seed}.orrery", "SELECT outcome, began, took FROM operations")
                took = [time for outcome, _, time in rows if outcome == "ok"]
                ages = [unit * 10**9 - began for outcome, began, _ in rows if outcome == "open" and hang]
                p90 = max(sorted(times)[math.ceil(len(times) * 9 / 10) - 1] for times in (took, took + ages))
                self.assertEqual(latency == "failed", p90 > limit * 10**6)
                if 100 * len(took) >= share * (len(took) + len(ages)):
                    self.assertEqual(success, "held")
                if 100 * len(took) < share * (len(took) + sum(age > unit * 10**8 for age in ages)):
                    self.assertEqual(success, "undecided")


if __name__ == "__main__":
    suite.main()
