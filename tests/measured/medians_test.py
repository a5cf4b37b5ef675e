"""Checks what compare.py reports about medians."""
import math
import random
import unittest

import suite
from compare import CASES, median_interval, medians_verdict, percentiles, quantile, read_rows


def figure(predicted: float, measured: float, interval: list[float]) -> dict:
    return {"column": "outage_ms", "predicted": [predicted] * 3, "measured": [measured] * 3, "interval": interval}


class Medians(unittest.TestCase):
    @suite.slow
    def test_the_interval_agrees_with_resampling(self) -> None:
        draws = random.Random(1)
        for case, column in [("etcd-kill-3-nodes-1000ms", "outage_ms"), ("patroni-kill-ttl-30s", "outage_ms"),
                             ("haproxy-storm-4-per-s", "recovery_ms")]:
            values = [float(row[column]) for row in read_rows(CASES / case / "measured.csv")]
            medians = [quantile(draws.choices(values, k=len(values)), 0.5) for _ in range(10_000)]
            for bound, level in zip(median_interval(values), (0.025, 0.975)):
                self.assertGreaterEqual(bound, quantile(medians, level - 0.005), case)
                self.assertLessEqual(bound, quantile(medians, level + 0.005), case)

    @suite.long
    def test_the_median_of_whole_seconds_is_that_of_the_times_before_rounding(self) -> None:
        draws = random.Random(2)
        for mean in (3300, 7450, 7550, 35_200):
            times = [draws.gauss(mean, 3000) for _ in range(50_000)]
            rounded = [round(time, -3) for time in times]
            self.assertAlmostEqual(percentiles(rounded)[1], quantile(times, 0.5), delta=50)
            self.assertEqual(percentiles(times)[1], quantile(times, 0.5))

    def test_a_median_within_sampling_error_still_counts_as_a_miss(self) -> None:
        figures = [figure(20, 50, [40, 60]), figure(1050, 1000, [990, 1010]), figure(1200, 1000, [900, 1200]),
                   figure(800, 1000, [900, 1200]), figure(math.inf, math.inf, [9000, math.inf])]
        self.assertEqual(medians_verdict(figures), "2 of 4 medians above half a second are within 10%. "
                         "Of the others, the measured median's 95% interval contains 1.")


if __name__ == "__main__":
    suite.main()
