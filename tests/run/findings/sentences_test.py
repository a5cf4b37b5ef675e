"""A sentence says only what the log shows. Each run here is also recounted from its file."""
import json
import os
import re
import subprocess
import unittest

import suite
from harness import ROOT, ProgramTest
from recount import recount

KAFKA = """
  shop: { kind: publisher, publishes_to: kafka, arrivals: poisson rate=30/s, acks: all }
  kafka: { kind: broker, count: 3, partitions: 3, replication_factor: 3, session: 9s,
           calls: { kraft: { timeout: 500ms, balance: leader } } }
  kraft: { kind: controller }
  billing: { kind: consumer, count: 2, subscribes_to: kafka, start_from: earliest }
"""
QUEUE = """
  app: { kind: publisher, publishes_to: jobs, arrivals: constant rate=10/s }
  jobs: { kind: topic }
  worker: { kind: subscriber, count: 3, subscribes_to: jobs, workers: 8, max_in_flight: 8, service_time: 1s,
            ack_deadline: 10s }
"""
JOB = """
  etcd: { kind: etcd, count: 1 }
  job: { kind: scheduled-job, count: 2, every: 200ms,
         election: { coordinator: etcd, recipe: kubernetes, lease_duration: 6s, renew_deadline: 4s } }
"""
NEWS_SITE = """
  readers: { kind: client, arrivals: poisson rate=200/s, keys: zipf items=300 exponent=1.1, mix: { get: 100% },
             calls: { lb: { timeout: 3s } } }
  editors: { kind: client, arrivals: poisson rate=2/s, keys: uniform items=300, mix: { put: 100% },
             calls: { cms: { timeout: 2s } } }
  lb: { kind: ambassador, like: haproxy, calls: { web: {} } }
  web: { kind: service, count: 4, workers: 100, service_time: 3ms,
         calls: { memcached: { timeout: 600ms, retry: { max_attempts: 3 } } } }
  cms: { kind: service, workers: 4, calls: { memcached: { timeout: 1s } } }
  memcached: { kind: shared-cache, start_full: true, capacity: 300,
               calls: { postgres: { timeout: 500ms, balance: leader } } }
  postgres: { kind: database, count: 3, workers: 2, service_time: 30ms }
"""


def counts(finding):
    return [(one["clue"], one["count"]) for one in finding["reasons"] if one["count"]]


class Sentences(ProgramTest):
    def run_file(self, file, *options):
        self.trace = self.folder / "run.orrery"
        self.trace.unlink(missing_ok=True)
        self.result = self.json("run", file, "--trace", self.trace, *options)["runs"][0]
        self.assertEqual(recount(str(self.trace)).mismatches, [])
        return [one for one in self.result["findings"] if not one["minor"]]

    def findings(self, system, faults, *changes, seconds=30):
        text = f"orrery: 1\ntitle: Sentences\nrun_for: {seconds}s\nsystem:{system}faults: [{faults}]\n"
        options = [word for one in changes for word in ("--set", f"system.{one}")]
        return self.run_file(self.write("system.yaml", text), *options)

    def said(self, *arguments, **options):
        return "\n".join(clause for one in self.findings(*arguments, **options) for clause in one["mechanism"])


class Timeouts(Sentences):
    def test_a_brokers_session(self):
        for restart in "", ", for: 5s":
            said = self.said(KAFKA, f"{{ at: 10s, crash: kafka-2{restart} }}")
            self.assertIn("took over partitions at 18 s (session 9s)", said)

    def test_a_consumers_session(self):
        crash = "{ at: 10s, crash: billing-1 }"
        self.assertRegex(self.said(KAFKA, crash, "billing.session=8s"), r"session timed out at \S+ s \(session 8s\)")
        # The other member causes a rebalance, whose time limit ends before the session.
        said = self.said(KAFKA, crash + ", { at: 11s, stop: billing-2, for: 1s }", "billing.max_poll_interval=5s")
        self.assertIn("billing-1 kept its partitions until it was evicted", said)
        self.assertNotIn("session timed out", said)

    def test_an_acknowledgement_deadline(self):
        self.assertIn("(ack_deadline 10s)", self.said(QUEUE, "{ at: 10s, kill: worker-2 }"))
        for deadline in ("12s", "30min"):
            said = self.said(QUEUE, "{ at: 10s, kill: worker-2, for: 10s }", f"worker.ack_deadline={deadline}")
            self.assertIn("messages were requeued", said)
            self.assertNotIn("ack_deadline", said)

    def test_a_lease(self):
        said = self.said(JOB, "{ at: 8s, crash: leader of job }")
        self.assertRegex(said, r"lease at \S+ s \(election.lease_duration 6s\)")
        # The leader releases its lease, and the other node finds that out as late as an expiry.
        said = self.said(JOB, "{ at: 8s, stop: leader of job }, { at: 7s, pause: follower of job, for: 7s }")
        self.assertRegex(said, r"(?m)acquired the lease at \S+ s$")


class Reasons(Sentences):
    def test_a_breaker_outlasts_a_crash(self):
        system = """
  user: { kind: client, arrivals: constant rate=100/s, calls: { api: { timeout: 2s } } }
  api: { kind: service, workers: 64,
         calls: { stock: { timeout: 200ms, breaker: { window: { calls: 20 }, wait_open: 10s } } } }
  stock: { kind: service, workers: 8 }
"""
        [found] = self.findings(system, "{ at: 5s, crash: stock, for: 1s }", seconds=16)
        self.assertEqual(counts(found), [("breaker_refused", 1001), ("called-down", 29)])

    def test_a_breaker_rejects_most_of_the_failures(self):
        [found] = self.run_file(ROOT / "scenarios/circuit-breaker/first-trip.yaml")
        self.assertEqual(counts(found), [("breaker_refused", 40), ("error_answered", 8)])

    def test_requests_that_never_reach_the_server(self):
        system = """
  user: { kind: client, arrivals: poisson rate=30/s, mix: { page: 90%, search: 10% }, calls: { lb: { timeout: 2s } } }
  lb: { kind: ambassador, like: haproxy, check: true, option httpchk: GET /health, calls: { web: {} } }
  web:
    kind: service
    count: 3
    workers: 32
    calls: { db: { timeout: 500ms } }
    handles:
      page: { service_time: 10ms, steps: [] }
      search: { service_time: 10ms, steps: [db] }
      health: { service_time: 1ms, steps: [db] }
  db: { kind: service, workers: 32, service_time: 10ms }
"""
        [found] = self.findings(system, "{ at: 10s, kill: db, for: 20s }", seconds=40)
        self.assertEqual(counts(found), [("removed-by-checks", 544), ("called-down", 14)])

    def test_the_crash_that_takes_the_majority(self):
        system = """
  server: { kind: raft, count: 3, election_timeout: 150ms..300ms, heartbeat: 50ms }
  user: { kind: client, arrivals: constant rate=20/s, mix: { put: 100% },
          calls: { server: { timeout: 500ms, balance: leader } } }
"""
        first = "{ id: first, at: 1s, crash: leader of server }"

        def failures(faults):
            return {one["faults"][0]: (one["amount"], one["ongoing"])
                    for one in self.findings(system, faults, seconds=10) if one["kind"] == "failed_requests"}

        both = failures(first + ", { id: second, at: 2s, crash: leader of server }")
        self.assertEqual(both, {"first": (11, False), "second": (151, True)})
        self.assertEqual(failures(first), {"first": both["first"]})

    def test_the_crash_that_takes_the_quorum(self):
        system = """
  user: { kind: client, count: 2, arrivals: poisson rate=30/s, keys: uniform items=200, mix: { get: 60%, put: 40% },
          calls: { store: { timeout: 500ms, balance: random } } }
  store: { kind: quorum-store, count: 3, reads: 2, writes: 2, timeout: 200ms }
"""
        faults = "{ id: one, at: 5s, crash: store-1, for: 10s }, { id: two, at: 9s, crash: store-2, for: 4s }"
        found = self.findings(system, faults, seconds=20)
        told = {one["faults"][0]: one["why"] for one in found if one["kind"] == "failed_requests"}
        self.assertIn("quorum", told["two"])
        self.assertNotIn("quorum", told["one"])

    def test_publishers_wait_for_a_broker_that_was_replaced(self):
        found = self.findings(KAFKA, "{ at: 10s, crash: kafka-2, for: 15s }")
        self.assertEqual([one["mechanism"] for one in found if one["subject"] == "shop"],
                         [["shop held messages for kafka-2 while it was down",
                           "kafka-3 took over partitions at 18 s (session 9s)",
                           "the harm lasted until kafka-2 came back at 25 s"]])

    def test_the_timeout_of_an_outer_call(self):
        system = """
  user: { kind: client, arrivals: constant rate=20/s, calls: { api: { timeout: 100ms } } }
  api: { kind: service, workers: 64, calls: { db: { timeout: 5s } } }
  db: { kind: service, workers: 64, service_time: 300ms }
"""
        self.assertEqual(self.said(system, "", seconds=5), "api waited for db so long that its callers timed out")

    def test_a_lag_begins_when_the_dead_worker_holds_the_work(self):
        [found] = self.findings(QUEUE, "{ at: 8s, crash: worker-1, for: 12s }")
        self.assertIn("from about 8 s", found["text"])

    @suite.slow
    def test_the_peak_of_a_queue(self):
        self.run_file(ROOT / "scenarios/ambassador/retry-storm.yaml", "--variant", "no-budget")
        [(peak,)] = self.sql(self.trace, "SELECT max(value) FROM states WHERE field = 'queue_length'")
        self.assertEqual(set(re.findall(r"up to (\S+) requests queued", str(self.result["findings"]))), {f"{peak:,}"})

    @suite.slow
    def test_a_headline_claims_no_retries_before_the_first(self):
        self.run_file(ROOT / "scenarios/ambassador/retry-storm.yaml", "--variant", "no-budget", "--until", "12s",
                      "--set", "system.ambassador.calls.backend.timeout=2s")
        self.assertEqual(self.sql(self.trace, "SELECT count(*) FROM calls WHERE attempt > 1 AND sent < 11.4"), [(0,)])
        scene = json.loads(subprocess.check_output([os.environ["ORRERY_HEADLINES"], self.trace, "11400"]))
        self.assertIn("ambassador has no retry budget that would cap retries", scene["conditions"])
        self.assertNotIn("its retries", scene["headline"])


class Recovery(Sentences):
    @suite.slow
    def test_requests_that_are_still_open_go_on_to_fail(self):
        faults = "{ during: 6s..20s, overload: readers, factor: 2 }, { at: 10s, kill: memcached, for: 500ms }"
        self.findings(NEWS_SITE, faults, seconds=14)
        said = [one["text"] for one in self.result["story"] if one["who"] == "readers"]
        self.assertIn("high error rate", str(said))
        self.assertNotIn("recover", str(said))


if __name__ == "__main__":
    unittest.main()
