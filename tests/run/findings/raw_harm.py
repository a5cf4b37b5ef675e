"""The harmed requests of a run, from the events in its run file. Nothing here reads a finding."""
import json
import os
import sqlite3
import subprocess
import tempfile
from collections import Counter
from contextlib import closing
from functools import lru_cache
from typing import NamedTuple

from random_systems import CALM_SECONDS

REQUESTS = """SELECT n."group", number, began, began + took, outcome = 'ok'
    FROM operations o JOIN nodes n ON n.id = o.node WHERE took IS NOT NULL"""
REFUSALS = """SELECT a, time, n.text FROM events e JOIN names n ON n.id = e.name
    WHERE n.text = 'breaker_refused' OR n.text = 'error_answered' AND b = 0 ORDER BY e.id"""
# An error takes less than this to reach the client, in seconds.
WAY_BACK = 0.001


class Request(NamedTuple):
    client: str
    began: float
    ended: float
    fate: str  # ok, failed, breaker_refused, or error_answered for a background error


@lru_cache(maxsize=2)
def requests_of(text: str, scale: int) -> list[Request]:
    second = 1e9 * scale
    with tempfile.TemporaryDirectory() as folder:
        file = os.path.join(folder, "run.orrery")
        done = subprocess.run([os.environ["ORRERY_PROGRAM"], "run", "-", "--trace", file], input=text,
                              capture_output=True, text=True)
        assert done.returncode in (0, 1, 4), done.stderr
        with closing(sqlite3.connect(file)) as run:
            refusals = {number: (time, name) for number, time, name in run.execute(REFUSALS)}
            rows = run.execute(REQUESTS).fetchall()
    requests = []
    for client, number, began, ended, is_ok in rows:
        time, name = refusals.get(number, (0, "failed"))
        fate = "ok" if is_ok else name if 0 <= ended - time < WAY_BACK * second else "failed"
        requests.append(Request(client, began / second, ended / second, fate))
    return requests


def harmed(scenario: dict, scale: int, kind: str, client: str, period: tuple[float, float]) -> Counter[str]:
    """Counts by fate the client's requests that had this kind of harm in the period."""
    requests = [one for one in requests_of(json.dumps(scenario), scale) if one.client == client]
    begin, end = period[0] - 1e-9, period[1] + 1e-9
    if kind == "failed_requests":
        return Counter(one.fate for one in requests
                       if one.fate in ("failed", "breaker_refused") and begin <= one.ended <= end)
    usual = sorted(one.ended - one.began for one in requests if one.fate == "ok" and one.ended < CALM_SECONDS)
    median, p90, p99 = (usual[(len(usual) - 1) * percent // 100] for percent in (50, 90, 99))
    limit = 2 * p90 if kind == "high_latency" else max(10 * median, 2 * p99)
    return Counter("late" for one in requests if max(begin, one.began + limit) <= min(end, one.ended)
                   and (one.fate == "ok" or kind != "high_latency"))
