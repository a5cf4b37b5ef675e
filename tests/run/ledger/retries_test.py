"""A store applies every attempt unless it has idempotency keys, and the ledger counts that in every kind of store."""
import unittest
from typing import Any

from harness import ProgramTest

# The responses of one second come too late, so each of its writes is sent several times.
SYSTEM = """orrery: 1
title: Retried writes
run_for: 9s
system:
  user: {{ kind: client, arrivals: constant rate=10/s, keys: {keys}, mix: {{ {operation}: 100% }},
          calls: {{ {front}: {{ timeout: 100ms, retry: {{ max_attempts: 100, backoff: 50ms..50ms }} }} }} }}
  store: {{ {store} }}
{others}faults:
  - {{ during: 6s..7s, delay: {front} -> user, by: 300ms }}
accept: [failed requests]
"""
ROUTER = """  router: { kind: shard-router, directory: directory, calls: { store: { timeout: 1s } } }
  directory: { kind: shard-directory, shards: store, placement: slots, chunks: 6 }
"""
SHARDS = "count: 3, directory: directory, kind: "
STORES = ["kind: service, data: key-value", "kind: database", "kind: database, count: 3, like: patroni",
          "kind: raft, count: 3", "kind: etcd, count: 3, like: etcd-3.5", "kind: zookeeper, count: 3",
          SHARDS + "shard", SHARDS + "shard, like: redis", SHARDS + "replica-shard"]
LEADERLESS = ["kind: quorum-store, count: 3", "kind: quorum-store, count: 3, like: cassandra-4.1"]
MONGODB = "kind: raft, count: 3, like: mongodb, electionTimeoutMillis: 500, heartbeatIntervalMillis: 100"


class Retries(ProgramTest):
    def repeated(self, store: str, operation: str = "add", keys: str = "increasing") -> tuple[int, bool]:
        """The repetitions, and whether they are damage."""
        front, others = ("router", ROUTER) if "directory" in store else ("store", "")
        text = SYSTEM.format(store=store, operation=operation, keys=keys, front=front, others=others)
        run: dict[str, Any] = self.json("run", self.write("s.yaml", text), "--measure=data_duplicated")["runs"][0]
        is_damage = any(harm["name"] == "repeated effects at store" for harm in run["harms"])
        self.assertEqual(run["verdict"] == "failed", is_damage)
        return run["measures"][0]["value"], is_damage

    def test_an_increment_counts_again_without_keys(self) -> None:
        for store in STORES:
            with self.subTest(store):
                count, is_damage = self.repeated(store)
                self.assertGreaterEqual(count, 10)
                self.assertTrue(is_damage)
                self.assertEqual(self.repeated(store + ", deduplicate: true"), (0, False))

    def test_mongodb_has_retryable_writes(self) -> None:
        self.assertEqual(self.repeated(MONGODB), (0, False))
        self.assertTrue(self.repeated(MONGODB + ", retryWrites: false")[1])

    def test_a_repeated_put_is_damage_only_if_it_overwrites_another_write(self) -> None:
        for store in ["kind: database", "kind: raft, count: 3", *LEADERLESS]:
            for keys, is_shared in (("increasing", False), ("uniform items=1", True)):
                with self.subTest(store, keys=keys):
                    count, is_damage = self.repeated(store, "put", keys)
                    self.assertGreaterEqual(count, 10)
                    self.assertEqual(is_damage, is_shared)


if __name__ == "__main__":
    unittest.main()
