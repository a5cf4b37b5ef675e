"""`fuzz` and `shrink` judge damage and outages as `orrery run` does."""
import unittest
from xml.etree import ElementTree

from search_harness import DUAL_WRITE, QUEUE, SearchTest

RETRIED_EFFECT = """orrery: 1
title: A retry without an idempotency key
run_for: 10s
system:
  user:
    kind: client
    arrivals: constant rate=10/s
    calls: { mail: { timeout: 200ms, retry: { max_attempts: 3 } } }
  mail: { kind: service, effects: true, service_time: 20ms }
"""
REPEATED = "repeated effects at mail"
ONCE = "no-duplicate-writes"
# No invariant forbids a half-done operation.
TWO_EFFECTS = """orrery: 2
title: Two effects of one request
run_for: 10s
system:
  user: { kind: client, arrivals: constant rate=10/s, calls: { api: { timeout: 1s } } }
  api:
    kind: service
    calls: { mail: { timeout: 200ms }, post: { timeout: 200ms } }
    handles: { request: { steps: [mail, post] } }
  mail: { kind: service, effects: true }
  post: { kind: service, effects: true }
accept: [failed requests]
"""
PAUSES = ("--kinds", "pause", "--shrink-runs", 30)
OUTAGE = "faults: [{ at: 1s, slow: server, factor: 2, for: 1s }, { at: 3s, kill: server, for: 3s }]\n"


class Harms(SearchTest):
    def cases(self, result):
        return {case.get("name"): case.find(result)
                for case in ElementTree.parse(self.folder / "out.xml").iterfind(f".//testcase[{result}]")}

    def test_damage_is_found_and_shrunk_and_the_printed_line_accepts_it(self):
        self.write("s.yaml", RETRIED_EFFECT)
        finding, = self.fuzz("s.yaml", *PAUSES, "--junit=out.xml", codes=(1,))["findings"]
        line = f"accept: [{REPEATED}]"
        self.assertEqual((finding["kind"], finding["name"], finding["accept_line"]), ("invariant", ONCE, line))
        self.assertEqual(finding["example"]["after"]["faults"], 1)
        self.reproduce(finding)
        self.assertIn(line, self.cases("failure")[ONCE].text)
        self.assertIn(f" {line}\n", self.orrery("fuzz", "s.yaml", *PAUSES, "--first", "-q", codes=(1,)).stdout)

        self.write("s.yaml", f"{RETRIED_EFFECT}{line}\n")
        self.assertIn(f"no failure in 8 runs, with accepted {REPEATED}",
                      self.orrery("fuzz", "s.yaml", *PAUSES, "--runs=8", "--junit=out.xml").stdout)
        self.assertIn(f"no {REPEATED}", self.cases("skipped"))
        self.assertEqual(self.fuzz("s.yaml", *PAUSES, codes=(0,))["variants"][0]["accepted"], [REPEATED])

    def test_damage_without_an_invariant_is_a_failure_of_its_own(self):
        self.write("s.yaml", TWO_EFFECTS)
        finding, = self.fuzz("s.yaml", "--kinds", "crash", "--shrink-runs", 30, "--first", codes=(1,))["findings"]
        self.assertEqual((finding["kind"], finding["name"]), ("damage", "half-done operations at api"))
        self.reproduce(finding)

    def test_a_bound_accepts_damage_up_to_its_limit(self):
        self.write("s.yaml", RETRIED_EFFECT + "expect: [data_duplicated of mail <= 100000]\n")
        self.assertEqual(self.fuzz("s.yaml", *PAUSES, codes=(0,))["variants"][0]["accepted"], [REPEATED])
        self.write("s.yaml", RETRIED_EFFECT + "expect: [data_duplicated of mail <= 5]\n")
        finding, = self.fuzz("s.yaml", *PAUSES, codes=(1,))["findings"]
        harm, = (one for one in self.reproduce(finding)["harms"] if one["name"] == REPEATED)
        self.assertGreater(harm["amount"], 5)

    def test_accepted_violations_are_no_failure_and_do_not_count_as_held(self):
        line = self.fuzz("dual.yaml", "--shrink-runs=0", codes=(1,))["findings"][0]["accept_line"]
        self.write("s.yaml", f"{DUAL_WRITE}{line}\n")
        printed = self.orrery("fuzz", "s.yaml", "--runs=8").stdout
        self.assertRegex(printed, r"(?s)Accepted .*view-matches-source\s+violated")
        self.assertNotRegex(printed, r"Held .*view-matches-source")

    def test_shrink_reduces_a_run_that_fails_only_by_a_harm(self):
        paused = "faults: [{ at: 1s, slow: mail, factor: 2, for: 1s }, { at: 5s, pause: mail, for: 300ms }]\n"
        for text, name in (RETRIED_EFFECT + paused, REPEATED), (QUEUE + OUTAGE, "failed requests at user"):
            self.write("s.yaml", text)
            finding, = self.json("shrink", "s.yaml", "--jobs=1", codes=(1,))["findings"]
            self.assertEqual((finding["name"], finding["example"]["after"]["faults"]),
                             (ONCE if name == REPEATED else name, 1))
            self.assertLess(finding["example"]["after"]["run_for_ns"], 10e9)
            self.reproduce(finding)
            self.write("s.yaml", f"{text}{finding['accept_line']}\n")
            self.assertIn(f"no failure at seed 1, with accepted {name}", self.orrery("shrink", "s.yaml").stdout)

    def test_shrink_has_the_verdict_of_a_run_that_does_not_fail(self):
        late = "faults: [{ at: 1s, partition: user-1 <-> user-2, for: 1s }]\n"
        for text, verdict, code in (QUEUE, "unchecked", 0), (QUEUE + late, "undecided", 4):
            self.write("s.yaml", text)
            self.orrery("run", "s.yaml", codes=(code,))
            self.assertEqual(self.json("shrink", "s.yaml", "--junit=out.xml", codes=(code,))["verdict"], verdict)
            self.assertEqual(len(self.cases("error")), code // 4)


if __name__ == "__main__":
    unittest.main()
