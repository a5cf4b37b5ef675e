"""Compares Orrery with real products at random settings. README.md describes the method.

  ./orrery differential predict SET...    simulate the cases, and store the predictions
  ./orrery differential record SET...     run the real products for the cases that have no recording yet
  ./orrery differential compare [SET...]  compare what is stored; --write also updates results/differential.md
  ./orrery differential show CASE...      print the product's file, the scenario and the stored results

A case is a family and a seed: proxies-7, clusters-7 or kubernetes-7. A set is a range, such as proxies-1..40.
A prediction is blind if it was stored before its case was recorded; predicting again ends that.
"""
import contextlib
import csv
import importlib
import json
import math
import multiprocessing
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ProcessPoolExecutor, as_completed
from pathlib import Path

import rule

ROOT = Path(__file__).resolve().parents[2]
REPORT = ROOT / "results/differential.md"
SETS = Path(__file__).with_name("sets")
# A family is a module with the constants and functions of proxies.py that this file uses. If its figures are not
# metrics, it also has `simulate`.
FIRST_PORTS = {"proxies": 20000, "clusters": 26000, "kubernetes": 0}  # the last has its own network namespace
PORTS_PER_LANE = 200
MAX_RECORDINGS = 3
MAX_ROUNDS = 8
ONE_ROUND_DEVIATION = 0.025  # of success between seeds; four trials then have a standard error of 1.25 points
lane_port = None  # the first port of a process that records
sys.path += [str(ROOT / "tests/measured"), str(ROOT / "tests/measured/record")]


class Failure(Exception):
    """Bad input, or a case that cannot be run."""


class CaseSet:
    """The stored rows of a range of seeds. Each holds its case, so it outlasts changes of the generator."""

    def __init__(self, name):
        match = re.fullmatch(r"([a-z]+)-([0-9]+)(?:\.\.([0-9]+))?", name)
        self.seeds = range(int(match[2]), int(match[3] or match[2]) + 1) if match else ()
        if not self.seeds or match[1] not in FIRST_PORTS:
            raise Failure(f"{name!r} is not a set such as proxies-1..40; the families are {', '.join(FIRST_PORTS)}")
        self.name, self.family = name, importlib.import_module(match[1])
        self.predicted, self.recorded = self.read("predicted"), self.read("recorded")

    def read(self, step):
        path = SETS / f"{self.name}.{step}.jsonl"
        return {row["seed"]: row for row in map(json.loads, path.read_text().splitlines())} if path.exists() else {}

    def write(self, step, rows):
        lines = (json.dumps(rows[seed], separators=(",", ":")) + "\n" for seed in sorted(rows))
        (SETS / f"{self.name}.{step}.jsonl").write_text("".join(lines))

    def case(self, seed):
        row = self.recorded.get(seed) or self.predicted.get(seed, {})
        return row.get("case") or self.family.draw(seed)

    def rounds(self, seed):
        return self.predicted.get(seed, {}).get("rounds", 1)

    def is_complete(self):
        return len(self.predicted) == len(self.recorded) == len(self.seeds)

    def figures(self, seed):
        """The predicted and the measured summary of each figure."""
        return {name: (rule.Summary(*predicted), rule.summarise(self.recorded[seed]["figures"][name]))
                for name, predicted in self.predicted[seed]["figures"].items()}

    def misses(self, seed):
        return [name for name, pair in self.figures(seed).items()
                if not rule.agrees(name, *pair, self.family.ALLOWANCE_MS)]

    def needs_sampling_error(self, seed):
        """Whether the case agrees, but would not if the simulated seeds had no spread."""
        return not self.misses(seed) and not all(
            rule.agrees(name, predicted._replace(deviation=0), measured, self.family.ALLOWANCE_MS)
            for name, (predicted, measured) in self.figures(seed).items())


def stored_sets():
    sets = map(CaseSet, {path.name.rsplit(".", 2)[0] for path in SETS.glob("*.jsonl")})
    return sorted(sets, key=lambda cases: (-cases.seeds[0], cases.name))


def rounded(values):
    return [float(f"{value:.4g}") if isinstance(value, float) else value for value in values]


def simulate(family, case, seeds):
    """Returns the values of each figure at the seeds from 1 on, with times in milliseconds."""
    measures = family.measures(case)
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "case.yaml").write_text(family.scenario(case))
        if hasattr(family, "simulate"):
            return family.simulate(case, Path(folder, "case.yaml"), seeds)
        options = [word for measure in measures.values() for word in ("--measure", measure)]
        done = subprocess.run([os.environ["ORRERY_PROGRAM"], "batch", f"{folder}/case.yaml", "--seeds", f"1..{seeds}",
                               "--quiet", "--out", f"{folder}/out", *options], capture_output=True, text=True)
        if done.returncode != 0:
            raise Failure(f"this scenario did not run:\n{family.scenario(case)}{done.stdout}{done.stderr}")
        _, *rows = csv.reader(Path(folder, "out/runs.csv").read_text().splitlines())
    return {name: [float(row[column]) / (1e6 if name.endswith("_ms") else 1) if row[column] else None for row in rows]
            for column, name in enumerate(measures, -len(measures))}


def rounds_needed(figures):
    """A case whose simulated success varies much gets a multiple of the seeds and of the trials."""
    deviation = rule.summarise(figures.get("success", [])).deviation
    return max(1, min(math.ceil((deviation / ONE_ROUND_DEVIATION)**2), MAX_ROUNDS))


def predict(cases):
    seen = {seed for other in stored_sets() if other.family is cases.family for seed in other.recorded}
    for seed in cases.seeds:
        figures = simulate(cases.family, cases.case(seed), cases.family.SEEDS)
        if (rounds := rounds_needed(figures)) > 1:
            figures = simulate(cases.family, cases.case(seed), cases.family.SEEDS * rounds)
        row = {"seed": seed, "blind": seed not in seen, "rounds": rounds,
               "figures": {name: rounded(rule.summarise(values)) for name, values in figures.items()}}
        cases.predicted[seed] = row if seed in cases.recorded else {**row, "case": cases.case(seed)}
    cases.write("predicted", cases.predicted)
    print(f"{cases.name}: stored {len(cases.seeds)} predictions")


def start_lane(ports):
    global lane_port
    lane_port = ports.get()
    with contextlib.suppress(PermissionError):
        os.nice(-15)


def record_round(family, case):
    """Repeats a recording only if its timers were late, and keeps the least late one."""
    recordings = []
    for _ in range(MAX_RECORDINGS):
        with tempfile.TemporaryDirectory(prefix="differential-") as folder:
            os.chmod(folder, 0o755)  # PostgreSQL runs as another user
            recordings.append(family.record(case, Path(folder), lane_port))
        trials, lateness = min(recordings, key=lambda recording: recording[1])
        if lateness <= family.LATENESS_MS:
            break
    return trials, rounded(late for _, late in recordings)


def record_case(family_name, case, rounds):
    family = importlib.import_module(family_name)
    results = [record_round(family, case) for _ in range(rounds)]
    trials = [trial for some, _ in results for trial in some]
    return {"case": case, "lateness_ms": [lateness for _, lateness in results],
            "load_average": round(os.getloadavg()[1], 1),
            "figures": {name: rounded(trial[name] for trial in trials) for name in family.measures(case)}}


def record(cases):
    family_name, ports = cases.family.__name__, multiprocessing.SimpleQueue()
    for lane in range(cases.family.LANES):
        ports.put(FIRST_PORTS[family_name] + lane * PORTS_PER_LANE)
    pool = ProcessPoolExecutor(cases.family.LANES, initializer=start_lane, initargs=(ports,))
    try:
        seeds = {pool.submit(record_case, family_name, cases.case(seed), cases.rounds(seed)): seed
                 for seed in sorted(cases.seeds, key=cases.rounds, reverse=True) if seed not in cases.recorded}
        for job in as_completed(seeds):
            seed = seeds[job]
            if job.exception():
                print(f"{family_name}-{seed}: {job.exception()!r}", file=sys.stderr)
                continue
            cases.recorded[seed] = {"seed": seed, **job.result()}
            cases.write("recorded", cases.recorded)
            print(f"{family_name}-{seed}: recorded; lateness in ms:", *job.result()["lateness_ms"], flush=True)
    finally:
        pool.shutdown(cancel_futures=True)
    if len(cases.recorded) < len(cases.seeds):
        raise Failure(f"{cases.name} is incomplete; repeat the command to record the rest")


def number(figure, value):
    return "none" if value is None else f"{value:.1%}" if figure == "success" else f"{value:.0f}"


def table(cases, seeds):
    lines = ["| Case | Product | Trials | Success | Times, ms | Counts | Check |", "|---|---|---|---|---|---|---|"]
    for seed in seeds:
        success, times, counts, misses = [], [], [], cases.misses(seed)
        for name, pair in cases.figures(seed).items():
            text = " / ".join(number(name, summary.mean) for summary in pair)
            if name.endswith("_ms"):
                if all(summary.mean for summary in pair):
                    text += f" ±{rule.tolerance(name, *pair, cases.family.ALLOWANCE_MS) / pair[1].mean:.0%}"
                times.append(f"{name.removesuffix('_ms')} {text}")
            else:
                (success if name == "success" else counts).append(text)
        agrees = "within sampling error" if cases.needs_sampling_error(seed) else "agrees"
        cells = [str(seed), cases.case(seed)["product"], str(pair[1].runs), *map(", ".join, (success, times, counts)),
                 "**differs**: " + ", ".join(misses) if misses else agrees]
        lines.append(f"| {' | '.join(cells)} |")
    return lines


def report(cases):
    if not cases.is_complete():
        raise Failure(f"{cases.name} has {len(cases.predicted)} predictions and {len(cases.recorded)} recordings of "
                      f"{len(cases.seeds)}; run `predict` and `record` first")
    agreed = sum(not cases.misses(seed) for seed in cases.seeds)
    is_blind = all(row["blind"] for row in cases.predicted.values())
    lateness = [late for row in cases.recorded.values() for late in row["lateness_ms"]]
    loads = [row["load_average"] for row in cases.recorded.values() if "load_average" in row]
    return [f"## {cases.name}", "",
            f"{agreed} of {len(cases.seeds)} cases agree, {sum(map(cases.needs_sampling_error, cases.seeds))} of them "
            "only within the sampling error.",
            "They were predicted before they were recorded." if is_blind else "This is a development set.",
            f"Recordings repeated for lateness: {sum(len(late) > 1 for late in lateness)}. "
            f"Greatest lateness of those that count: {max(map(min, lateness)):.0f} ms.",
            *([f"The load average was {min(loads)} to {max(loads)}."] if loads else []), "",
            *table(cases, cases.seeds), ""]


def compare(sets):
    return "\n".join(["# Predictions at random settings", "",
                      "<!-- Generated by `./orrery differential compare --write`. -->", "",
                      "Each pair is predicted / measured, and ± is the tolerance of a time.",
                      "A proxy's counts are its attempts for each server.",
                      "Those of Kubernetes are failed requests, or an autoscaler's pods after each decision.",
                      "Its control plane, kubelet and kube-proxy were real.",
                      "The container runtime, the metrics API and the application were stand-ins.",
                      "[Method](../tests/differential/README.md).", "",
                      *(line for cases in sets for line in report(cases))])


def show(wanted):
    for seed in wanted.seeds:
        cases = next((each for each in stored_sets() if each.family is wanted.family and seed in each.seeds), wanted)
        print(cases.family.product_file(cases.case(seed)), cases.family.scenario(cases.case(seed)), sep="\n")
        for name, (mean, deviation, *_) in cases.predicted.get(seed, {}).get("figures", {}).items():
            print(f"predicted {name}: {number(name, mean)}, standard deviation {number(name, deviation)}")
        for name, values in cases.recorded.get(seed, {}).get("figures", {}).items():
            print(f"measured {name}:", *(number(name, value) for value in values))
        if seed in cases.predicted and seed in cases.recorded:
            print("", *table(cases, [seed]), "", sep="\n")


def main(step="", *names):
    steps = {"predict": predict, "record": record, "show": show}
    if {step, *names} & {"-h", "--help"}:
        print(__doc__, end="")
    elif step == "compare":
        complete = [cases for cases in stored_sets() if cases.is_complete()]
        print(compare([CaseSet(name) for name in names if name != "--write"] or complete), end="")
        if "--write" in names:
            REPORT.write_text(compare(complete))
    elif step in steps and names:
        for cases in list(map(CaseSet, names)):
            steps[step](cases)
    else:
        raise Failure(f"expected a step and its sets\n{__doc__}")


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except Failure as failure:
        print(f"orrery differential: {failure}", file=sys.stderr)
        sys.exit(2)
