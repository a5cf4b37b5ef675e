"""Textbook flaws that need a fault longer than a timeout: the default search finds them within 100 runs."""
import suite
from search_harness import SearchTest

UNFENCED = """orrery: 1
title: A leader writes without a fencing token
run_for: 12s
system:
  etcd: { kind: etcd, count: 3 }
  worker:
    kind: scheduled-job
    count: 2
    service_time: 400ms
    election: { coordinator: etcd, lease_duration: 3s, fencing: false }
    calls: { database: { timeout: 200ms } }
  database: { kind: service, data: key-value, service_time: 2ms }
"""
# The failover timeout is longer than the scenario.
ASYNCHRONOUS = """orrery: 1
title: A failover with asynchronous commit
run_for: 5s
system:
  user:
    kind: client
    arrivals: constant rate=5/s
    keys: uniform items=50
    mix: { put: 50%, get: 50% }
    calls: { db: { timeout: 300ms, balance: leader, retry: { max_attempts: 10, backoff: 50ms..500ms } } }
  db: { kind: database, count: 3, deduplicate: true, failover: { after: 8s } }
"""


class Flaws(SearchTest):
    def found(self, text, invariant):
        self.write("flawed.yaml", text)
        finding = self.finding(self.fuzz("flawed.yaml", "--first", "--shrink-runs", 60, runs=100), invariant)
        self.reproduce(finding)
        return finding["example"]

    @suite.slow
    def test_an_unfenced_leader(self):
        example = self.found(UNFENCED, "no-stale-writes")
        self.assertEqual(example["after"]["nodes"], 6)
        self.orrery("run", example["file"], "--set", "system.worker.election.fencing=true")

    @suite.long
    def test_an_asynchronous_failover(self):
        self.assertIn("db: { kind: database, count: 3,", self.found(ASYNCHRONOUS, "no-lost-writes")["scenario_text"])


if __name__ == "__main__":
    suite.main()
