"""One language on the command line: conditions in words, targets on invariants, ranges, and helpful errors.

ORRERY_CONDITIONS=FIRST..LAST chooses the seeds of the random conditions.
"""
import json
import os
import random
import unittest
import xml.etree.ElementTree as ElementTree

import suite
from batch_harness import ProgramTest

API = """orrery: 1
title: An API
run_for: 2s
system:
  user: { kind: client, arrivals: poisson rate=40/s, mix: { browse: 70%, "GET /cart": 30% },
          calls: { api: { timeout: 30ms } } }
  api:
    kind: service
    workers: 4
    service_time: exponential mean=10ms
    calls: { stock: { timeout: 1s } }
    handles: { browse: { steps: [{ call: stock, times: 1 }] }, "GET /cart": { service_time: 5ms } }
  stock: { kind: service }
faults:
  - { id: stall, at: 1s, pause: api-1, for: 200ms }
accept: [failed requests at user]
"""
STORE = """orrery: 1
title: A failover of a database
run_for: 5s
system:
  user:
    kind: client
    arrivals: poisson rate=20/s
    mix: { put: 100% }
    calls: { db: { balance: leader, timeout: 200ms, retry: { max_attempts: 30, backoff: 100ms..100ms } } }
  db: { kind: database, count: 3, commit: asynchronous, deduplicate: true, failover: { after: 1s } }
faults:
  - { at: 1s, partition: db-1 <-> db, for: 2s }
"""
WORKERS, COMMITS = "system.api.workers", "system.db.commit=asynchronous,synchronous"


class LanguageTest(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("api.yaml", API)
        self.write("store.yaml", STORE)

    def batch(self, what, *arguments, seeds="1..2", codes=(0,)):
        return self.orrery("batch", what, "--seeds", seeds, "--jobs", 1, "--out", "r", *arguments, codes=codes)

    def refusal(self, *arguments, what="api.yaml"):
        return self.batch(what, *arguments, codes=(2,)).stderr

    def column(self, file, name):
        return [row[name] for row in self.csv(f"r/{file}.csv")]


def random_condition(draw):
    """The same condition as a map and in words. The words have a random spelling."""
    metric, group, unit, top = draw.choice([
        ("latency", "user", "ms", 30), ("server_latency", "api", "ms", 40), ("success_rate", "user", "%", 100),
        ("operations", "user", "", 100), ("throughput", "user", "/s", 60), ("max_queue_length", "api", "", 8),
        ("attempts_per_operation", "user", "", 2), ("utilization", "api", "%", 30)])
    condition = {"metric": metric}
    words = draw.choice([metric, metric.replace("_", " ")])
    if unit == "ms":
        condition["stat"] = draw.choice(["mean", "max", "p50", "median", "p99", "p99.9"])
        words = f"{condition['stat']} {words}"
    if of := draw.choice(["", group, f"{group}-1", *(['"GET /cart" of user', "browse of user"] * (group == "user"))]):
        condition["of"] = of
        words += f" of {of}"
    window, spelled = draw.choice([("", ""), ("500ms..1500ms", "500ms..1500ms"), ("0s..1s", "0s to 1s"),
                                   ("stall..stall.end", "stall"), ("stall.end..2s", "stall.end..2s")])
    if window:
        condition["during"] = window
    low, high = (f"{value}{unit}" for value in sorted(draw.randint(0, top) for _ in range(2)))
    bounds, forms = draw.choice([
        ({"at_most": high}, [f" <= {high}", f"<={high}", f" at most {high}", f" ≤ {high}"]),
        ({"at_least": low}, [f" >= {low}", f">={low}", f" is at least {low}"]),
        ({"is": low}, [f" == {low}", f" = {low}", f" is {low}"]),
        ({"at_least": low, "at_most": high}, [f" between {low} and {high}", f" <= {high} and >= {low}"])])
    parts = [f" during {spelled}" if window else "", draw.choice(forms)]
    draw.shuffle(parts)
    return condition | bounds, words + "".join(parts)


class Words(LanguageTest):
    def test_words_are_a_target_and_an_expectation(self):
        for bound, code in (("200ms", 0), ("1ms", 1)):
            words = f"p99 latency of user <= {bound} for successes"
            self.batch("api.yaml", "--target", words, "--require-target", codes=(code,))
            self.write("e.experiment.yaml", f"experiment: 1\nscenario: api.yaml\ntarget:\n  - {words}\n")
            self.batch("e.experiment.yaml", "--require-target", codes=(code,))
            self.orrery("run", self.write("expects.yaml", f"{API}expect:\n  - {words}\n"), codes=(code,))

    @suite.slow
    def test_random_conditions_give_the_same_verdict_and_figure_in_both_forms(self):
        first, last = map(int, os.environ.get("ORRERY_CONDITIONS", "1..2").split(".."))
        for seed in range(first, last + 1):
            draw = random.Random(seed)
            results = []
            for form in zip(*(random_condition(draw) for _ in range(40))):
                items = [item if isinstance(item, str) else json.dumps(item) for item in form]
                self.write("e.yaml", API + "expect:\n" + "".join(f"  - {item}\n" for item in items))
                expected = self.json("run", "e.yaml", "--seed", seed)["runs"][0]["expectations"]
                self.batch("api.yaml", *(word for item in items for word in ("--target", item)), seeds=seed)
                results.append((expected, self.csv("r/conditions.csv")))
            self.assertEqual(results[0], results[1], f"seed {seed}")
            expected, targeted = results[1]
            self.assertGreaterEqual({one["verdict"] for one in expected}, {"held", "failed"})
            # At one seed, the mean that a target judges is the figure that an expectation judges.
            for expectation, condition in zip(expected, targeted, strict=True):
                self.assertEqual(expectation["verdict"] == "held", condition["met"] == "yes", (seed, expectation))
                if expectation["value"] is not None:
                    self.assertAlmostEqual(expectation["value"], float(condition["finite_mean"]),
                                           delta=1e-9 * expectation["value"])

    def test_a_target_can_name_a_measure_and_bound_a_quotient(self):
        self.batch("api.yaml", "--measure", "success rate of user", "--measure", "p99 latency of user as tail",
                   "--target", "tail <= 1s for successes", "--target", "success_rate of user >= 1%",
                   "--target", "requests of stock per operations of user <= 0.1 as fan-out")
        self.assertEqual(self.column("summary", "label"), ["success_rate of user", "tail", "fan-out"])
        self.assertEqual(self.column("conditions", "met"), ["yes", "yes", "no"])

    def test_a_released_target_without_braces_is_still_a_map(self):
        self.batch("api.yaml", "--target", "metric: success_rate, of: user, at_least: 100%")
        self.assertEqual(self.column("conditions", "met"), ["no"])

    @suite.slow
    def test_the_fuzzer_keeps_an_expectation_in_words(self):
        self.write("e.yaml", f"{API}expect:\n  - success rate of user during stall >= 99%\n")
        self.orrery("shrink", "e.yaml", "--seed", 1, "-o", "small", codes=(0, 1))
        shrunk, = (self.folder / "small").rglob("*.yaml")
        self.assertEqual([one["claim"].split()[0] for one in self.json("run", shrunk)["runs"][0]["expectations"]
                          if one["verdict"] == "failed"], ["success_rate"])


class Invariants(LanguageTest):
    def failures(self):
        return [(case.get("name"), failure.get("message"))
                for case in ElementTree.parse(self.folder / "r.xml").iter("testcase")
                for failure in case.iter("failure")]

    def test_a_gate_fails_if_a_run_violates_an_invariant_of_its_target(self):
        for target, name in (("{ invariants: all }", "all invariants hold"), ("invariants hold", "all invariants hold"),
                             ("{ invariants: no-lost-writes }", "no-lost-writes holds"),
                             ("no-lost-writes holds", "no-lost-writes holds")):
            gate = ("--target", target, "--require-target", "--junit", "r.xml")
            self.batch("store.yaml", *gate, codes=(1,))
            self.assertIn((f"target: {name}", "no-lost-writes is violated in 2 of 2 runs"), self.failures())
            self.batch("store.yaml", *gate, "--set", "system.db.commit=synchronous")
            self.assertEqual(self.failures(), [])

    def test_the_tables_mark_each_level(self):
        text = self.batch("store.yaml", "--vary", COMMITS, "--target", "invariants hold").stdout
        self.assertIn("1 of 2 levels meets the target: synchronous", text)
        self.assertEqual(self.column("target", "met"), ["no", "yes"])
        self.write("e.yaml", STORE + "expect: [invariants hold]\n")
        violations = [self.json("run", "e.yaml", "--seed", seed)["runs"][0]["expectations"][0]["value"]
                      for seed in (1, 2)]
        self.assertEqual([float(mean) for mean in self.column("conditions", "finite_mean")], [sum(violations) / 2, 0])

    def test_a_loss_that_no_client_notices_misses_the_target(self):
        self.batch("store.yaml", seeds=2)
        reused = self.batch("store.yaml", "--target", "invariants hold", "--require-target", seeds=2, codes=(1,))
        self.assertNotIn("not reused", reused.stderr)
        self.assertIn("no-lost-writes", self.orrery("rerun", "r", "--seed", 2, codes=(1,)).stdout)

    def test_a_violation_that_the_scenario_expects_misses_the_target(self):
        self.write("shown.yaml", STORE + "expect:\n  - no-lost-writes is violated\n")
        self.orrery("run", "shown.yaml")
        self.batch("shown.yaml", "--target", "invariants hold", "--require-target", codes=(1,))

    def test_an_invariant_that_no_run_exercises_is_undecided(self):
        self.batch("store.yaml", "--target", "linearizability holds", "--require-target", "--set",
                   "accept=[lost writes]", codes=(4,))

    @suite.slow
    def test_a_search_and_a_tuning_respect_them(self):
        self.batch("store.yaml", "--vary", "system.db.failover.after=1s to 4s by 1s", "--find", "smallest",
                   "--target", "invariants hold", "--require-target")
        self.assertEqual(self.column("limits", "level"), ["3s"])
        self.write("shown.yaml", STORE + "expect:\n  - no-lost-writes is violated\n")
        tuning = ("shown.yaml", "--vary", COMMITS, "--minimise", "p50 latency of user", "--budget", 20)
        for target, winner in (((), "asynchronous"), (("--target", "invariants hold"), "synchronous")):
            self.batch(*tuning, *target)
            self.assertEqual(self.column("finalists", "level")[0], winner)

    def test_what_cannot_be_judged_is_refused(self):
        for target, error in (("no-lost-wrotes holds", "did you mean 'no-lost-writes'"),
                              ("no-lost-writes is violated", "only require that invariants hold"),
                              ("{ invariants: all, of: db }", "'of' cannot be used")):
            self.assertRegex(self.refusal("--target", target, what="store.yaml"), f"^--target: error: .*{error}")


class Ranges(LanguageTest):
    def levels(self, *arguments, what="api.yaml"):
        self.batch(what, *arguments, seeds=1)
        return list(dict.fromkeys(self.column("runs", "level")))

    def test_both_forms_give_levels(self):
        for values in ("1..3", "1 to 3", "1 .. 2,3", "1..3 by 1"):
            self.assertEqual(self.levels("--vary", f"{WORKERS}={values}"), ["1", "2", "3"])
            self.write("e.experiment.yaml", f"experiment: 1\nscenario: api.yaml\nvary:\n  - {WORKERS}: [{values}]\n"
                       .replace(",", ", "))
            self.assertEqual(self.levels(what="e.experiment.yaml"), ["1", "2", "3"])
        self.assertEqual(self.levels("--vary", "system.user.arrivals.rate=5/s..20/s times 2"), ["5/s", "10/s", "20/s"])

    def test_a_setting_that_takes_a_range_keeps_it_whole(self):
        times = "system.api.handles.browse.steps.1.times"
        self.assertEqual(self.levels("--vary", f"{times}=1..3"), ["1..3"])
        self.assertEqual(self.levels("--vary", f"{times}=1 to 3"), ["1", "2", "3"])
        self.assertEqual(self.levels("--vary", "faults.stall.at=500ms..1s"), ["500ms..1s"])
        self.assertEqual(self.levels("--vary", "system.server.election_timeout=150ms..300ms",
                                     what="leader-election/first-election"), ["150ms..300ms"])

    def test_seeds(self):
        self.batch("api.yaml", seeds="1 to 3, 7")
        self.assertEqual(self.column("runs", "seed"), ["1", "2", "3", "7"])


class Mistakes(LanguageTest):
    def test_each_leads_to_the_right_form(self):
        for option, value, error in [
                ("--vary", "api.workers=2,4", "^--vary: error: .*did you mean 'system.api.workers'"),
                ("--vary", "user.timeout=1s,2s", "^--vary: error: .*did you mean 'system.user.calls.api.timeout'"),
                ("--vary", f"{WORKERS}=0..2", "^--vary: error: workers: must be"),
                ("--vary", "system.user.calls.api.timeout=1s..3s", "add a step with 'by' or 'times'"),
                ("--set", "api.workers=2", "^--set: error: .*did you mean 'system.api.workers'"),
                ("--set", "workers=2", "did you mean 'system.api.workers' or 'system.stock.workers'"),
                ("--set", "stall.for=1s", "did you mean 'faults.stall.for'"),
                ("--set", f"{WORKERS}=2,4", f"--vary '{WORKERS}=2,4'"),
                ("--set", f"{WORKERS}=1..8", f"--vary '{WORKERS}=1..8'"),
                ("--measure", "latency of user", "^--measure: error: .*did you mean 'p99 latency of user'"),
                ("--measure", "error_rate of user", "did you mean 'success_rate'"),
                ("--measure", "p99 latency of user <= 1s", "--target"),
                ("--minimise", "latency of user", "^--minimise: error: "),
                ("--target", "{ metric: latency, of: user, at_most: 1s }", "^--target: error: .*set 'stat'"),
                ("--target", "latency of user <= 1s", "^--target: error: .*did you mean 'p99 latency of user'"),
                ("--target", "p99 latency of usr <= 1s", "^--target: error: .*did you mean 'user'"),
                ("--target", "p99 latency of user <= 200", "^--target: error: expected a duration")]:
            varied = ("--vary", f"{WORKERS}=1,2") if option == "--minimise" else ()
            self.assertRegex(self.refusal(option, value, *varied).replace("\n", " "), error)

    def test_an_experiment_file_has_the_place(self):
        for lines, place in (("vary:\n  - api.workers: [2, 4]\n", "4:5"), ("target:\n  - latency <= 1s\n", "4:5"),
                             ("target:\n  - retries < 1\n", "4:13")):
            self.write("e.experiment.yaml", f"experiment: 1\nscenario: api.yaml\n{lines}")
            self.assertRegex(self.refusal(what="e.experiment.yaml"), f"^e.experiment.yaml:{place}: error: ")

    def test_without_a_measure_a_batch_has_the_success_rate(self):
        self.batch("api.yaml")
        self.assertEqual(self.column("summary", "measure"), ["success_rate of user"])
        self.batch(self.write("raft.yaml", "orrery: 1\ntitle: T\nrun_for: 1s\nsystem: { a: { kind: raft, count: 3 } }"),
                   "--target", "invariants hold", "--require-target")


if __name__ == "__main__":
    unittest.main()
