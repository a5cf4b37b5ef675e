"""Each category of alias works from end to end. The program has the table in sample_aliases.cpp."""
import json
import os
import re

import suite
from harness import ProgramTest

# In a coverage build, this program's profile would get the same file name as that of orrery-tools.
os.environ["LLVM_PROFILE_FILE"] = os.devnull

RAFT = """orrery: 1
title: Raft
run_for: 2s
system:
  server: { kind: raft, count: 3, heartbeat: 20ms }
faults:
  - { id: lossy, at: 1s, loss: server -> server, probability: 20% }
nemesis: { during: 1s..2s, of: server, kinds: [loss] }
result: "No leader for {leaderless_time of server}."
expect:
  - { invariants: election-safety }
  - { metric: leaderless_time, of: server, at_least: 1ms }
  - { event: became_leader, of: any server }
"""
CALLS = """orrery: 1
title: Calls
run_for: 2s
system:
  client: { kind: client, arrivals: poisson rate=20/s, calls: { proxy: { timeout: 1s } } }
  backend: { kind: service, service_time: 1ms, error_rate: 90% }
  proxy: { kind: ambassador, calls: { backend: { timeout: 100ms,
    POLICY } } }
"""
CALL = "system.proxy.calls.backend."
# Three spellings of one setting, with the values that mean two and four attempts.
SPELLINGS = [("retry", "max_attempts", 2, 4), ("retry", "retries", 1, 3), ("retrying", "retries", 1, 3)]


class Aliases(ProgramTest):
    program = os.environ["ORRERY_ALIASED"]

    def calls(self, policy, more=""):
        return self.write("calls.yaml", CALLS.replace("POLICY", policy) + more)

    def fingerprint(self, *arguments):
        return self.json("run", *arguments)["runs"][0]["fingerprint"]

    def assert_same_columns(self, rows, first, second):
        self.assertTrue(rows)
        self.assertEqual([row[first] for row in rows], [row[second] for row in rows])

    def test_command_flag_and_scenario(self):
        expected = self.json("run", "leader-election/first-election", "--seed", 7)
        self.assertEqual(self.json("simulate", "raft/hello", "--random-seed", 7), expected)
        self.assertEqual(self.json("run", "raft/hello", "--random-seed=7"), expected)
        self.assertEqual(self.orrery("help", "simulate").stdout, self.orrery("help", "run").stdout)
        self.orrery("list", "--random-seed=7", codes=(2,))

    @suite.slow
    def test_names_in_a_scenario(self):
        expected = self.json("run", self.write("s.yaml", RAFT), codes=(0,))
        text = RAFT
        for declared, alias in {"run_for": "length", "heartbeat": "ping", "raft": "raft-server",
                                "probability": "chance", "loss": "drop", "leaderless_time": "downtime",
                                "became_leader": "elected", "election-safety": "single-leader"}.items():
            with self.subTest(alias):
                text = re.sub(rf"\b{declared}\b", alias, text)
                self.assertEqual(self.json("run", self.write("s.yaml", text)), expected)

    def test_event_in_queries(self):
        file = self.unpack("first-election.v2.orrery")
        self.assertEqual([row["name"] for row in self.json_lines("log", file, "--name", "elected")], ["became_leader"])
        self.assertEqual(self.orrery("why", file, "elected").stdout, self.orrery("why", file, "became_leader").stdout)

    @suite.long
    def test_any_spelling_overrides_any_other(self):
        expected = self.fingerprint(self.calls("retry: { max_attempts: 4 }"))
        self.assertNotEqual(self.fingerprint(self.calls("retry: { max_attempts: 3 }")), expected)
        for policy in (f"{section}: {{ {key}: {two} }}" for section, key, two, _ in SPELLINGS):
            for section, key, _, four in SPELLINGS:
                path = f"{CALL}{section}.{key}"
                with self.subTest(policy=policy, path=path):
                    for change in (f"{path}={four}", f"{CALL}{section}={{ {key}: {four} }}"):
                        self.assertEqual(self.fingerprint(self.calls(policy), "--set", change), expected)
                    variant = f"variants: [{{ id: v, set: {{ {path}: {four} }} }}]"
                    self.assertEqual(self.fingerprint(self.calls(policy, variant)), expected)

    def test_choices_are_converted(self):
        self.assertEqual(self.fingerprint(self.calls("retry: { spread: half }")),
                         self.fingerprint(self.calls("retry: { jitter: equal }")))

    def test_values_are_checked_in_the_given_spelling(self):
        knobs = f"knobs: [{{ path: {CALL}retry.retries, range: 0..3 }}, {{ path: {CALL}retry.spread, values: [half] }}]"
        self.assertEqual(self.orrery("validate", self.calls("retry: { max_attempts: 2 }", knobs)).stderr, "")
        self.assertIn("calls.yaml:8:23: error: retry.retries: must be at least 0, found -1",
                      self.orrery("validate", self.calls("retry: { retries: -1 }"), codes=(2,)).stderr)

    def test_configure_fault(self):
        def configured(change):
            fault = f"faults: [{{ at: 1s, configure: proxy, set: {{ calls.backend.{change} }} }}]"
            return self.fingerprint(self.calls("retry: { retries: 1 }", fault))
        self.assertEqual(configured("retrying.retries: 3"), configured("retry.max_attempts: 4"))
        self.assertNotEqual(configured("retry.retries: 3"), configured("retry.max_attempts: 3"))

    def test_two_spellings_in_one_map_are_an_error(self):
        both = "{{ {0}retry.retries: 1, {0}retry.max_attempts: 2 }}"
        for line, policy, more in (
                (8, "retry: { retries: 1, max_attempts: 2 }", ""), (8, "retry: {}, retrying: {}", ""),
                (9, "retry: {}", f"variants: [{{ id: v, set: {both.format(CALL)} }}]"),
                (9, "retry: {}", f"faults: [{{ at: 1s, configure: proxy, set: {both.format('calls.backend.')} }}]")):
            self.assertRegex(self.orrery("validate", self.calls(policy, more), codes=(2,)).stderr,
                             rf"calls.yaml:{line}:\d+: error: .* two spellings")

    def test_a_batch_keeps_the_given_spelling_and_resumes_after_a_respelling(self):
        batch = ["--vary", f"{CALL}retry.retries=0,3", "--measure=success_rate of client", "--seeds=1..1", "--out=out"]
        for policy in ("retry: { retries: 1 }", "retry: { max_attempts: 2 }"):
            self.orrery("batch", self.calls(policy), *batch)
        self.assertEqual(self.sql("out/results.sqlite", "SELECT name FROM levels"), [("0",), ("3",)])
        row = self.csv("out/runs.csv")[1]
        self.assertEqual(row[f"{CALL}retry.retries"], "3")
        self.assertEqual(row["fingerprint"], self.fingerprint(self.calls("retry: { max_attempts: 4 }")))
        self.orrery("rerun", "out", "--level", 3, codes=(0, 1))
        self.orrery("batch", "calls.yaml", *batch, "--vary", f"{CALL}retry.max_attempts=2,3", codes=(2,))

    def test_schema(self):
        definitions = json.loads(self.orrery("schema").stdout)["$defs"]
        retry = definitions["call"]["properties"]["retrying"]["anyOf"][0]
        self.assertEqual(retry["properties"]["retries"]["minimum"], 0)
        self.assertIn("half", retry["properties"]["spread"]["enum"])
        self.assertEqual(retry["dependentSchemas"]["retries"], {"properties": {"max_attempts": False}})
        self.assertIn("raft-server", definitions["group-raft"]["properties"]["kind"]["enum"])
        self.assertIn("downtime", definitions["expectation"]["properties"]["metric"]["enum"])
        self.assertIn({"anyOf": [{"required": ["loss"]}, {"required": ["drop"]}]}, definitions["fault-loss"]["allOf"])

    def test_json_keys(self):
        self.assert_same_columns(self.json("run", "raft/hello", "--trace", "r.orrery")["runs"], "digest", "fingerprint")
        self.assert_same_columns([self.json("state", "r.orrery")], "clock_ns", "time_ns")
        self.assert_same_columns(self.json_lines("log", "r.orrery"), "clock_ns", "time_ns")
        self.assert_same_columns(self.json_lines("batch", "raft/hello", "--seeds=1..2")[1:], "random_seed", "seed")

    def test_columns(self):
        self.orrery("run", "raft/hello", "--trace", "r.orrery")
        self.orrery("export", "r.orrery", "--to", "csv", "-o", "export.csv")
        self.orrery("batch", "raft/hello", "--seeds", "1..2", "--out", "out")
        for file, query in (("r.orrery", "time_ns, time FROM events"), ("r.orrery", "elapsed, seconds FROM log"),
                            ("out/results.sqlite", "digest, fingerprint FROM runs"),
                            ("out/results.sqlite", "value, figure FROM results")):
            self.assert_same_columns(self.sql(file, f"SELECT {query}"), 0, 1)
        self.assert_same_columns(self.csv("export.csv"), "payload", "details")
        self.assert_same_columns(self.csv("out/runs.csv"), "digest", "fingerprint")
        self.assert_same_columns(self.csv("out/summary.csv"), "average", "mean")


if __name__ == "__main__":
    suite.main()
