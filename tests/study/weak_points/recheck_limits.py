"""Checks what `orrery weak-points` says about assumed limits, by other means than its own trials.

Usage: recheck_limits.py PROGRAM DRAFT...

Each named run is repeated with `orrery run`, and its requests are counted in the run file. Then the whole matrix is
made with the named value. A limit that is said to change nothing is tried at fixed values.
"""
import json
import shlex
import sqlite3
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

OPEN_REQUESTS = """SELECT count(*), sum(took IS NOT NULL AND outcome != 'ok'), sum(took IS NULL),
        max(coalesce(took, :end - began))
    FROM operations o JOIN nodes n ON n.id = o.node JOIN names ON names.id = o.name
    WHERE n."group" = :client AND names.text = :operation
        AND began < :until AND coalesce(began + took, :end) >= :begin"""
FIXED_VALUES = {"workers": ["4", "16", "64"], "timeout": ["100ms", "1s", "5s"]}


def output(program: str, *arguments: str) -> dict:
    return json.loads(subprocess.run([program, *arguments, "--json"], capture_output=True, text=True).stdout)


def agrees_with_run_file(program: str, draft: Path, result: dict) -> bool:
    with tempfile.TemporaryDirectory() as folder:
        file = f"{folder}/run.orrery"
        run = output(program, "run", str(draft), *shlex.split(result["option"]), "--trace", file)["runs"][0]
        with closing(sqlite3.connect(file)) as database:
            for one in result["operations"]:
                period = {"begin": result["from_ns"], "until": result["until_ns"], "end": result["end_ns"]}
                sent, failed, unanswered, longest = database.execute(OPEN_REQUESTS, one | period).fetchone()
                if sent != one["requests"] or not (failed or 0) <= one["failed"] <= (failed or 0) + (unanswered or 0):
                    return False
                if abs((longest or 0) - one["longest_ns"]) > 1000:
                    return False
        return bool(run["fingerprint"] == result["fingerprint"])


def weak_cells(program: str, plain: Path, *settings: str) -> set[str]:
    report = output(program, "weak-points", str(plain), "--jobs=1", *(f"--set={one}" for one in settings))
    return {cell["title"] for cell in report["cells"] if cell.get("surprise")}


def mean_latency(program: str, draft: Path, *settings: str) -> tuple[float, float]:
    run = output(program, "run", str(draft), "--measure=mean latency", "--measure=success_rate",
                 *(f"--set={one}" for one in settings))["runs"][0]
    return run["measures"][0]["value"], run["measures"][1]["value"]


def checks(program: str, draft: Path) -> Iterator[tuple[str, bool, str]]:
    """Yields the kind of each check, whether it passed, and its subject."""
    report = output(program, "weak-points", str(draft), "--jobs=1")
    weak = {cell["title"] for cell in report["cells"] if cell.get("surprise")}
    with tempfile.TemporaryDirectory() as folder:
        # Without marks, the command tries no other values.
        plain = Path(folder) / "plain.yaml"
        plain.write_text(draft.read_text().replace("# assumed", "# guessed"))
        for limit in report["limits"]:
            for change in limit["changes"]:
                result, setting = change["result"], f"{limit['path']}={change['value']}"
                yield "run file", agrees_with_run_file(program, draft, result), change["title"]
                is_weak = result["title"] in weak_cells(program, plain, setting)
                yield "whole matrix", is_weak != (result["title"] in weak), change["title"]
            if limit["changes"] or not limit["settled"]:
                continue
            for value in FIXED_VALUES.get(limit["path"].split(".")[-1], []):
                setting = f"{limit['path']}={value}"
                if mean_latency(program, plain, setting) == mean_latency(program, plain):
                    yield "no change", weak_cells(program, plain, setting) == weak, setting


def main(program: str, *drafts: str) -> int:
    counts: Counter[tuple[str, bool]] = Counter()
    for draft in drafts:
        for kind, has_passed, subject in checks(program, Path(draft)):
            counts[kind, has_passed] += 1
            if not has_passed:
                print(f"{draft}: {kind}: {subject}", flush=True)
    for kind in sorted({kind for kind, _ in counts}):
        print(f"{kind}: {counts[kind, True]} of {counts[kind, True] + counts[kind, False]} agree")
    return 0 if all(has_passed for _, has_passed in counts) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
