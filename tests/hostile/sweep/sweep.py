"""Runs random configurations of every pattern under random faults. Each seed generates a different one."""
import argparse
import multiprocessing
import os
import re
import shlex
import signal
import sys
from collections import Counter
from pathlib import Path

from configuration import Configuration
from registry import Registry
from rules import explanation
from runner import Runner, scenario_text

# Each worker process starts its own on first use.
RUNNER = Runner(os.environ["ORRERY_SWEEP_RUNNER"])


class Report:
    """What one configuration did. `findings` has (kind, text) for each violation that no rule explains."""

    def __init__(self, seed, scenario, run, stalled=()):
        self.seed, self.scenario = seed, scenario
        self.findings = [("error", run["error"])] if "error" in run else []
        self.rules, self.exercised, self.is_undecided = set(), set(), False
        for invariant in run.get("invariants", []):
            if invariant["exercised"]:
                self.exercised.add(invariant["name"])
            self.is_undecided |= invariant["state"] == "not checked"
            if invariant["state"] == "violated":
                self.add(invariant["name"], invariant["first_violations"][0]["text"])
        if stalled:
            self.add("recovery", f"{', '.join(stalled)} no longer works after a crash during start-up")

    def add(self, name, text):
        if rule := explanation(self.scenario, name):
            self.rules.add((name, rule))
        else:
            self.findings.append((name, text))


def start_worker(registry):
    global REGISTRY
    REGISTRY = registry
    signal.signal(signal.SIGINT, signal.SIG_IGN)


def run_seed(seed):
    configuration = Configuration(REGISTRY, seed)
    run = configuration.settle(RUNNER)
    return Report(seed, configuration.scenario, run, configuration.stalled_groups(RUNNER, run))


def print_findings(report, folder):
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f"sweep-{report.seed}.yaml"
    path.write_text(scenario_text(report.scenario))
    print(f"seed {report.seed} failed")
    for kind, text in report.findings:
        print(f"  {kind}: {text}")
    print(f"  reproduce: ./orrery run {shlex.quote(str(path))} --seed {report.seed}", flush=True)


def sweep(registry, seeds, jobs, folder):
    runs, failed, undecided, exercised, rules = 0, 0, 0, Counter(), Counter()
    with multiprocessing.Pool(min(jobs, len(seeds)), start_worker, (registry,)) as pool:
        for report in pool.imap(run_seed, seeds):
            runs, failed, undecided = runs + 1, failed + bool(report.findings), undecided + report.is_undecided
            exercised.update(report.exercised)
            rules.update(report.rules)
            if report.findings:
                print_findings(report, folder)
    print(f"{runs} seed{'s' * (runs != 1)}, {failed} failed, {undecided} undecided")
    for name, count in sorted(exercised.items()):
        print(f"  {name:<22} exercised in {count} of {runs} runs")
    if rules:
        print("Violations that the scenario's settings or faults allow")
    for (name, rule), count in sorted(rules.items()):
        print(f"  {name:<22} {count:>5}  {rule}")
    return 1 if failed else 0


def seed_range(text):
    found = re.fullmatch(r"([0-9]{1,18})(?:\.\.([0-9]{1,18}))?", text)
    if not found or int(found[1]) > int(found[2] or found[1]):
        raise argparse.ArgumentTypeError(f"expected seeds FIRST..LAST with FIRST <= LAST, found '{text}'")
    return range(int(found[1]), int(found[2] or found[1]) + 1)


def one_seed(text):
    if not re.fullmatch(r"[0-9]{1,18}", text):
        raise argparse.ArgumentTypeError(f"expected one seed, found '{text}'")
    return int(text)


def job_count(text):
    if not re.fullmatch(r"[0-9]{1,4}", text) or not 1 <= int(text) <= 1024:
        raise argparse.ArgumentTypeError(f"expected a number from 1 to 1024, found '{text}'")
    return int(text)


def main():
    parser = argparse.ArgumentParser(prog="./orrery sweep", description=__doc__, allow_abbrev=False)
    parser.add_argument("seeds", metavar="SEEDS", nargs="?", type=seed_range, default="1..1000",
                        help="FIRST..LAST, or one seed (default: 1..1000)")
    parser.add_argument("--show", metavar="SEED", type=one_seed,
                        help="Print the scenario generated from this seed without running it")
    parser.add_argument("--jobs", metavar="N", type=job_count, default=len(os.sched_getaffinity(0)),
                        help="Number of parallel runs (default: one per processor)")
    parser.add_argument("--out", metavar="DIR", type=Path, default=Path("sweep-findings"),
                        help="Folder for the scenario file of each finding (default: sweep-findings)")
    arguments = parser.parse_args()
    registry = Registry(os.environ["ORRERY_PROGRAM"], RUNNER)
    if arguments.show is None:
        RUNNER.close()
        return sweep(registry, arguments.seeds, arguments.jobs, arguments.out)
    configuration = Configuration(registry, arguments.show)
    configuration.settle(RUNNER, run=False)
    print(scenario_text(configuration.scenario), end="")
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
    except (OSError, RuntimeError) as error:
        print(f"orrery sweep: {error}", file=sys.stderr)
        sys.exit(2 if isinstance(error, OSError) else 3)
