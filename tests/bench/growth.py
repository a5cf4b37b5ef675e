"""Takes every node kind to ten times its nodes, keys and duration, and prints how its cost grows.

Usage: growth.py ORRERY [KIND...]. Each size is measured in the smallest shipped scenario that can change it.
       growth.py ORRERY memory [SYSTEM...]. Only checks the peak memory of the systems in memory_systems.yaml.
Without arguments it does both. It exits with 1 if a system needs more memory than it may.
"""
import functools
import json
import os
import re
import subprocess
import sys
import tempfile
from collections import defaultdict
from pathlib import Path

import yaml

SCENARIOS = Path(__file__).resolve().parents[2] / "scenarios"
FACTOR = 10
LEAST_SECONDS = 0.1  # a shorter run is mostly the start of the process, so the measurement begins at a larger size
MOST_SECONDS = 20
SUPERLINEAR = 2 * FACTOR
MEMORY_SYSTEMS = yaml.safe_load(Path(__file__).with_name("memory_systems.yaml").read_text())
MEMORY_SECONDS = 1000
MEMORY_RATIO_MAX = 1.3


def subjects():
    """For each kind: the files that have it, the smallest first, each with its content and the group of that kind."""
    found = defaultdict(list)
    files = [path for path in sorted(SCENARIOS.glob("*/*.yaml")) if not path.name.endswith(".experiment.yaml")]
    for path in files:
        scenario = yaml.safe_load(path.read_text())
        groups = {name: group for name, group in scenario.get("system", {}).items() if isinstance(group, dict)}
        size = sum(group.get("count", 1) for group in groups.values())
        for name, group in groups.items():
            if "kind" in group:
                found[group["kind"]].append((size, path, name, scenario))
    return {kind: [subject[1:] for subject in sorted(found[kind])] for kind in sorted(found)}


def more_nodes(scenario, group, times):
    system = scenario["system"]
    return [f"system.{name}.count={system[name].get('count', 1) * times}"
            for name in (group, system[group].get("beside")) if name in system]


def more_keys(scenario, _, times):
    return [f"system.{name}.keys=" + re.sub(r"items=(\d+)", lambda found: f"items={int(found[1]) * times}", keys)
            for name, group in scenario["system"].items()
            if isinstance(group, dict) and "items=" in (keys := str(group.get("keys")))]


def more_time(scenario, _, times):
    return ["run_for=" + re.sub(r"^[\d.]+", lambda found: f"{float(found[0]) * times:f}", scenario["run_for"])]


@functools.cache
def cost(*command):
    """CPU seconds, peak memory and the number of records, which is None if the run took too long. None if refused."""
    with subprocess.Popen(["prlimit", f"--cpu={MOST_SECONDS}", *command], text=True, stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL) as child:
        records = re.search(r"(\d+)\s+records[,)]", child.stdout.read())
        _, status, usage = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)
    seconds = usage.ru_utime + usage.ru_stime
    return (seconds, usage.ru_maxrss, records and int(records[1])) if records or seconds > MOST_SECONDS - 1 else None


def step_text(before, after):
    time, memory = after[0] / before[0], after[1] / before[1]
    if after[2] is None:
        return f"{time:7.1f} {memory:7.1f} {'?':>8}  stopped after {MOST_SECONDS} s"
    records = after[2] / before[2]
    remark = ("" if max(time, memory) <= SUPERLINEAR else
              "  superlinear: more records" if records > SUPERLINEAR else "  superlinear: more work for each record")
    return f"{time:7.1f} {memory:7.1f} {records:8.1f}{remark}"


def growth(program, scaled, path, group, scenario):
    """The last step of ten times that is accepted, up to the first that begins with a measurable run."""
    variant = [f"--variant={first['id']}" for first in scenario.get("variants", [])[:1]]
    text = before = None
    for times in (1, FACTOR, FACTOR**2, FACTOR**3):
        changes = [f"--set={change}" for change in scaled(scenario, group, times)]
        after = cost(program, "run", path, "--quiet", *variant, *changes) if changes else None
        if after is None:
            break
        if before is not None:
            text = f"{str(path.relative_to(SCENARIOS).with_suffix('')):44} {times:5} {step_text(before, after)}"
        if after[2] is None or (before is not None and before[0] >= LEAST_SECONDS):
            break
        before = after
    return text


def peak_memory(program, system, seconds):
    """Peak resident memory of a run under all invariants and without findings, in bytes. The run must pass."""
    scenario = {"orrery": 1, "title": "Memory", "run_for": f"{seconds}s", "system": system,
                "expect": [{"invariants": "all"}]}
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "memory.yaml"
        path.write_text(json.dumps(scenario))
        with subprocess.Popen([program, "run", path, "--quiet"], stdout=subprocess.DEVNULL) as child:
            _, status, usage = os.wait4(child.pid, 0)
            child.returncode = os.waitstatus_to_exitcode(status)
    if child.returncode != 0:
        raise subprocess.CalledProcessError(child.returncode, child.args)
    return usage.ru_maxrss * 1024


def check_memory(program, *names):
    if unknown := sorted(set(names) - set(MEMORY_SYSTEMS)):
        print(f"bench growth: unknown system {unknown[0]!r}; the systems are: {', '.join(MEMORY_SYSTEMS)}",
              file=sys.stderr)
        return 2
    short, long = MEMORY_SECONDS, FACTOR * MEMORY_SECONDS
    print(f"Peak memory in MB with bounded keys. The target is a ratio of at most {MEMORY_RATIO_MAX}.")
    print(f"{'SYSTEM':16} {short:6} s {long:6} s  RATIO")
    failures = 0
    for name in names or MEMORY_SYSTEMS:
        before, after = (peak_memory(program, MEMORY_SYSTEMS[name], seconds) for seconds in (short, long))
        has_failed = after > MEMORY_RATIO_MAX * before
        failures += has_failed
        remark = "  FAILED" if has_failed else ""
        print(f"{name:16} {before / 1e6:8.0f} {after / 1e6:8.0f} {after / before:6.2f}{remark}", flush=True)
    return 1 if failures else 0


def main(program, *kinds):
    if kinds[:1] == ("memory",):
        return check_memory(program, *kinds[1:])
    known = subjects()
    if unknown := sorted(set(kinds) - set(known)):
        print(f"bench growth: unknown kind {unknown[0]!r}; the kinds are: {', '.join(known)}", file=sys.stderr)
        return 2
    print(f"Growth of CPU time, memory and records in the last step of {FACTOR} times, up to SCALE times the size.")
    print(f"{'KIND':16} {'SIZE':9} {'SCENARIO':44} SCALE    TIME  MEMORY  RECORDS")
    for kind in kinds or known:
        for size, scaled in (("nodes", more_nodes), ("keys", more_keys), ("duration", more_time)):
            candidates = [(path, group, scenario) for path, group, scenario in known[kind]
                          if scaled(scenario, group, 1)]
            steps = (growth(program, scaled, *subject) for subject in candidates[:3])
            print(f"{kind:16} {size:9} {next(filter(None, steps), 'cannot be changed')}", flush=True)
    return 0 if kinds else check_memory(program)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
