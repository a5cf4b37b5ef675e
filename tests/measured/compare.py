"""Compares Orrery's predictions with measurements of running systems. README.md describes the method.

Usage: compare.py [--write] [PART OF A NAME...]. --write updates results/measured.md and results/measured.svg.
Exits with 1 if a case differs that KNOWN_MISSES does not name, or if one that it names agrees.
"""
import csv
import math
import os
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

import timeline
from plot import plot

CASES = Path(__file__).with_name("cases")
RESULTS = Path(__file__).resolve().parents[2] / "results"
SEEDS, MANY_SEEDS = 100, 1000  # the latter where there are more trials than SEEDS
TIMELINE_SEEDS_PER_TRIAL, MOST_TIMELINE_SEEDS = 10, 40  # each of these seeds writes a run file
QUANTILES = (0.1, 0.5, 0.9)
KNOWN_MISSES = {"etcd-stop-3-nodes-1000ms", "mongodb-pause-3s", "mongodb-pause-4s", "mongodb-pause-10s",
                "kubernetes-ready-2", "kubernetes-restart-4", *(f"kubernetes-rollout-{n}" for n in range(1, 6))}


def read_rows(path):
    with open(path, newline="") as file:
        return list(csv.DictReader(file))


def simulate(scenario, measures, seeds):
    """Returns the values of each measure at all seeds, with durations in milliseconds."""
    options = [word for measure in measures for word in ("--measure", measure["measure"])]
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([os.environ["ORRERY_PROGRAM"], "batch", scenario, "--seeds", f"1..{seeds}", "--quiet",
                        "--out", f"{folder}/out", *options], check=True, stdout=subprocess.DEVNULL)
        rows = [list(row.values())[-len(measures):] for row in read_rows(f"{folder}/out/runs.csv")]
    return [[float(row[i] or "inf") / (1e6 if measure["column"].endswith("_ms") else 1) for row in rows]
            for i, measure in enumerate(measures)]


def predict(scenario: Path, measures: list[dict], trials: int) -> list[list[float]]:
    if measures[0]["measure"] == "timeline":
        return timeline.simulate(scenario, [measure["column"] for measure in measures],
                                 min(TIMELINE_SEEDS_PER_TRIAL * trials, MOST_TIMELINE_SEEDS))
    return simulate(scenario, measures, MANY_SEEDS if trials > SEEDS else SEEDS)


def quantile(values, q):
    return sorted(values)[min(max(math.ceil(q * len(values) - 1e-9), 1), len(values)) - 1]


def percentiles(values: list[float]) -> list[float]:
    """A recovery time is counted in whole seconds, so its median is interpolated, as usual for grouped data."""
    low, median, high = (quantile(values, q) for q in QUANTILES)
    is_grouped = math.isfinite(median) and all(value % 1000 == 0 for value in values if math.isfinite(value))
    return [low, statistics.median_grouped(values, 1000) if is_grouped else median, high]


def missed_quantiles(real, model, noise, comparisons):
    z = statistics.NormalDist().inv_cdf(1 - 0.005 / comparisons)
    for q in QUANTILES:
        d = z * math.sqrt(q * (1 - q) * (1 / len(real) + 1 / len(model)))
        if not quantile(model, q - d) - noise <= quantile(real, q) <= quantile(model, q + d) + noise:
            yield f"p{q * 100:.0f}"


def median_interval(values: list[float]) -> list[float]:
    """Returns the 95% bootstrap interval of the median, computed exactly instead of by resampling."""
    n = len(values)

    def chance_at_most(value: float) -> float:
        p = sum(other <= value for other in values) / n
        return sum(math.comb(n, k) * p**k * (1 - p)**(n - k) for k in range(math.ceil(n / 2), n + 1))

    return [min(value for value in values if chance_at_most(value) >= level) for level in (0.025, 0.975)]


def median_error(figure: dict) -> float:
    predicted, measured = figure["predicted"][1], figure["measured"][1]
    return 0 if predicted == measured else predicted / measured - 1 if measured else math.inf


def medians_verdict(figures: list[dict]) -> str:
    long = [figure for figure in figures if figure["column"].endswith("_ms") and figure["measured"][1] > 500]
    far = [figure for figure in long if abs(median_error(figure)) > 0.1]
    inside = sum(figure["interval"][0] <= figure["predicted"][1] <= figure["interval"][1] for figure in far)
    verdict = f"{len(long) - len(far)} of {len(long)} medians above half a second are within 10%."
    return verdict + (f" Of the others, the measured median's 95% interval contains {inside}." if far else "")


def compare(case):
    """Returns one figure for each measure of the case."""
    measures = read_rows(case / "measures.csv")
    trials = read_rows(case / "measured.csv")
    figures = []
    for measure, model in zip(measures, predict(case / "scenario.yaml", measures, len(trials))):
        real = [float(trial[measure["column"]]) for trial in trials]
        misses = missed_quantiles(real, model, float(measure["noise"]), len(QUANTILES) * len(measures))
        figures.append({"case": case.name, "column": measure["column"], "trials": len(real), "misses": list(misses),
                        "predicted": percentiles(model), "measured": percentiles(real),
                        "interval": median_interval(real)})
    return figures


def table_row(figure):
    def number(value: float) -> str:
        is_whole = value >= 10 or value == 0 or figure["column"] in ("steps", "failed_requests")
        return "never" if value == math.inf else f"{value:.0f}" if is_whole else f"{value:.3f}"

    def summary(values):
        low, median, high = map(number, values)
        return f"{median} ({low} to {high})"

    interval = " to ".join(map(number, figure["interval"]))
    check = "differs: " + ", ".join(figure["misses"]) if figure["misses"] else "agrees"
    return (f"| {figure['case']} | {figure['column']} | {summary(figure['predicted'])} | {summary(figure['measured'])} "
            f"| {interval} | {median_error(figure):+.0%} | {figure['trials']} | {check} |")


def main(arguments):
    parts = [word for word in arguments if word != "--write"]
    cases = [case for case in sorted(CASES.iterdir()) if not parts or any(part in case.name for part in parts)]
    if not cases or (parts and "--write" in arguments):
        print(__doc__, "Cases:", *sorted(case.name for case in CASES.iterdir()), sep="\n", file=sys.stderr)
        return 2
    lines = ["| Case | Figure | Predicted | Measured | 95% interval of its median "
             "| Error of the median | Trials | Check |",
             "|---|---|---|---|---|---:|---:|---|"]
    print(*lines, sep="\n")
    figures = []
    for case in cases:
        for figure in compare(case):
            figures.append(figure)
            lines.append(table_row(figure))
            print(lines[-1], flush=True)
    missed = {figure["case"] for figure in figures if figure["misses"]}
    verdict = f"{len(cases) - len(missed)} of {len(cases)} cases agree at p10, p50 and p90. {medians_verdict(figures)}"
    print(verdict)
    if "--write" in arguments:
        head = ["# Predictions and measurements", "", "<!-- Generated by `./orrery measured --write`. -->", "",
                f"{verdict} Figures are the median, with p10 to p90. [Method](../tests/measured/README.md).", "",
                "No case is blind. For Kubernetes, the control plane, the kubelet and kube-proxy were real. "
                "The container runtime, the metrics API and the application were stand-ins.", ""]
        (RESULTS / "measured.md").write_text("\n".join(head + lines) + "\n")
        (RESULTS / "measured.svg").write_text(plot(figures))
    return 0 if missed == KNOWN_MISSES & {case.name for case in cases} else 1


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except subprocess.CalledProcessError as error:
        sys.exit(f"{error}\n{error.stderr or ''}")
