"""The conclusions of a batch and the names of its measures, in JSON, CSV and SQL."""
import math
import statistics
import unittest

import suite
from batch_harness import BatchTest

DATABASE = "r/results.sqlite"
TIMES = "--vary=system.server.service_time=10ms to 90ms by 10ms"
WORKERS = "--vary=system.server.workers=4,8"


def target(bounds: str) -> str:
    return f"--target={{ metric: latency, stat: min, of: user, {bounds} }}"


class Answers(BatchTest):
    def answers(self, *arguments: str) -> dict:
        """The last line of the JSON, after checking that SQL and CSV agree with it."""
        _, *runs = self.json_lines("batch", "q.yaml", "--seeds=1..3", "--jobs=1", "--out=r", *arguments)
        self.assertTrue(all("seed" in run for run in runs))
        last = runs[-1]["answer"]
        for name in ("limits", "target", "conditions"):
            self.assertEqual(self.sql(DATABASE, f"SELECT * FROM batch_{name}"),
                             [tuple(row.values()) for row in last[name]])
            for row, written in zip(last[name], self.csv(f"r/{name}.csv"), strict=True):
                for key, value in row.items():
                    text = {None: "", True: "yes", False: "no"}.get(value, value)
                    self.assertEqual(written[key], f"{value:.12g}" if isinstance(value, float) else text)
        return last

    @suite.slow
    def test_a_search_gives_its_limit(self) -> None:
        for find, bounds, expected in (("largest", "at_most: 45ms", ["found", "40ms", 40, 40, 50]),
                                       ("smallest", "at_least: 45ms", ["found", "50ms", 50, 40, 50]),
                                       ("largest", "at_most: 1s", ["all met", *[None] * 4]),
                                       ("largest", "at_most: 1ms", ["none met", *[None] * 4]),
                                       ("smallest", "at_most: 45ms", ["start missed", *[None] * 4])):
            limit, = self.answers(TIMES, target(bounds), f"--find={find}")["limits"]
            self.assertEqual([limit[key] for key in ("result", "level", "value", "limit_low", "limit_high")], expected)
            self.assertEqual((limit["find"], limit["unit"]), (find, "ms"))

    def test_a_grid_has_a_limit_for_each_line_until_the_target_is_dropped(self) -> None:
        answers = self.answers(TIMES, WORKERS, target("at_most: 25ms"))
        self.assertEqual([(row["other_factors"], row["value"]) for row in answers["limits"]],
                         [("workers 4", 20), ("workers 8", 20)])
        self.assertEqual([row["met"] for row in answers["target"]], [True] * 4 + [False] * 14)
        self.batch()
        self.assertNotIn("limits.csv", self.names("r"))
        self.assertEqual(self.sql(DATABASE, "SELECT 1 FROM sqlite_master WHERE name = 'batch_limits'"), [])

    def test_the_name_of_a_measure_is_in_new_columns(self) -> None:
        text = "p99 latency of user"
        for name, column in (('it\'s "slow", too',) * 2, ("seed", "seed_")):
            self.batch(WORKERS, f"--measure={text} every 500ms as {name}")
            for file in ("summary", "comparisons", "series"):
                row = self.csv(f"r/{file}.csv")[0]
                row.pop("system.server.workers [number]", None)
                self.assertEqual((row["measure"], row.popitem()), (text, ("label", name)))
            row = self.csv("r/runs.csv")[0]
            self.assertEqual(list(row.items())[-2], (column, row[text]))
            self.assertEqual(self.sql(DATABASE, f"SELECT * FROM results WHERE measure = '{text}'")[0][7], name)

    def test_intervals_are_corrected_for_the_whole_report_and_stay_possible(self) -> None:
        self.batch("--vary=system.server.service_time=exponential mean=1ms,exponential mean=90ms", WORKERS,
                   "--set=system.user.calls.server.timeout=50ms", "--measure=success_rate of user",
                   "--measure=mean latency of user")
        alpha = 0.05 / (2 * (6 + 1 + 1))  # two measures, each with six pairs of levels and two main effects
        quantile = 1 / math.tan(math.pi * alpha / 2)  # of Student's t with one degree of freedom
        runs, rows = self.csv("r/runs.csv"), self.csv("r/comparisons.csv")
        for row in rows:
            here, there = ([float(run[row["measure"]]) for run in runs if run["level"] == row[side]]
                           for side in ("level", "other"))
            differences = [a - b for a, b in zip(here, there)]
            bound = 1 if row["unit"] == "fraction" else math.inf
            for column, sign in (("difference_low", -1), ("difference_high", 1)):
                end = statistics.mean(differences) + sign * quantile * statistics.stdev(differences) / math.sqrt(2)
                self.assertAlmostEqual(float(row[column]), max(-bound, min(bound, end)), delta=1e-5 * abs(end))
        self.assertIn("-1", [row["difference_low"] for row in rows])


if __name__ == "__main__":
    unittest.main()
