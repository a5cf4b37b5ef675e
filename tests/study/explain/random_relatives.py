"""Checks what `orrery explain` says of its first remedy, against relatives of the fault that are drawn at random.

It shares nothing with explain's own family. It edits the scenario's YAML, gives every fault its own factor of length,
and makes plain runs. Failed requests come from the clients' metrics, and the other costs from the run's outcome.

Usage: random_relatives.py PROGRAM DRAW [SCENARIO_FILE...]. Without files, it takes all shipped scenarios.
"""
import copy
import json
import random
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

SCENARIOS = Path(__file__).resolve().parents[3] / "scenarios"
RELATIVES = 10
COSTS = ("damaged", "failed", "job_runs", "late", "behind", "leadership")
UNITS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1, "min": 60, "h": 3600}
TIME = re.compile(r"([\d.]+) ?(ns|us|ms|s|min|h)")
# A difference below these amounts is not "much", whatever its ratio. Lags and times without a leader are in seconds.
FEW = {"damaged": 2, "failed": 20, "job_runs": 2, "late": 50, "behind": 1, "leadership": 1}


def ask(program: str, command: str, file: Path, *options: str) -> Any:
    done = subprocess.run([program, command, str(file), "--json", "--jobs=1", *options], text=True,
                          capture_output=True, check=False)
    return json.loads(done.stdout) if done.stdout and done.returncode != 2 else None


def seconds(text: Any) -> float | None:
    found = TIME.fullmatch(str(text).strip())
    return float(found[1]) * UNITS[found[2]] if found else None


def with_changes(document: dict, changes: list[tuple[str, Any]]) -> dict:
    """Follows only the changes of faults, arrivals and the run's length, since no others are varied."""
    document = copy.deepcopy(document)
    listed = document.get("faults") or []
    faults = {one.get("id", f"fault-{number}"): one for number, one in enumerate(listed, 1)}
    document["faults"] = faults
    for path, value in changes:
        keys = path.split(".")
        value = yaml.safe_load(value) if isinstance(value, str) else value
        if keys == ["faults"]:
            document["faults"] = faults = {one.get("id", f"fault-{n}"): one for n, one in enumerate(value, 1)}
        elif keys[0] == "faults" and len(keys) == 2:
            faults[keys[1]] = value
        elif keys[0] == "faults" and len(keys) == 3:
            faults[keys[1]][keys[2]] = value
        elif keys == ["run_for"]:
            document["run_for"] = value
        elif len(keys) == 3 and keys[2] in ("arrivals", "count") and keys[1] in document["system"]:
            document["system"][keys[1]][keys[2]] = value
        elif len(keys) == 4 and keys[2:] == ["arrivals", "rate"]:
            document["system"][keys[1]]["arrivals"] = f"rate={value}"
    document["faults"] = {name: one for name, one in faults.items()
                          if isinstance(one, dict) and one.get("enabled", True)}
    return document


def relative_options(document: dict, original: dict, number: str) -> list[str]:
    """A remedy can copy a fault, so each design gets its own options from the same draws."""
    draw = random.Random(number)
    seed, load, later, rotation = draw.randint(100, 10**6), draw.uniform(0.7, 1.33), draw.random(), draw.randint(0, 6)
    length = seconds(document["run_for"])
    starts = [seconds(str(one.get("at", one.get("during"))).split("..")[0]) for one in original["faults"].values()]
    shift = later * min((one for one in starts if one is not None), default=0)
    sets, added = {}, [0.0]

    def rotated(name: re.Match) -> str:
        count = original["system"].get(name[1], {}).get("count", 1)
        return f"{name[1]}-{(int(name[2]) - 1 + rotation) % count + 1}" if int(name[2]) <= count else name[0]

    for name, fault in document["faults"].items():
        factor = 2 ** random.Random(f"{number} {fault.get('at', fault.get('during'))}").uniform(-1, 2)
        window = [seconds(one) for one in str(fault.get("at", fault.get("during"))).split("..")]
        if "during" in fault and None not in window and window[1] <= length:
            added.append((factor - 1) * (window[1] - window[0]))
            sets[f"faults.{name}.during"] = f"{window[0] + shift:.6f}s..{window[1] + shift + added[-1]:.6f}s"
        elif None not in window:
            sets[f"faults.{name}.{'at' if 'at' in fault else 'during'}"] = "..".join(
                f"{one + shift:.6f}s" for one in window)
        if (lasts := seconds(fault.get("for"))) and "every" not in fault:
            added.append((factor - 1) * lasts)
            sets[f"faults.{name}.for"] = f"{factor * lasts:.6f}s"
        for key, value in fault.items():
            if key == "id" or not isinstance(value, str):
                continue
            if (moved := re.sub(r"([\w-]+)-(\d+)\b", rotated, value)) != value:
                sets[f"faults.{name}.{key}"] = moved
    for name, group in document["system"].items():
        if rate := re.search(r"rate=([\d.]+)/s", str(group.get("arrivals"))):
            sets[f"system.{name}.arrivals.rate"] = f"{float(rate[1]) * load:.4f}/s"
    sets["run_for"] = f"{1.5 * length + shift + max(added):.3f}s"
    return [f"--seed={seed}", *(f"--set={path}={value}" for path, value in sets.items())]


def costs_of(answer: Any) -> dict[str, float] | None:
    if answer is None:
        return None
    run = answer["runs"][0]
    figures = {(one["name"], one.get("of")): one["figure"] or 0 for one in run["metrics"]}
    failed = sum(amount * (1 - figures["success_rate", group]) for (name, group), amount in figures.items()
                 if name == "operations" and ("success_rate", group) in figures)
    outcome = run["outcome"]
    lags = [one["amount"] / 1e9 for one in run["findings"] if one["evidence"] == "unfinished_age" and not one["minor"]]
    # The outcome adds the requests that are still unanswered.
    return {**{cost: outcome[cost] for cost in COSTS}, "leadership": outcome["leadership"] / 1e9,
            "failed": max(round(failed) - outcome["declined"], outcome["failed"] - outcome["job_runs"]),
            "behind": max(lags, default=0)}


def verdicts(program: str, file: Path, draw: int) -> Iterator[tuple[str, str]]:
    """Yields the remedy's statement, and then a verdict and a text for each relative."""
    report = ask(program, "explain", file)
    if not report or not report["remedies"]:
        return
    remedy = report["remedies"][0]
    yield remedy["holding"], remedy["name"]
    document = yaml.safe_load(file.read_text())
    chosen = [one.get("set") or {} for one in document.get("variants", []) if one["id"] == report["variant"]]
    variant = [f"--variant={report['variant']}"] if chosen else []
    changes = [(one["path"], one["value"]) for one in remedy["overrides"]]
    original = with_changes(document, list(chosen[0].items()) if chosen else [])
    repaired = with_changes(document, [*(chosen[0].items() if chosen else []), *changes])
    applied = [f"--set={path}={value}" for path, value in changes]
    scripted = costs_of(ask(program, "run", file, *variant))
    treated = costs_of(ask(program, "run", file, *variant, *applied))
    cured = next((cost for cost in COSTS if treated[cost] <= 0.8 * scripted[cost] > 0), None)
    for number in range(RELATIVES):
        name = f"{draw} {file.name} {number}"
        options = relative_options(original, original, name)
        before = costs_of(ask(program, "run", file, *variant, *options))
        after = costs_of(ask(program, "run", file, *variant, *applied, *relative_options(repaired, original, name)))
        if before is None or after is None:
            yield "not run", " ".join(options)
            continue
        changed = next((cost for cost in COSTS if abs(after[cost] - before[cost]) >= FEW[cost]), None)
        allowed = 0 if cured in (None, "damaged") else 0.05 * max(before[cured], scripted[cured])
        if remedy["holding"] == "cures" and cured and after[cured] > allowed:
            yield "false cure", f"{cured} {before[cured]:g} → {after[cured]:g}: {' '.join(options)}"
        elif changed and after[changed] > 2 * before[changed] and remedy["holding"] != "worsens" and (
                treated[changed] <= scripted[changed]):
            yield "silently worse", f"{changed} {before[changed]:g} → {after[changed]:g}: {' '.join(options)}"
        else:
            yield "as said", ""


def main(program: str, draw: str, *files: str) -> None:
    shipped = [one for one in sorted(SCENARIOS.glob("*/*.yaml")) if re.search("(?m)^system:", one.read_text())
               and one.parent.name not in ("lessons", "exercises", "challenges", "experiments")]
    counts: Counter[str] = Counter()
    for file in map(Path, files) if files else shipped:
        for verdict, text in verdicts(program, file, int(draw)):
            counts[verdict] += 1
            if verdict in ("false cure", "silently worse"):
                print(f"{file.parent.name}/{file.stem}: {verdict}: {text}", flush=True)
    print(dict(counts))


if __name__ == "__main__":
    main(*sys.argv[1:])
