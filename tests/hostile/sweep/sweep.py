"""Runs random configurations of every pattern under random faults. Each seed generates a different one."""
import multiprocessing
import os
import re
import shlex
import signal
import sys
from collections import Counter

from configuration import Configuration
from options import parse_arguments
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
        self.risks = set()
        incidents = [incident for account in run.get("data", {"accounts": []})["accounts"]
                     for incident in (*account["losses"], *account["differences"], account.get("first_repeated_effect"))
                     if incident]
        for invariant in run.get("invariants", []):
            if invariant["exercised"]:
                self.exercised.add(invariant["name"])
            self.is_undecided |= invariant["state"] == "not checked"
            # The ledger explains its own violations.
            own = [violation["text"] for violation in invariant["first_violations"]
                   if not violation["text"].endswith(tuple(incident["text"] for incident in incidents))]
            if own and invariant["name"] == "no-duplicate-writes":
                self.risks.add("work is repeated")
            elif own:
                self.add(invariant["name"], own[0])
        for incident in incidents:
            # The ledger blames the source for whatever a rebuilt view lacks, so a rule must confirm it.
            if "is rebuilt from" in incident["setting"]:
                self.add("no-lost-writes", incident["text"])
            elif "source" in incident:
                self.risks.add(f"a copy differs: {incident['cause']}")
            elif incident["setting"]:
                self.risks.add(re.sub(r"^\S+ | \(.*", "", incident["setting"]))
            else:
                self.findings.append(("unexplained loss", f"{incident['place']}: {incident['text']}"))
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
            rules.update(report.rules | {("ledger", risk) for risk in report.risks})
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


def main():
    arguments = parse_arguments("./orrery sweep", __doc__)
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
