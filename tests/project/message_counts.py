"""The metrics of lost and duplicated messages agree with a count over what the end points saw.

Every scenario stops its clients early, so that nothing is in flight at the end. A message is then lost if its client
saw success and no consumer finished it. A scenario whose group can miss the first messages starts its clients late. The
count uses no record of a broker.
"""
import json
import os
import sqlite3
import subprocess
import tempfile
import unittest
from pathlib import Path

import suite

PUBLISHER = "user: { kind: publisher, count: 2, publishes_to: news, arrivals: poisson rate=30/s, request_timeout: 300ms"
CLIENT = """user: { kind: client, arrivals: poisson rate=60/s, mix: { put: 100% }, calls: { shop: { timeout: 9s } } }
  shop: { kind: service, workers: 200, service_time: 1ms"""
BROKER = "news: { kind: broker, partitions: 3, initial_delay: 500ms"
REPLICATED = BROKER + """, count: 3, replication_factor: 3, heartbeat: 100ms, session: 500ms,
          calls: { controller: { timeout: 200ms, balance: leader } } }
  controller: { kind: controller, count: 3 }"""
CONSUMER = "worker: { kind: consumer, count: 2, subscribes_to: news, session: 1s, heartbeat: 200ms, request_timeout: 1s"
EARLIEST = CONSUMER + ", start_from: earliest"
SUBSCRIBER = "worker: { kind: subscriber, count: 2, subscribes_to: news, ack_deadline: 500ms"
TOPIC = "news: { kind: topic }"
PUBLISHES = ", calls: { news: { timeout: 200ms, retry: { max_attempts: 30, backoff: 20ms..100ms } } } }"
POISON = ", poison_rate: 10%, max_attempts: 2, retry_backoff: 1ms..1ms"
CRASH = "{ at: 2s, crash: worker-1, for: 2s }"
LATE = "{ at: 1s, start: user }"

# Name: the groups, the faults, and the metric that must not be zero.
SCENARIOS = {
    "resets to the latest message": ([PUBLISHER + " }", BROKER + ", retention: 1s }", CONSUMER + " }"],
                                     [LATE, "{ at: 2s, crash: worker, for: 3s }"], "lost_messages"),
    "commits before": ([PUBLISHER + " }", BROKER + " }", EARLIEST + ", commit: before, service_time: 40ms }"],
                       [CRASH], "lost_messages"),
    "commits after": ([PUBLISHER + " }", BROKER + " }", EARLIEST + ", commit_every: 5s }"], [CRASH], "reprocessed"),
    "retention": ([PUBLISHER + " }", BROKER + ", retention: 1s }", EARLIEST + " }"],
                  ["{ at: 1500ms, crash: worker, for: 3s }"], "lost_messages"),
    "lost disk": ([PUBLISHER + " }", BROKER + " }", EARLIEST + " }"],
                  ["{ at: 2s, crash: worker, for: 2s }", "{ at: 3s, crash: news, for: 200ms, disk: lose }"],
                  "lost_messages"),
    "acknowledged by an isolated leader": (
        [PUBLISHER + ", acks: leader }", REPLICATED, EARLIEST + " }"],
        ["{ at: 2s, partition: news-1 <-> others of news, for: 2s }",
         "{ at: 2s, partition: news-1 <-> controller, for: 2s }"], "lost_messages"),
    "never acknowledged": ([PUBLISHER + ", acks: none }", BROKER + " }", EARLIEST + " }"],
                           ["{ at: 2s, kill: news, for: 1s }"], "lost_messages"),
    "producer retries": ([PUBLISHER + ", idempotent: false }", BROKER + " }", EARLIEST + " }"],
                         ["{ at: 2s, pause: news, for: 800ms }"], "reprocessed"),
    "discarded": ([PUBLISHER + " }", BROKER + " }", EARLIEST + POISON + " }"], [CRASH], "lost_messages"),
    "from a service": ([CLIENT + PUBLISHES, BROKER + " }", EARLIEST + ", commit: before, service_time: 40ms }"],
                       [CRASH, "{ at: 3s, pause: news, for: 500ms }"], "lost_messages"),
    "from a relay": ([CLIENT + ", data: key-value }", BROKER + " }", CONSUMER + " }",
                      "relay: { kind: relay, subscribes_to: shop, publishes_to: news, reads: capture, "
                      "commit_every: 5s }"],
                     [LATE, "{ at: 3s, crash: relay, for: 500ms }"], "reprocessed"),
    "acknowledges late": ([CLIENT + PUBLISHES, TOPIC, SUBSCRIBER + ", ack_after: 200ms }"], [LATE, CRASH],
                          "reprocessed"),
    "expired and discarded": ([PUBLISHER + " }", TOPIC, SUBSCRIBER + POISON + ", retention: 1s }"],
                              [LATE, "{ at: 2s, crash: worker, for: 3s }"], "lost_messages"),
}
METRICS = ["handled", "reprocessed", "lost_messages"]


def scenario_text(groups, faults):
    return "\n".join([
        "orrery: 1", "title: Counts", "run_for: 14s",
        "system:", *(f"  {group}" for group in groups),
        "faults:", *(f"  - {fault}" for fault in [*faults, "{ at: 6s, stop: user }"]),
        "expect:", *(f"  - {{ metric: {metric}, of: worker, at_least: 0 }}" for metric in METRICS), ""])


def counted(run):
    succeeded = {number for number, in run.execute(
        "SELECT number FROM operations JOIN nodes ON id = node WHERE outcome = 'ok' AND \"group\" = 'user'")}
    finished = [number for number, in run.execute(
        "SELECT a FROM log WHERE node LIKE 'worker%' AND name = 'message_done'")]
    return {"handled": len(finished), "reprocessed": len(finished) - len(set(finished)),
            "lost_messages": len(succeeded - set(finished))}


def measured(run):
    return dict(run.execute(
        "SELECT name, figure FROM metrics WHERE \"of\" = 'worker' AND name IN (SELECT value FROM json_each(?))",
        [json.dumps(METRICS)]))


class MessageCounts(unittest.TestCase):
    @suite.slow
    @suite.sampled
    def test_metrics_agree_with_the_end_points(self):
        program = Path(os.environ["ORRERY_BUILD"]) / "sim/cli/orrery"
        for name, (groups, faults, provoked) in suite.sample(SCENARIOS.items(), 4):
            for seed in (1, 2):
                with self.subTest(name, seed=seed), tempfile.TemporaryDirectory() as folder:
                    path = Path(folder) / "counts.run"
                    ended = subprocess.run([program, "run", "-", "--quiet", "--seed", str(seed), "--trace", path],
                                           input=scenario_text(groups, faults), text=True, capture_output=True)
                    self.assertIn(ended.returncode, (0, 1), ended.stderr)
                    run = sqlite3.connect(path)
                    self.addCleanup(run.close)
                    self.assertEqual(measured(run), counted(run))
                    self.assertGreater(counted(run)[provoked], 0)


if __name__ == "__main__":
    suite.main()
