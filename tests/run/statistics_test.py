"""Statistics, distributions and message sizes against raw samples and queueing theory.

ORRERY_STATISTICS_SEED=N draws other parameters.
"""
import json
import math
import os
import random
import statistics
import unittest
from collections.abc import Iterable
from fractions import Fraction
from typing import Any

import suite
from harness import ProgramTest

SEED = int(os.environ.get("ORRERY_STATISTICS_SEED", 1))
SERVICE = """orrery: 1
title: One service
run_for: 20s
network: { preset: lan, latency: 0ns }
system:
  user: { kind: client, arrivals: poisson rate=100/s, calls: { api: { timeout: 1h } } }
  api: { kind: service, workers: 100, service_time: exponential mean=10ms }
"""
TOPIC = """orrery: 1
title: One topic
run_for: 10s
system:
  user: { kind: publisher, publishes_to: topic, arrivals: poisson rate=200/s, linger: 100ms, batch_size: 4kB }
  topic: { kind: broker, partitions: 1 }
"""


def nearest_rank(samples: list[float], percent: str) -> float:
    return sorted(samples)[math.ceil(Fraction(percent) * len(samples) / 100) - 1]


def options(name: str, values: Iterable[str]) -> list[str]:
    return [word for value in values for word in (name, value)]


class Runs(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        self.random = random.Random(SEED)
        self.write("s.yaml", SERVICE)

    def measured(self, measures: list[str], *arguments: str) -> list[float]:
        result = self.json("run", "s.yaml", "--seed", SEED, *options("--measure", measures), *arguments)
        return [measure["value"] for measure in result["runs"][0]["measures"]]

    def record(self, *changes: str) -> None:
        self.orrery("run", "s.yaml", "-q", "--trace", "r.orrery", *options("--set", changes))

    def column(self, query: str) -> list[Any]:
        return [row[0] for row in self.sql("r.orrery", query)]


class Statistics(Runs):
    def test_p95_of_an_exponential_time_is_its_mean_times_ln_20(self) -> None:
        self.write("s.yaml", SERVICE + "expect: [{ metric: latency, stat: p95, at_least: 28ms, at_most: 32ms }]\n"
                   "result: It varies by {stddev latency of user}.\n")
        self.orrery("run", "s.yaml", "--set", "run_for=200s")
        self.assertRegex(self.orrery("run", "s.yaml", codes=(0, 1)).stdout, r"It varies by (9|10)[.\d]* ms")

    def test_figures_equal_those_of_the_raw_samples(self) -> None:
        for seconds, tolerance in ((8, 0.0), (40, 0.01)):
            percents = [f"{self.random.uniform(1, 99):.{digits}f}" for digits in range(4)] + ["99.99"]
            time = f"{self.random.choice(['weibull', 'gamma'])} mean=9ms shape={self.random.uniform(0.5, 5)}"
            deviation, *percentiles = self.measured(
                ["stddev latency of user"] + [f"p{percent} latency of user" for percent in percents],
                "--set", f"run_for={seconds}s", "--set", f"system.api.service_time={time}", "--trace", "r.orrery")
            samples = self.column("SELECT took FROM operations WHERE outcome = 'ok'")
            self.assertAlmostEqual(deviation / statistics.stdev(samples), 1, places=9)
            for percent, figure in zip(percents, percentiles):
                self.assertAlmostEqual(figure / nearest_rank(samples, percent), 1, delta=tolerance)

    def test_a_hang_cannot_pass_a_bound(self) -> None:
        for statistic, bound, code in (("stddev", "20ms", 1), ("stddev", "1h", 4), ("p95", "1s", 1), ("p25", "1s", 0)):
            self.write("s.yaml", SERVICE + "faults: [{ at: 15s, pause: api-1 }]\naccept: [failed requests]\n"
                       f"expect: [{{ metric: latency, stat: {statistic}, of: user, at_most: {bound} }}]\n")
            self.orrery("run", "s.yaml", codes=(code,))

    @suite.slow
    def test_published_values_take_any_statistic_of_the_runs(self) -> None:
        runs = [self.json("run", "s.yaml", "--seed", seed, "--measure", "p95 latency")["runs"][0]
                for seed in range(1, 7)]
        figures = [run["measures"][0]["value"] for run in runs]
        for error, code in ((0, 0), (100, 1)):
            published = [{"stat": name, "is": f"{value + error}ns", "within": "2ns"}
                         for name, value in (("stddev", statistics.stdev(figures)),
                                             ("p30", nearest_rank(figures, "30")))]
            self.write("e.yaml", json.dumps({
                "experiment": 1, "scenario": "s.yaml", "seeds": "1..6", "measures": ["p95 latency"], "source": "Runs",
                "target": [{"metric": "latency", "stat": "p97.5", "at_most": "1s"}], "published": published}))
            self.orrery("batch", "e.yaml", "--jobs", 1, "--out", f"out{code}", codes=(code,))

    @suite.slow
    def test_one_worker_follows_pollaczek_khinchine(self) -> None:
        shape, load = self.random.uniform(0.7, 4), self.random.uniform(0.3, 0.6)
        second_moments = {"gamma": 1 + 1 / shape, "weibull": math.gamma(1 + 2 / shape) / math.gamma(1 + 1 / shape) ** 2}
        for family, moment in second_moments.items():
            mean, = self.measured(["mean latency of user"], *options("--set", [
                "run_for=1000s", "system.api.workers=1", f"system.api.service_time={family} mean=1s shape={shape}",
                f"system.api.service_time.mean={load / 100}s"]))
            ratio = mean / (load * 1e7 * (1 + load * moment / (2 * (1 - load))))
            with suite.aim("ORRERY_STATISTICS_SEED", f"the mean with {family} is {ratio:.3f} of the formula's"):
                self.assertAlmostEqual(ratio, 1, delta=0.04)


class Sizes(Runs):
    def sizes(self, sender: str) -> list[int]:
        return self.column(f"""SELECT bytes FROM messages WHERE "from" = '{sender}-1' ORDER BY sent""")

    def test_requests_and_responses_follow_their_distributions(self) -> None:
        self.record("system.user.request_size=uniform 1B..4B", "system.api.answer_size=gamma mean=1kB shape=4",
                    "system.api.answer_size.mean=2kB")
        requests = self.sizes("user")
        for size in range(1, 5):
            self.assertAlmostEqual(requests.count(size) / len(requests), 0.25, delta=0.04)
        self.assertAlmostEqual(statistics.mean(self.sizes("api")), 2000, delta=90)
        self.assertAlmostEqual(statistics.stdev(self.sizes("api")), 1000, delta=90)

    def test_a_draw_shifts_no_other_stream(self) -> None:
        for text, settings in ((SERVICE, ["user.request_size", "api.answer_size"]), (TOPIC, ["user.message_size"])):
            self.write("s.yaml", text)
            drawn = options("--set", [f"system.{setting}=normal mean=128B deviation=0B" for setting in settings])
            self.assertEqual(self.json("run", "s.yaml", *drawn)["runs"][0]["fingerprint"],
                             self.json("run", "s.yaml")["runs"][0]["fingerprint"])

    def test_sizes_come_from_tables_and_mixtures(self) -> None:
        self.write("t.csv", "took,size [KiB]\n5,1\n7,2.5\n")
        self.record("system.user.request_size=empirical file=t.csv", "system.api.answer_size={ mixture: ["
                    "{ weight: 50%, of: 0B }, { weight: 50%, of: empirical file=t.csv column=took unit=kB }] }")
        self.assertEqual(set(self.sizes("user")), {1024, 2560})
        self.assertEqual(set(self.sizes("api")), {1, 5000, 7000})

    def test_a_producer_fills_its_batches_by_bytes(self) -> None:
        self.write("s.yaml", TOPIC)
        self.record("system.user.message_size=uniform 200B..1800B")
        batches = [size - 128 for size in self.sizes("user") if size > 128]
        self.assertTrue(3900 < max(batches) <= 4000)
        self.assertAlmostEqual(sum(batches) / len(self.column("SELECT 1 FROM operations")), 1000, delta=50)

    def test_bad_sizes_are_refused(self) -> None:
        self.write("t.csv", "size,count,time_ms\n5,1,2\n-7,2,2\n")
        for value, cause in (("exponential mean=5ms", "expected a size"), ("0B", "at least 1B"),
                             ("pareto scale=1kB shape=1", "the mean must be at most 1GiB"),
                             ("1kB..2kB", "uniform 1kB..2kB"), ("uniform 2kB..1kB", "exceeds"),
                             ("gamma shape=2", "exactly one of"), ("weibull mean=1kB shape=0", "at least 0.01"),
                             ("empirical file=t.csv", "add column="), ("empirical file=t.csv column=size", "t.csv:3"),
                             ("empirical file=t.csv column=time_ms", "a unit of size")):
            done = self.orrery("run", "s.yaml", "--set", f"system.user.request_size={value}", codes=(2,))
            self.assertIn(cause, done.stderr)


if __name__ == "__main__":
    unittest.main()
