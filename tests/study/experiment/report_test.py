"""What a batch can vary, what it concludes, and what its report contains."""
import re
import statistics
from xml.etree import ElementTree

import suite
from batch_harness import BatchTest

QUEUE = """orrery: 1
title: A queue
result: "A request took {mean latency of user}."
run_for: 1s
system:
  user: { kind: client, arrivals: poisson rate=40/s, calls: { server: { timeout: 2s } } }
  server: { kind: service, workers: 4, service_time: exponential mean=10ms }
"""
SHARDS = """orrery: 1
title: Shards
result: "{moved_fraction of directory}"
run_for: 2s
system:
  shard: { kind: shard, count: 4, directory: directory }
  directory: { kind: shard-directory, shards: shard, members: 3, chunks: 40, items: 40 }
faults:
  - { at: 500ms, add-shard: shard-4 }
"""
TIMEOUT = "system.user.calls.server.timeout"


class ReportTest(BatchTest):
    def setUp(self):
        super().setUp()
        self.write("q.yaml", QUEUE)

    def answer(self, *arguments, **options):
        return " ".join(self.batch(*arguments, **options).stdout.split())

    def refusal(self, *arguments, **options):
        return " ".join(self.batch(*arguments, codes=(2,), **options).stderr.split())

    def experiment(self, text, name="e.experiment.yaml"):
        return self.write(name, "experiment: 1\nscenario: q.yaml\n" + text)

    def column(self, file, name):
        return [row[name] for row in self.csv(f"r/{file}")]

    def figure_texts(self, number):
        return {node.text for node in ElementTree.fromstring(self.read(f"r/figure-{number}.svg")).iter()}


class Conclusions(ReportTest):
    def test_runs_without_a_value_are_counted_and_compared(self):
        answer = self.answer("--vary", "system.user.arrivals.rate=40/s,0.3/s", seeds="1..20")
        missing = self.column("runs.csv", "mean latency of user").count("")
        self.assertTrue(10 <= missing < 20)
        self.assertIn("has no value are significantly more frequent with rate 0.3/s", answer)
        self.assertIn(f"{missing} of 20 runs with 0.3/s", answer)
        self.assertEqual(self.column("summary.csv", "missing"), ["0", str(missing)])

    def test_the_report_draws_each_run_and_samples_a_large_batch(self) -> None:
        for seeds, drawn in ((3, range(3, 4)), (230, range(200, 230))):
            self.batch("--set", "run_for=200ms", "--vary", "system.server.workers=1,2", "--measure",
                       "operations of user", seeds=f"1..{seeds}")
            report = self.read("r/report.html").decode()
            self.assertIn(len(re.findall(r"<title>[^<]*2, seed \d+: \d+</title>", report)), drawn)
            self.assertEqual("Only the first 200 seeds" in report, seeds > 200)

    def test_a_difference_of_percentages_is_in_points(self):
        answer = self.answer("--vary", f"{TIMEOUT}=20ms,5ms", "--measure", "success_rate of user", seeds="1..6")
        first, second = map(float, self.column("summary.csv", "mean"))
        found = re.search(r"([\d.]+) percentage points higher with timeout 20ms .* relative change of \+(\d+)%", answer)
        self.assertAlmostEqual(float(found[1]), 100 * (first - second), delta=0.5)
        self.assertAlmostEqual(float(found[2]), 100 * (first / second - 1), delta=0.51)

    def test_levels_are_compared_with_each_other(self):
        answer = self.answer("--set", "system.user.arrivals.rate=8/s", "--vary",
                             "system.server.service_time=exponential mean=10ms,9ms,10ms", seeds="1..5")
        self.assertRegex(answer, r"lowest with service_time 9ms .* shorter than with 10ms \(10.2 ms\)")
        self.assertEqual(self.column("comparisons.csv", "result")[:2], ["too few runs"] * 2)

    def test_the_baseline_is_chosen_by_value(self):
        self.batch("--vary", "run_for=500ms to 1.5s by 500ms", "--baseline", "1000ms",
                   "--measure", "operations of user")
        rows = self.csv("r/summary.csv")
        self.assertEqual([row["level"] for row in rows], ["500ms", "1s", "1.5s"])
        self.assertEqual(rows[1]["comparison"], "baseline")
        self.assertAlmostEqual(float(rows[0]["difference"]), float(rows[0]["mean"]) - float(rows[1]["mean"]))
        self.assertIn("there is no level '3s'", self.refusal("--vary", "run_for=1s,2s", "--baseline", "3s"))

    def test_a_seeded_hash_varies_the_placement(self):
        self.write("s.yaml", SHARDS)
        vary = ("--vary", "system.directory.placement=ring points=8,rendezvous,jump,maglev table=101")
        answer = self.answer(*vary, what="s.yaml")
        self.assertIn("Every seed gave the same value", answer)
        self.assertIn("system.directory.hash=seeded", answer)
        self.batch(*vary, "--set", "system.directory.hash=seeded", what="s.yaml", seeds="1..12")
        for row in self.csv("r/summary.csv"):
            self.assertLess(float(row["min"]), float(row["max"]))
            self.assertAlmostEqual(float(row["mean"]), 1 / 4, delta=0.09)


class Factors(ReportTest):
    @suite.slow
    def test_an_argument_gives_the_same_run_as_the_whole_value(self):
        def fingerprint(setting):
            return self.json("run", "q.yaml", "--set", setting)["runs"][0]["fingerprint"]
        for argument, whole in [("user.arrivals.rate=9/s", "user.arrivals=poisson rate=9/s"),
                                ("server.service_time.mean=3ms", "server.service_time=exponential mean=3ms"),
                                ("user.keys.items=7", "user.keys=uniform items=7")]:
            self.assertEqual(fingerprint(f"system.{argument}"), fingerprint(f"system.{whole}"))
        self.assertIn("has no argument 'rte'", self.refusal("--vary", "system.user.arrivals.rte=1/s,2/s"))

    def test_a_varied_value_does_not_overwrite_its_varied_argument(self):
        self.batch("--vary", "system.user.arrivals.rate=10/s,20/s", "--vary", "system.user.arrivals=poisson rate=1/s",
                   seeds="1")
        self.assertEqual(len(set(self.column("runs.csv", "fingerprint"))), 2)

    def test_seed_lists_and_large_seeds(self):
        seeds = [3, 7, 8, 2**63 - 1, 2**63, 2**64 - 1]
        self.batch(seeds=f"7..8,3,{2**63 - 1}..{2**63},{2**64 - 1}")
        self.assertEqual(self.column("runs.csv", "seed"), [str(seed) for seed in seeds])
        self.assertIn("valid, 5 runs", self.orrery("validate", self.experiment("seeds: [1, 5, 10..12]")).stdout)
        self.assertIn("no seed twice", self.refusal(seeds="1..5,5"))

    def test_ambiguous_lists_are_refused(self):
        self.assertIn("thousands separator", self.refusal("--vary", "system.user.value=1,000,2,000"))
        self.assertIn("'500' twice", self.refusal("--vary", "system.user.value=1,500,2,500"))

    def test_an_experiment_has_any_name_and_finds_scenarios_beside_it(self):
        self.write("study/q.yaml", QUEUE)
        self.write("study/other.yaml", QUEUE.replace("40/s", "20/s"))
        self.batch(what=self.experiment("vary: [{ scenario: [q.yaml, other.yaml] }]", "study/both.yml"))
        self.assertEqual(self.column("summary.csv", "level"), ["q.yaml", "other.yaml"])
        self.assertIn("orrery batch", self.orrery("run", "study/both.yml", codes=(2,)).stderr)

    @suite.long
    def test_every_command_refuses_totals_above_the_limits(self):
        for text, error in [
            ("vary: [{ system.user.value: [1 to 50000 by 1] }]", "more than 10000 values"),
            ("vary: [{ system.user.value: 1 to 200 by 1 }, { run_for: 1s to 200s by 1s }]", "too many levels"),
            ("vary: [{ system.user.value: 1 to 500 by 1 }]\nseeds: 1..1000000", "500000000 runs"),
            ("vary: [{ system.user.count: 1 to 9000 by 1 }]", "too many nodes"),
            ("every: 1us", "1000000 windows"),
        ]:
            for command in ("batch", "validate", "describe"):
                self.assertIn(error, self.orrery(command, self.experiment(text), codes=(2,)).stderr)


class Files(ReportTest):
    def test_two_factors_give_lines_a_heat_map_and_main_effects(self):
        self.batch("--vary", "system.server.workers=1,2", "--vary", "system.user.arrivals.rate=10/s to 30/s by 10/s")
        self.assertLessEqual({"workers", "1", "2", "user arrivals rate (1/s)"}, self.figure_texts(1))
        self.assertEqual(sum(1 for text in self.figure_texts(2) if re.match(r"workers \d, \d0/s: ", text or "")), 6)
        self.assertIn(b"main effect", self.read("r/report.html"))

    def test_a_time_series_has_the_values_of_its_windows(self):
        self.batch("--measure", "operations of user every 250ms", seeds="1..4")
        runs, series = self.csv("r/runs.csv"), self.csv("r/series.csv")
        self.assertEqual([row["begin_ns"] for row in series], ["0", "250000000", "500000000", "750000000"])
        self.assertAlmostEqual(sum(float(row["mean"]) for row in series), float(self.column("summary.csv", "mean")[0]))
        self.assertEqual(float(series[1]["mean"]),
                         statistics.mean(float(run["operations of user during 250ms..500ms"]) for run in runs))
        self.assertIn("simulated time (s)", self.figure_texts(3))

    def test_text_stays_text(self):
        self.batch(what=self.experiment('title: "<script>\\e[2J"\n'
                                        'measures: ["mean latency of user as \\e[1m</text>&"]\n'
                                        'published: [{ is: 5s, because: "=1/(a-b)" }]'))
        self.assertTrue(any("</text>&" in (text or "") for text in self.figure_texts(1)))
        for name in self.names("r"):
            if name.endswith((".svg", ".html", ".csv")):
                self.assertNotIn(b"\x1b", self.read(f"r/{name}"))
        self.assertNotIn(b"<script>", self.read("r/report.html"))
        self.assertEqual(self.column("published.csv", "because"), ["'=1/(a-b)"])


if __name__ == "__main__":
    suite.main()
