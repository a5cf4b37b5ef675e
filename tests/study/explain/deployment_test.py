"""Findings name what a supervisor did, and `explain` cures it."""
from typing import Any

import suite
from harness import ProgramTest

SYSTEM = """orrery: 1
title: A supervised service
run_for: 30s
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { web: { timeout: 1s } } }
  web:
    kind: service
    count: 2
    workers: 1
    service_time: 60ms
    deployment: { start_time: 3s, pre_stop: 2s, readiness_probe: { period: 1s, queued: false } }
"""
ROLLOUT = "faults.one={ at: 3s, rolling-update: web }"
SURGE = "faults.one={ at: 3s, overload: user, factor: 3 }"
WEB = "system.web.deployment."
PROBE = "{ period: 1s, failure_threshold: 1 }"
SIDECAR = ["system.db={ kind: service, service_time: 1ms }",
           "system.proxy={ kind: ambassador, beside: web, deployment: { start_time: 8s },"
           " calls: { db: { timeout: 1s } } }",
           "system.web.calls.proxy={ timeout: 1s, balance: own }"]

# The changes that cause each mechanism, and the move that cures it.
MECHANISMS = {
    "killed-starting": (["faults.one={ at: 3s, kill: web }", WEB + "pre_stop=0s", WEB + "liveness_probe=" + PROBE],
                        "startup-probe"),
    "startup-kill": (["faults.one={ at: 3s, kill: web }", WEB + "pre_stop=0s", WEB + "startup_probe=" + PROBE],
                     "startup-probe"),
    "unready": ([WEB + "readiness_probe={ period: 1s, timeout: 10ms, operation: get }"], "relax-probes"),
    "cpu-quota": ([ROLLOUT, WEB + "resources.limits.cpu=1", "system.web.workers=100",
                   "system.web.cold_start={ factor: 3, for: 1min }"], "cpu-limit"),
    "memory-leak": ([WEB + "memory={ leak: 1Mi }", WEB + "resources.limits.memory=100Mi"], "memory-limit"),
    "shared-process": (["system.job={ kind: service, beside: web, deployment: { same_process: true } }",
                        "faults.one={ at: 3s, kill: job }"], "own-process"),
    "called-unstarted": ([ROLLOUT, WEB + "readiness_probe=none"], "readiness-probe"),
    "sidecar-absent": ([ROLLOUT, *SIDECAR], "native-sidecar"),
    "grace-expired": ([ROLLOUT, WEB + "grace=3s", "system.web.workers=200", "system.web.service_time=6s",
                       "system.user.calls.web.timeout=20s"], "pre-stop"),
    "rollout-shortage": ([ROLLOUT, WEB + "rolling_update={ max_surge: 0, max_unavailable: 2 }"], "careful-rollout"),
    "unregistered": ([ROLLOUT, WEB + "registration_delay=15s", "system.web.workers=4"], "readiness-gate"),
    "pools-multiplied": ([WEB + "autoscale={ min: 2, max: 6, workers: 20%, period: 1s }",
                          "system.db={ kind: service, service_time: 1ms, max_connections: 20 }",
                          "system.web.calls.db={ timeout: 1s, pool_size: 10 }"], "autoscale-cap"),
    "scaled-to-max": ([SURGE, WEB + "autoscale={ min: 2, max: 3, period: 1s }"], "headroom"),
    "bad-version": (["faults.one={ at: 3s, rolling-update: web, set: { error_rate: 50% } }",
                     "system.web.error_rate=1%"], "careful-rollout"),
    "cpu-shared": ([SURGE, "system.web.workers=1000", WEB + "resources.cores=1"], "more-instances"),
}
SCENARIOS = {
    "liveness-cascade": ("liveness-kill", "relax-probes"),
    "throttled-tail": ("cpu-quota", "cpu-limit"),
    "memory-crash-loop": ("memory-kill", "memory-queue"),
    "late-autoscaler": ("scaled-late", "headroom"),
    "autoscaled-database": ("scaled-onto-dependency", "shards"),
    "rollout-drops": ("called-removed", "pre-stop"),
}


class Deployments(ProgramTest):
    def changed(self, *changes: str) -> list[Any]:
        return [self.write("scenario.yaml", SYSTEM), *(word for change in changes for word in ("--set", change))]

    def cases(self) -> list[tuple[list[Any], str, str]]:
        return [*(([f"deployment/{name}"], clue, move) for name, (clue, move) in SCENARIOS.items()),
                *((self.changed(*changes), clue, move) for clue, (changes, move) in MECHANISMS.items())]

    def findings(self, arguments: list[Any]) -> Any:
        return self.json("run", *arguments, codes=(0, 1))["runs"][0]["findings"]

    def survival(self, *changes: str) -> Any:
        return next(one["why"] for one in self.findings(self.changed(*changes)) if not one["subject"])

    @suite.slow
    def test_the_mechanism_comes_first(self) -> None:
        for arguments, clue, _ in self.cases():
            with self.subTest(clue):
                finding = self.findings(arguments)[0]
                self.assertEqual(finding["reasons"][0]["clue"], clue, finding["why"])
                self.assertFalse(finding["minor"])
                self.assertLessEqual(len(finding["text"].split()), 20)
                self.assertNotIn("?", finding["why"])

    def test_a_headline_without_a_fault_begins_with_the_mechanism(self) -> None:
        self.assertRegex(self.findings(["deployment/throttled-tail"])[0]["text"], "^api hit its CPU limit, and ")

    def test_a_crash_loop_is_one_finding(self) -> None:
        findings = self.findings(["deployment/memory-crash-loop"])
        self.assertEqual([one["kind"] for one in findings if not one["minor"]], ["failed_requests"])

    def test_a_crashed_pod_has_the_name_of_its_application_and_no_slow_start(self) -> None:
        finding = self.findings(self.changed("faults.one={ at: 3s, crash: web-1, for: 3s }", *SIDECAR,
                                             WEB + "start_time=0s", "system.proxy.deployment.start_time=0s"))[0]
        self.assertEqual(finding["cause"], "web-1 crashed at 3 s")
        self.assertNotIn("starting", finding["why"])

    def test_a_clean_scale_down_is_no_harm(self) -> None:
        shrinks = WEB + "autoscale={ max: 6, period: 1s, metric_age: 0s, scale_down: { stabilization: 2s } }"
        findings = self.findings(self.changed("system.web.count=6", shrinks))
        self.assertEqual([one for one in findings if one["kind"] != "mechanism"], [])

    def test_a_probe_that_finds_a_frozen_instance_is_not_blamed(self) -> None:
        finding = self.findings(self.changed("faults.one={ at: 3s, pause: web-1 }", "system.web.workers=4",
                                             WEB + "liveness_probe=" + PROBE, WEB + "grace=3s"))[0]
        self.assertRegex(finding["why"], "^user waited for web-1 while it was frozen.*the liveness probe restarted")

    def test_absorbed_faults_name_the_supervisor(self) -> None:
        self.assertIn("replaced all instances of web", self.survival(ROLLOUT))
        self.assertIn("rollout of web never finished", self.survival(ROLLOUT, WEB + "start_time=1h"))
        self.assertIn("autoscaler grew web", self.survival(
            SURGE, "system.web.workers=4", WEB + "autoscale={ min: 2, max: 6, workers: 20%, period: 2s }"))

    def test_growth_includes_the_instances_that_never_became_ready(self) -> None:
        why = self.survival(SURGE, "system.web.workers=4", *MECHANISMS["pools-multiplied"][0], WEB + "pre_stop=0s",
                            WEB + "start_time=0s", WEB + "startup_probe={ period: 1s, operation: get }")
        self.assertRegex(why, r"5 instances \(only 2 ready\), 3 instances of web crashed in a loop.*max_connections")

    def test_a_rollout_is_not_blamed_for_an_earlier_shortage(self) -> None:
        findings = self.findings(self.changed(ROLLOUT, "system.web.count=1", WEB + "start_time=10s",
                                              WEB + "autoscale={ min: 4, max: 6, period: 1s }"))
        self.assertEqual(findings[0]["kind"], "failed_requests")
        self.assertNotIn("rollout-shortage", [reason["clue"] for one in findings for reason in one["reasons"]])

    def test_an_idle_supervisor_changes_no_finding(self) -> None:
        plain = ["publish-subscribe/hot-key", "--variant", "by-customer"]
        self.assertEqual([one["text"] for one in self.findings([*plain, "--set", "system.packer.deployment={}"])],
                         [one["text"] for one in self.findings(plain)])

    def test_lasting_throttling_is_no_start_up(self) -> None:
        self.assertNotIn("start-up", " ".join(one["text"] for one in self.findings(["deployment/throttled-tail"])))

    @suite.slow
    def test_explain_prices_an_autoscaler_in_instances_and_tunes_no_absent_rollout(self) -> None:
        report = self.json("explain", *self.changed(*MECHANISMS["scaled-to-max"][0]), codes=(0, 1))
        price = next(one["price"] for one in report["remedies"] if "headroom" in one["moves"])
        self.assertIn("instances on average instead of", price)
        self.assertNotIn("worker", price)
        self.assertNotIn("a rollout that", str(report).lower())

    def test_explain_names_a_rollout_and_unanswered_requests(self) -> None:
        report = self.json("explain", *self.changed(
            "faults.one={ at: 3s, rolling-update: web, set: { service_time: 200ms } }",
            "system.user.calls.web.timeout=8s"), codes=(0, 1))
        self.assertNotIn("the change of", str(report))
        self.assertIn("failed or unanswered", report["remedies"][0]["figures"])

    @suite.slow
    @suite.swept
    def test_explain_offers_the_cure(self) -> None:
        for arguments, clue, move in suite.sample(self.cases(), 100):
            with self.subTest(clue):
                remedies = self.json("explain", *arguments, codes=(0, 1))["remedies"]
                self.assertIn(move, [one for remedy in remedies for one in remedy["moves"]])


if __name__ == "__main__":
    suite.main()
