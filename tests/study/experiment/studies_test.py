"""The conclusions of studies with several factors, in the terminal, the report and the data files."""
import re

import suite
from batch_harness import BatchTest

REDUNDANCY = """orrery: 1
title: Low latency via redundancy
result: "{mean latency of user}"
run_for: 10s
warm_up: 1s
network: { preset: lan, latency: 0ns }
system:
  user: { kind: client, arrivals: poisson rate=200/s, calls: { server: { timeout: 60s, balance: random } } }
  server: { kind: service, count: 20, workers: 1, service_time: exponential mean=10ms }
variants:
  - { id: one, title: One copy }
  - { id: two, title: Two copies, set: { system.user.calls.server.hedge: { delay: 1us } } }
"""
GRID = ("--vary=system.server.workers=1,2,3", "--vary=system.server.service_time=10ms,20ms,40ms",
        "--vary=system.user.calls.server.timeout=900ms,200ms,50ms", "--vary=system.server.count=1,2",
        "--set=system.user.arrivals.rate=20/s")


class Studies(BatchTest):
    def screen(self, *arguments: str) -> str:
        lines = self.orrery("batch", "q.yaml", "--seeds=1..3", "--jobs=1", "--out=r", *arguments).stdout.splitlines()
        self.assertLessEqual(len(lines), 40)
        self.assertLessEqual(max(map(len, lines)), 104)
        return " ".join(" ".join(lines).split())

    @suite.long
    def test_redundancy_helps_below_a_third_of_the_capacity(self) -> None:
        """With k copies, the mean is S / (k (1 - k load)), so the curves cross at 667/s."""
        self.write("q.yaml", REDUNDANCY)
        text = self.batch("--vary=system.user.arrivals.rate=200/s,600/s,800/s", "--vary=variant=one,two",
                          seeds="1..6").stdout
        headline = self.csv("r/conclusions.csv")[0]["headline"]
        self.assertRegex(headline, r"4\d% shorter with “Two copies” .* 200/s, but \d\d% longer at 800/s; the two cross")
        self.assertTrue(" ".join(text.split()).startswith(headline))
        self.assertIn(f'<p class="lead">{headline}</p>', self.read("r/report.html").decode())
        reversal, = self.csv("r/reversals.csv")
        self.assertAlmostEqual(float(reversal["crossing"]), 667, delta=35)

    def test_a_file_of_the_user_keeps_its_name(self) -> None:
        self.write("r/effects.csv", "mine\n")
        self.batch(*GRID[:2])
        self.assertEqual(self.read("r/effects.csv"), b"mine\n")
        self.assertEqual(len(self.csv("r/effects-2.csv")), 3)

    def test_effects_are_in_json_sql_and_csv(self) -> None:
        for _ in ("run", "resume"):
            _, *runs = self.json_lines("batch", "q.yaml", "--seeds=1..3", "--jobs=1", "--out=r", *GRID[:2])
            self.assertEqual(["answer" in run for run in runs], [False] * 26 + [True])
        answer = runs[-1]["answer"]
        self.assertEqual(answer["effects"][0]["term"], "system.server.service_time")
        for name in ("conclusions", "effects", "contrasts"):
            self.assertEqual(self.sql("r/results.sqlite", f"SELECT * FROM batch_{name}"),
                             [tuple(row.values()) for row in answer[name]])
            self.assertEqual(list(map(list, self.csv(f"r/{name}.csv"))), list(map(list, answer[name])))
        self.batch()
        self.assertNotIn("effects.csv", self.names("r"))

    def test_a_large_grid_fits_a_screen_and_names_the_best_and_the_worst(self) -> None:
        measures = [f"--measure={statistic} latency of user" for statistic in ("mean", "min", "p50", "p90", "max")]
        text = self.screen(*GRID, *measures, "--measure=success_rate of user",
                           "--target={ metric: success_rate, of: user, at_least: 99% }")
        met = {row["level"] for row in self.csv("r/target.csv") if row["met"] == "yes"}
        means = {(row["measure"].split()[0], row["level"]): float(row["mean"]) for row in self.csv("r/summary.csv")}
        best = re.findall(rf"{len(met)} of 54 levels meet the target; .*? lowest with (.*?) \(", text)[0]
        self.assertEqual(means["mean", best], min(means["mean", level] for level in met))
        worst = re.findall(r"% of all at (.*?) \(the worst", text)[0]
        self.assertEqual(means["success_rate", worst], min(means.values()))
        self.assertIn("are in the report", text)
        report = self.read("r/report.html").decode()
        self.assertLess(report.index("The first 10 of 54 levels"), report.index("<table>"))

    def test_a_small_batch_keeps_its_tables(self) -> None:
        text = self.screen(GRID[1])
        self.assertIn("mean 95% interval median p90", text)
        self.assertNotIn("are in the report", text)


if __name__ == "__main__":
    suite.main()
