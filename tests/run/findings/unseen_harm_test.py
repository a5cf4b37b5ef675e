"""Harm that no client sees: a brief loss of the majority, a worker's stale reads, and a lag late in a long run."""
import unittest

import suite
from harness import ProgramTest

RAFT = "server: { kind: raft, count: 3, election_timeout: 150ms..300ms, heartbeat: 50ms }"
BROKERS = ("bus: { kind: broker, count: 4, partitions: 4, replication_factor: 2, min_in_sync: 1 }, "
           "control: { kind: controller }")
QUORUM = "store: { kind: quorum-store, count: 3 }"
REPLICATED = """db: { kind: database, count: 2, reads: any },
  user: { kind: client, arrivals: poisson rate=20/s, keys: uniform items=5, mix: { put: 100% },
          calls: { db: { timeout: 1s, balance: leader } } }"""
READERS = """bus: { kind: topic }, app: { kind: publisher, publishes_to: bus, arrivals: constant rate=20/s,
  keys: uniform items=5 }, reader: { kind: subscriber, subscribes_to: bus, """
LAG = "{ id: lag, during: 4s..8s, delay: db-1 -> db-2, by: 800ms }"


class UnseenHarm(ProgramTest):
    def scenario(self, system, faults, length="10s"):
        return self.write("s.yaml", f"{{ orrery: 1, title: Test, run_for: {length}, system: {{ {system} }},\n"
                                    f"  faults: [{faults}] }}")

    def run_of(self, system, faults, *options, length="10s"):
        return self.json("run", self.scenario(system, faults, length), *options)["runs"][0]

    def harms(self, run):
        return [one for one in run["findings"] if not one["minor"]]

    def text(self, *options):
        return " ".join(self.orrery("run", "s.yaml", *options).stdout.split())

    def test_a_brief_loss_of_the_majority_is_harm(self):
        for fault in ("crash: server-1 and server-2", "pause: server-1 and server-2", "isolate: follower of server",
                      "crash: server"):
            for milliseconds in 1, 100, 1000:
                with self.subTest(fault=fault, milliseconds=milliseconds):
                    run = self.run_of(RAFT, f"{{ id: hit, at: 4s, {fault}, for: {milliseconds}ms }}",
                                      "--measure", "leader_outage_time")
                    [found] = self.harms(run)
                    self.assertEqual((found["kind"], found["faults"]), ("no_leader", ["hit"]))
                    self.assertEqual(found["episodes"][0]["begin_ns"], 4 * 10**9)
                    self.assertGreaterEqual(found["amount"], milliseconds * 10**6)
                    self.assertEqual(run["measures"][0]["value"], found["amount"])
                    self.assertNotEqual(run["outcome"]["light"], "green")

    def test_a_partition_is_harm_only_if_no_side_has_a_majority(self):
        first = "{ at: 4s, partition: server-1 <-> server-2 and server-3, for: 200ms }"
        self.assertEqual(self.run_of(RAFT, first)["outcome"]["light"], "green")
        [found] = self.harms(self.run_of(RAFT, first + ", { at: 4s, partition: server-2 <-> server-3, for: 200ms }"))
        self.assertIn("no majority", found["why"])

    def test_elections_with_a_majority_are_no_harm(self):
        rolling = ", ".join(f"{{ at: {2 * number}s, crash: server-{number}, for: 1s }}" for number in (1, 2, 3))
        for faults in rolling, "{ at: 0s, crash: server-3, for: 1s }", "{ at: 0s, isolate: server-1, for: 1s }":
            run = self.run_of(RAFT, faults, "--measure", "leader_outage_time")
            self.assertEqual((run["measures"][0]["value"], run["outcome"]["light"]), (0, "green"), faults)

    def test_periods_divide_the_time_without_a_leader(self):
        # The election that follows the first crash is harm only once the second has taken the majority.
        faults = "{ at: 4s, crash: leader of server, for: 300ms }, { at: 4050ms, pause: server, for: 100ms }"
        measures = [f"--measure=leader_outage_time during {period}" for period in ("0s..4040ms", "4040ms..10s")]
        run = self.run_of(RAFT, faults, *measures)
        [found] = self.harms(run)
        self.assertEqual(found["episodes"][0]["begin_ns"], 4 * 10**9)
        self.assertEqual([one["value"] for one in run["measures"]], [0, found["amount"]])

    def test_each_group_needs_its_own_members(self):
        shards = ("map: { kind: shard-directory, shards: part }, "
                  "part: { kind: replica-shard, count: 6, replication_factor: 3, directory: map }")
        for system, too_many, few_enough in (
                ("etcd: { kind: etcd, count: 3 }", "etcd-1 and etcd-2", "etcd-1"),
                ("node: { kind: bully, count: 3 }", "node", "node-1 and node-2"),
                ("db: { kind: database, count: 2 }", "db", "db-1"),
                (shards, "part-4 and part-5", "part-3 and part-4"),
                (BROKERS, "bus-2 and bus-3", "bus-1 and bus-3")):
            for nodes, kinds in (too_many, ["no_leader"]), (few_enough, []):
                with self.subTest(nodes):
                    run = self.run_of(system, f"{{ at: 6s, pause: {nodes}, for: 50ms }}")
                    self.assertEqual([one["kind"] for one in self.harms(run)], kinds)

    def test_a_store_without_a_leader_needs_its_quorum(self):
        run = self.run_of(QUORUM, "{ id: hit, at: 4s, crash: store-1 and store-2, for: 200ms }")
        [found] = self.harms(run)
        self.assertEqual((found["kind"], found["faults"], found["ongoing"]), ("unavailable", ["hit"], False))
        self.assertIn("store was unable to work from 4 s to 4.2 s", found["text"])
        self.assertEqual(run["outcome"]["light"], "amber")
        self.assertEqual(self.run_of(QUORUM, "{ at: 4s, crash: store-1, for: 200ms }")["outcome"]["light"], "green")

    def test_the_stale_reads_of_a_worker(self):
        for reader in (READERS + "calls: { db: { timeout: 1s, operation: get } } }",
                       READERS + "calls: { db: { timeout: 1s } }, "
                                 "handles: { other: { steps: [{ call: db, operation: get }] } } }",
                       "reader: { kind: scheduled-job, every: 50ms, service_time: 1ms, "
                       "calls: { db: { timeout: 1s, operation: get } } }"):
            with self.subTest(reader):
                system = f"{REPLICATED}, {reader}"
                run = self.run_of(system, LAG, "--measure", "stale_reads of reader")
                [found] = [one for one in self.harms(run) if one["kind"] == "stale_reads"]
                self.assertEqual((found["subject"], found["faults"]), ("reader", ["lag"]))
                self.assertEqual(found["amount"], run["measures"][0]["value"])
                self.assertEqual(run["outcome"]["light"], "amber")
                self.assertIn("by reader were stale, in 2 of 2 runs", self.text("--seeds", "1..2", "--jobs", "1"))
                run = self.run_of(system, LAG, "--set", "system.reader.calls.db.balance=leader")
                self.assertNotIn("stale_reads", [one["kind"] for one in run["findings"]])

    def test_a_service_does_not_repeat_the_stale_reads_of_its_client(self):
        run = self.run_of(REPLICATED + """, api: { kind: service, workers: 8, calls: { db: { timeout: 1s } } },
          visitor: { kind: client, arrivals: poisson rate=20/s, keys: uniform items=5, mix: { get: 100% },
                     calls: { api: { timeout: 2s } } }""", LAG)
        self.assertEqual([one["subject"] for one in run["findings"] if one["kind"] == "stale_reads"], ["visitor"])

    @suite.slow
    def test_no_option_changes_a_late_lag_of_one_partition(self):
        run = self.run_of("""shop: { kind: publisher, arrivals: constant rate=60/s },
          log: { kind: broker, partitions: 8 }, mail: { kind: consumer, count: 8, service_time: 1ms }""",
                          "{ during: 900s..960s, slow: mail-1, factor: 1000 }", length="1000s")
        [found] = self.harms(run)
        self.assertAlmostEqual(found["amount"] / 1e9, 51, delta=3)
        self.assertIn(found["text"], self.text())
        self.assertIn(found["text"].split(", ")[-1].split(";")[0], self.text("--seeds", "1..1"))


if __name__ == "__main__":
    unittest.main()
