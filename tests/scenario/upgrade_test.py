"""Files of format 1 run like their twins of format 2, and `orrery upgrade` turns one into the other.

In each sample, <old|new> marks a difference. An old name outside such a mark belongs to the user, and must remain.
"""
import re
import unittest

from harness import ProgramTest

MERGED = """orrery: <1|2>
title: Merged kinds
run_for: 1s
call_defaults: { breaker: {} }
system:
  db: { kind: <measured-raft|raft>, count: 5, short_logs: 1<|, campaign_sync: 2ms> }  # stays
  user:
    kind: <kv-client|client>
    keys: increasing
    mix: { put: 100% }
    calls: { db: { timeout: 1s<|, balance: leader session=true, breaker: none> } }
  other: { kind: client, operation: get, calls: { db: { timeout: 1s<|, balance: round-robin> } } }
knobs: [{ path: system.db.kind, values: [<measured-raft|raft>] }]
variants:
  - { id: plain, set: { system.db.kind: raft<|, system.db.campaign_sync: none> } }
  - { id: hasty, set: { system.user.calls.db: { timeout: 9ms<|, balance: leader session=true, breaker: none> } } }
"""

OBSERVED = """orrery: 1
title: Expectations about merged kinds
run_for: 3s
system:
  db: { kind: raft, count: 3, short_logs: 0, deduplicate: true }
  user: { kind: kv-client, calls: { db: { timeout: 200ms, retry: { max_attempts: 20 } } } }
  writer: { kind: row-writer, count: 3, calls: { row: { timeout: 1s, retry: { max_attempts: 9 } } } }
  row: { kind: versioned-row }
faults: [{ id: cut, at: 1s, isolate: user, for: 300ms }]
accept: [failed requests]
expect:
  - { event: retried, of: user, during: 2500ms..3s, at_most: 0 }
  - { event: retried, of: any user, after: cut, within: 500ms }
  - { event: write_conflicted, of: row, at_least: 2 }
  - { state: leader_believed, of: user-1, during: 2s..3s, is: LEADER }
"""
KINDS = """experiment: 1
scenario: s.yaml
seeds: 1..2
vary: [{ system.db.kind: [raft, measured-raft] }]
baseline: measured-raft
measures: [elections of db]
"""

SCENARIO = """# copies: 3 gives nothing-lost
orrery: <1|2>
title: utilisation and nothing-lost
terms: [utilisation]
result: >
  The utilisation was {<utilisation|utilization> of copies}, with
  {<handled again|reprocessed> of utilisation} repeats.
run_for: 2s
x-shared: &shared { kind: broker, <copies|replication_factor>: 1, initial_delay: 0ms }
call_defaults: { timeout: 100ms }
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { copies: {} } }
  copies:
    kind: service  # a comment
    calls: { log: {} }
    handles: { remembers: { steps: [log] }, other: { steps: [log] } }
  log: *shared
  utilisation:
    kind: consumer
    subscribes_to: log
    # above a key
    <from|start_from>:   earliest   # beside a key
  store: { kind: event-store, delivery: { <retries|max_attempts>: <2|3> } }
  mailer: { kind: event-handler, subscribes_to: store, "<begins|start_from>": <first|earliest> }
faults:
  - { id: buried, at: 1s, <bury-stream|delete-stream>: store, stream: 1, optional: true }
variants:
  - id: utilisation
    set: { system.store.delivery.<retries|max_attempts>: <0|1>, faults.buried.<bury-stream|delete-stream>: store }
  - id: added
    set:
      system.late: { kind: consumer, subscribes_to: log, <poison|poison_rate>: 0% }
      system.late.<from|start_from>: earliest
knobs:
  - { path: system.store.delivery.<retries|max_attempts>, range: <0..4|1..5> }
  - { path: system.mailer.<begins|start_from>, values: [<first|earliest>, <now|latest>] }
expect:
  - <nothing-lost|no-lost-writes> holds
  - <utilisation|utilization> of copies during 0s..buried <= 90%
  - { invariants: <unchanged-past|immutable-log>, hint: unchanged-past }
  - { metric: <handled_again|reprocessed>, of: utilisation, at_most: 100 }
  - { event: <position_deleted|offset_out_of_range>, of: utilisation, is: 0 }
accept: [violations of <sound-entities|valid-aggregates>, lost writes at copies]
show: { slow_motion: [<buried|stream_deleted>], claim: <handled_again|reprocessed> }
"""
EXPERIMENT = """experiment: <1|2>
scenario: s.yaml
variant: utilisation
seeds: 1..2
set: { system.log.<copies|replication_factor>: 1 }
vary:
  - system.store.delivery.<retries|max_attempts>: <1 to 4 times 2|[2, 3, 5]>
  - system.mailer.<begins|start_from> as start: [<first|earliest>, <now|latest>]
baseline: <retries 2|max_attempts 3>, start <now|latest>
measures:
  - <utilisation|utilization> of copies per <utilisation|utilization> of copies
  - success_rate of user as copies
target: [copies >= 1%, { invariants: <nothing-lost|no-lost-writes> }]
"""
LESSON = """lesson: <1|2>
title: Old names
runs:
  one: { scenario: s.yaml, variant: added, set: { system.late.<poison|poison_rate>: 0% } }
moments:
  taken_back: { event: <position_deleted|offset_out_of_range>, after: buried }
steps:
  - title: utilisation
    run: one
    stop: buried
    say: >
      The utilisation is {one: <utilisation|utilization> of copies}, with
      {setting system.log.<copies|replication_factor>} copies
      and {count taken_back + count <stayed_too_long|poll_interval_exceeded>} events.
  - try:
      goal: "{<handled_again|reprocessed> of utilisation} > 0"
      knobs: [{ path: system.mailer.<begins|start_from>, label: begins, values: [<first|earliest>, <now|latest>] }]
      commands: [{ label: bury-stream, fault: { <bury-stream|delete-stream>: store, stream: 2 } }]
      explanation: Done.
"""
CHALLENGE = """orrery-challenge: <1|2>
start: { system: { log: { kind: broker, <copies|replication_factor>: 1 } } }
parts: [{ id: copies, set: { system.db: { kind: quorum-store, <copies|replication_factor>: 3 } } }]
settings: [{ path: system.db.<copies|replication_factor>, label: copies, range: 1..3 }]
goals: [{ label: utilisation, metric: <utilisation|utilization> }, <nothing-lost|no-lost-writes> holds]
stages:
  - set: { system.log.<copies|replication_factor>: 2 }
    faults: [{ at: 1s, <give-up-shard|abandon-shard>: map, if_group: map }]
    accept: [violations of <all-shown|no-lost-writes>]
"""
PARTS = """orrery: <1|2>
system:
  move: { kind: migration, <patience|cutover_timeout>: 1s,
          guards: { metrics: "<copies left out|shadow_requests_skipped> of f < 3,
            max <held_up_by_copies|shadow_delay> of f <= 1s" } }
  check: { kind: reconciler, <patience|recheck_after>: 1s }
  mine: { kind: program, settings: { copies: 3, patience: 1s } }
faults:
  - { configure: a, set: { calls.b.execution.isolation.thread.<interruptOnTimeout|interrupt_on_timeout>: false } }
nemesis: { kinds: [crash, <weigh-endpoint|set-endpoint-weight>] }
expect: [<time_to_taken_back|time_to_message_requeued> <= 1s, invariant <users-stay|sticky-canary> is violated]
"""


def version(sample, number):
    return re.sub(r"<([^<>|]*)\|([^<>|]*)>", lambda mark: mark[number], sample)


class Upgrade(ProgramTest):
    def assert_upgraded(self, old, new):
        self.write("f.yaml", old)
        for report in ("upgraded to format 2", "already has format 2"):
            self.assertIn(report, self.orrery("upgrade", "f.yaml").stdout)
            self.assertEqual((self.folder / "f.yaml").read_bytes().decode(), new)

    def test_a_merged_kind_becomes_a_kind_with_settings(self) -> None:
        self.assert_upgraded(version(MERGED, 1), version(MERGED, 2))
        self.orrery("validate", "f.yaml")
        self.write("f.yaml", version(MERGED, 1).replace("orrery: 1", "orrery: 2"))
        errors = self.orrery("validate", "f.yaml", codes=(2,)).stderr
        self.assertIn("the kind 'measured-raft' is now 'raft' with { short_logs: 2, campaign_sync: 2ms }", errors)

    def test_expectations_about_merged_kinds_keep_their_meaning(self) -> None:
        failed = []
        for leader in ("db-1", "db-2", "db-3"):
            run = self.json("run", self.write("s.yaml", OBSERVED.replace("LEADER", leader)))["runs"][0]
            failed.append(sum(one["verdict"] != "held" for one in run["expectations"]))
        self.assertEqual(sorted(failed), [0, 1, 1])

    def test_an_experiment_varies_the_settings_of_a_merged_kind(self) -> None:
        self.write("s.yaml", OBSERVED.partition("expect:")[0])
        self.orrery("upgrade", self.write("e.yaml", KINDS))
        self.assertIn("system.db.campaign_sync: [none, 2ms]", (self.folder / "e.yaml").read_text())
        report = self.orrery("batch", "e.yaml", "--out", "out").stdout
        self.assertIn("difference from raft / 2ms", " ".join(report.split()))

    def test_a_client_follows_the_leader_by_default_and_takes_every_policy(self) -> None:
        text = ("orrery: 2\ntitle: T\nrun_for: 2s\nsystem:\n  db: { kind: raft, count: 3 }\n"
                "  user: { kind: client, operation: get, calls: { db: { timeout: 1s, breaker: {}%s } } }\n")
        default, leader, rotating = (
            self.json("run", self.write("f.yaml", text % balance), codes=(0, 1))["runs"][0]["fingerprint"]
            for balance in ("", ", balance: leader session=true", ", balance: round-robin"))
        self.assertEqual(default, leader)
        self.assertNotEqual(default, rotating)

    def test_only_the_old_names_and_the_version_change(self):
        self.write("s.yaml", version(SCENARIO, 1))
        for sample in (SCENARIO, SCENARIO.replace("\n", "\r\n"), PARTS, EXPERIMENT, LESSON, CHALLENGE,
                       "orrery-exercise: <1|2>\ntitle: copies\n", '{"orrery": <1|2>, "title": "JSON"}'):
            with self.subTest(sample=sample[:30]):
                self.assert_upgraded(version(sample, 1), version(sample, 2))

    def test_an_anchor_that_two_kinds_read_differently_is_written_out(self):
        self.write("f.yaml", "orrery: 1\nx-a: &a { patience: 1s }\nsystem:\n"
                             "  m: { kind: migration, <<: *a }\n  r: { kind: reconciler, <<: *a }  # kept\n")
        self.orrery("upgrade", "f.yaml")
        text = (self.folder / "f.yaml").read_text()
        self.assertRegex(text, r"r: \{ kind: reconciler, recheck_after: 1s \} +# kept")
        self.assertIn("cutover_timeout: 1s", text)

    def test_a_scenario_runs_alike_in_both_formats_and_with_new_names_in_format_1(self):
        texts = [version(SCENARIO, 1), version(SCENARIO, 2), version(SCENARIO, 2).replace("orrery: 2", "orrery: 1")]
        runs = [[(run["fingerprint"], run["expectations"], run["metrics"])
                 for run in self.json("run", self.write("s.yaml", text))["runs"]] for text in texts]
        self.assertEqual(runs[0], runs[1])
        self.assertEqual(runs[2], runs[1])

    def test_an_experiment_and_a_lesson_of_format_1_open(self):
        self.write("s.yaml", version(SCENARIO, 1))
        self.orrery("batch", self.write("e.experiment.yaml", version(EXPERIMENT, 1)), "-o", "out", codes=(0, 1, 4))
        self.assertIn("max_attempts 5, start latest", (self.folder / "out/summary.csv").read_text())
        self.orrery("validate", self.write("l.yaml", version(LESSON, 1).partition("  - try")[0]))

    def test_a_lesson_reads_the_same_numbers_of_a_merged_event(self):
        lesson = """lesson: <1|2>
title: Numbers
moments:
  sent: { event: <relayed|message_done>, where: { <b|c>: "{handled.c}" } }
  handled: { event: <event_handled|message_done> }
steps:
  - say: "Version {sent.<c|b>} of key {sent.<b|c>} is event {handled.<a|b>}, at {sent.time}."
"""
        self.assert_upgraded(version(lesson, 1), version(lesson, 2))

    def test_an_error_behind_an_old_name_has_its_place_in_the_file(self):
        text = version(SCENARIO, 1).replace("again of utilisation} repeats", "again of nobody} repeats")
        error = self.orrery("validate", self.write("s.yaml", text), codes=(2,)).stderr
        self.assertIn(f"s.yaml:7:{text.splitlines()[6].index('nobody') + 1}: error", error)

    def test_both_names_of_a_setting_are_an_error(self):
        text = version(SCENARIO, 1).replace("copies: 1,", "copies: 1, replication_factor: 1,")
        self.assertIn("'copies' was renamed", self.orrery("validate", self.write("s.yaml", text), codes=(2,)).stderr)

    def test_each_old_name_in_format_2_is_refused_with_the_new_one(self):
        for mark in re.finditer(r"<([a-z][^<>|]*)\|([^<>|]*)>", SCENARIO):
            if mark[1] not in ("first", "now"):
                text = version(SCENARIO[:mark.start()] + mark[1] + SCENARIO[mark.end():], 2)
                with self.subTest(line=SCENARIO.count("\n", 0, mark.start()) + 1, name=mark[1]):
                    error = self.orrery("validate", self.write("s.yaml", text), codes=(2,)).stderr
                    self.assertRegex(error, f"was renamed to '(delivery.)?{mark[2]}'")

    def test_an_old_name_on_a_command_line_is_refused_with_the_new_one(self):
        self.write("s.yaml", version(SCENARIO, 1))
        self.orrery("run", "s.yaml", "--variant", "added", "--trace", "r.orrery", codes=(0, 1, 4))
        for new, *line in [
                ("replication_factor", "run", "s.yaml", "--set", "system.log.copies=1"),
                ("delete-stream", "run", "s.yaml", "--set", "faults.new={ at: 1s, bury-stream: store, stream: 1 }"),
                ("reprocessed", "run", "s.yaml", "--measure", "handled again"),
                ("delivery.max_attempts", "batch", "s.yaml", "--vary", "system.store.delivery.retries=1,2"),
                ("no-lost-writes", "batch", "s.yaml", "--target", "nothing-lost holds"),
                ("no-lost-writes", "shrink", "s.yaml", "--invariant", "nothing-lost"),
                ("truncated_log_reads", "describe", "vain_reads"), ("replication_factor", "describe", "broker.copies"),
                ("delete-stream", "log", "r.orrery", "--name", "bury-stream"),
                ("message_delivered", "why", "r.orrery", "handed_out")]:
            with self.subTest(line=line):
                self.assertIn(f"was renamed to '{new}'", self.orrery(*line, codes=(2,)).stderr)

    def test_a_file_that_cannot_be_upgraded_is_unchanged_and_stops_no_other(self):
        for text in ("orrery: 1\nsystem: [\n", "orrery: 3\n", "orrery: 1\na: 1\na: 2\n"):
            self.write("good.yaml", "orrery: 1\n")
            error = self.orrery("upgrade", self.write("bad.yaml", text), "good.yaml", codes=(2,)).stderr
            self.assertRegex(error, r"bad.yaml:\d+:\d+: error")
            self.assertEqual((self.folder / "bad.yaml").read_text(), text)
            self.assertEqual((self.folder / "good.yaml").read_text(), "orrery: 2\n")


if __name__ == "__main__":
    unittest.main()
