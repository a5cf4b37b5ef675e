"""Random probes, rollouts and autoscalers on a real Kubernetes. tests/measured/timeline.py defines the figures.

tests/measured/record/kubernetes_node/README.md says which parts are stand-ins, and what recording needs.
A case's `deployment` has the names of Kubernetes, and both Orrery and the cluster get it unchanged.
"""
import math
import random
import statistics
from pathlib import Path

import kubernetes_cluster
import timeline
import yaml

SEEDS = 60
ALLOWANCE_MS = 200  # the control plane's processing time, which the scenarios leave out
LATENESS_MS = math.inf  # no recording is repeated; the report gives the lateness
LANES = 3
TRIALS = {"start": 10, "hang": 7, "kill": 10, "rollout": 5, "serving": 5, "autoscaler": 1}
SUBJECTS = ("autoscaler", "start", "rollout", "hang", "autoscaler", "start", "serving", "kill", "autoscaler", "rollout")
FAULTS = {"hang": "pause", "kill": "kill"}  # the other subjects, except the autoscaler, begin with a rollout
DECISIONS_S = range(15, 181, 15)


def draw_probe(rng: random.Random, longest_period: int, **settings: int) -> dict:
    handler = rng.choice([{"httpGet": {"path": "/ready", "port": 8080}}, {"tcpSocket": {"port": 8080}}])
    return {**handler, "periodSeconds": rng.randint(1, longest_period),
            "initialDelaySeconds": rng.choice([0, rng.randint(1, 6)]), **settings}


def draw_start(rng: random.Random, longest_period: int = 10) -> dict:
    deployment = {"replicas": 1, "start_time": f"{rng.randrange(0, 6001, 100)}ms",
                  "readinessProbe": draw_probe(rng, longest_period, successThreshold=rng.choice([1, 1, 2]))}
    if rng.random() < 0.3:
        deployment["startupProbe"] = draw_probe(rng, 3, failureThreshold=30)
    if rng.random() < 0.3:
        deployment["provision_time"] = f"{rng.randrange(500, 3001, 100)}ms"
    return deployment


def draw_hang(rng: random.Random) -> dict:
    liveness = {"httpGet": {"path": "/live", "port": 8080}, "periodSeconds": rng.randint(1, 5),
                "timeoutSeconds": rng.randint(1, 3), "failureThreshold": rng.randint(1, 4)}
    return {"replicas": 1, "livenessProbe": liveness, "terminationGracePeriodSeconds": rng.randint(1, 8)}


def draw_rollout(rng: random.Random, most_replicas: int = 6, longest_period: int = 4) -> dict:
    surge = rng.choice([0, 1, 2, "25%", "50%"])
    unavailable = rng.choice([1, 2, "50%", "100%"] + ([0, 0, "25%"] if surge else []))
    deployment = draw_start(rng, longest_period) | {
        "replicas": rng.randint(2, most_replicas), "minReadySeconds": rng.choice([0, rng.randint(1, 4)]),
        "strategy": {"rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}}
    if rng.random() < 0.5:
        deployment["lifecycle"] = {"preStop": {"sleep": {"seconds": rng.randint(1, 8)}}}
    return deployment


def draw_rules(rng: random.Random) -> dict:
    policies = [{"type": "Pods", "value": rng.randint(1, 4), "periodSeconds": rng.randrange(15, 61, 5)},
                {"type": "Percent", "value": rng.randrange(20, 101, 10), "periodSeconds": rng.randrange(15, 61, 5)}]
    return {"stabilizationWindowSeconds": rng.choice([0, rng.randrange(5, 46, 5)]),
            "policies": rng.sample(policies, rng.randint(1, 2)), "selectPolicy": rng.choice(["Max", "Min"])}


def draw_autoscaler(rng: random.Random) -> dict:
    """The requests of the largest group fit a node with two cores."""
    replicas, target = rng.randint(1, 3), rng.randrange(40, 81, 5)
    metric = {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": target}}
    deployment = {"replicas": replicas, "minReplicas": replicas, "maxReplicas": rng.randint(6, 16),
                  "start_time": f"{rng.randrange(0, 8001, 100)}ms", "readinessProbe": draw_probe(rng, 5),
                  "resources": {"requests": {"cpu": "100m"}}, "metrics": [{"type": "Resource", "resource": metric}]}
    if rng.random() < 0.75:
        deployment["behavior"] = {direction: draw_rules(rng) for direction in ("scaleUp", "scaleDown")
                                  if rng.random() < 0.75}
    sidecar_millicores = rng.choice([0, 0, rng.randrange(20, 101, 10)])
    deployment["maxReplicas"] = min(deployment["maxReplicas"], 1800 // (100 + sidecar_millicores))
    rate_at_target = replicas * target / 5  # a request takes 5 ms
    return {"deployment": deployment, "sidecar_millicores": sidecar_millicores,
            "rate": round(rate_at_target * rng.uniform(0.5, 1.5), 1),
            "overload": {"at": f"{rng.randint(5, 40)}s", "factor": round(rng.uniform(2, 6), 2),
                         "for": f"{rng.randint(45, 100)}s"}}


def draw(seed: int) -> dict:
    """The subjects take turns, so ten consecutive seeds have four of probes, three rollouts and three autoscalers."""
    rng, subject = random.Random(seed), SUBJECTS[seed % len(SUBJECTS)]
    case = {"product": f"Kubernetes: {subject}", "subject": subject}
    if subject == "autoscaler":
        return case | draw_autoscaler(rng)
    if subject == "serving":
        return case | {"deployment": draw_rollout(rng, most_replicas=3, longest_period=2), "rate": 20}
    draw_deployment = {"start": draw_start, "kill": draw_start, "hang": draw_hang, "rollout": draw_rollout}[subject]
    return case | {"deployment": draw_deployment(rng)}


def product_file(case: dict) -> str:
    return yaml.safe_dump(case["deployment"], sort_keys=False)


def scenario(case: dict) -> str:
    system = {"web": {"kind": "service", "workers": 64, "service_time": "5ms", "deployment": case["deployment"]}}
    if case["subject"] == "autoscaler":  # the stand-in for the metrics API measures when it is asked
        system["web"]["deployment"] = case["deployment"] | {"autoscale": {"metric_age": "0s"}}
    if millicores := case.get("sidecar_millicores"):
        system["proxy"] = {"kind": "service", "beside": "web", "workers": 64, "service_time": "0.5ms",
                           "calls": {"web": {"balance": "own", "timeout": "1s"}},
                           "deployment": {"resources": {"requests": {"cpu": f"{millicores}m"}}}}
    if "rate" in case:
        system["user"] = {"kind": "client", "arrivals": f"constant rate={case['rate']}/s",
                          "calls": {"proxy" if millicores else "web": {"timeout": "1s"}}}
    fault = ({"overload": "user", **case["overload"]} if "overload" in case
             else {"at": "5s", FAULTS.get(case["subject"], "rolling-update"): "web"})
    return yaml.safe_dump({"orrery": 1, "title": case["product"], "system": system, "faults": [fault],
                           "run_for": "50s" if case["subject"] == "serving" else "185s"}, sort_keys=False)


def measures(case: dict) -> list[str]:
    """An autoscaler's size is read 5 s after each decision."""
    ready = f"ready_{case['deployment']['replicas']}_ms"
    return {"autoscaler": [f"pods_at_{time + 5}s" for time in DECISIONS_S], "hang": ["start_1_ms"],
            "serving": [ready, "failed_requests"]}.get(case["subject"], [ready])


def simulate(case: dict, file: Path, seeds: int) -> dict[str, list[float]]:
    return dict(zip(measures(case), timeline.simulate(file, measures(case), seeds)))


def record(case: dict, _folder: Path, _port: int) -> tuple[list[dict[str, float]], float]:
    """Returns the trials, and the median over the trials of the recorder's latest wake-up."""
    trials = kubernetes_cluster.record_trials(scenario(case), measures(case), TRIALS[case["subject"]])
    return trials, statistics.median(trial["timer_lateness_ms"] for trial in trials)
