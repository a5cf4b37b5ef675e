"""`orrery explain` searches the settings on a harm's path, and names the one that spread the fault."""
import re
import unittest
from pathlib import Path

import suite
from harness import ProgramTest

CASES = Path(__file__).with_name("cases")
STORM = """orrery: 1
title: A small retry storm
run_for: 20s
system:
  app: { kind: client, arrivals: poisson rate=60/s, calls: { proxy: { timeout: 5s } } }
  proxy:
    kind: ambassador
    limits: { retries: 1000 }
    calls: { backend: { timeout: 500ms, retry: { max_attempts: 4, backoff: 25ms..250ms } } }
  backend: { kind: service, workers: 2, service_time: exponential mean=20ms }
faults: [{ id: hiccup, during: 2s..4s, pause: backend }]
"""


def causes(report):
    return [line for line in report["findings"][0]["lines"] if line["type"] == "cause"]


def changed_paths(report):
    offers = report["remedies"] + [line for line in causes(report) if not line["faults"]]
    return {change["path"] for offer in offers for change in offer["overrides"]}


class HarmsPath(ProgramTest):
    def named_setting(self, *arguments):
        """The second cause. A plain run must have its figure."""
        fault, setting = causes(self.json("explain", *arguments))
        self.assertEqual((len(fault["faults"]), setting["faults"]), (1, []))
        options = [f"--set={one['path']}={one['value']}" for one in setting["overrides"]]
        findings = self.json("run", *arguments, *options, codes=(0, 1))["runs"][0]["findings"]
        self.assertEqual(setting["amount"], sum(one["amount"] for one in findings if one["kind"] == "failed_requests"))
        return setting

    @suite.slow
    def test_a_balancer_that_prefers_the_failing_instance(self):
        for balance in "least-connections", "peak-ewma":
            option = f"--set=system.ingress.calls.web.balance={balance}"
            setting = self.named_setting(CASES / "failing-pod.yaml", option)
            self.assertRegex(setting["text"], f"^balance {balance} on ingress → web spread it.* round-robin")
            # Round robin sends a fifth of the 1,500 requests of the outage to that instance.
            self.assertAlmostEqual(setting["amount"], 300, delta=30)

    @suite.slow
    def test_a_health_check_that_asks_the_database(self):
        setting = self.named_setting(CASES / "deep-health-check.yaml")
        self.assertRegex(setting["text"], "^option httpchk GET /health at lb spread it")
        # Only the searches fail, which are a tenth of the 600 requests of the outage.
        self.assertAlmostEqual(setting["amount"], 60, delta=15)

    @suite.slow
    def test_the_retry_storm_lacks_a_budget(self):
        setting = self.named_setting("ambassador/retry-storm", "--variant", "no-budget")
        self.assertRegex(setting["text"], "^the lack of retry_budget on ambassador → backend spread it")

    @suite.slow
    def test_the_budget_appears_without_a_variant_and_the_jobs_do_not_matter(self):
        one, three = (self.json("explain", self.write("storm.yaml", STORM), "--jobs", jobs) for jobs in "13")
        self.assertEqual(one, three)
        self.assertRegex(causes(one)[1]["text"], "^retry.* on proxy → backend spread it")
        self.assertIn("Retry budget", str([one["runners_up"], one["remedies"]]))

    @suite.slow
    def test_a_change_that_is_stopped_would_not_have_won(self):
        file = self.write("storm.yaml", STORM)
        report = self.json("explain", file)
        stopped, = re.findall(r"least-request [^']* stopped at ([\d.]+) s, when (\d+) ", str(report["rejected"]))
        self.assertLess(float(stopped[0]), 15)
        run = self.json("run", file, "--set", "system.proxy.calls.backend.balance=least-request")["runs"][0]
        failed = sum(one["amount"] for one in run["findings"] if one["kind"] == "failed_requests")
        self.assertGreater(failed, int(stopped[1]))
        self.assertGreater(int(stopped[1]), report["remedies"][0]["after"]["failed"])

    @suite.slow
    def test_less_load_and_a_milder_fault_are_no_remedies(self):
        report = self.json("explain", self.write("storm.yaml", STORM + """variants:
  - { id: usual }
  - { id: quiet, set: { system.app.arrivals: poisson rate=5/s } }
  - { id: brief, set: { faults.hiccup.during: 2s..2010ms } }
knobs:
  - { path: system.app.arrivals, label: Load, values: [poisson rate=1/s, poisson rate=60/s] }
  - { path: system.backend.service_time, label: Work, values: [1ms, 20ms] }
"""))
        self.assertTrue(report["remedies"])
        self.assertNotRegex(str([changed_paths(report), report["rejected"]]),
                            "arrivals|hiccup.during|variant|service_time 1ms")

    @suite.slow
    def test_a_variant_that_avoids_the_failing_instance_is_no_remedy(self):
        variants = "variants: [{ id: usual }, { id: lucky, set: { system.ingress.calls.web.balance: pick-first } }]\n"
        report = self.json("explain", self.write("pod.yaml", (CASES / "failing-pod.yaml").read_text() + variants))
        self.assertNotIn("pick-first", str(report))

    @suite.slow
    def test_a_variant_is_tried_without_the_settings_of_the_current_one(self):
        variants = "variants: [{ id: eager, set: { system.ingress.calls.web.balance: peak-ewma } }, { id: plain }]\n"
        text = (CASES / "failing-pod.yaml").read_text().replace("least-connections", "random") + variants
        setting = self.named_setting(self.write("pod.yaml", text), "--variant", "eager")
        self.assertEqual(setting["option"], "--set system.ingress.calls.web.balance=random")


if __name__ == "__main__":
    unittest.main()
