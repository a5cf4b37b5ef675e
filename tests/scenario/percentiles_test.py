"""Runs with random `percentiles` agree with the same distribution as a mixture of uniform pieces."""
import math
import random
import unittest

import suite
from harness import ProgramTest

SYSTEM = """orrery: 1
title: Percentiles
run_for: 5s
system:
  user: { kind: client, arrivals: constant rate=1000/s, calls: { api: { timeout: 1s } } }
  api: { kind: service, workers: 1000, service_time: percentiles p50=2ms p90=5ms }
"""


class Percentiles(ProgramTest):
    seeds = range(3)

    def setUp(self) -> None:
        super().setUp()
        self.write("s.yaml", SYSTEM)

    def latencies(self, service_time: str) -> list[float]:
        """In milliseconds and in order."""
        self.orrery("run", "s.yaml", "--set", f"system.api.service_time={service_time}", "--trace", "s.orrery")
        query = "SELECT took / 1e6 FROM operations WHERE began < 4.5e9 ORDER BY 1"
        return [row[0] for row in self.sql("s.orrery", query)]

    @suite.slow
    def test_the_samples_pass_a_kolmogorov_smirnov_test(self) -> None:
        transit = self.latencies("0ms")[0]
        for seed in self.seeds:
            draw = random.Random(seed)
            ranks = [0, *sorted(draw.sample(range(1, 1000), draw.randint(0, 6))), 1000]
            points = list(zip(ranks, sorted(draw.sample(range(0, 400, 5), len(ranks)))))
            text = " ".join(f"p{rank / 10}={value}ms" for rank, value in draw.sample(points, len(points)))
            samples = self.latencies(f"percentiles {text}")
            expected = [sum((end - begin) / 1000 * min(1, max(0, (sample - transit - low) / (high - low)))
                            for (begin, low), (end, high) in zip(points, points[1:])) for sample in samples]
            distance = max(abs(share - (i + 0.5) / len(samples)) for i, share in enumerate(expected))
            self.assertLess(distance, 1.95 / math.sqrt(len(samples)), text)  # significance 0.001

    def test_an_override_changes_or_adds_one_point(self) -> None:
        def fingerprint(*changes: str) -> str:
            options = [f"--set=system.api.service_time{change}" for change in changes]
            return str(self.json("run", "s.yaml", *options)["runs"][0]["fingerprint"])

        self.assertEqual(fingerprint(".p50=3ms", ".p99.9=9ms", ".min=1ms"),
                         fingerprint("=percentiles min=1ms p50=3ms p90=5ms p99.9=9ms"))


if __name__ == "__main__":
    unittest.main()
