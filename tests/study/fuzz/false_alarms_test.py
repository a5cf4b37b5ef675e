"""Findings of the fuzzer on correct nodes that need one particular seed."""
import unittest
from pathlib import Path

import suite
from search_harness import SearchTest

SUBSCRIPTION = """orrery: 1
title: "A subscriber that acknowledges after its work"
run_for: 5s
system:
  shop: { kind: publisher, publishes_to: orders, arrivals: poisson rate=10/s }
  orders: { kind: topic }
  packer: { kind: subscriber, subscribes_to: orders, service_time: 50ms, max_in_flight: 1 }
accept: [repeated effects at packer]
expect:
  - { invariants: all }
"""


class FalseAlarms(SearchTest):
    @suite.slow
    def test_a_drawn_seek_skips_no_backlog(self) -> None:
        scenario = self.write("subscription.yaml", SUBSCRIPTION)
        self.assertEqual(self.fuzz(scenario, "--shrink-runs", 0, runs=60)["findings"], [])

    def test_a_move_that_survives_a_directory_crash_without_its_sync(self):
        scenario = Path(__file__).with_name("commit-survives-crash.yaml")
        self.orrery("run", scenario, "--seed", 244, "--trace", "run.orrery")

        def owners(event):
            return {(row["a"], row["peer"]) for row in self.json_lines("log", "run.orrery", "--all", "--name", event)
                    if row["c"] > 1}
        self.assertIn(7, {first for first, _ in owners("range_recovered") - owners("range_placed")})


if __name__ == "__main__":
    unittest.main()
