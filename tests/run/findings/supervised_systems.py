"""Checks findings and remedies on random supervised systems.

    ORRERY_PROGRAM=... supervised_systems.py FIRST LAST [--explain]

A mechanism is confirmed if a rerun without it has at least a fifth less harm. A remedy is a cure if it removes nine
tenths of the harm at a seed that the search has not seen. The harm is the share of failed requests, or else the p99
latency above that of the same system without its faults and supervisors.
"""
import argparse
import json
import os
import subprocess
from collections import Counter
from random import Random
from typing import Any

Tree = dict[str, Any]

# The settings of `deployment` that remove each mechanism from its group.
WITHOUT = {
    "liveness-kill": ["liveness_probe=none"],
    "killed-starting": ["liveness_probe=none"],
    "startup-kill": ["startup_probe=none"],
    "memory-kill": ["resources.limits.memory=1Ti"],
    "memory-leak": ["memory.leak=0"],
    "crash-loop": ["restart.backoff=1ms"],
    "unready": ["readiness_probe.failure_threshold=10000"],
    "sidecar-absent": ["start_time=0s", "sidecar=native"],
    "called-removed": ["pre_stop=5s"],
    "called-unstarted": ["start_time=0s"],
    "rollout-shortage": ["rolling_update={ max_surge: 1, max_unavailable: 0 }"],
    "scaled-onto-dependency": ["autoscale=none"],
    "scaled-late": ["provision_time=0s", "start_time=0s", "endpoint_delay=0s", "autoscale.period=500ms"],
    "scaled-to-max": ["autoscale.max=30"],
    "cpu-quota": ["resources.limits.cpu=64"],
    "cpu-shared": ["resources.cores=64"],
}


def random_deployment(random: Random, count: int, busy: float) -> Tree:
    """`busy` is the mean number of requests that one instance computes at a time."""
    def probe() -> Tree:
        return {"period": f"{random.randint(1, 3)}s", "timeout": f"{random.choice([500, 1000])}ms",
                "failure_threshold": random.randint(1, 3), "queued": random.random() < 0.7}

    optional = {
        "liveness_probe": probe(), "readiness_probe": probe(), "pre_stop": "3s", "provision_time": "6s",
        "rolling_update": {"max_surge": random.randint(0, 1), "max_unavailable": random.choice([1, "50%"])},
        "autoscale": {"min": count, "max": count + random.choice([1, 3, 8]), "period": f"{random.choice([3, 8])}s",
                      "workers": f"{random.randint(50, 80)}%"}}
    deployment: Tree = {key: value for key, value in optional.items() if random.random() < 0.4}
    limits = {}
    if random.random() < 0.25:
        limits["cpu"] = f"{round(1000 * busy * random.uniform(1.3, 4))}m"
    if random.random() < 0.3:
        limits["memory"] = "256Mi"
        deployment["memory"] = {"base": "100Mi", "per_request": f"{random.randint(2, 8)}Mi",
                                "leak": random.choice(["0", "0", "400Ki"])}
    return deployment | {"start_time": f"{random.randint(0, 6)}s", "resources": {"limits": limits}}


def random_fault(random: Random, group: str) -> list[Tree]:
    begin, length = f"{random.randint(5, 12)}s", f"{random.choice([2, 5, 10, 25])}s"
    surge = {"overload": "user", "factor": random.choice([2, 3, 4]), "for": length}
    version = random.choice([{"error_rate": "40%"}, {"service_time": "600ms"}])
    faults: list[Tree] = [surge, surge, surge, {"rolling-update": group}, {"rolling-update": group},
                          {"rolling-update": group, "set": version}, {"slow": group, "factor": 4, "for": length},
                          {"pause": f"{group}-1", "for": length}, {"kill": f"{group}-1"}, {}]
    fault = random.choice(faults)
    return [{"id": "fault", "at": begin} | fault] if fault else []


def supervised_system(seed: int) -> Tree:
    """A chain of up to three services. Each setting and the fault are drawn independently."""
    random = Random(seed)
    rate = random.randint(15, 30)
    names = ["web", "api", "store"][:random.choice([1, 1, 2, 2, 3])]
    struck = random.choice(names)
    caller: Tree = {"kind": "client", "arrivals": f"poisson rate={rate}/s", "mix": {"get": "100%"}}
    system = {"user": caller}
    for depth, name in enumerate(names):
        retry = {"retry": {"max_attempts": 3, "backoff": "100ms..500ms"}} if random.random() < 0.25 else {}
        caller["calls"] = {name: {"timeout": f"{3 - depth}s"} | retry}
        count, is_last = random.randint(2, 4), name == names[-1]
        busy = random.uniform(0.3, 0.65) if is_last else 0.1
        caller = system[name] = {"kind": "service", "count": count, "workers": 1 if is_last else random.randint(4, 10),
                                 "service_time": f"lognormal median={round(1000 * busy * count / rate)}ms sigma=0.3"}
        if name == struck or random.random() < 0.4:
            caller["deployment"] = random_deployment(random, count, busy)
            if not is_last and random.random() < 0.25:
                caller["calls"] = {f"{name}-proxy": {"timeout": "3s", "balance": "own"}}
                caller = system[f"{name}-proxy"] = {"kind": "ambassador", "beside": name,
                                                    "deployment": {"start_time": f"{random.randint(0, 8)}s"}}
    return {"orrery": 1, "x-generated": True, "title": "A supervised system", "run_for": "45s", "system": system,
            "faults": random_fault(random, struck)}


def orrery(command: str, scenario: Tree, changes: list[str], *options: str) -> Any:
    settings = [word for change in changes for word in ("--set", change)]
    done = subprocess.run([os.environ["ORRERY_PROGRAM"], command, "-", "--json", *settings, *options],
                          input=json.dumps(scenario), capture_output=True, text=True)
    assert done.returncode in (0, 1, 4), done.stderr
    return json.loads(done.stdout)


def share_left(scenario: Tree, finding: Tree, changes: list[str], seed: int = 1) -> float:
    wanted = ("success_rate", "") if finding["kind"] == "failed_requests" else ("latency", "p99")

    def figure(system: Tree, settings: list[str]) -> float:
        metrics = orrery("run", system, settings, "--seed", str(seed))["runs"][0]["metrics"]
        return float(next(one["figure"] for one in metrics
                          if (one["name"], one.get("statistic") or "", one["of"]) == (*wanted, "user")))

    plain = {name: {key: value for key, value in group.items() if key != "deployment"}
             for name, group in scenario["system"].items()}
    best = figure(scenario | {"faults": [], "system": plain}, [])
    harm = figure(scenario, []) - best
    return (figure(scenario, changes) - best) / harm if harm else 1


def leading_harm(scenario: Tree) -> Tree | None:
    findings = orrery("run", scenario, [])["runs"][0]["findings"]
    return next((one for one in findings if one["total"] and not one["minor"] and one["amount"] >= 10), None)


def check_mechanism(scenario: Tree, finding: Tree) -> str:
    clue, group = finding["reasons"][0]["clue"], finding["reasons"][0]["group"]
    if clue == "bad-version":
        fault = {key: value for key, value in scenario["faults"][0].items() if key != "set"}
        changes = [f"faults.fault={json.dumps(fault)}"]
    elif clue in WITHOUT:
        changes = [f"system.{group}.deployment.{change}" for change in WITHOUT[clue]]
    else:
        return "another mechanism"
    return "confirmed" if share_left(scenario, finding, changes) <= 0.8 else "not confirmed"


def check_remedies(scenario: Tree, finding: Tree) -> str:
    remedies = orrery("explain", scenario, [], "--jobs", "1")["remedies"]
    left = min((share_left(scenario, finding, [f"{one['path']}={one['value']}" for one in remedy["overrides"]], 1001)
                for remedy in remedies), default=1)
    return "cured" if left <= 0.1 else "halved" if left <= 0.5 else "not cured"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("first", type=int)
    parser.add_argument("last", type=int)
    parser.add_argument("--explain", action="store_true", help="check the remedies instead of the mechanisms")
    options = parser.parse_args()
    verdicts: Counter[str] = Counter()
    for seed in range(options.first, options.last + 1):
        scenario = supervised_system(seed)
        if finding := leading_harm(scenario):
            verdict = (check_remedies if options.explain else check_mechanism)(scenario, finding)
            verdicts[verdict] += 1
            print(f"{seed}: {verdict}: {finding['text']} {finding['why']}", flush=True)
    print(dict(verdicts))


if __name__ == "__main__":
    main()
