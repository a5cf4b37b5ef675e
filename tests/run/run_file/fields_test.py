"""An event's fields have the same names and values in JSON, in SQL and in the reference."""
import suite
from harness import ProgramTest

SCENARIOS = ["publish-subscribe/first-fan-out", "leader-election/first-election", "cqrs/first-stale-read",
             "event-sourcing/first-replay", "circuit-breaker/first-trip", "ambassador/first-retry",
             "sharding/first-rebalance", "strangler-fig/first-migration"]


class Fields(ProgramTest):
    @suite.sampled
    def test_json_and_sql_agree(self):
        for scenario in suite.sample(SCENARIOS, 2):
            with self.subTest(scenario):
                self.json("run", scenario, "--until", "3s", "--trace", "run.orrery")
                events = [event for event in self.json_lines("log", "run.orrery", "--all", "--limit", 999999)
                          if event["kind"] == "event"]
                in_json = {(event["event"], name): value
                           for event in events for name, value in event.get("fields", {}).items()}
                self.assertTrue(in_json)
                in_sql = self.sql("run.orrery", "SELECT id, field, value FROM fields")
                self.assertEqual({(event, name): value for event, name, value in in_sql}, in_json)
                # No word holds a value without a name.
                for word in "abc":
                    self.assertEqual(self.sql("run.orrery", f"""
                        SELECT DISTINCT l.name FROM log l JOIN names n ON n.text = l.name
                        WHERE kind = 'event' AND {word} != 0 AND NOT EXISTS
                            (SELECT 1 FROM event_fields f WHERE f.name = n.id AND f.word = '{word}')"""), [])

    def test_a_place_has_a_partition_and_an_offset(self):
        self.assertRegex(self.orrery("describe", "offset_committed").stdout, "Fields: .*partition, offset")
        self.write("s.yaml", """orrery: 2
title: Two partitions
run_for: 2s
system:
  shop: { kind: publisher, arrivals: constant rate=20/s, publishes_to: news }
  news: { kind: broker, partitions: 2, replication_factor: 1 }
""")
        self.json("run", "s.yaml", "--trace", "run.orrery")
        events = self.json_lines("log", "run.orrery", "--all", "--name", "message_stored")
        stored = [event["fields"] for event in events]
        for partition in (0, 1):
            offsets = [fields["offset"] for fields in stored if fields["partition"] == partition]
            self.assertGreater(len(offsets), 3)
            self.assertEqual(offsets, list(range(len(offsets))))


if __name__ == "__main__":
    suite.main()
