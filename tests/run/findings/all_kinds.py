"""Measures how often a finding names the main cause that `explain` finds, on random systems of all node kinds.

Usage: all_kinds.py BUILD_FOLDER FIRST..LAST [EARLIEST..LATEST]

The second range is the time at which the faults begin, in milliseconds. By default, that is the middle of the run.
"""
import json
import random
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

TESTS = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / folder) for folder in ("hostile/sweep", "compatibility", "support")]
from configuration import Configuration  # noqa: E402
from registry import Registry  # noqa: E402
from runner import Runner, scenario_text  # noqa: E402

# By whether the finding names a fault, and whether `explain` finds one, if they have none in common.
VERDICTS = {(True, True): "other", (True, False): "needless", (False, True): "unnamed", (False, False): "neither"}


def with_few_faults(scenario: dict, seed: int, begins: list[int]) -> dict:
    """Keeps up to two faults, and draws their times."""
    draw = random.Random(seed)
    lasting = [one for one in scenario["faults"] if "every" not in one and ("for" in one or "during" in one)]
    faults = draw.sample(lasting, min(len(lasting), draw.choice([1, 2])))
    for fault in faults:
        fault.pop("during", None)
        fault.update({"at": f"{draw.randint(*begins)}ms", "for": f"{draw.randint(1000, 4000)}ms", "optional": True})
    kept = {key: value for key, value in scenario.items() if key not in ("nemesis", "expect")}
    return {**kept, "faults": faults, "run_for": "24s"}


def main_causes(lines: list[dict], amount: float) -> set[str]:
    """No fault is the main cause of a harm if more than half of it remains without any."""
    if any(not line["faults"] and (line.get("amount") or 0) > amount / 2 for line in lines):
        return set()
    return {fault for line in lines for fault in line["faults"]}


def verdicts(program: str, text: str, seed: int) -> Iterator[str]:
    def ask(*command: str) -> dict:
        done = subprocess.run([program, *command, "-", "--json", "--seed", str(seed)], input=text,
                              capture_output=True, text=True)
        assert done.returncode in (0, 1, 4), (seed, done.stderr)
        return json.loads(done.stdout)

    findings = ask("run")["runs"][0]["findings"]
    if all(one["minor"] for one in findings):
        return
    for explained in ask("explain", "--causes-only")["findings"]:
        finding = next(one for one in findings
                       if all(one[key] == explained[key] for key in ("kind", "subject", "evidence", "part")))
        lines = [line for line in explained["lines"] if line["type"] == "cause"]
        if finding["minor"] or finding["kind"] == "missed_expectation" or not lines:
            continue
        named, causes = set(finding["faults"]), main_causes(lines, explained["amount"])
        verdict = "right" if named & causes else VERDICTS[bool(named), bool(causes)]
        if verdict not in ("right", "neither"):
            print(verdict, seed, finding["text"], "Cause:", lines[0]["text"])
        yield verdict


def main(build: str, seeds: str, times: str = "7000..12000") -> None:
    begins = [int(time) for time in times.split("..")]
    first, last = map(int, seeds.split(".."))
    program = f"{build}/sim/cli/orrery"
    counts: Counter[str] = Counter()
    with closing(Runner(f"{build}/tests/hostile/orrery_sweep")) as runner:
        registry = Registry(program, runner)
        for seed in range(first, last + 1):
            configuration = Configuration(registry, seed)
            configuration.settle(runner, run=False)
            counts.update(verdicts(program, scenario_text(with_few_faults(configuration.scenario, seed, begins)), seed))
    print(dict(counts))
    print(f"Agreement: {counts['right'] + counts['neither']} of {counts.total()}")
    print(f"True causes named: {counts['right']} of {counts['right'] + counts['other'] + counts['unnamed']}")


if __name__ == "__main__":
    main(*sys.argv[1:])
