"""Counts how many of the data losses that `orrery fuzz` finds in random systems `orrery weak-points` finds too.

A loss is a group that loses writes. For `weak-points`, it counts only if `orrery run` shows it with a cell's options.

Usage: against_fuzz.py PROGRAM FIRST..LAST
"""
import json
import shlex
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[2] / "run/outcome"))
from mixed_systems import Builder  # noqa: E402

FUZZ_RUNS = 50
LOSS = "data_lost"


def ask(program: str, scenario: dict, command: str, *options: str) -> Any:
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run([program, command, "-", "--json", "--jobs=1", *options], cwd=folder, text=True,
                              input=json.dumps(scenario), capture_output=True, check=False)
    assert done.stdout, done.stderr
    return json.loads(done.stdout)


def losses_by_fuzz(program: str, scenario: dict) -> set[str]:
    report = ask(program, scenario, "fuzz", f"--runs={FUZZ_RUNS}", "--shrink-runs=0")
    return {one["of"] for one in report["variants"][0]["damage"] if one["metric"] == LOSS}


def losses_by_weak_points(program: str, scenario: dict) -> set[str]:
    losses = set()
    for cell in ask(program, scenario, "weak-points")["cells"]:
        if "damaged" in cell.get("costs", []):
            run = ask(program, scenario, "run", *shlex.split(cell["option"]))["runs"][0]
            assert run["fingerprint"] == cell["fingerprint"], cell["title"]
            assert run["outcome"]["damaged"] == cell["outcome"]["damaged"], cell["title"]
            losses |= {one["subject"] for one in run["findings"] if one["evidence"] == LOSS}
    return losses


def main(program: str, seeds: str) -> None:
    first, last = map(int, seeds.split(".."))
    counts: Counter[str] = Counter()
    for seed in range(first, last + 1):
        system = Builder(seed).build()
        if not system.clients:
            continue
        fuzzed, found = losses_by_fuzz(program, system.scenario), losses_by_weak_points(program, system.scenario)
        counts.update({"systems": 1, "both": len(fuzzed & found), "only fuzz": len(fuzzed - found),
                       "only weak-points": len(found - fuzzed)})
        if fuzzed != found:
            print(f"seed {seed}: fuzz {sorted(fuzzed)}, weak-points {sorted(found)}", flush=True)
    print(dict(counts))


if __name__ == "__main__":
    main(str(Path(sys.argv[1]).resolve()), sys.argv[2])
