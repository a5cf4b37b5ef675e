"""Factors as numbers in the CSV files and in SQL."""
import unittest

import suite
from batch_harness import QUEUE, BatchTest

DATABASE = "r/results.sqlite"
RATE, WORKERS = "system.user.arrivals.rate", "system.server.workers"


class Factors(BatchTest):
    @suite.slow
    def test_each_kind_of_quantity_is_in_its_base_unit(self) -> None:
        for index, (path, unit, expected) in enumerate([
                (RATE, "per second", {"600/min": 10, "20.5/s": 20.5}), (WORKERS, "number", {"2": 2, "1e1": 10}),
                ("system.server.service_time", "ns", {"exponential mean=4.1ms": 41e5, "exponential mean=9us": 9e3}),
                ("system.server.error_rate", "fraction", {"0%": 0, "35%": 0.35}),
                ("system.server.answer_size", "bytes", {"1KiB": 1024, "2kB": 2000}),
                ("network.bandwidth", "bytes per second", {"8Mbit/s": 1e6, "1GB/s": 1e9})]):
            self.batch(f"--vary={path}={','.join(expected)}", "--every=500ms", "--histogram=latency", out=f"r{index}")
            column = f"{path} [{unit}]"
            for name in ("runs", "summary", "series", "histograms"):
                rows = self.csv(f"r{index}/{name}.csv")
                self.assertEqual(list(rows[0])[-1], column)
                self.assertEqual({row[path]: float(row[column]) for row in rows}, expected)
            for view in ("results", "histograms"):
                self.assertEqual(dict(self.sql(f"r{index}/results.sqlite", f'SELECT "{path}", "{column}" FROM {view}')),
                                 expected)

    def test_names_ranges_and_different_distributions_are_no_numbers(self) -> None:
        self.write("q.yaml", QUEUE + "variants: [{ id: v1, title: A }, { id: v2, title: B }]\n")
        for values in ("uniform 1ms..2ms,uniform 1ms..3ms", "1ms,exponential mean=1ms"):
            self.batch("--vary=variant=v1,v2", f"--vary=system.server.service_time={values}")
            self.assertEqual(list(self.csv("r/summary.csv")[0])[-1], "label")
        self.assertCountEqual(self.sql(DATABASE, "SELECT DISTINCT variant FROM results"), [("v1",), ("v2",)])

    def test_a_later_batch_keeps_the_columns_and_fills_its_own_for_earlier_runs(self) -> None:
        self.batch(f"--vary={WORKERS}=1,2", f"--set={RATE}=5/s", seeds="1")
        for _ in range(2):
            self.batch(f"--vary={RATE}=7/s", seeds="1")
        self.assertCountEqual([row[8:] for row in self.sql(DATABASE, "SELECT * FROM results")],
                              [("1", 1, "5/s", 5), ("2", 2, "5/s", 5), (None, None, "7/s", 7)])

    def test_the_database_of_each_release_keeps_its_rows_and_gets_the_columns(self) -> None:
        for release in ("v1", "v2", "574100d4", "9165588a"):
            file = self.unpack(f"results.{release}.sqlite", f"{release}/results.sqlite")
            before = self.sql(file, "SELECT * FROM results")
            self.batch(f"--vary={RATE}=7/s", out=release)
            after = self.sql(file, "SELECT * FROM results")
            self.assertLess(set(before), {row[:len(before[0])] for row in after})
            self.assertEqual({row[8:] for row in after if row[0] == "7/s"}, {("7/s", 7)})


if __name__ == "__main__":
    unittest.main()
