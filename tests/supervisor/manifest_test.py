"""A Deployment and its autoscaler can be pasted as kubectl prints them. tests/moves/manifest_test.cpp changes them."""
import json
from pathlib import Path

import random_manifests
import suite
import yaml
from harness import ProgramTest

DATA = Path(__file__).resolve().parent / "data"
HEAD = """orrery: 1
title: A manifest
run_for: 35s
system:
  user: { kind: client, arrivals: constant rate=100/s, calls: { web: { timeout: 1s } } }
  web:
    kind: service
    service_time: 5ms
    deployment: """
CPU = "resources: { requests: { cpu: 10m } }"
METRIC = "{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }"
REFUSAL = "Kubernetes would refuse this manifest"
# The API server of Kubernetes 1.34.3 refuses these values.
REFUSED = {
    "strategy: { rollingUpdate: { maxUnavailable: 150% } }": "must not exceed 100%",
    "strategy: { rollingUpdate: { maxSurge: 12.5% } }": "whole percentage",
    "strategy: { type: Recreate, rollingUpdate: { maxSurge: 1 } }": "takes no rollingUpdate",
    "readinessProbe: { periodSeconds: 0.5 }": "whole number",
    "readinessProbe: { timeoutSeconds: 0.2 }": "whole number",
    "readinessProbe: { failureThreshold: '2' }": "without quotes",
    "readinessProbe: { httpGet: { port: 70000 } }": "between 1 and 65535",
    "readinessProbe: { httpGet: { prot: 80 } }": "did you mean 'port'",
    "readinessProbe: { terminationGracePeriodSeconds: 5 }": "must not have",
    "livenessProbe: { terminationGracePeriodSeconds: 0 }": "at least 1",
    "terminationGracePeriodSeconds: 10, lifecycle: { preStop: { sleep: { seconds: 20 } } }": "which is 10s",
    "lifecycle: { preStop: { sleep: { seconds: 45 } } }": "which is 30s",
    "behavior: { scaleUp: { policies: [{ type: Pods, value: 2 }] } }": "needs 'periodSeconds'",
    "behavior: { scaleUp: { policies: [{ type: Percent, value: 12.5, periodSeconds: 15 }] } }": "whole number",
    "containers: [{ name: web, replicas: 2 }]": "has this key in DeploymentSpec",
    "template: { spec: { image: web } }": "has this key in Container",
    "kind: Deployment, spec: { replicas: 2 }": "needs 'selector'",
}
SHORT_FORMS = ["readinessProbe: { periodSeconds: 5s, timeoutSeconds: 200ms }", "minReplicas: 1",
               "resources: { limits: { memory: 256MB } }", "behavior: { scaleUp: { selectPolicy: max } }",
               "rolling_update: { maxSurge: 1, minReadySeconds: 1 }", "spec: { replicas: 2, livenessProbe: {} }"]
# A manifest, and the same with Orrery's names.
SAME = [
    ("resources: {}, strategy: {}, lifecycle: {}, minReadySeconds: null, status: {}", "grace: 30s"),
    ("progressDeadlineSeconds: 2147483647", "rolling_update: { progress_deadline: 48h }"),
    ("memory: { base: 1288490189 }, resources: { limits: { cpu: '0', memory: 1288490188800m } }",
     "memory: { base: 1288490189 }, resources: { limits: { memory: 1288490189 } }"),
    (CPU + ", metrics: [{ type: Resource, resource: { name: cpu, targetAverageUtilization: 3000 } }]",
     CPU + ", autoscale: { cpu: 3000% }"),
    (CPU + ", metrics: []", CPU + ", autoscale: {}"),
]
CAVEATS = {
    "livenessProbe: { exec: { command: [check] } }": "the command of livenessProbe is not run",
    "lifecycle: { postStart: { sleep: { seconds: 1 } } }": "the postStart hook is not run",
    "lifecycle: { preStop: { httpGet: { port: 80 } } }": "the preStop hook is not run",
    "lifecycle: { preStop: { exec: { command: [sh, -c, 'while busy; do sleep 1; done'] } } }": "hook is not run",
    "lifecycle: { preStop: { exec: { command: [sh, -c, 'sleep 1 && quit'] } } }": "the preStop hook only sleeps",
    "strategy: { type: Recreate }": "with Recreate",
    "autoscale: { kind: HorizontalPodAutoscaler, spec: { maxReplicas: 2 } }": "without a CPU request",
    "paused: true": "is paused",
    "kind: StatefulSet": "is treated as a Deployment",
    "readinessGates: [{ conditionType: healthy }]": "a readiness gate",
    "containers: [{ name: proxy }, { name: web }]": "the container 'proxy' is left out",
    "initContainers: [{ name: migrate }]": "the init container 'migrate' is not run",
    "template: { spec: { resources: { limits: { cpu: 1 } }, containers: [{ name: web }] } }": "resources of the pod",
    "behavior: { scaleUp: { tolerance: 50m } }": "the tolerance of one direction",
    f"{CPU}, metrics: [{METRIC}, {{ type: Pods, pods: {{}} }}]": "ignores its metric 2",
    f"{CPU}, metrics: [{METRIC}, {METRIC}]": "a second one for cpu",
    "maxReplicas: 2, metadata: { annotations: { autoscaling.alpha.kubernetes.io/behavior: '{}' } }": "autoscaling/v2",
}


class Manifest(ProgramTest):
    def file(self, settings):
        return self.write("a.yaml", f"{HEAD}{{ {settings} }}")

    def run_of(self, file, *options):
        return self.json("run", file, *options)["runs"][0]

    def instances(self, file, *options):
        return self.run_of(file, "--measure", "max_instances of web", *options)["measures"][0]["value"]

    def test_the_output_of_kubectl_runs_like_the_manifest_that_was_applied(self):
        printed, written = (self.run_of(DATA / f"manifest-{name}.yaml") for name in ("printed", "written"))
        self.assertEqual(printed["fingerprint"], written["fingerprint"])
        self.assertNotIn("unmodelled", printed)
        for name in "printed", "list":
            self.assertNotIn(REFUSAL, self.orrery("validate", DATA / f"manifest-{name}.yaml").stderr)

    def test_an_empty_behavior_has_the_default_policies(self):
        self.assertEqual(self.instances(self.file(f"maxReplicas: 20, {CPU}, behavior: {{}}")), 5)
        self.assertEqual(self.instances(self.file(f"maxReplicas: 20, {CPU}")), 4)

    def test_both_policies_of_one_type_limit_the_scaling(self):
        """Decisions are made at 30 s, 45 s and 60 s. The first policy alone allows 1, 3, 5, 7, and the second 1, 4."""
        policies = "[{ type: Pods, value: 2, periodSeconds: 15 }, { type: Pods, value: 3, periodSeconds: 60 }]"
        file = self.file(f"maxReplicas: 20, {CPU}, behavior: {{ scaleUp: {{ policies: {policies} }} }}")
        for select, run_for, instances in ("min", 35, 3), ("min", 65, 4), ("max", 35, 4), ("max", 65, 8):
            options = ("--set", f"run_for={run_for}s",
                       "--set", f"system.web.deployment.autoscale.scale_up.select={select}")
            self.assertEqual(self.instances(file, *options), instances, (select, run_for))

    def test_what_the_api_server_refuses_gets_a_warning(self):
        for settings, reason in REFUSED.items():
            with self.subTest(settings):
                self.assertRegex(self.orrery("validate", self.file(settings)).stderr, f"(?s){REFUSAL}.*{reason}")

    def test_a_short_form_gets_no_such_warning(self):
        for settings in SHORT_FORMS:
            with self.subTest(settings):
                self.assertNotIn(REFUSAL, self.orrery("validate", self.file(settings)).stderr)

    @suite.slow
    def test_special_values_mean_what_they_mean_in_kubernetes(self):
        for pair in SAME:
            with self.subTest(pair):
                self.assertEqual(*(self.run_of(self.file(settings))["fingerprint"] for settings in pair))

    @suite.slow
    def test_an_approximation_gets_a_caveat(self):
        for settings, caveat in CAVEATS.items():
            with self.subTest(settings):
                (found,) = self.run_of(self.file(settings), "--set", "run_for=1s")["unmodelled"]
                self.assertIn(caveat, found)

    def test_a_caveat_ends_with_its_cause(self):
        file = self.file("livenessProbe: { exec: { command: [a] } }, "
                         "lifecycle: { preStop: { exec: { command: [b] } } }")
        self.assertIn("is not run", self.orrery("run", file, "--set", "run_for=1s").stdout)
        self.assertNotIn("unmodelled", self.run_of(file, "--set", "system.web.deployment.liveness_probe.type=tcp",
                                                   "--set", "system.web.deployment.pre_stop=1s"))

    @suite.slow
    def test_a_remedy_changes_only_its_value(self):
        file = DATA / "manifest-remedy.yaml"
        self.orrery("explain", file, "--jobs", 1, "--runs", 60, "--apply", 1, "-o", "b.yaml")
        lines = zip(file.read_text().splitlines(), (self.folder / "b.yaml").read_text().splitlines(), strict=True)
        (changed,) = [after for before, after in lines if before != after]
        self.assertRegex(changed, r"preStop: { exec: { command: \[sleep, \"?\d+s\"?\] } }")

    @suite.sampled
    def test_a_random_manifest_runs_like_its_declared_settings(self):
        for seed in range(3 if suite.IS_QUICK else 12):
            objects, web, proxy = random_manifests.draw(seed)
            manifest = {"kind": "List", "items": objects} if seed % 2 else {**objects[0], "autoscale": objects[1]}
            pasted = self.write("a.yaml", yaml.safe_dump(random_manifests.pasted(manifest, proxy), sort_keys=False))
            declared = self.write("b.yaml", json.dumps(random_manifests.scenario(web, proxy)))
            with self.subTest(seed):
                self.assertEqual(self.run_of(pasted)["fingerprint"], self.run_of(declared)["fingerprint"])
                self.assertNotIn(REFUSAL, self.orrery("validate", pasted).stderr)


if __name__ == "__main__":
    suite.main()
