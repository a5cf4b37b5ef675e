"""Compares the times of starts, failed probes and readiness with kubelet_model.py. ORRERY_DRAWS=N draws N systems."""
import json
import os
import random
import unittest

import suite
from harness import ProgramTest
from kubelet_model import Fault, Kubelet, Probe
from random_deployment import Settings

DRAWS = int(os.environ.get("ORRERY_DRAWS", 0))
CREATED, END = 1, 1200
TOLERANCE = 0.005  # the model's probes take no time
COMPARED = ("instance_starting", "instance_ready", "liveness_failed", "startup_failed")


def random_kubelet(seed: int) -> Kubelet:
    draw = random.Random(seed)

    def time(low: float, high: float) -> float:
        return round(draw.uniform(low, high), 6)

    times = {"provision_time": time(0, 20), "start_time": time(0, 15), "pre_stop": time(0, 8), "grace": time(1, 30),
             "backoff": time(1, 15), "max_backoff": time(15, 200)}
    probes = {name: Probe(time(2, 12), time(0.5, 5), draw.choice([0, time(0, 20)]), draw.randint(1, 5),
                          draw.randint(1, 3) if name == "readiness" else 1)
              for name in ("liveness", "readiness", "startup") if draw.random() < 0.7}
    faults, at = [], time(2, 60)
    while at < END - 80:
        faults.append(Fault(draw.choice(["kill", "pause", "outage"]), at, at + time(1, 70)))
        at = faults[-1].until + (time(1, 40) if draw.random() < 0.92 else time(500, 700))
    return Kubelet(times, probes, faults, CREATED)


def scenario_of(model: Kubelet) -> Settings:
    """A rollout creates the instance, because the periods of an initial one begin at a random time."""
    section: Settings = {key: f"{time:.6f}s" for key, time in model.times.items()}
    section["sync_period"] = "0s"
    section["restart"] = {key: section.pop(key) for key in ("backoff", "max_backoff")}
    for name, probe in model.probes.items():
        written: Settings = {key: f"{getattr(probe, key):.6f}s" for key in ("period", "timeout", "initial_delay")}
        if name == "readiness":
            written["success_threshold"] = probe.success_threshold
        section[f"{name}_probe"] = {**written, "failure_threshold": probe.failure_threshold}
    faults = [{"at": f"{fault.at:.6f}s", fault.verb: "web",
               **({} if fault.verb == "kill" else {"for": f"{fault.until - fault.at:.6f}s"})}
              for fault in model.faults]
    return {"orrery": 1, "title": "Kubelet", "run_for": f"{END}s",
            "system": {"web": {"kind": "service", "deployment": section}},
            "faults": [{"at": f"{CREATED}s", "rolling-update": "web"}, *faults]}


class KubeletTest(ProgramTest):
    def simulate(self, scenario: Settings) -> list[tuple[str, float]]:
        (self.folder / "run.orrery").unlink(missing_ok=True)
        self.json("run", self.write("test.yaml", json.dumps(scenario)), "--trace", "run.orrery")
        log, is_ready = [], False
        query = "SELECT name, seconds FROM log WHERE node = 'web-2' AND kind = 'event'"
        for name, time in self.sql("run.orrery", query):
            if is_ready and name in ("instance_not_ready", "instance_starting", "restart_delayed"):
                log.append(("unready", time))
                is_ready = False
            if name in COMPARED:
                log.append((name, time))
            is_ready = is_ready or name == "instance_ready"
        return log

    @suite.slow
    def test_the_supervisor_agrees_with_the_model(self) -> None:
        seen = []
        for seed in range(DRAWS or 12):
            model = random_kubelet(seed)
            actual, expected = self.simulate(scenario_of(model)), model.run(END)
            seen += [name for name, _ in expected]
            with self.subTest(seed):
                self.assertEqual([(ours, theirs) for ours, theirs in zip(actual, expected)
                                  if ours[0] != theirs[0] or abs(ours[1] - theirs[1]) > TOLERANCE][:1], [])
                self.assertEqual(len(actual), len(expected))
        self.assertEqual(set(seen), {*COMPARED, "unready"})
        if DRAWS:
            print(f"{len(seen)} events")


if __name__ == "__main__":
    unittest.main()
