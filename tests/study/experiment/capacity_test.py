"""Load metrics, targets and the search for a limit, against the formulas of the M/M/c queue."""
import math
import random
import re

import suite
from batch_harness import BatchTest

QUEUE = """orrery: 1
title: M/M/c
result: "{utilization of server} {mean_queue_length of server} {mean server_latency of server} {p99 latency of user}"
run_for: %ds
network: { latency: 0ns }
system:
  user: { kind: client, arrivals: poisson rate=%d/s, calls: { front: { timeout: %s } } }
  front: { kind: service, workers: 10000, service_time: 0ms, calls: { server: { timeout: 1h } } }
  server: { kind: service, workers: %d, service_time: exponential mean=10ms }
"""
SERVICE_RATE = 100


def waiting_probability(servers, rate):
    """Erlang's C formula."""
    load = rate / SERVICE_RATE
    last = load ** servers / math.factorial(servers) / (1 - load / servers)
    return last / (last + sum(load ** count / math.factorial(count) for count in range(servers)))


def mean_response(servers, rate):
    return waiting_probability(servers, rate) / (servers * SERVICE_RATE - rate) + 1 / SERVICE_RATE


def share_slower_than(servers, rate, time):
    waits, drain = waiting_probability(servers, rate), servers * SERVICE_RATE - rate
    served = math.exp(-SERVICE_RATE * time)
    both = served * (1 + SERVICE_RATE * time) if drain == SERVICE_RATE else (
        drain * served - SERVICE_RATE * math.exp(-drain * time)) / (drain - SERVICE_RATE)
    return (1 - waits) * served + waits * both


class CapacityTest(BatchTest):
    def queue(self, seconds, rate, servers, timeout="1h"):
        return self.write("q.yaml", QUEUE % (seconds, rate, timeout, servers))

    def limit(self, *arguments, **options):
        text = " ".join(self.batch(*arguments, **options).stdout.split())
        found = re.search(r"meets it is (\d+)\S*; the limit lies between (\d+)\S* and (\d+)\S* \(95% interval\)", text)
        self.assertIsNotNone(found, text)
        return *map(int, found.groups()), text

    @suite.long
    def test_the_load_metrics_of_random_queues(self):
        for seed in range(6):
            rng = random.Random(seed)
            servers = rng.randint(1, 6)
            rate = round(servers * SERVICE_RATE * rng.uniform(0.4, 0.75))
            run = self.json("run", self.queue(60_000 // rate, rate, servers), "--seed", seed)["runs"][0]
            utilization, waiting, latency, _ = (told["figure"] for told in run["told"])
            with self.subTest(servers=servers, rate=rate):
                self.assertAlmostEqual(utilization, rate / servers / SERVICE_RATE, delta=0.015)
                self.assertAlmostEqual(waiting / rate / (mean_response(servers, rate) - 0.01), 1, delta=0.2)
                self.assertAlmostEqual(latency / 1e9 / mean_response(servers, rate), 1, delta=0.06)
                self.assertEqual((run["load"]["busiest"], run["load"]["growing_queues"]), ("server", {}))

    @suite.long
    def test_the_largest_load_for_a_percentile(self):
        self.queue(40, 100, 2)
        exact = max(rate for rate in range(50, 200) if share_slower_than(2, rate, 0.07) <= 0.01)
        found, low, high, text = self.limit(
            "--vary", "system.user.arrivals.rate=50/s to 190/s by 1/s", "--find", "largest", "--target",
            "{ metric: latency, stat: p99, of: user, at_most: 70ms }", "--target",
            "metric: success_rate, of: user, at_least: 99.9%", seeds="1..10")
        self.assertTrue(low <= exact <= high < low + 20, (low, exact, high))
        self.assertTrue(low <= found < high)
        self.assertIn("server is the busiest", text)
        self.assertIn("the limit lies between", self.read("r/report.html").decode())

    @suite.long
    def test_the_fewest_workers_by_search_and_by_grid(self):
        self.queue(5, 750, 8)
        exact = min(servers for servers in range(8, 20) if mean_response(servers, 750) <= 0.0118)
        self.write("q.experiment.yaml", "experiment: 1\nscenario: q.yaml\n"
                   "vary: [{ system.server.workers: 8 to 14 by 1 }]\n"
                   "target: [{ metric: latency, stat: mean, of: user, at_most: 11.8ms }]\n")
        for search in ([], ["--find", "smallest"]):
            self.assertEqual(self.limit(*search, what="q.experiment.yaml", seeds="1..6")[0], exact)

    def test_overload_qualifies_the_figures(self):
        file = self.queue(20, 130, 1, "500ms")
        self.assertAlmostEqual(self.json("run", file)["runs"][0]["load"]["growing_queues"]["server"], 30, delta=10)
        text = " ".join(self.orrery("run", file, codes=(1,)).stdout.split())
        self.assertIn("server was saturated", text)
        self.assertRegex(text, r"ms \(without the \d\d% that failed\)")
        text = " ".join(self.batch("--vary", "system.user.arrivals.rate=50/s,130/s").stdout.split())
        self.assertIn("The queue of server is still growing when the runs end at 130/s.", text)
        self.assertRegex(text, r"It leaves out the requests that failed, \d\d% of all at 130/s\.")

    def test_the_backlog_of_a_consumer_is_a_queue(self):
        for time, growing in (("20ms", {"sink": 50}), ("5ms", {})):
            file = self.write("c.yaml", "orrery: 1\ntitle: Consumer\nrun_for: 20s\nsystem:\n"
                              "  shop: { kind: publisher, publishes_to: bus, arrivals: constant rate=100/s }\n"
                              "  bus: { kind: topic }\n"
                              f"  sink: {{ kind: subscriber, subscribes_to: bus, service_time: {time} }}\n")
            queues = self.json("run", file)["runs"][0]["load"]["growing_queues"]
            self.assertEqual({group: round(rate, -1) for group, rate in queues.items()}, growing)

    def test_a_wrong_question_is_refused(self):
        target = ("--target", "metric: latency, stat: p99, at_most: 1s")
        for words, *arguments in (
                ("needs a target", "--find", "largest", "--vary", "system.server.workers=1,2"),
                ("rising numbers", "--find", "largest", *target),
                ("rising numbers", "--find", "largest", *target, "--vary", "system.server.workers=2,1"),
                ("needs either", "--target", "metric: latency"),
                ("unknown key", "--target", "metric: latency, below: 1s"),
                ("expected a duration", "--target", "metric: latency, stat: p99, at_most: 5%")):
            self.assertIn(words, self.batch(*arguments, codes=(2,)).stderr)


if __name__ == "__main__":
    suite.main()
