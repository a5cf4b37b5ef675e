"""A Deployment and its autoscaler can be pasted as kubectl prints them. tests/study/moves changes them."""
import json
import re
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


def workload(kind: str = "Deployment", spec: str = "replicas: 3", container: str = "tty: false") -> str:
    return (f"apiVersion: apps/v1, kind: {kind}, metadata: {{ name: web }}, spec: {{ {spec}, "
            "selector: { matchLabels: { app: web } }, template: { metadata: { labels: { app: web } }, "
            f"spec: {{ containers: [{{ name: web, image: web, {container} }}] }} }} }}")


def autoscaler(target: str = "kind: Deployment, name: web", spec: str = "minReplicas: 6") -> str:
    return ("{ apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: any }, "
            f"spec: {{ scaleTargetRef: {{ {target} }}, maxReplicas: 9, {spec} }} }}")


def listed(first: str, *others: str) -> str:
    return f"apiVersion: v1, kind: List, items: [{', '.join([f'{{ {first} }}', *others])}]"


# The API server of Kubernetes 1.34.3 refuses these values.
REFUSED = {
    "strategy: { rollingUpdate: { maxUnavailable: 150% } }": "must not exceed 100%",
    "strategy: { rollingUpdate: { maxSurge: 12.5% } }": "whole percentage",
    "strategy: { type: Recreate, rollingUpdate: { maxSurge: 1 } }": "takes no rollingUpdate",
    "readinessProbe: { periodSeconds: 0.5 }": "whole number",
    "readinessProbe: { timeoutSeconds: 0.2 }": "whole number",
    "readinessProbe: { failureThreshold: '2' }": "without quotes",
    "readinessProbe: { httpGet: { port: 70000 } }": "between 1 and 65535",
    "readinessProbe: { terminationGracePeriodSeconds: 5 }": "must not have",
    "livenessProbe: { terminationGracePeriodSeconds: 0 }": "at least 1",
    "terminationGracePeriodSeconds: 10, lifecycle: { preStop: { sleep: { seconds: 20 } } }": "which is 10s",
    "lifecycle: { preStop: { sleep: { seconds: 45 } } }": "which is 30s",
    "behavior: { scaleUp: { policies: [{ type: Pods, value: 2 }] } }": "needs 'periodSeconds'",
    "behavior: { scaleUp: { policies: [{ type: Percent, value: 12.5, periodSeconds: 15 }] } }": "whole number",
    "containers: [{ name: web, replicas: 2 }]": "has this key in DeploymentSpec",
    "readinessProbe: { periodSeconds: 5s }": "or a unit",
    "containers: [{ name: web }, { name: web }]": "two containers have this name",
    "env: [{ name: PORT, value: 8080 }]": "needs quotes",
    "ports: [{ name: http }]": "needs 'containerPort'",
    "activeDeadlineSeconds: 60": "must not have",
    "kind: Deployment, spec: {}": "needs 'apiVersion'",
    workload().replace("labels: { app: web }", "labels: { app: shop }"): "do not match the selector",
    workload(container="resources: { limits: { memory: 256MB } }"): "no unit 'MB'",
    workload("StatefulSet", "strategy: { type: Recreate }"): "does not belong",
    "kind: Deployment, spec: { replicas: 2 }": "needs 'selector'",
}
MISTAKES = {
    "readinessProbe: { httpGet: { prot: 80 } }": "did you mean 'port'",
    "template: { spec: { image: web } }": "has this key in Container",
    "metadata: { lables: {} }": "did you mean 'labels'",
    "behavior: { scaleUp: { selectPolicy: max } }": "expected 'Max'",
    "metrics: [{ type: Resource, resource: { name: cpu, targetAverageUtilization: 50 } }]": "unknown key",
    "kind: DaemonSet": "expected 'Deployment' or 'StatefulSet'",
    workload().replace("apps/v1", "extensions/v1beta1"): "expected 'apps/v1'",
    f"{workload()}, autoscale: {autoscaler('kind: Deployment, name: billing')}": "scales the Deployment 'billing'",
}
HARMLESS = ["rolling_update: { maxSurge: 1, minReadySeconds: 1 }", "spec: { replicas: 2, livenessProbe: {} }",
            "resources: { limits: { cpu: 1 } }, paused: false, behavior: { scaleUp: { tolerance: 100m } }, "
            "autoscale: { period: 1s }",
            "affinity: { podAntiAffinity: {} }, nodeSelector: { disk: ssd }, tolerations: [{ key: gpu }]",
            "readinessGates: [{ conditionType: target-health.elbv2.k8s.aws/web }]",
            "template: { spec: { resources: { limits: { cpu: 1 } }, containers: [{ name: web }] } }",
            workload(container="resources: { requests: { cpu: 1, memory: 1Gi } }, env: [{ name: A, value: '1' }]"),
            workload("StatefulSet", "serviceName: web, updateStrategy: { rollingUpdate: { partition: 0 } }"),
            listed(workload(), "{ kind: ConfigMap }", "{ kind: Service, spec: { sessionAffinity: None } }")]
# A manifest, and the same with Orrery's names.
SAME = [
    ("resources: {}, strategy: {}, lifecycle: {}, minReadySeconds: null, status: {}", "grace: 30s"),
    ("progressDeadlineSeconds: 2147483647", "rolling_update: { progress_deadline: 48h }"),
    ("memory: { base: 1288490189 }, resources: { limits: { cpu: '0', memory: 1288490188800m } }",
     "memory: { base: 1288490189 }, resources: { limits: { memory: 1288490189 } }"),
    (CPU + ", metrics: []", CPU + ", autoscale: {}"),
]
# What is not modelled, and its name in `left_out`.
GAPS = {
    "livenessProbe: { exec: { command: [check] } }": "exec",
    "lifecycle: { postStart: { sleep: { seconds: 1 } } }": "postStart",
    "lifecycle: { preStop: { httpGet: { port: 80 } } }": "preStop",
    "lifecycle: { preStop: { exec: { command: [sh, -c, 'while busy; do sleep 1; done'] } } }": "preStop",
    "lifecycle: { preStop: { exec: { command: [sh, -c, 'sleep 1 && quit'] } } }": "preStop",
    "paused: true": "paused",
    "revisionHistoryLimit: 0": "revisionHistoryLimit",
    "readinessGates: [{ conditionType: healthy }]": "readinessGates",
    "readinessProbe: { tcpSocket: { host: db, port: 80 } }": "host",
    "containers: [{ name: proxy }, { name: web }]": "proxy",
    "initContainers: [{ name: migrate }]": "initContainers",
    "schedulingGates: [{ name: quota }]": "schedulingGates",
    "tolerations: [{ operator: Exists }]": "tolerations",
    "nodeSelector: { topology.kubernetes.io/zone: a }": "nodeSelector",
    "affinity: { podAffinity: {} }": "affinity",
    f"template: {{ spec: {{ resources: {{ limits: {{ cpu: 1 }} }}, containers: [{{ {CPU} }}] }} }}": "resources",
    "behavior: { scaleUp: { tolerance: 50m } }": "tolerance",
    f"{CPU}, metrics: [{METRIC}, {{ type: External, external: {{}} }}]": "External",
    f"{CPU}, metrics: [{METRIC}, {METRIC}]": "Resource",
    "maxReplicas: 2, metadata: { annotations: { autoscaling.alpha.kubernetes.io/behavior: '{}' } }":
        "autoscaling.alpha.kubernetes.io/behavior",
    workload("StatefulSet", "updateStrategy: { type: OnDelete }"): "OnDelete",
    workload("StatefulSet", "updateStrategy: { rollingUpdate: { partition: 2 } }"): "partition",
    listed(workload(), "{ kind: ScaledObject }"): "ScaledObject",
    listed(workload(), "{ kind: Service, spec: { sessionAffinity: ClientIP } }"): "Service",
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
        self.assertEqual(self.orrery("validate", DATA / "manifest-printed.yaml").stderr, "")
        self.orrery("validate", DATA / "manifest-list.yaml", codes=(0,))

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

    def errors(self, settings: str) -> str:
        return str(self.orrery("validate", self.file(settings), codes=(2,)).stderr)

    def test_what_the_api_server_refuses_is_an_error(self) -> None:
        for settings, reason in REFUSED.items():
            with self.subTest(settings):
                self.assertRegex(self.errors(settings), rf"(?s)a.yaml:9:\d+: error: {REFUSAL}.*{reason}")
        for settings, reason in MISTAKES.items():
            with self.subTest(settings):
                self.assertIn(reason, self.errors(settings))

    def test_what_cannot_affect_a_run_is_accepted_in_silence(self) -> None:
        for settings in HARMLESS:
            with self.subTest(settings):
                self.assertEqual(self.orrery("validate", self.file(settings), codes=(0,)).stderr, "")

    def test_an_autoscaler_scales_only_its_target(self) -> None:
        for target, instances in (("Deployment, name: web", 6), ("Deployment, name: db", 3),
                                  ("StatefulSet, name: web", 3)):
            file = self.file(listed(workload(), autoscaler(f"kind: {target}")))
            self.assertEqual(self.instances(file), instances, target)
        self.assertIn("scales the StatefulSet 'web'", self.orrery("validate", file).stderr)

    def test_without_a_request_an_autoscaler_does_not_scale(self) -> None:
        for spec in "minReplicas: 1", f"metrics: [{METRIC}]":
            file = self.file(f"{workload(spec='replicas: 1')}, autoscale: {autoscaler(spec=spec)}")
            self.assertEqual(self.instances(file, "--set", "system.web.workers=1",
                                            "--set", "system.web.service_time=9.9ms"), 1)
            self.assertIn("the autoscaler of 'web' cannot scale by cpu", self.orrery("validate", file).stderr)

    def test_a_stateful_set_and_recreate_choose_the_strategy(self) -> None:
        change = ("--set", "faults=[{ at: 5s, rolling-update: web }]")
        for manifest, strategy in ((workload("StatefulSet"), "stateful-set"),
                                   (listed(workload("StatefulSet")), "stateful-set"),
                                   ("replicas: 3, strategy: { type: Recreate }", "recreate")):
            runs = [self.run_of(self.file(settings), *change)["fingerprint"] for settings in (
                manifest, f"replicas: 3, rolling_update: {{ strategy: {strategy} }}", "replicas: 3")]
            self.assertEqual([run == runs[0] for run in runs], [True, True, False], manifest)

    @suite.slow
    def test_special_values_mean_what_they_mean_in_kubernetes(self):
        for pair in SAME:
            with self.subTest(pair):
                self.assertEqual(*(self.run_of(self.file(settings))["fingerprint"] for settings in pair))

    @suite.slow
    def test_what_is_not_modelled_is_refused_unless_it_is_left_out(self) -> None:
        for settings, name in GAPS.items():
            with self.subTest(settings):
                self.assertIn(f"error: '{name}' is not modelled", self.errors(settings))
                file = self.write("a.yaml", f"{HEAD}{{ {settings} }}\n    left_out: [{name}]")
                (caveat,) = self.run_of(file, "--set", "run_for=1s")["unmodelled"]
                self.assertIn(name, caveat)

    def test_a_modelled_setting_can_take_the_place_of_a_command(self) -> None:
        file = self.file("livenessProbe: { exec: { command: [a] }, type: tcp }, "
                         "lifecycle: { preStop: { exec: { command: [b] } } }, pre_stop: 1s")
        self.assertNotIn("unmodelled", self.run_of(file))

    @suite.slow
    def test_a_stored_scenario_opens_with_what_is_now_refused(self) -> None:
        for settings in [*REFUSED, *MISTAKES, *GAPS]:
            with self.subTest(settings):
                self.orrery("validate", self.write("a.yaml", f"x-stored: true\n{HEAD}{{ {settings} }}"), codes=(0,))

    def test_a_new_version_is_checked_too(self) -> None:
        change = "faults=[{ at: 5s, rolling-update: web, set: { deployment: { initContainers: [{ name: a }] } } }]"
        done = self.orrery("run", self.file("replicas: 2"), "--set", change, codes=(2,))
        self.assertIn("'initContainers' is not modelled", done.stderr)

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
            scenario = random_manifests.pasted(manifest, proxy)
            pasted = self.write("a.yaml", yaml.safe_dump(scenario, sort_keys=False))
            errors = self.orrery("validate", pasted, codes=(0, 2)).stderr
            for group, names in re.findall(r"give the group '(.*)' this line: left_out: (.*)", errors):
                scenario["system"][group]["left_out"] = yaml.safe_load(names)
            self.write("a.yaml", yaml.safe_dump(scenario, sort_keys=False))
            declared = self.write("b.yaml", json.dumps(random_manifests.scenario(web, proxy)))
            with self.subTest(seed):
                self.assertEqual(self.run_of(pasted)["fingerprint"], self.run_of(declared)["fingerprint"])


if __name__ == "__main__":
    suite.main()
