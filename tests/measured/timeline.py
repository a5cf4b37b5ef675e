"""The figures of a supervised group. One definition serves for Orrery's run files and for a real cluster.

ready_K_ms             from the fault until the Kth time that a pod becomes ready
start_K_ms             from the fault until the Kth start of a container
failed_requests        the requests that began after the fault, and failed
steps                  how often the autoscaler changed the number of pods
step_K_to_N_pods_ms    the time of its Kth step, provided that this step leads to N pods
pods_at_Ts             the number of pods that it wants at T seconds

A time is infinite if its event does not happen.
"""
import contextlib
import dataclasses
import math
import os
import re
import sqlite3
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

GROUP = "web"  # the supervised group of every scenario


@dataclasses.dataclass
class Timeline:
    """Times are in seconds from the start of the run, in ascending order."""
    initial_pods: int
    fault: float
    ready: list[float]
    starts: list[float]
    steps: list[tuple[float, int]]  # with the number of pods afterwards
    failures: list[float]  # when each failed request began

    def figure(self, name: str) -> float:
        if match := re.fullmatch(r"(ready|start)_(\d+)_ms", name):
            times = [time for time in (self.ready if match[1] == "ready" else self.starts) if time >= self.fault]
            return (times[int(match[2]) - 1] - self.fault) * 1000 if len(times) >= int(match[2]) else math.inf
        if match := re.fullmatch(r"step_(\d+)_to_(\d+)_pods_ms", name):
            time, pods = self.steps[int(match[1]) - 1] if len(self.steps) >= int(match[1]) else (math.inf, 0)
            return time * 1000 if pods == int(match[2]) else math.inf
        if match := re.fullmatch(r"pods_at_(\d+)s", name):
            return [self.initial_pods, *(pods for time, pods in self.steps if time <= int(match[1]))][-1]
        return {"steps": len(self.steps), "failed_requests": sum(time >= self.fault for time in self.failures)}[name]


def read_run_file(path: Path) -> Timeline:
    with contextlib.closing(sqlite3.connect(path)) as file:
        events = file.execute("SELECT name, seconds, b FROM log WHERE kind = 'event' AND node LIKE ? ORDER BY id",
                              [f"{GROUP}-%"]).fetchall()
        (fault,), = file.execute("SELECT min(seconds) FROM log WHERE kind = 'fault_began'")
        failures = file.execute("SELECT began / 1e9 FROM operations WHERE outcome IN ('failed', 'info')").fetchall()
    ready = [time for name, time, _ in events if name == "instance_ready"]
    return Timeline(initial_pods=ready.count(0), fault=fault or 0, ready=ready,
                    starts=[time for name, time, _ in events if name == "instance_starting"],
                    steps=[(time, pods) for name, time, pods in events if name in ("scaled_up", "scaled_down")],
                    failures=[time for time, in failures])


def simulate(scenario: Path, figures: list[str], seeds: int) -> list[list[float]]:
    """Returns the values of each figure at the seeds from 1 on. Raises CalledProcessError if a run is aborted."""
    def run(seed: int) -> Timeline:
        with tempfile.TemporaryDirectory() as folder:
            done = subprocess.run([os.environ["ORRERY_PROGRAM"], "run", scenario, "--seed", str(seed), "--quiet",
                                   "--trace", f"{folder}/run.orrery"], check=False, capture_output=True, text=True)
            # A measured case has outages on purpose, so its verdict does not matter.
            if done.returncode not in (0, 1, 4):
                done.check_returncode()
            return read_run_file(Path(folder, "run.orrery"))

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        timelines = list(pool.map(run, range(1, seeds + 1)))
    return [[timeline.figure(name) for timeline in timelines] for name in figures]
