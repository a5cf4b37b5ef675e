"""The section `deployment` in files and overrides: its units, the names of Kubernetes, and its errors."""
import unittest
from pathlib import Path

import suite
from harness import ProgramTest

MANIFEST = Path(__file__).resolve().parent / "data/manifest.yaml"
SECTION = "system.web.deployment"
HEAD = """orrery: 1
title: Language
run_for: 40s
faults: [{ at: 17s, rolling-update: web }]
system:
  user: { kind: client, arrivals: constant rate=5/s, calls: { web: { timeout: 1s } } }
  web: """
# The same as MANIFEST.
DECLARED = """{ kind: service, count: 2, service_time: 200ms, deployment: {
    start_time: 1s, grace: 3s, pre_stop: 2s, rolling_update: { max_surge: 50%, max_unavailable: 0, min_ready: 1s },
    resources: { requests: { cpu: 250m, memory: 128MB }, limits: { cpu: 0.9, memory: 1024Mi } },
    liveness_probe: { type: tcp, initial_delay: 2s, period: 4s }, memory: { base: 100Mi },
    readiness_probe: { period: 1s, timeout: 2s, success_threshold: 2, failure_threshold: 1 },
    autoscale: { min: 2, max: 8, cpu: 70%, metric_age: 0s, scale_down: { stabilization: 20s },
      scale_up: { select: min, instances: 1, instances_period: 10s, percent: 200%, percent_period: 1min } } } }
"""
SAME_OVERRIDES = [
    ("readinessProbe.periodSeconds=3", "readiness_probe.period=3s"),
    ("readinessProbe=none", "readiness_probe=none"),
    ("startupProbe={ periodSeconds: 2, tcpSocket: {} }", "startup_probe={ period: 2s, type: tcp }"),
    ("lifecycle.preStop.sleep.seconds=1", "pre_stop=1s"),
    ("terminationGracePeriodSeconds=1", "grace=1s"),
    ("strategy.rollingUpdate.maxSurge=1", "rolling_update.max_surge=1"),
    ("targetCPUUtilizationPercentage=300", "autoscale.cpu=300%"),
    ("behavior.scaleUp.selectPolicy=Max", "autoscale.scale_up.select=max"),
]
# The error stands at the ^.
ERRORS = {
    "^cpu_limit: 1": "deployment: { resources: { limits: { cpu: ... } } }",
    "^autoscale: { max: 5 }": "deployment: { autoscale: ... }",
    "^livenessProbe: {}": "deployment: { liveness_probe: ... }",
    "^maxReplicas: 5": "deployment: { autoscale: { max: ... } }",
    "deployment: { ^memory_limit: 1Gi }": "resources: { limits: { memory: ...",
    "deployment: { livenessProbe: { ^periodSecond: 1 } }": "did you mean 'periodSeconds'",
    "deployment: { livenessProbe: { periodSeconds: ^-1 } }": "must be at least",
    "deployment: { livenessProbe: { successThreshold: ^2 } }": "expected '1'",
    "deployment: { livenessProbe: { httpGet: {}, ^tcpSocket: {} } }": "only one of",
    "deployment: { grace: 1s, ^terminationGracePeriodSeconds: 1 }": "under another name",
    "count: 2, deployment: { ^replicas: 3 }": "under another name",
    "deployment: { strategy: { type: ^BlueGreen } }": "expected 'RollingUpdate' or 'Recreate'",
    "deployment: { containers: ^[] }": "a list of containers",
    "deployment: { containers: [{ name: a, ^schedulerName: b }] }": "Kubernetes has this key in PodSpec",
    "deployment: { containers: [{ name: a }, { name: b, ^workingDirr: c }] }": "did you mean 'workingDir'",
    "deployment: { template: { spec: { ^hostNetwrk: true } } }": "did you mean 'hostNetwork'",
    "deployment: { kind: Deployment, ^paused: true }": "Kubernetes has this key in DeploymentSpec",
    "deployment: { kind: List, items: [{ kind: Deployment }, ^{ kind: Deployment }] }": "only one Deployment",
    "deployment: { metrics: [^{ type: External, external: {} }] }": "autoscale.lag",
    "deployment: { autoscale: { scale_up: { further_limits: ^2 per day } } }": "10 per 1min",
    "deployment: { metrics: [^{ type: External }] }": "autoscale.lag",
    "deployment: { resources: { limits: { memory: ^400m } } }": "write 'Mi' or 'M'",
    "deployment: { minReplicas: ^5, maxReplicas: 4 }": "must not exceed max",
    "deployment: { lifecycle: { preStop: { ^sleep: {} } } }": "{ seconds: ... }",
    "deployment: { sidecar: ^native }": "needs `beside`",
    "data: key-value, deployment: { autoscale: ^{} }": "cannot autoscale",
    "data: key-value, deployment: { rolling_update: { max_surge: ^1 } }": "cannot surge",
}


class Language(ProgramTest):
    def fingerprints(self, *overrides: str) -> set[str]:
        """Of both files, with each override in turn."""
        return {self.json("run", file, "--set", one)["runs"][0]["fingerprint"]
                for file in (MANIFEST, self.write("declared.yaml", HEAD + DECLARED)) for one in overrides}

    @suite.slow
    def test_both_spellings_give_the_same_run(self) -> None:
        unchanged = self.fingerprints("run_for=40s")
        self.assertEqual(len(unchanged), 1)
        pairs = [[f"{SECTION}.{one}" for one in pair] for pair in SAME_OVERRIDES]
        for pair in [*pairs, [f"{SECTION}.replicas=3", "system.web.count=3"], [f"{SECTION}.autoscale=none"]]:
            with self.subTest(pair):
                changed = self.fingerprints(*pair)
                self.assertEqual(len(changed), 1)
                self.assertNotEqual(changed, unchanged)

    def test_a_request_that_no_autoscaler_reads_gets_a_warning(self) -> None:
        errors = self.orrery("validate", self.write("declared.yaml", HEAD + DECLARED)).stderr
        self.assertIn("requests.memory' has no effect without 'deployment.autoscale.memory'", errors)
        self.assertNotIn("requests.cpu", errors)

    def test_an_error_has_its_place_and_a_remedy(self) -> None:
        for settings, remedy in ERRORS.items():
            with self.subTest(settings):
                text = f"{HEAD}{{ kind: service, {settings} }}"
                errors = self.orrery("validate", self.write("a.yaml", text.replace("^", "")), codes=(2,)).stderr
                self.assertIn(f"a.yaml:7:{text.splitlines()[-1].index('^') + 1}: error", errors)
                self.assertIn(remedy, errors)

    def test_an_override_replaces_a_section_but_not_a_wrapper(self) -> None:
        self.assertEqual(len(self.fingerprints(f"{SECTION}={{ replicas: 3 }}")), 1)
        self.assertIn("as a whole", self.orrery("run", MANIFEST, "--set", SECTION + ".behavior={}", codes=(2,)).stderr)

    def test_an_applied_remedy_keeps_the_manifest(self) -> None:
        hook = "lifecycle: { preStop: { sleep: { seconds: 0 } } }"
        text = f"{HEAD}{{ kind: service, deployment: {{ replicas: 3, {hook} }} }}"
        self.orrery("explain", self.write("a.yaml", text), "--jobs", 1, "--apply", 1, "-o", "b.yaml")
        self.assertRegex((self.folder / "b.yaml").read_text(), r"replicas: 3, .* seconds: 2 ")

    def test_a_knob_cannot_range_from_a_count_to_a_percentage(self) -> None:
        text = f"{HEAD}{DECLARED}knobs: [{{ path: {SECTION}.rolling_update.max_surge, range: 1..50% }}]"
        self.assertIn("both be counts", self.orrery("validate", self.write("a.yaml", text), codes=(2,)).stderr)

    def test_the_factors_of_a_batch_convert_units(self) -> None:
        self.orrery("batch", MANIFEST, "--seeds", "1..1", "--jobs", 1, "--out", "out", "--measure", "success_rate",
                    "--vary", f"{SECTION}.resources.limits.cpu=500m to 1 by 0.5",
                    "--vary", f"{SECTION}.resources.limits.memory=512Mi to 1Gi times 2")
        self.assertEqual(self.sql("out/results.sqlite", "SELECT DISTINCT number, unit FROM level_factors ORDER BY 1"),
                         [(0.5, "number"), (1, "number"), (2 ** 29, "bytes"), (2 ** 30, "bytes")])

    def test_a_minute_of_nginx_is_no_thousandth(self) -> None:
        file = self.write("nginx.yaml", """
orrery: 1
title: A group that is called deployment
run_for: 1s
system:
  user: { kind: client, arrivals: constant rate=5/s, calls: { deployment: { timeout: 1s } } }
  deployment: { kind: ambassador, like: nginx, calls: { web: {} } }
  web: { kind: service }
""")
        batch = ("batch", file, "--seeds", "1..2", "--jobs", 1, "--vary", "system.deployment.proxy_read_timeout=1m,30")
        self.orrery(*batch, "--out", "out", "--measure", "success_rate")
        self.assertEqual(self.sql("out/results.sqlite", "SELECT number FROM level_factors ORDER BY 1"),
                         [(None,), (30,)])
        search = self.orrery(*batch, "--find", "largest", "--target", "metric: success_rate, at_least: 99%", codes=(2,))
        self.assertIn("rising numbers", search.stderr)

    def test_the_settings_are_listed_once(self) -> None:
        self.assertEqual(self.orrery("schema").stdout.count('"endpoint_delay":'), 1)
        self.assertNotIn("endpoint_delay", self.orrery("describe", "kind:service").stdout)
        self.assertIn("endpoint_delay", self.orrery("describe", "deployment").stdout)
        self.assertIn("deployment.grace", self.orrery("describe", "terminationGracePeriodSeconds").stdout)


if __name__ == "__main__":
    unittest.main()
