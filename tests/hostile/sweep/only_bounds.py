"""Usage: only_bounds.py PROGRAM SCENARIO SEEDS. Exits with 0 if the runs miss nothing but statistical bounds.

A bound on a time, a rate or a count was chosen from a sample of seeds, so a new seed can miss it by chance. A bound of
zero forbids something: a violated invariant, a lost write, an event. To miss that is a wrong result at any seed, and so
is damage that the scenario does not accept. An outage beyond its share and a fault that met nothing can be chance.
"""
import json
import subprocess
import sys

SHARES = ("failed requests", "leader outages")


def is_wrong(run):
    harms = [one["name"] for one in run.get("harms", []) if one["status"] == "unaccepted"]
    if any(not name.startswith(SHARES) for name in harms):
        return True
    if any(one["violations"] and not one["violation_expected"] for one in run.get("invariants", [])):
        return True
    missed = [one for one in run.get("expectations", []) + run.get("comparisons", [])
              if one["verdict"] in ("failed", "undecided")]
    idle = [one for one in run.get("untested_faults", []) if not one["optional"]]
    if run.get("verdict") in ("failed", "undecided") and not (missed or harms or idle):
        return True
    return any(one["verdict"] == "failed" and one["at_most"] == 0 for one in missed)


def main(program, scenario, seeds):
    done = subprocess.run([program, "run", scenario, "--seeds", seeds, "--json"], capture_output=True, text=True)
    if done.returncode not in (0, 1, 4):
        return 1
    return int(any(is_wrong(json.loads(line)) for line in done.stdout.splitlines()))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
