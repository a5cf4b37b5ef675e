"""Hides the cure of each shipped scenario, and checks whether `orrery explain` finds one that is as good.

Usage: hidden_cures.py PROGRAM [SCENARIO...]

A cure is a variant that at least halves a harm of another one, under the same faults and load. The harm is counted
from the findings of plain runs, and not by the code that ranks the remedies.
"""
import json
import re
import subprocess
import sys
from collections import defaultdict
from itertools import permutations
from pathlib import Path

import yaml

LIBRARY = Path(__file__).parents[2] / "scenarios"
DATA = "violation", "lost_data", "wrong_data", "repeated_data"
DESIGN = re.compile(r"(system|call_defaults)\.(?!.*\.(arrivals|keys|mix|service_time)\b)")


def ask(command, name, *options, text=None):
    source = ["-", "--as", name] if text else [name]
    done = subprocess.run([sys.argv[1], command, *source, "--json", *options], input=text,
                          capture_output=True, text=True)
    assert done.returncode in (0, 1, 4), f"{name}: {done.stderr}"
    return json.loads(done.stdout)


def harms(run):
    """By severity and name. A failed request counts as late too."""
    found = defaultdict(float)
    for one in run["findings"]:
        kind, amount = one["kind"], one["amount"]
        if one["minor"] and kind != "repeated_data":
            continue
        if kind in DATA:
            found[0, "data"] += amount
        elif one["declined"]:
            found[5, "declined"] += amount
        elif kind in ("failed_requests", "overdue_requests", "high_latency"):
            found[1, "failed"] += amount * (kind == "failed_requests")
            found[2, "late"] += amount
        elif kind in ("backlog", "stale_reads"):
            key = 3 if kind == "backlog" and one["evidence"] != "data_set_aside" else 4, one["evidence"]
            found[key] = max(found[key], amount)
    return found


def cured_harm(flawed, cured):
    """The most severe harm that is halved, unless a more severe one is doubled."""
    for key in sorted({*flawed, *cured}):
        if flawed[key] > 0 and cured[key] <= flawed[key] / 2:
            return key
        if cured[key] > 2 * flawed[key]:
            return None
    return None


def flaw_and_cure(variants, runs):
    """The pair with the most severe harm and the largest gain."""
    pairs = []
    for one, other in permutations(range(len(variants)), 2):
        changes = [variants[position].get("set") or {} for position in (one, other)]
        differing = [path for path in {*changes[0], *changes[1]} if changes[0].get(path) != changes[1].get(path)]
        flawed, cured = harms(runs[one]), harms(runs[other])
        if all(map(DESIGN.match, differing)) and (key := cured_harm(flawed, cured)):
            pairs.append((key, cured[key] - flawed[key], one, flawed[key], cured[key]))
    return min(pairs, default=None)


def check(name):
    """Whether a remedy removes 90% of what the cure removes; None if the scenario has no cure."""
    scenario = yaml.load((LIBRARY / f"{name}.yaml").read_text(), yaml.BaseLoader)
    pair = "variants" in scenario and flaw_and_cure(scenario["variants"], ask("run", name)["runs"])
    if not pair:
        return None
    key, _, position, before, cured = pair
    hidden = {part: value for part, value in scenario.items() if part not in ("knobs", "expect", "result", "show")}
    text = yaml.dump({**hidden, "variants": [scenario["variants"][position]]}, sort_keys=False)
    report = ask("explain", name, text=text)
    left = []
    for remedy in report["remedies"][:3]:
        options = [f"--set={one['path']}={one['value']}" for one in remedy["overrides"]]
        options.append(f"--variant={report['variant']}")
        left.append((remedy["name"], harms(ask("run", name, *options, text=text)["runs"][0])[key]))
    is_found = any(before - after >= 0.9 * (before - cured) for _, after in left)
    print(f"{'found ' if is_found else 'MISSED'} {name} ({report['variant']}, {report['runs']} runs): "
          f"{key[1]} {before:g}, cured {cured:g}; " + "; ".join(f"{title} {after:g}" for title, after in left),
          flush=True)
    return is_found


def main():
    files = [file for file in sorted(LIBRARY.glob("*/*.yaml"))
             if file.parent.name not in ("challenges", "experiments", "lessons")]
    names = sys.argv[2:] or [f"{file.parent.name}/{file.stem}" for file in files]
    results = [result for result in map(check, names) if result is not None]
    print(f"{sum(results)} of {len(results)} cures were found")
    return int(sum(results) < 0.8 * len(results))


if __name__ == "__main__":
    sys.exit(main())
