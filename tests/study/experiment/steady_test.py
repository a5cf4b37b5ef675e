"""The warm-up, the warning about drift, and the metrics of one operation."""
import math
import random
import unittest

import suite
from batch_harness import TESTS, BatchTest
from links_test import OFFICE

QUEUE = """orrery: 1
title: A queue
result: "%s"
run_for: 10s
system:
  user:
    kind: client
    count: 2
    arrivals: poisson rate=%s/s
    mix: { get: 70%%, put: 30%% }
    calls: { server: { timeout: %s } }
  server: { kind: service, service_time: exponential mean=10ms }
"""


class SteadyTest(BatchTest):
    def queue(self, *figures: str, rate: int = 20, timeout: str = "1h", more: str = "") -> str:
        result = " ".join("{%s}" % figure for figure in figures or ["mean latency of user"])
        return self.write("q.yaml", QUEUE % (result, rate, timeout) + more)

    def run_of(self, *arguments: object) -> dict:
        return self.json("run", *arguments)["runs"][0]

    def drift(self, *arguments: str) -> list[dict]:
        self.batch(*arguments, seeds="1..20")
        return self.csv("r/drift.csv")

    @suite.slow
    def test_figures_of_one_operation_match_the_run_file(self) -> None:
        for seed in range(1, 9):
            draw = random.Random(seed)
            warm_up, operation = draw.randrange(5000), draw.choice(["get", "put"])
            nodes, last = draw.choice([("user", 1), ("user-1", 0), ("user-1 and user-2", 1)])
            metrics = "success_rate", "mean latency", "p90 latency", "throughput"
            self.queue(*(f"{metric} of {operation} of {nodes}" for metric in metrics), rate=draw.randint(10, 45),
                       timeout="40ms", more=f"warm_up: {warm_up}ms")
            run = self.run_of("q.yaml", "--seed", seed, "--trace", "q.orrery")
            rows = self.sql("q.orrery", f"""SELECT took, outcome, began FROM operations o JOIN names n ON n.id = o.name
                WHERE n.text = '{operation}' AND node <= {last} AND began + took >= {warm_up}e6 ORDER BY took""")
            begun = [(took, outcome) for took, outcome, began in rows if began >= warm_up * 1e6]
            good = [took for took, outcome in begun if outcome == "ok"]
            expected = (len(good) / len(begun), sum(good) / len(good), good[math.ceil(9 * len(good) / 10) - 1],
                        len(rows) / (10 - warm_up / 1000))
            for told, wanted in zip(run["told"], expected, strict=True):
                self.assertEqual(told["of"], f"{operation} of {nodes}")
                self.assertAlmostEqual(told["figure"], wanted, delta=wanted * 1e-6)

    def test_every_output_excludes_the_warm_up_unless_it_names_a_period(self) -> None:
        self.queue("operations", "operations during 0s..4s", more="expect: [{ metric: operations, at_most: 300 }]")
        cold, warm = self.run_of("q.yaml"), self.run_of("q.yaml", "--set", "warm_up=4s", "--trace", "q.orrery")
        whole, start = (told["figure"] for told in cold["told"])
        self.assertEqual([told["figure"] for told in warm["told"]], [whole - start, start])
        self.assertEqual((cold["verdict"], warm["verdict"]), ("failed", "held"))
        self.assertEqual((warm["fingerprint"], warm["warm_up_ns"]), (cold["fingerprint"], 4e9))
        self.assertEqual([phase["metrics"][0]["figure"] for phase in warm["topics"]], [start, whole - start])
        self.assertEqual(self.sql("q.orrery", "SELECT figure FROM metrics WHERE name = 'operations'"),
                         [(whole - start,)])
        self.assertIn("exclude the first 4 s", self.orrery("run", "q.yaml", "--set", "warm_up=4s").stdout)
        self.write("e.experiment.yaml", "experiment: 1\nscenario: q.yaml\nwarm_up: 4s\nseeds: 1..1\n")
        lines = self.json_lines("batch", "e.experiment.yaml", "--out", "r")
        self.assertEqual((lines[1]["figures"], lines[0]["warm_up_ns"]), ([whole - start, start], [4e9]))
        self.assertIn(b"exclude the first 4 s", self.read("r/report.html"))

    def test_each_variant_has_its_own_warm_up(self) -> None:
        self.queue("operations", "operations during 0s..4s",
                   more="variants: [{ id: warm, set: { warm_up: 4s } }, { id: cold }]")
        warm, cold = ([told["figure"] for told in run["told"]] for run in self.json("run", "q.yaml")["runs"])
        self.assertEqual(sum(warm), cold[0])

    def test_the_bottleneck_excludes_the_warm_up(self) -> None:
        self.write("q.yaml", OFFICE % ("{link_utilization}", "constant rate=95/s", "10kB") +
                   "warm_up: 5s\nfaults: [{ at: 0s, crash: user, for: 4s }]")
        self.assertIn("link office -> cloud is the bottleneck, 95%", self.orrery("run", "q.yaml", "--metrics").stdout)

    def test_damage_during_the_warm_up_still_counts(self) -> None:
        self.write("q.yaml", """orrery: 1
title: An early failover
result: "{data_lost} {commits_lost}"
run_for: 20s
system:
  user: { kind: client, mix: { put: 100% }, arrivals: constant rate=20/s, calls: { db: { timeout: 1s } } }
  db: { kind: database, count: 2 }
faults: [{ at: 1s, partition: db-1 <-> db-2 }, { at: 2s, crash: db-1 }, { at: 3s, promote: db-2 }]
""")
        cold, warm = self.run_of("q.yaml"), self.run_of("q.yaml", "--set", "warm_up=19s")
        self.assertGreater(min(told["figure"] for told in warm["told"]), 0)
        for key in "told", "data", "invariants", "findings":
            self.assertEqual(warm[key], cold[key])

    def test_a_guard_watches_only_its_operation(self) -> None:
        def fingerprint(guard: str) -> str:
            return self.run_of(TESTS / "patterns/strangler_fig/cases/metric-guards.yaml",
                               "--set", "system.user.mix={ get: 100%, put: 0% }",
                               "--set", f"system.migration.guards.metrics={guard}")["fingerprint"]
        breached = fingerprint("operations of user < 1")
        self.assertEqual(fingerprint("operations of get of user < 1"), breached)
        self.assertNotEqual(fingerprint("operations of put of user < 1"), breached)

    def test_mistakes_are_refused(self) -> None:
        for figure, more, error in (("operations", "warm_up: 10s", "must be shorter than run_for"),
                                    ("operations of gett of user", "", "has no operation 'gett'"),
                                    ("stale_reads of get of user", "", "cannot be measured for one operation"),
                                    ("operations of get of user and server", "", "'server' has no mix")):
            done = self.orrery("run", self.queue(figure, more=more), codes=(2,))
            self.assertRegex(done.stderr, rf"q.yaml:\d+:\d+: error: .*{error}")

    def test_only_an_overloaded_queue_drifts(self) -> None:
        self.queue("mean latency of user", "offered_load")
        (found,) = self.drift("--vary", "system.user.count=2,10")
        self.assertEqual((found["level"], found["measure"]), ("10", "mean latency of user"))
        # At twice the capacity, a request that ends at time t has waited for t / 2.
        self.assertAlmostEqual(float(found["change"]), 2.5e9, delta=0.2e9)
        self.assertEqual(self.sql("r/results.sqlite", "SELECT level FROM batch_drift"), [("10",)])
        self.assertIn(b"Still drifting: mean latency of user", self.read("r/report.html"))

    def test_a_fault_is_no_drift_but_its_backlog_is(self) -> None:
        self.queue(more="faults: [{ at: 0s, pause: server, for: 2s }]")
        self.assertEqual([found["level"] for found in self.drift("--vary", "warm_up=0s,2s,6s")], ["2s"])

    def test_a_period_that_begins_with_a_fault_is_not_checked(self) -> None:
        self.queue("mean latency of user during 2s..10s", "mean latency of user during 3s..10s",
                   more="faults: [{ at: 2s, slow: server, factor: 3 }]")
        (found,) = self.drift()
        self.assertEqual(found["measure"], "mean latency of user during 3s..10s")


if __name__ == "__main__":
    unittest.main()
