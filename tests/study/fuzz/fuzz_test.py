"""`orrery fuzz`: what it finds, what it must not report, and its output."""
import json
import re
import signal
import subprocess
from xml.etree import ElementTree

import suite
from search_harness import DUAL_WRITE, QUEUE, TESTS, SearchTest

# The service queues without bound and works on expired requests, so retries keep it overloaded for good.
METASTABLE = """orrery: 1
title: A retry storm
run_for: 10s
system:
  user:
    kind: client
    arrivals: constant rate=8/s
    calls: { server: { timeout: 300ms, retry: { max_attempts: 3, backoff: 1ms..1ms } } }
  server: { kind: service, workers: 1, service_time: 100ms }
"""
# Nothing is written.
UNEXERCISED = """orrery: 1
title: No invariant can be exercised
run_for: 5s
system:
  user:
    kind: client
    arrivals: constant rate=30/s
    keys: increasing
    mix: { get: 100% }
    calls: { db: { timeout: 300ms, balance: leader, retry: { max_attempts: 10, backoff: 50ms..500ms } } }
  db: { kind: database, count: 3, failover: { after: 1s } }
expect: [{ invariants: all }]
"""


class Fuzz(SearchTest):
    def strict_example(self):
        """The shipped dual write, without the lines that accept its damage."""
        text = (TESTS.parent / "scenarios/cqrs/write-and-publish.yaml").read_text()
        return self.write("strict.yaml", re.sub(r"(?m)^.*(is: violated|accept:).*\n", "", text))

    @suite.slow
    def test_the_dual_write_is_found_without_its_script_and_shrunk_to_one_fault(self):
        report = self.fuzz(self.strict_example(), "--variant", "told-once", "--drop-faults", "--first", runs=50,
                           codes=(1,))
        finding = self.finding(report, "view-matches-source")
        self.assertEqual(finding["example"]["after"]["faults"], 1)
        self.assertLess(finding["example"]["after"]["nodes"], 22)
        self.assertRegex(finding["example"]["scenario_text"], r"(crash|kill|stop): orders")
        self.assertIn("“view matches source” is violated", self.reproduce(finding)["title"])

    @suite.slow
    def test_no_invariant_passes_that_an_example_violates(self):
        search = ("fuzz", self.strict_example(), "--variant=told-once", "--drop-faults", "--seeds=8..12")
        report = self.json(*search, "--junit=out.xml")
        example = self.finding(report, "view-matches-source")["example"]
        self.write("all.yaml", example["scenario_text"])
        violated = {one["name"] for one in self.json("run", "all.yaml")["runs"][0]["invariants"] if one["violations"]}
        self.assertLess({"no-lost-writes"}, violated)
        self.assertEqual({"view-matches-source", *example["also_violates"]}, violated)
        self.assertEqual({one["name"] for one in report["variants"][0]["invariants"] if one["violated"]}, violated)
        cases = ElementTree.parse(self.folder / "out.xml").iterfind(".//testcase[failure]")
        self.assertEqual({case.get("name") for case in cases}, violated)
        printed = self.orrery(*search, codes=(1,)).stdout
        self.assertNotRegex(printed.partition("Held")[2], "|".join(violated))
        self.assertIn("Verdict  4 of 5 runs failed, with 2 kinds of failure", printed)

    def test_a_sound_design_has_no_finding_and_leaves_no_file(self):
        report = self.fuzz("dual.yaml", "--set", "system.orders.feed.outbox=true", runs=30, codes=(0,))
        variant = report["variants"][0]
        self.assertEqual((variant["runs"], variant["aborted_runs"]), (30, 0))
        self.assertGreater(variant["recovery_runs"], 20)
        self.assertIn("queries-change-nothing", variant["never_exercised"])
        self.assertLessEqual({"crash", "pause", "partition", "rebuild"}, set(variant["faults"]))
        self.assertFalse((self.folder / "failures").exists())

    @suite.long
    def test_the_result_does_not_depend_on_the_jobs(self):
        reports = [self.fuzz("dual.yaml", "--shrink-runs", 25, jobs=jobs, codes=(1,)) for jobs in (1, 3)]
        self.assertEqual(reports[0], reports[1])

    @suite.long
    def test_a_system_that_stays_overloaded_does_not_recover(self):
        self.write("storm.yaml", METASTABLE)
        finding = self.finding(self.fuzz("storm.yaml", "--kinds", "pause", "--first", runs=20), "recovery")
        self.assertEqual(finding["example"]["after"]["faults"], 1)
        self.assertEqual(self.reproduce(finding)["expectations"][0]["verdict"], "failed")

    def test_a_load_that_the_system_cannot_carry_without_faults_is_no_failure_to_recover(self):
        self.write("storm.yaml", METASTABLE.replace("8/s", "10.1/s"))
        self.fuzz("storm.yaml", "--kinds", "pause", runs=3, codes=(0,))

    def test_scripted_faults_stay_unless_they_are_dropped(self):
        self.write("dead.yaml", QUEUE + "faults: [{ id: dies, at: 5s, crash: any server }]\n")
        kept = self.fuzz("dead.yaml", codes=(4,))["variants"][0]
        self.assertEqual((kept["recovery_not_checked_because"], kept["aborted_runs"]),
                         ("the scenario's fault 'dies' does not end", 0))
        self.assertGreater(self.fuzz("dead.yaml", "--drop-faults", codes=(0,))["variants"][0]["recovery_runs"], 0)

    def test_a_search_that_exercises_no_invariant_is_undecided(self):
        self.write("inserts.yaml", UNEXERCISED)
        self.orrery("run", "inserts.yaml", codes=(4,))
        report = self.fuzz("inserts.yaml", runs=3, codes=(4,))
        self.assertEqual(report["verdict"], "undecided")
        self.assertIn("no invariant was exercised", report["variants"][0]["no_evidence_because"])
        printed = self.orrery("fuzz", "inserts.yaml", "--runs", 1, "-q", "--junit=out.xml", codes=(4,)).stdout
        self.assertIn("no evidence", printed)
        self.assertIsNotNone(ElementTree.parse(self.folder / "out.xml").find(".//testcase/error"))

    @suite.long
    def test_expectations_are_checked_on_request(self):
        self.write("bound.yaml", QUEUE + """expect:
  - { metric: offered_load, of: user, at_most: 1000/s }
  - { metric: success_rate, of: user, at_least: 99% }
""")
        self.assertRegex(self.orrery("fuzz", "bound.yaml", "--runs", 2).stdout, r"Expectations +2 .* ignored")
        reports = [self.fuzz("bound.yaml", "--expectations", "--shrink-runs", 20, jobs=jobs, codes=(1,))
                   for jobs in (1, 2)]
        self.assertEqual(reports[0], reports[1])
        finding, = reports[0]["findings"]
        self.assertEqual((finding["kind"], finding["example"]["after"]["faults"]), ("expectation", 1))
        self.assertEqual([one["verdict"] for one in self.reproduce(finding)["expectations"]], ["failed"])
        self.assertIn("success_rate", finding["example"]["scenario_text"])

    @suite.long
    def test_disks_are_lost_only_on_request(self):
        arguments = ("dual.yaml", "--set", "system.orders.feed.outbox=true", "--kinds", "crash")
        self.fuzz(*arguments, codes=(0,))
        for finding in self.fuzz(*arguments, "--destructive", "--shrink-runs", 20, codes=(1,))["findings"]:
            self.assertIn("disk: lose", finding["example"]["scenario_text"])

    @suite.long
    def test_each_variant_is_a_junit_suite(self):
        self.write("<a&b>.yaml", DUAL_WRITE + "variants: [{ id: dual }, { id: safe, set: "
                                              "{ system.orders.feed.outbox: true } }]\n")
        self.fuzz("<a&b>.yaml", "--junit", "out.xml", "--shrink-runs", 0, codes=(1,))
        dual, safe = ElementTree.parse(self.folder / "out.xml").getroot()
        self.assertEqual((dual.get("name"), safe.get("failures")), ("<a&b>.yaml dual", "0"))
        self.assertIn("orrery run failures/", dual.find("testcase[@name='view-matches-source']/failure").text)
        self.assertIsNotNone(safe.find("testcase[@name='queries-change-nothing']/skipped"))

    @suite.long
    def test_ctrl_c_keeps_what_was_found(self):
        command = [self.program, "fuzz", "dual.yaml", "--for", "1h", "--jobs", "1", "--json", "--progress"]
        with subprocess.Popen(command, cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as search:
            while json.loads(search.stderr.readline())["failures"] == 0:
                pass
            search.send_signal(signal.SIGINT)
            report = json.loads(search.communicate()[0])
        self.assertEqual((search.returncode, report["interrupted"]), (1, True))
        self.reproduce(report["findings"][0])

    def test_ctrl_c_without_a_failure_is_undecided(self):
        for form in "--json", "--quiet":
            command = [self.program, "fuzz", "queue.yaml", "--for=1h", "--kinds=crash", "--jobs=1", "--progress",
                       "--junit=out.xml", form]
            with subprocess.Popen(command, cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                                  text=True) as search:
                search.stderr.readline()
                search.send_signal(signal.SIGINT)
                printed = search.communicate()[0]
            self.assertEqual(search.returncode, -signal.SIGINT)
            self.assertRegex(printed, '"verdict": ?"undecided"|Verdict  undecided: interrupted')
            self.assertNotIn("no failure", printed)
            self.assertIsNotNone(ElementTree.parse(self.folder / "out.xml").find(".//testcase/error"))

    @suite.long
    def test_bad_usage(self):
        for arguments, error in [(("--runs", "0"), "--runs needs a whole number from 1"),
                                 (("--runs", "1", "--for", "1s"), "contradict"),
                                 (("--for", "10"), "--for needs a duration"),
                                 (("--kinds", "crsh"), "did you mean 'crash'"),
                                 (("--kinds", "duplicate"), "affects no node"),
                                 (("--expectations",), "the scenario has none"),
                                 (("--variant", "x"), "there is no variant"),
                                 (("--out", "queue.yaml/x"), "is not a folder"),
                                 (("--part", "1/2", "--first"), "--first needs"),
                                 (("--merge", "nowhere"), "holds no part")]:
            with self.subTest(arguments):
                self.assertIn(error, self.orrery("fuzz", "queue.yaml", *arguments, codes=(2,)).stderr)


if __name__ == "__main__":
    suite.main()
