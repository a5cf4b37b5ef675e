"""Compares the CPU time of `orrery explain` in two builds, with one job.

Usage: explain_time.py BASELINE PROGRAM SCENARIO...
"""
import json
import os
import subprocess
import sys
from pathlib import Path


def seconds_so_far(process):
    """Of the process and its finished runs."""
    fields = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")


def seconds(program, scenario):
    """In all, and until the first confirmed remedy. Without a remedy, both are the same."""
    first = None
    with subprocess.Popen([program, "explain", scenario, "--json", "--progress", "--jobs", "1"],
                          stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as child:
        for line in child.stderr:
            if first is None and json.loads(line).get("report", {}).get("remedies"):
                first = seconds_so_far(child.pid)
        total = seconds_so_far(child.pid)
    assert child.returncode == 0, scenario
    return total, total if first is None else first


def main():
    baseline, program, *scenarios = sys.argv[1:]
    rows = []
    for scenario in scenarios:
        rows.append((seconds(baseline, scenario)[0], *seconds(program, scenario)))
        print("{}: baseline {:.1f} s, now {:.1f} s, first remedy {:.1f} s".format(Path(scenario).stem, *rows[-1]),
              flush=True)
    before, total, first = map(sum, zip(*rows, strict=True))
    print(f"Relative to the baseline: {total / before:.2f} in all, {first / before:.2f} until the first remedy")


if __name__ == "__main__":
    main()
