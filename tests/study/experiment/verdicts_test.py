"""A batch judges its runs as `orrery run` does, a target counts every request, and a summary says what it omits."""
import re
import signal
import statistics
import subprocess
import unittest
from xml.etree import ElementTree

from batch_harness import BatchTest

FAILOVER = """orrery: 1
title: A failover loses writes
run_for: 6s
system:
  user:
    kind: client
    arrivals: poisson rate=30/s
    mix: { put: 100% }
    calls: { db: { balance: leader, timeout: 200ms } }
  db: { kind: database, count: 3, commit: asynchronous, failover: { after: 1s } }
faults:
  - { id: cut, at: 2s, partition: db-1 <-> db, for: 2s }
"""
CHARGES = """orrery: 1
title: A retry charges a card again
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=10/s, mix: { put: 100% }, calls: { shop: { timeout: 3s } } }
  shop:
    kind: service
    workers: 32
    calls: { cards: { timeout: 100ms, retry: { max_attempts: 8, backoff: 100ms..200ms } } }
  cards: { kind: service, workers: 32, effects: true }
faults:
  - { during: 1s..1.5s, pause: cards }
"""
API = """orrery: 1
title: An API
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=50/s, calls: { api: { timeout: 200ms } } }
  api: { kind: service, workers: 100, service_time: 5ms }
"""
OUTAGE = API + "faults:\n  - { id: down, at: 1s, crash: api, for: 800ms }\n"
SLOW = API.replace("5ms", "exponential mean=400ms") + "accept: [failed requests]\n"
DESIGNS = """orrery: 1
title: One worker or two
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { api: { timeout: 1s } } }
  api: { kind: service, workers: 1, service_time: 20ms }
variants:
  - { id: one }
  - { id: two, set: { system.api.workers: 2 } }
"""
ELECTION = """orrery: 1
title: The leader crashes
run_for: 3s
system:
  server: { kind: raft, count: 3 }
faults:
  - { id: loss, at: 500ms, crash: leader of server }
"""
LENIENT = ("--target", "success_rate of user >= 50%")
GATE = ("--require-target", "--junit", "junit.xml")
TAIL = "p99 latency of user <= 200ms"
TIMEOUTS = "--vary=system.shop.calls.cards.timeout=100ms,200ms,1s,2s"


class VerdictTest(BatchTest):
    def text(self, scenario, *arguments, code=0, **options):
        self.write("q.yaml", scenario)
        return " ".join(self.batch(*arguments, codes=(code,), **options).stdout.split())

    def refusal(self, scenario, *arguments):
        self.write("q.yaml", scenario)
        return self.batch(*arguments, codes=(2,)).stderr

    def column(self, table, name):
        return [row[name] for row in self.csv(f"r/{table}.csv")]

    def problems(self):
        cases = ElementTree.parse(self.folder / "junit.xml").iter("testcase")
        return {case.get("name"): case[0].tag for case in cases if len(case) and case[0].tag in ("failure", "error")}

    def test_each_outcome_is_the_verdict_of_a_single_run(self):
        idle = API + "faults:\n  - { at: 9s, crash: api }\n"
        for verdict, scenario in (("unchecked", API), ("held", API + f"expect: [{TAIL}]\n"), ("failed", OUTAGE),
                                  ("held", OUTAGE + "accept: [failed requests]\n"), ("failed", CHARGES),
                                  ("undecided", idle)):
            text = self.text(scenario)
            self.assertEqual(self.json("run", "q.yaml")["verdict"], verdict)
            self.assertEqual(self.column("runs", "outcome"), [verdict] * 2)
            self.assertRegex(text, f"2 (runs )?{verdict}")
            self.assertRegex(self.read("r/report.html").decode(), f"2 (runs )?{verdict}")

    def test_damage_misses_any_target_until_the_printed_line_accepts_it(self):
        for scenario, harm in ((FAILOVER, "lost writes at db"), (CHARGES, "repeated effects at cards")):
            self.assertIn("Unaccepted damage misses any target", self.text(scenario, *LENIENT))
            text = self.text(scenario, *LENIENT, *GATE, code=1)
            self.assertEqual(self.problems(), {"the runs pass": "failure", "target: no unaccepted damage": "failure"})
            line = re.search(r"accept: \[.*?\]", text)[0]
            self.assertIn(harm, line)
            self.assertIn(line, self.read("junit.xml").decode())
            self.assertIn("2 of 2 runs held, with accepted", self.text(f"{scenario}{line}\n", *LENIENT, *GATE))
            self.assertEqual(self.problems(), {})
            self.text(f"{scenario}{line}\n", "--target", "no damage", *GATE, code=1)
        self.text(API, "--target", "no damage", *GATE)

    def test_searches_avoid_damage(self):
        self.text(CHARGES, TIMEOUTS, *LENIENT, "--find=smallest", *GATE)
        self.assertEqual(self.column("limits", "level"), ["1s"])
        self.assertIn("The winner is timeout 1s", self.text(
            CHARGES, TIMEOUTS, *LENIENT, "--minimise=system.shop.calls.cards.timeout", "--budget=40", *GATE))

    def test_a_gate_needs_every_run_to_pass(self):
        target = ("--target", "operations of user >= 1", *GATE)
        for scenario, code, tag in ((API + "expect: [p50 latency of user <= 1ms]\n", 1, "failure"),
                                    (OUTAGE, 1, "failure"),
                                    (API + "faults:\n  - { at: 9s, crash: api }\n", 4, "error")):
            self.assertIn("The target is met, but the runs must also pass", self.text(scenario, *target, code=code))
            self.assertEqual(self.problems(), {"the runs pass": tag})

    def test_a_gate_on_a_search_judges_the_runs_of_its_answer(self):
        search = ("--vary=system.api.service_time=5ms,20ms,1s", "--find=largest", "--target", TAIL, *GATE)
        self.text(API, *search)
        self.text(API + "expect: [p50 latency of user <= 15ms]\n", *search, code=1)

    def test_a_bound_on_the_success_rate_allows_the_failures_of_its_period(self):
        for target, code, outcome in (("operations of user >= 1", 1, "failed"),
                                      ("success_rate of user >= 70%", 0, "held"),
                                      ("success_rate of user >= 90%", 1, "failed"),
                                      ("success_rate of user during 3s..4s >= 70%", 1, "failed"),
                                      ("success_rate of user during 0s..3s >= 60%", 0, "held"),
                                      ("success_rate of user >= 70%", 0, "held")):
            with self.subTest(target):
                self.text(OUTAGE, "--target", target, *GATE, code=code)
                self.assertEqual(self.column("runs", "outcome"), [outcome] * 2)
                self.orrery("rerun", "r", "--seed=1", "-q", codes=(code,))

    def test_merged_runs_replace_those_that_another_target_judged(self):
        self.text(OUTAGE, "--measure=success_rate of user")
        self.text(OUTAGE, *LENIENT, "--part=1/1", out="part")
        self.assertIn("no run is missing", self.batch(*LENIENT, *GATE, "--merge=part").stderr)

    def test_a_target_is_judged_although_the_file_says_otherwise(self):
        self.write("q.yaml", CHARGES)
        self.write("e.yaml", "experiment: 1\nscenario: q.yaml\njudged: false\n")
        self.batch(what="e.yaml")
        self.assertEqual(self.column("runs", "outcome"), ["unchecked"] * 2)
        self.assertIn("`judged: false` does not apply", self.batch(*LENIENT, *GATE, what="e.yaml", codes=(1,)).stderr)

    def test_a_failed_request_is_too_slow_in_each_form_of_a_target(self):
        self.text(SLOW, "--measure=p99 latency of user as tail")
        for counted, successes in ((TAIL, TAIL + " for successes"), ("tail <= 200ms", "tail <= 200ms for successes"),
                                   ("metric: latency, stat: p99, of: user, at_most: 200ms",
                                    "metric: latency, stat: p99, of: user, at_most: 200ms, for: successes")):
            options = ("--measure=p99 latency of user as tail", *GATE, "--target")
            self.assertIn("Failed requests count as too slow", self.text(SLOW, *options, counted, code=1))
            self.assertIn("at most 200 ms for successes. It is met", self.text(SLOW, *options, successes))
        self.text(SLOW, "--target", "p10 latency of user <= 200ms", *GATE)
        self.assertIn("leaves out no failed request", self.refusal(SLOW, "--target=success_rate >= 1% for successes"))
        self.assertIn("add 'for successes'", self.refusal(SLOW, "--target=p99 latency per p50 latency <= 9"))

    def test_searches_count_failed_requests_as_too_slow(self):
        means = "--vary=system.api.service_time.mean=10ms,20ms,200ms,400ms"
        for suffix, result, best in (("", "found", "20ms"), (" for successes", "all met", "400ms")):
            self.text(SLOW, means, "--find=largest", "--target", TAIL + suffix)
            self.assertEqual(self.column("limits", "result"), [result])
            self.text(SLOW, means, "--maximise=system.api.service_time.mean", "--budget=40", "--target", TAIL + suffix)
            self.assertEqual(self.column("tuning", "level"), [best])

    def test_a_period_is_honoured_or_refused(self):
        accepted = OUTAGE + "accept: [failed requests]\n"
        self.text(accepted, "--target", "p99 latency of user during 2s..4s <= 200ms", "--every=1s", *GATE)
        self.assertEqual(len(self.csv("r/series.csv")), 2)
        self.text(accepted, "--target", "p99 latency of user <= 200ms during down", *GATE, code=1)
        for option, reason in (("--measure=success_rate during down every 100ms", "names a fault"),
                               ("--measure=operations per operations during 1s..3s every 1s", "different periods"),
                               ("--measure=data_lost during 1s..2s", "'during' cannot"),
                               ("--target=data_lost during 1s..2s <= 0", "'during' cannot"),
                               ("--target=invariants: all, during: 1s..2s", "'during' cannot"),
                               ("--target=invariants hold during 1s..2s", "error")):
            self.assertIn(reason, self.refusal(accepted, option))

    def test_one_search_finds_the_limit_of_each_design(self):
        rates = "--vary=system.user.arrivals.rate=15/s to 135/s by 10/s"
        search = ("--find=largest", "--target", "p99 latency of user <= 100ms", *GATE)
        for factors in ((rates, "--vary=variant=one,two"), ("--vary=system.api.workers=1,2", rates)):
            text = self.text(DESIGNS, *factors, *search)
            # A worker serves 50 requests per second.
            self.assertEqual([float(value) for value in self.column("limits", "value")], [45, 95])
            self.assertRegex(text, r"largest rate 95% interval busiest resource \w+ \w+ 45/s .* \w+ \w+ 95/s")
        self.assertIn("for 1 of 2 designs", self.text(
            DESIGNS, "--vary=system.user.arrivals.rate=75/s,95/s,135/s", "--vary=variant=one,two", *search, code=1))

    def test_aborted_runs_have_a_plain_reason_and_percentages_agree_with_their_means(self):
        text = self.text(ELECTION, "--vary=system.server.election_timeout=150ms..300ms,75ms..150ms,150ms..152ms",
                         "--measure=leaderless_time of server during 500ms..3s as downtime", seeds="1..16", code=4)
        runs = self.csv("r/runs.csv")
        aborted = [run for run in runs if run["outcome"] == "refused"]
        self.assertTrue(0 < len(aborted) < 16)
        reason = "could not strike at 500 ms, because there was no leader of server"
        for output in (text, self.read("r/report.html").decode(),
                       self.sql("r/results.sqlite", "SELECT why FROM runs WHERE outcome = 'refused'")[0][0]):
            self.assertIn(reason, output)
            self.assertNotIn("error:", output)
        kept = [run["seed"] for run in runs if run["level"] == "150ms..152ms" and run not in aborted]
        named = re.search(r"Left out: (all but )?seeds? ([\d, and]+) with 150ms..152ms", text)
        self.assertEqual(re.findall(r"\d+", named[2]), kept if named[1] else [run["seed"] for run in aborted])
        ended = [run for run in runs if run not in aborted]
        mean = {level: statistics.mean(float(run["downtime"]) for run in ended if run["level"] == level)
                for level in ("75ms..150ms", "150ms..152ms")}
        ratio = mean["75ms..150ms"] / mean["150ms..152ms"]
        amount, unit = re.search(r"([\d.]+)(%| times) shorter than with 150ms..152ms", text).groups()
        self.assertAlmostEqual(float(amount), 100 * (1 - ratio) if unit == "%" else 1 / ratio, delta=0.5)

    def test_an_interrupted_batch_gives_no_all_clear(self):
        self.text(API, *LENIENT)
        command = [self.program, "batch", "q.yaml", "--seeds=1..200000", "--jobs=1", "--out=r", *LENIENT, *GATE]
        with subprocess.Popen(command, cwd=self.folder, env=self.environment, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, text=True) as process:
            process.stdout.readline()  # the heading
            process.send_signal(signal.SIGTERM)
            text = " ".join(process.stdout.read().split())
        self.assertEqual(process.returncode, -signal.SIGTERM)
        self.assertIn("no level is known to meet it", text)
        self.assertIn("The batch is undecided", text)
        self.assertIn("error", self.problems().values())


if __name__ == "__main__":
    unittest.main()
