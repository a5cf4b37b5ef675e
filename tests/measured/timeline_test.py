"""Checks the figures of a timeline, and the recorder's translation of scenarios. No cluster is started."""
import json
import math
import sys
import unittest
from pathlib import Path

import yaml
from compare import CASES, read_rows
from harness import ProgramTest
from timeline import Timeline, simulate

sys.path.append(str(Path(__file__).with_name("record") / "kubernetes_node"))
from workload import Workload  # noqa: E402


def scenario_of(name):
    return yaml.safe_load((CASES / f"kubernetes-{name}/scenario.yaml").read_text())


class Figures(ProgramTest):
    def test_each_figure_follows_its_definition(self):
        timeline = Timeline(initial_pods=2, fault=5, ready=[0, 0, 7, 9], starts=[6], steps=[(15, 4), (45, 3)],
                            failures=[4, 5, 8])
        expected = {"ready_1_ms": 2000, "ready_2_ms": 4000, "ready_3_ms": math.inf, "start_1_ms": 1000,
                    "failed_requests": 2, "steps": 2, "step_2_to_3_pods_ms": 45000, "step_2_to_4_pods_ms": math.inf,
                    "step_3_to_3_pods_ms": math.inf, "pods_at_5s": 2, "pods_at_20s": 4, "pods_at_50s": 3}
        self.assertEqual({name: timeline.figure(name) for name in expected}, expected)

    def test_the_figures_of_a_run_file_agree_with_the_metrics(self):
        scenario = self.folder / self.write("a.yaml", json.dumps(scenario_of("serving-2") | {"run_for": "20s"}))
        self.orrery("batch", scenario, "--seed", 1, "--quiet", "--out", "out", "--measure", "success_rate of user",
                    "--measure", "time_to_instance_ready of web")
        success, ready_ns = map(float, list(read_rows(self.folder / "out/runs.csv")[0].values())[-2:])
        (failed,), (ready_ms,), (pods,) = simulate(scenario, ["failed_requests", "ready_1_ms", "pods_at_0s"], 1)
        self.assertAlmostEqual(failed, (1 - success) * 400, delta=1)
        self.assertAlmostEqual(ready_ms, ready_ns / 1e6, places=3)
        self.assertEqual(pods, 2)


class Translation(unittest.TestCase):
    def test_each_key_goes_to_its_manifest(self):
        spec = Workload(scenario_of("rollout-2")).deployment("a")["spec"]
        container, = spec["template"]["spec"]["containers"]
        self.assertEqual(set(spec), {"replicas", "selector", "strategy", "template"})
        self.assertEqual(set(container), {"name", "image", "env", "readinessProbe", "lifecycle"})
        self.assertIn({"name": "START_TIME", "value": "4.5"}, container["env"])

    def test_a_sidecar_is_a_second_container(self):
        workload = Workload(scenario_of("scale-3"))
        containers = workload.deployment("a")["spec"]["template"]["spec"]["containers"]
        self.assertEqual([container["name"] for container in containers], ["web", "proxy"])
        self.assertEqual(set(workload.autoscaler("a")["spec"]),
                         {"scaleTargetRef", "minReplicas", "maxReplicas", "metrics"})

    def test_an_overload_multiplies_the_rate_while_it_lasts(self):
        self.assertEqual(list(map(Workload(scenario_of("scale-2")).rate, (-1, 19, 20, 109, 110))),
                         [0, 18, 76.5, 76.5, 18])

    def test_a_fault_that_cannot_be_recorded_is_refused(self):
        for fault in ({"at": "5s", "crash": "web"}, {"at": "5s", "kill": "web", "for": "1s"},
                      {"at": "5s..6s", "kill": "web"}):
            with self.subTest(fault), self.assertRaises(ValueError):
                Workload(scenario_of("ready-1") | {"faults": [fault]})


if __name__ == "__main__":
    unittest.main()
