"""Finds the shipped exercises and runs their stages. The program is $ORRERY_PROGRAM."""
import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[3]
EXERCISES = ROOT / "scenarios/exercises"
SOLUTIONS = Path(__file__).resolve().parent / "solutions"
ENVIRONMENT = {"ORRERY_PYTHON": sys.executable, **os.environ}  # a version manager's `python3` starts slowly


class Stage(NamedTuple):
    id: str
    scenario: Path
    files: dict  # by group; the names of the programs in a solution that is a folder
    points: int
    seeds: range

    def run(self, solution, seeds):
        """The JSON result of each seed."""
        nodes = [f"--node={group}={solution / file if solution.is_dir() else solution}"
                 for group, file in self.files.items()]
        done = subprocess.run([os.environ["ORRERY_PROGRAM"], "run", self.scenario, *nodes,
                               "--seeds", f"{seeds[0]}..{seeds[-1]}", "--jobs", "1", "--json"], env=ENVIRONMENT,
                              stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8", check=False)
        results = [json.loads(line) for line in done.stdout.splitlines()]
        if len(results) != len(seeds) or not all("expectations" in result for result in results):
            raise AssertionError(f"{self.scenario} did not run to its end:\n{done.stdout[-2000:]}{done.stderr}")
        return results


def patterns():
    return sorted(path.parent.name for path in EXERCISES.glob("*/exercise.yaml")
                  if path.parent.name != "sharded-store")


def stages_of(pattern):
    text = (EXERCISES / pattern / "exercise.yaml").read_text()
    group = re.search(r"^group: (\S+)", text, re.M)
    files = {group[1]: "solution.py"} if group else dict(re.findall(r"([\w-]+): (\w+\.py)", text))
    rows = re.findall(r"id: ([\w-]+),.*scenario: (\S+), points: (\d+), seeds: (\d+)(?:\.\.(\d+))?", text)
    return {id: Stage(id, EXERCISES / pattern / file, files, int(points), range(int(first), int(last or first) + 1))
            for id, file, points, first, last in rows}


def reference_of(pattern):
    if pattern == "sharded-store":
        return ROOT / "tests/teaching/course_project/solution"
    return SOLUTIONS / f"{pattern.replace('-', '_')}.py"


def correct_solutions(pattern):
    """The reference, and a solution of another design if there is one."""
    reference = reference_of(pattern)
    return [reference, *SOLUTIONS.with_name("alternatives").glob(reference.name)]


def failures(result):
    """The expectations that did not hold, as sentences."""
    if result.get("program_failure"):
        return [f"program-error: {result['program_failure']}"]
    return [f"{found['claim']}: {found['figure']}" for found in result["expectations"] if found["verdict"] != "held"]
