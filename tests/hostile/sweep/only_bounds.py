"""Usage: only_bounds.py PROGRAM SCENARIO SEEDS. Exits with 0 if the runs miss nothing but statistical bounds.

A bound on a time, a rate or a count was chosen from a sample of seeds, so a new seed can miss it by chance. A bound of
zero forbids something: a violated invariant, a lost write, an event. To miss that is a wrong result at any seed.
"""
import json
import subprocess
import sys


def is_wrong(run):
    missed = [one for one in run.get("expectations", []) + run.get("comparisons", []) if one["verdict"] != "held"]
    if run.get("verdict", "held") != "held" and not missed:
        return True
    return any(one["verdict"] == "failed" and one["at_most"] == 0 for one in missed)


def main(program, scenario, seeds):
    done = subprocess.run([program, "run", scenario, "--seeds", seeds, "--json"], capture_output=True, text=True)
    if done.returncode not in (0, 1, 4):
        return 1
    return int(any(is_wrong(json.loads(line)) for line in done.stdout.splitlines()))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
