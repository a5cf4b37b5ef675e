"""A report's first sentence answers its question. ORRERY_SENTENCE_SEEDS=100..199 checks other random batches."""
import html
import math
import os
import random
import re
from collections import defaultdict
from statistics import mean, stdev

import suite
from batch_harness import BatchTest

API = """orrery: 1
title: An API in front of a database
run_for: 10s
system:
  user: { kind: client, arrivals: poisson rate=100/s, calls: { api: { timeout: 5s } } }
  api: { kind: service, workers: 2, service_time: exponential mean=10ms, calls: { db: { timeout: 2s } } }
  db: { kind: service, workers: 16, service_time: exponential mean=5ms }
"""
CACHE = """orrery: 1
title: Which cache serves the most reads?
run_for: 3s
system:
  user:
    kind: client
    arrivals: poisson rate=200/s
    mix: { get: 100% }
    keys: zipf items=1000 exponent=1
    calls: { cache: { timeout: 1s } }
  cache: { kind: shared-cache, capacity: 30, calls: { db: { timeout: 1s } } }
  db: { kind: service, workers: 16, service_time: exponential mean=5ms }
"""
CACHES = CACHE + """variants:
  - { id: small, set: { system.cache.capacity: 10 } }
  - { id: medium, set: { system.cache.capacity: 100 } }
  - { id: large, set: { system.cache.capacity: 1000 } }
"""
MODEL = """experiment: 1
title: Does the model match the load test?
scenario: api.yaml
vary:
  - system.api.workers: [2, 8]
measures: [mean latency of user]
published:
  - { level: "8", is: 15.5ms, within: 10% }
  - { level: "8", is: 5ms, within: 10% }
"""
ANNOUNCEMENT = r"rises|falls|longer|shorter|higher|lower|highest|lowest|depends"


class OpeningTest(BatchTest):
    def setUp(self):
        super().setUp()
        self.write("api.yaml", API)

    def opening(self, *arguments, what="api.yaml", seeds="1..5", **options):
        """The first sentence, which the terminal and the report must share."""
        done = self.orrery("batch", what, "--seeds", seeds, "--jobs=1", "--out=r", *arguments, **options)
        self.terminal = " ".join(done.stdout.partition("\n")[2].split())
        self.report = html.unescape(self.read("r/report.html").decode())
        sentence = re.search(r'<p class="lead[ a-z]*">(.*?)</p>', self.report)[1]
        self.assertEqual(self.terminal[:len(sentence)], sentence)
        return sentence


class FirstSentence(OpeningTest):
    def test_a_setting_without_an_effect_does_not_lead(self):
        sentence = self.opening("--measure=p99 latency of user", "--vary=system.api.workers=2,4,8",
                                "--vary=system.api.calls.db.timeout=1s,2s")
        self.assertRegex(sentence, r"^The p99 latency of user is shorter with workers 8 than with 2 .* [45]\d%")

    def test_the_best_design_leads_where_higher_is_better(self):
        sentence = self.opening("--measure=hit_rate of cache", what=self.write("cache.yaml", CACHES))
        self.assertRegex(sentence, r"^The hit rate of cache is highest with “large” .* than with “small”")

    def test_of_two_values_the_better_comes_first_with_the_name_of_its_factor(self):
        for values in ("2,8", "8,2"):
            sentence = self.opening("--measure=mean latency of user", f"--vary=system.api.workers={values}")
            self.assertRegex(sentence, r"ms shorter with workers 8 than with 2 \(95% interval: -.* of -\d\d%")
            self.assertIn(">workers 8</text>", self.read("r/figure-1.svg").decode())

    def test_a_metric_without_a_good_direction_has_no_winner(self):
        sentence = self.opening("--measure=requests of db", what=self.write("cache.yaml", CACHES))
        self.assertRegex(sentence, r"^The number of requests of db ranges from .* with “large” to .* with “small”")

    def test_a_measure_with_an_effect_comes_before_one_without(self):
        sentence = self.opening("--measure=success_rate of user", "--measure=mean latency of user",
                                "--vary=system.api.workers=2,8")
        self.assertIn("mean latency", sentence)
        self.assertIn("The success rate of user is identical for workers 2 and 8", self.report)

    def test_a_missed_published_value_comes_first(self):
        sentence = self.opening(what=self.write("model.experiment.yaml", MODEL), codes=(1,))
        self.assertRegex(sentence, r"^The model misses 1 of 2 published values: with workers 8, .* is 15\.\d ms .* 5")
        self.assertLess(self.report.index("Comparison with published values"), self.report.index("<figure>"))

    def test_a_negligible_effect_is_not_announced_and_stays_in_the_data(self):
        sentence = self.opening("--measure=mean latency of user", "--set=system.api.workers=8",
                                "--vary=system.api.answer_size=200B,1kB,2kB")
        self.assertRegex(sentence, r"practically the same for the 3 values of answer_size: about 15\.\d ms")
        self.assertNotRegex(self.terminal, "significant|" + ANNOUNCEMENT)
        self.assertNotIn("<td>significant", self.report)
        self.assertEqual({row["result"] for row in self.csv("r/comparisons.csv")}, {"significant"})
        self.assertEqual({row["direction"] for row in self.csv("r/contrasts.csv")}, {"higher"})
        ticks = [float(text) for text in re.findall(r">(1\d[.\d]*)</text>", self.read("r/figure-1.svg").decode())]
        self.assertGreaterEqual(max(ticks) - min(ticks), 1)

    def test_a_measure_without_any_value_has_no_tables(self):
        sentence = self.opening("--measure=time_to_recover of user", "--vary=system.api.workers=2,8",
                                "--vary=system.db.workers=2,8", seeds="1..2")
        self.assertEqual(sentence, "No run gave a value for the time to recover of user.")
        self.assertNotIn("too few runs", self.terminal + self.report)

    def test_the_id_of_a_metric_is_not_used_as_a_noun(self):
        for measure, subject in (("waited of api", "number of requests queued at api"),
                                 ("data_lost", "number of writes lost")):
            self.assertIn(subject, self.opening("--measure", measure, seeds="1..2"))


class FactorLabels(OpeningTest):
    def test_a_name_and_a_unit_label_the_text_and_the_axis(self):
        sentence = self.opening("--measure=mean latency of user",
                                "--vary=system.api.workers as <pool> size (threads)=2,4,8")
        self.assertRegex(sentence, r"at <pool> size 2 threads to .* at 8 threads")
        self.assertIn(">&lt;pool&gt; size (threads)</text>", self.read("r/figure-1.svg").decode())
        self.assertEqual([row["system.api.workers"] for row in self.csv("r/summary.csv")], ["2", "4", "8"])
        self.orrery("rerun", "r", "--level=8 threads", "--seed=1")

    def test_an_experiment_file_converts_quantities_to_the_unit(self):
        self.write("load.experiment.yaml", "experiment: 1\ntitle: Load\nscenario: api.yaml\nvary:\n"
                   "  - system.user.arrivals.rate as load (requests/min): [10/s, 20/s, 30/s]\n")
        self.opening("--measure=throughput of user", what="load.experiment.yaml")
        chart = self.read("r/figure-1.svg").decode()
        for text in ("load (requests/min)", "600", "1800"):
            self.assertIn(f">{text}</text>", chart)

    def test_a_bad_label_is_refused(self):
        for factors, error in ((["system.api.workers as (threads)=2,4"], "expected PATH as NAME"),
                               (["system.api.service_time as work (kB)=2ms,4ms"], "cannot be expressed in the unit"),
                               (["system.api.workers as n=2,4", "system.db.workers as n=2,4"], "has the same name")):
            done = self.batch(*(f"--vary={one}" for one in factors), what="api.yaml", codes=(2,))
            self.assertIn(error, done.stderr)


FACTORS = {"system.cache.capacity": ["3", "10", "100", "1000"], "system.db.workers": ["1", "2", "16"],
           "system.db.service_time.mean": ["1ms", "3ms", "6ms"], "system.db.answer_size": ["200B", "1kB", "2kB"],
           "system.user.arrivals.rate": ["50/s", "100/s", "200/s"],
           "system.user.calls.cache.timeout": ["1s", "2s", "3s"]}
HIGHER_IS_BETTER = {"hit_rate of cache": True, "goodput of user": True, "mean latency of user": False,
                    "p90 server_latency of db": False, "misses of cache": False}


class RandomBatches(OpeningTest):
    """Recomputes the largest effect from runs.csv, without the program's statistics."""

    def main_effect(self, runs, path, measure):
        """The size of the factor's effect, its t statistic, and its values with the lowest and the highest mean."""
        scaled = (lambda value: value) if measure.startswith("hit_rate") else math.log
        levels, by_seed = defaultdict(list), defaultdict(lambda: defaultdict(float))
        for run in runs:
            levels[run[path], run["level"]].append(float(run[measure]))
            by_seed[run["seed"]][run[path]] += scaled(float(run[measure]))
        means = {value: mean(scaled(mean(figures)) for (own, _), figures in levels.items() if own == value)
                 for value, _ in levels}
        low, high = min(means, key=means.get), max(means, key=means.get)
        gaps = [one[high] - one[low] for one in by_seed.values()]
        return means[high] - means[low], mean(gaps) / (stdev(gaps) + 1e-12) * len(gaps)**0.5, low, high

    def check(self, seed):
        draw = random.Random(seed)
        measure = draw.choice(sorted(HIGHER_IS_BETTER))
        varied = {path: draw.sample(FACTORS[path], draw.randint(2, 3))
                  for path in draw.sample(sorted(FACTORS), draw.choice((1, 2, 2, 3)))}
        sentence = self.opening(f"--measure={measure}", what="cache.yaml", seeds="1..6", *(
            f"--vary={path} as F{index}={','.join(values)}" for index, (path, values) in enumerate(varied.items())))
        runs = self.csv("r/runs.csv")
        effects = [self.main_effect(runs, path, measure) for path in varied]
        largest = max(range(len(effects)), key=effects.__getitem__)
        size, t, low, high = effects[largest]
        means = [float(row["mean"]) for row in self.csv("r/summary.csv")]
        if max(means) < 1.002 * min(means):
            self.assertNotRegex(sentence, ANNOUNCEMENT)
            return "none"
        if size < 0.03 or t < 10:
            return "unclear"
        self.assertEqual(re.match(r"(?:Averaged over F\d)?.*?(F\d)", sentence)[1], f"F{largest}", sentence)
        if trend := re.search(r"(rises|falls).* at F\d (\S+) to .* at ([^\s;]+?)(;|\.$)", sentence):
            ends = {row[next(iter(varied))]: float(row["mean"]) for row in self.csv("r/summary.csv")}
            self.assertEqual(trend[1] == "rises", ends[trend[3]] > ends[trend[2]], sentence)
            return "trend"
        word = re.search(r"(higher|longer|highest)|lower|shorter|lowest", sentence)
        self.assertEqual(bool(word[1]), HIGHER_IS_BETTER[measure], sentence)
        # A value whose mean is nearly the same may stand for the best one.
        if len(varied[list(varied)[largest]]) == 2:
            first = re.search(r"with (?:F\d )?([\w/]+)", sentence)[1]
            self.assertEqual(first, high if HIGHER_IS_BETTER[measure] else low, sentence)
        if share := re.match(r"[^(]* depends most on F\d \(on average ([\d.]+)%", sentence):
            self.assertAlmostEqual(float(share[1]), 100 * abs(math.expm1(size if word[1] else -size)), delta=0.51)
        return "effect"

    @suite.swept
    def test_the_sentence_names_the_largest_effect_in_the_good_direction(self):
        self.write("cache.yaml", CACHE)
        first, last = map(int, os.environ.get("ORRERY_SENTENCE_SEEDS", "1..40").split(".."))
        kinds = []
        for seed in suite.sample(range(first, last + 1), 8):
            with self.subTest(seed=seed):
                kinds.append(self.check(seed))
        print({kind: kinds.count(kind) for kind in set(kinds)})
        self.assertIn("effect", kinds)


if __name__ == "__main__":
    suite.main()
