"""Checks the cells of `orrery weak-points` on random systems, against the operations in their run files.

Usage: recount.py PROGRAM FIRST..LAST
"""
import json
import random
import shlex
import sqlite3
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from contextlib import closing

REQUESTS = """SELECT n."group", began, coalesce(began + took, :end), outcome = 'ok', took IS NULL
    FROM operations o JOIN nodes n ON n.id = o.node"""


def random_system(seed: int) -> dict:
    """Two clients share a front end, whose handlers call different services. Some calls are optional."""
    draw = random.Random(seed)
    backends = ["cart", "ads", "stock"][:draw.randint(1, 3)]
    system: dict = {name: {"kind": "service", "count": draw.randint(1, 3), "workers": draw.randint(1, 4),
                           "service_time": f"exponential mean={draw.randint(1, 8)}ms"} for name in backends}

    def call(timeouts: list[int]) -> dict:
        return {"timeout": f"{draw.choice(timeouts)}ms",
                **draw.choice([{}, {}, {"retry": {"max_attempts": 2}},
                               {"breaker": {"window": {"calls": 20}, "wait_open": "3s"}}])}

    handles = {}
    for client in "browse", "buy":
        called = backends if client == "browse" else draw.sample(backends, draw.randint(0, len(backends) - 1))
        steps = [{"call": name, **draw.choice([{}, {"on_failure": "ignore"}])} for name in called]
        handles[client] = {"service_time": "2ms", **({"steps": steps} if steps else {})}
        system[client] = {"kind": "client", "operation": client, "arrivals": f"poisson rate={draw.randint(8, 30)}/s",
                          "calls": {"front": call([500, 1000, 3000])}}
    system["front"] = {"kind": "service", "count": draw.randint(1, 2), "workers": draw.choice([3, 8, 50]),
                       "calls": {name: call([200, 800]) for name in backends}, "handles": handles}
    return {"orrery": 1, "x-generated": True, "title": "Random", "seed": seed, "run_for": "10s", "system": system}


def need_of(system: dict, client: str, cell: dict) -> str:
    if cell["fault"] == "surge":
        return "required"
    steps = [{"call": "front"}, *system["front"]["handles"][client].get("steps", [])]
    step = next((one for one in steps if one["call"] == cell["target"]), None)
    if step is None or "on_failure" in step:
        return "optional" if step else "none"
    if cell["fault"] in ("rollout", "bad_version"):
        return "redundant"
    return "redundant" if cell["fault"] in ("crashed", "failing") and system[cell["target"]]["count"] > 1 \
        else "required"


def failed_checks(system: dict, cell: dict, rows: list[tuple]) -> Iterator[str]:
    begin, until, end = cell["from_ns"], cell["until_ns"], cell["end_ns"]
    requests = [(client, began, ended, end - began > (end - until) / 2 if is_open else not is_ok)
                for client, began, ended, is_ok, is_open in rows]
    failures = [one for one in requests if one[3]]
    if {one[0] for one in failures} != {one["client"] for one in cell["operations"] if one["effect"] == "failed"}:
        yield "which operations fail"
    for told in cell["operations"]:
        during = [one for one in requests if one[0] == told["client"] and one[1] < until and one[2] >= begin]
        if (len(during), sum(one[3] for one in during)) != (told["requests"], told["failed"]):
            yield "counts"
        if told["need"] != need_of(system, told["client"], cell):
            yield "need"
    if cell["recovery_ns"] is not None and any(one[2] > until + cell["recovery_ns"] for one in failures):
        yield "failures after the recovery"

    def mean_wait(first: float, last: float, client: str = "") -> float:
        waits = [one[2] - one[1] for one in requests if first <= one[1] < last and client in ("", one[0])]
        return sum(waits) / max(1, len(waits))

    slowdown = max(mean_wait(begin, until, client) / mean_wait(0, begin, client) for client in ("browse", "buy"))
    if cell["effect"] == "late" and slowdown < 1.25:
        yield "false slowdown"
    if cell["effect"] in ("none", "degraded") and slowdown > 5:
        yield "missed slowdown"
    last = end - 1e9
    is_calm = all(one[2] < last for one in failures) and mean_wait(last, end) < 2 * mean_wait(0, begin)
    if cell["surprise"] == "no_recovery" and is_calm:
        yield "false lack of recovery"


def disagreements(program: str, scenario: dict) -> Iterator[tuple[str, str]]:
    """Yields ("cell", title) for each cell, and then the name of each check that it fails."""
    def ask(command: str, *options: str) -> dict:
        return json.loads(subprocess.run([program, command, "-", "--json", *options], text=True,
                                         input=json.dumps(scenario), capture_output=True, check=False).stdout)

    for cell in ask("weak-points", "--jobs=1")["cells"]:
        yield "cell", cell["title"]
        with tempfile.TemporaryDirectory() as folder:
            run = ask("run", *shlex.split(cell["option"]), "--trace", f"{folder}/run.orrery")["runs"][0]
            with closing(sqlite3.connect(f"{folder}/run.orrery")) as file:
                rows = file.execute(REQUESTS, {"end": cell["end_ns"]}).fetchall()
        if run["fingerprint"] != cell["fingerprint"]:
            yield "fingerprint", cell["title"]
        for check in failed_checks(scenario["system"], cell, rows):
            yield check, cell["title"]


def main(program: str, seeds: str) -> None:
    first, last = map(int, seeds.split(".."))
    counts: Counter[str] = Counter()
    for seed in range(first, last + 1):
        for kind, title in disagreements(program, random_system(seed)):
            counts[kind] += 1
            if kind != "cell":
                print(f"seed {seed}, {title}: {kind}", flush=True)
    print(dict(counts))


if __name__ == "__main__":
    main(*sys.argv[1:])
