"""A run's result in the terminal is short, begins with its findings, and leads on to their causes."""
import re
import shlex

from harness import ProgramTest

import suite

CHAIN = """orrery: 1
title: A chain of calls
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { api: { timeout: 100ms } } }
  api: { kind: service, workers: 64, calls: { back: { timeout: 1s } } }
  back: { kind: service, service_time: 5ms }
  other: { kind: service }
"""
STORE = """orrery: 1
title: A store and an optional index
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=20/s, mix: { put: 100% }, calls: { api: { timeout: 1s } } }
  api:
    kind: service
    workers: 16
    calls: { db: { timeout: 200ms }, index: { timeout: 200ms } }
    handles: { put: { steps: [db, { call: index, on_failure: ignore }] } }
  db: { kind: database }
  index: { kind: service, data: key-value }
"""


class Result(ProgramTest):
    def output(self, scenario: str, *options: str) -> str:
        return self.orrery("run", self.write("s.yaml", scenario), *options, codes=(0, 1)).stdout

    @suite.slow
    def test_each_starter_fits_40_lines(self) -> None:
        starters = re.findall(r"\S+/first-\S+", self.orrery("list").stdout)
        self.assertEqual(len(starters), 8)
        for name in starters:
            self.assertLessEqual(self.orrery("run", name).stdout.count("\n"), 40, name)

    @suite.long
    def test_the_shop_fits_80_lines(self) -> None:
        self.assertLessEqual(self.orrery("run", "composed/shop").stdout.count("\n"), 80)

    def test_variants_share_their_narration_and_one_table(self) -> None:
        run = ("run", "sharding/first-rebalance")
        text = self.orrery(*run).stdout
        self.assertEqual(text.count("adds shard-3 to the cluster"), 1)
        self.assertIn("as in ring until 3.000 s", text)
        self.assertRegex(text, r"ring +modulo\n(.+\n)+  writes at shard +kept +6 +6\n")
        self.assertEqual(self.orrery(*run, "--narration").stdout.count("adds shard-3 to the cluster"), 2)

    def test_each_figure_names_its_variant(self) -> None:
        text = self.output(CHAIN + "variants: [{ id: long }, { id: short, set: { run_for: 2s } }]\n"
                           "expect: [{ metric: operations, of: user, at_least: 1 }]\n")
        self.assertRegex(text, r"long: \d+ \(at least 1\); short: \d+ ")

    def test_findings_replace_the_bare_figure(self) -> None:
        text = self.output(CHAIN + "faults: [{ at: 1s, crash: back, for: 1s }]\n"
                           "expect: [{ metric: success_rate, of: user, at_least: 99% }]\n")
        self.assertRegex(text, r"the run ends\n\nFinding +back crashed at 1 s, and \d+ requests from user failed")
        self.assertNotIn("Success rate", text)
        self.orrery(*shlex.split(re.findall(r"orrery (explain .*)", text)[0]), "--runs", "5", codes=(0, 1))
        self.assertNotIn("explain", self.output(CHAIN))

    def test_a_loss_points_to_its_first_record(self) -> None:
        text = self.output(STORE + "faults: [{ at: 1s, crash: db, disk: lose, for: 1s }]\n")
        self.assertRegex(" ".join(text.split()), r"Finding After db crashed.* lost \d+.*\(orrery why RUN \d+\)")

    def test_a_failing_optional_call_is_no_outage_of_its_caller(self) -> None:
        self.assertNotIn("no success", self.output(STORE + "faults: [{ at: 1s, outage: index, for: 2s }]\n"))

    def test_no_invariants_do_not_all_hold(self) -> None:
        for options in ([], ["--quiet"], ["--metrics"]):
            self.assertIn("nothing was checked", self.output(CHAIN + "expect: [{ invariants: all }]\n", *options))

    @suite.slow
    def test_a_timeout_leads_to_its_message_and_the_fault(self) -> None:
        for fault, told in [("crash: api", "crash of api-1.*lost: node-down"), ("crash: back", "crash of back-1"),
                            ("pause: api", "pause of api-1"), ("slow: back, factor: 100", "slowdown of back-1"),
                            ("partition: user <-> api", "partition on")]:
            self.output(f"{CHAIN}faults: [{{ at: 1s, {fault} }}, {{ at: 1s, outage: other }},"
                        " { at: 100ms, outage: api, for: 100ms }]\n", "--trace", "run.orrery")
            text = " ".join(self.orrery("why", "run.orrery", "gave_up", "--at", "1.9s").stdout.split())
            self.assertRegex(text, told + ".*timer timeout")
            self.assertRegex(text, r"sends operation \d+ to api-1")
            self.assertNotIn("outage", text)


if __name__ == "__main__":
    suite.main()
