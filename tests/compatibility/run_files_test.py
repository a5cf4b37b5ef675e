"""Run files written by released versions open whole in every command and in the window."""
import json
import re
import unittest

import suite
from harness import FORMER_FINGERPRINT, OLD_NAMES, RENAMED_SCENARIO, WINDOW, ProgramTest

RECORDS = {"first-election.v1.orrery": 130, "first-trip.v1.orrery": 819, "first-election.v2.orrery": 130,
           "wrong-balance.v2.orrery": 1047, "first-rebalance.8cae1942.orrery": 462,
           "first-migration.574100d4.orrery": 1646, "first-stale-read.9165588a.orrery": 501,
           "first-stale-read.packed.9165588a.orrery": 501, "first-replay.d752f762.orrery": 148,
           "first-replay.packed.d752f762.orrery": 148, "older-names.6fd3858f.orrery": 3876,
           "older-names.packed.6fd3858f.orrery": 3876, "renamed.e39ca324.orrery": 273,
           "renamed.packed.e39ca324.orrery": 273}
# Slow start delays the chunks that this run copies.
CORRECTED = {"first-rebalance.8cae1942.orrery"}
# A command handler now records its attempts, and all consumers have the same events.
CHANGED_EVENTS = ("attempted", "message_begun", "message_done", "acted_on", "event_finished")
WITH_HANDLER = ("wrong-balance", "first-replay", "first-stale-read", "renamed", "older-names")
SAMPLE = dict(suite.sample(RECORDS.items(), 4))
# The last build before format 2 wrote these. Unlike the others, they have renamed events and a renamed fault.
RENAMED = ("renamed.e39ca324.orrery", "renamed.packed.e39ca324.orrery")


class RunFiles(ProgramTest):
    def setUp(self):
        super().setUp()
        for file in RECORDS:
            self.unpack(file)

    @suite.sampled
    def test_log_why_and_state_reach_every_record(self):
        for file, records in SAMPLE.items():
            with self.subTest(file):
                before = (self.folder / file).read_bytes()
                events = self.json_lines("log", file, "--all", "--limit", 9999)
                self.assertEqual([event["event"] for event in events], list(range(1, records + 1)))
                notes = [line["text"] for line in self.json_lines("log", file, "--limit", 9999)]
                self.assertEqual(notes, [text.replace("bury-stream", "delete-stream")
                                         for text, in self.sql(file, "SELECT text FROM notes ORDER BY event, id")])
                self.assertNotRegex(str(events), OLD_NAMES)
                self.assertIn(f"#{records}", self.orrery("why", file, records).stdout)
                state = self.json("state", file)
                self.assertEqual(state["event"], records)
                self.assertEqual([(node["node"],) for node in state["nodes"]], self.sql(file, "SELECT name FROM nodes"))
                self.assertEqual((self.folder / file).read_bytes(), before)

    @suite.slow
    @suite.sampled
    def test_export(self):
        for file, records in SAMPLE.items():
            with self.subTest(file):
                text = {name: self.orrery("export", file, "--to", name).stdout
                        for name in ("html", "shiviz", "perfetto", "edn", "jsonl", "csv", "git", "svg")}
                self.assertEqual(len(text["jsonl"].splitlines()), records)
                self.assertEqual(len(text["csv"].splitlines()), records + 1)
                self.assertEqual([(text["edn"].count(":invoke"),)], self.sql(file, "SELECT count(*) FROM operations"))
                for name, content in text.items():
                    self.assertEqual(re.findall(OLD_NAMES, content), [], name)
                for name in ("html", "shiviz", "perfetto"):
                    self.assertTrue(self.sql(file, "SELECT name FROM nodes")[0][0] in text[name], name)

    def test_diff_reads_the_records_and_metrics_of_both_formats(self):
        self.assertIn("130 events", self.orrery("diff", "first-election.v1.orrery", "first-election.v2.orrery").stdout)
        self.assertIn("Metrics that differ",
                      self.orrery("diff", "first-trip.v1.orrery", "wrong-balance.v2.orrery", codes=(1,)).stdout)

    def test_renamed_events_and_faults_are_found_under_their_current_names(self):
        for file in RENAMED:
            for name, count in (("message_delivered", 4), ("stream_deleted", 1)):
                self.assertEqual(len(self.json_lines("log", file, "--all", "--name", name)), count)
            self.assertIn("delete-stream", self.orrery("log", file, "--all", "--limit", 9999).stdout)
        differences = self.orrery("diff", RENAMED[0], "older-names.6fd3858f.orrery", codes=(1,)).stdout
        self.assertIn("Metrics that differ", differences)
        self.assertNotRegex(differences, OLD_NAMES)

    def test_a_handlers_events_have_the_common_name_and_fields(self):
        stored = self.sql("older-names.6fd3858f.orrery", "SELECT id, a, c FROM log WHERE name = 'event_handled'")
        self.assertEqual(len(stored), 19)
        for file in ("older-names.6fd3858f.orrery", "older-names.packed.6fd3858f.orrery"):
            done = self.json_lines("log", file, "--all", "--name", "message_done", "--node", "audit-1")
            self.assertEqual([(event["event"], event["b"], event["c"]) for event in done], stored)

    def test_a_run_with_renamed_events_is_repeated_for_its_traces(self):
        self.json("run", RENAMED_SCENARIO, "--trace", "old.orrery")
        self.sql("old.orrery", "DROP TABLE span_blocks")
        self.sql("old.orrery", "UPDATE meta SET value = '0.5.0' WHERE key = 'version'")
        for fingerprint, is_repeated in ((FORMER_FINGERPRINT, True), ("0" * 32, False)):
            self.sql("old.orrery", f"UPDATE meta SET value = '{fingerprint}' WHERE key = 'fingerprint'")
            self.assertEqual(self.orrery("export", "old.orrery", "--to=otlp").stderr == "", is_repeated)

    def unchanged_events(self, file):
        return [(event["node"], event["name"], event.get("peer"))
                for event in self.json_lines("log", file, "--all", "--limit", 9999)
                if event["kind"] == "event" and event["name"] not in CHANGED_EVENTS]

    def test_replay(self):
        aggregate, version = self.orrery("replay", "wrong-balance.v2.orrery").stdout.splitlines()[1].split()[:2]
        self.assertEqual(self.json("replay", "wrong-balance.v2.orrery", aggregate)[-1]["version"], int(version))

    @suite.sampled
    def test_the_stored_scenario_reproduces_the_run(self):
        for file in SAMPLE:
            with self.subTest(file):
                meta = dict(self.sql(file, "SELECT key, value FROM meta"))
                variant = ["--variant", meta["variant"]] if meta["variant"] else []
                changes = [f"--set=system.store.delivery.max_attempts={int(retries) + 1}"
                           for _, retries in json.loads(meta["overrides"])]
                self.json("run", self.write("s.yaml", meta["source"]), *variant, *changes,
                          f"--until={meta['end']}ns", "--trace", "new.orrery")
                has_changed = file in CORRECTED or file.startswith(WITH_HANDLER)
                self.orrery("diff", file, "new.orrery", codes=(int(has_changed),))
                if has_changed:
                    self.assertEqual(self.unchanged_events("new.orrery"), self.unchanged_events(file))
                self.assertIn(("version", self.version()), self.sql("new.orrery", "SELECT key, value FROM meta"))

    @suite.slow
    @suite.sampled
    @unittest.skipUnless(WINDOW, "built without the window")
    def test_window(self):
        for file in SAMPLE:
            with self.subTest(file):
                self.orrery(file, "--seek", "900ms", "--screenshot", f"{file}.png", program=WINDOW)
                self.assertEqual((self.folder / f"{file}.png").read_bytes()[:4], b"\x89PNG")


if __name__ == "__main__":
    suite.main()
