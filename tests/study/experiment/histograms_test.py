"""The histograms of a batch, against the samples of the same runs and against queueing theory."""
import math
import os
import re
import unittest

import suite
from batch_harness import QUEUE, TESTS, BatchTest

DATABASE = "r/results.sqlite"
LATENCY = "--histogram=latency of user as delay"
WORKERS = "--vary=system.server.workers=1,4"


class Histograms(BatchTest):
    @suite.slow
    def test_buckets_and_percentiles_agree_with_the_samples_of_one_operation_after_the_warm_up(self) -> None:
        self.write("q.yaml", QUEUE.replace("rate=10/s", "rate=2000/s, mix: { get: 70%, put: 30% }"))
        self.batch("--histogram=latency of get of user", "--set=warm_up=200ms",
                   "--measure=operations of user per attempts of user",
                   "--set=system.server.service_time=exponential mean=1ms")
        pooled = []
        for seed in (1, 2):
            self.orrery("rerun", "r", "--seed", seed, "--trace=run.orrery", "-q")
            exact = [took for took, in self.sql("run.orrery", """
                SELECT took FROM operations JOIN names ON names.id = operations.name
                WHERE names.text = 'get' AND outcome = 'ok' AND began >= 200e6 ORDER BY took""")]
            buckets = self.sql(DATABASE, f"SELECT low, high, count FROM histograms WHERE seed = {seed} ORDER BY low")
            bounds = [(low, high) for low, high, count in buckets for _ in range(count)]
            self.assertGreater(len(exact), 1000)
            for sample, (low, high) in zip(exact, bounds, strict=True):
                self.assertTrue(low <= sample <= high)
                self.assertAlmostEqual((low + high) / 2, sample, delta=0.008 * sample)
            pooled = sorted(pooled + exact)
        text = self.read("r/histogram-1-level-1.hgrm").decode()
        rows = [line.split() for line in text.splitlines()[2:-3]]
        self.assertEqual([float(row[1]) for row in rows[:7] + rows[-1:]], [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.55, 1])
        for value, percentile, count, *_ in rows:
            bound = round(float(value) * 1e6)
            sample = pooled[max(0, math.ceil(float(percentile) * len(pooled) - 1e-6) - 1)]
            self.assertTrue(sample <= bound <= 1.016 * sample)
            self.assertEqual(int(count), sum(one <= bound for one in pooled))

    def test_the_response_time_of_an_m_m_1_queue_is_exponential(self) -> None:
        self.batch(LATENCY, "--vary=system.user.arrivals.rate=0.2/s,0.5/s", what="experiments/m-m-1", seeds="1..5")
        rows = self.csv("r/histograms.csv")
        self.assertGreater(len(rows), 1000)
        for row in rows:
            spare = 1 - float(row["level"].removesuffix("/s"))
            self.assertAlmostEqual(float(row["cumulative"]), 1 - math.exp(-spare * int(row["high"]) / 1e9), delta=0.015)
        # The first curve of the tail crosses 1% at the formula's p99.
        chart = self.read("r/figure-6.svg").decode()
        ticks = {text: (float(x), float(y)) for x, y, text in re.findall(r'<text x="(.*?)" y="(.*?)".*>(.*)<', chart)}
        curve = re.findall(r"([\d.]+),([\d.]+)", chart[chart.index('class="series"'):])
        crossing = next(float(x) for x, y in curve if float(y) >= ticks["1%"][1] - 4)
        seconds = 10 ** ((crossing - ticks["1"][0]) / (ticks["10"][0] - ticks["1"][0]))
        self.assertAlmostEqual(seconds, math.log(100) / 0.8, delta=0.3)

    @suite.slow
    def test_every_way_to_divide_the_runs_gives_the_same_files(self) -> None:
        self.batch(LATENCY, WORKERS)
        self.batch("--measure=mean latency of user", "--measure=p99 latency of user", WORKERS, out="resumed")
        for number in (1, 2):
            self.batch(LATENCY, WORKERS, f"--part={number}/2", out=f"part{number}")
        merged = self.batch(LATENCY, WORKERS, "--merge=resumed", "--merge=part1", "--merge=part2", out="merged")
        self.assertRegex(merged.stderr, "(?s)4 without.*no run is missing")
        for seeds in ("2..2", "1..2"):
            self.batch(LATENCY, WORKERS, seeds=seeds, out="resumed")
        (self.folder / "fake").mkdir()
        self.environment.update(PATH=f"{TESTS}/study/slurm/fake:{os.environ['PATH']}",
                                FAKE_SLURM=str(self.folder / "fake"))
        for options in (("--out=parallel",), ("--out=slurm", "--launcher=slurm")):
            self.orrery("batch", "q.yaml", LATENCY, WORKERS, "--seeds=1..2", "--jobs=3", *options)
        for folder in ("merged", "resumed", "parallel", "slurm"):
            for file in ("results.sqlite", "histograms.csv", "histogram-1-level-2.hgrm"):
                self.assertTrue(self.read(f"{folder}/{file}") == self.read(f"r/{file}"), f"{folder}/{file}")
        self.batch()
        self.assertFalse([name for name in self.names("r") if name.startswith("histogram")])

    def test_a_run_without_samples_has_an_empty_histogram(self) -> None:
        self.write("e.yaml", "{ experiment: 1, title: E, scenario: q.yaml, judged: false, histograms: [latency] }")
        self.batch("--vary=system.user.calls.server.timeout=1ms,1s", what="e.yaml")
        self.assertEqual(self.sql(DATABASE, "SELECT count(*) FROM histogram_runs"), [(4,)])
        self.assertEqual({row["level"] for row in self.csv("r/histograms.csv")}, {"1s"})

    def test_the_database_of_each_release_keeps_its_rows_and_takes_histograms(self) -> None:
        for release in ("v1", "v2", "574100d4"):
            file = self.unpack(f"results.{release}.sqlite", f"{release}/results.sqlite")
            before = {(*row, row[2]) for row in self.sql(file, "SELECT * FROM results")}
            self.batch(LATENCY, out=release)
            self.assertLess(before, set(self.sql(file, "SELECT * FROM results")))
            self.assertEqual(self.sql(file, "SELECT DISTINCT histogram, label FROM histograms"),
                             [("latency of user", "delay")])

    def test_bad_input_is_refused(self) -> None:
        for text, error in (("success_rate of user", "single value"), ("p50 latency", "expected METRIC"),
                            ("latency every 1s", "expected METRIC"), ("latency of user", "twice"),
                            ("latency of nobody", "nobody")):
            self.assertIn(error, self.batch(LATENCY, f"--histogram={text}", codes=(2,)).stderr)
        self.batch(LATENCY)
        self.sql(DATABASE, "UPDATE histogram_buckets SET low = -low")
        self.assertIn("a histogram is invalid", self.batch(LATENCY, codes=(2,)).stderr)


if __name__ == "__main__":
    unittest.main()
