"""Shared parts of the recorders: child processes, loopback ports, the sequential writer and CSV output.

Programs are taken from PATH. RECORD_TMP names the folder for the servers' data and logs.
"""
import atexit
import contextlib
import csv
import os
import random
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

HOST = "127.0.0.1"
DATA = Path(__file__).resolve().parent.parent / "cases"
SIGNALS = {"kill": signal.SIGKILL, "pause": signal.SIGSTOP, "stop": signal.SIGTERM}
OUTAGE_LIMIT_S = 90
NORMAL_PRIORITY = ["chrt", "--other", 0]  # before a command whose start-up would delay the trials of other clusters
now = time.monotonic
_children = []
_deadline = now() + float(os.environ.get("RECORD_LIMIT_S", 2400))


def work_dir(name):
    path = Path(os.environ.get("RECORD_TMP", tempfile.gettempdir())) / name
    shutil.rmtree(path, ignore_errors=True)
    path.mkdir(parents=True)
    return path


def start(command, log, **options):
    environment = {k: os.environ[k] for k in ("PATH", "LD_LIBRARY_PATH", "PYTHONPATH", "PYTHONDONTWRITEBYTECODE")
                   if k in os.environ}
    environment.update(options.pop("env", {}))
    with open(log, "ab") as out:
        options.setdefault("stdout", out)
        child = subprocess.Popen([str(word) for word in command], stdin=subprocess.DEVNULL, stderr=out,
                                 env=environment, start_new_session=True, **options)
    _children.append(child)
    return child


def share_priority(pids):
    """Gives all threads of these servers the recorder's scheduling policy."""
    for pid in pids:
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            for thread in os.listdir(f"/proc/{pid}/task"):
                os.sched_setscheduler(int(thread), os.sched_getscheduler(0), os.sched_getparam(0))


def end(child):
    if child.poll() is None:
        os.killpg(child.pid, signal.SIGKILL)
        child.wait()
    if child.stdout:
        child.stdout.close()


@atexit.register
def _end_all():
    for child in _children:
        end(child)


signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))


def ports(first, count):
    """Returns consecutive loopback ports, and fails if another program has one of them."""
    for port in range(first, first + count):
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            probe.bind((HOST, port))
    return list(range(first, first + count))


def connect(port, timeout):
    link = socket.create_connection((HOST, port), timeout)
    link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return link


def until(condition, limit, every=0.3):
    """Polls until the condition returns something other than None or False."""
    stop = now() + limit
    while now() < stop:
        try:
            value = condition()
            if value is not None and value is not False:
                return value
        except Exception:
            pass
        time.sleep(every)
    raise TimeoutError(f"{condition.__name__} did not hold within {limit} s")


def trials(case):
    """Yields trial numbers until the case has enough or the time limit is reached."""
    for trial in range(1, case["trials"] + 1):
        if now() > _deadline:
            return
        yield trial


class Table:
    def __init__(self, case):
        self.file = open(DATA / case["name"] / "measured.csv", "w", newline="")
        self.writer = None
        self.lock = threading.Lock()

    def add(self, **row):
        with self.lock:
            if not self.writer:
                self.writer = csv.DictWriter(self.file, list(row), lineterminator="\n")
                self.writer.writeheader()
            self.writer.writerow({k: round(v, 4) if isinstance(v, float) else v for k, v in row.items()})
            self.file.flush()


class NoWriteError(TimeoutError):
    """Writes did not resume after the fault."""


def longest_write(attempt, fault, case, tail=0.7, limit=OUTAGE_LIMIT_S):
    """Runs one sequential writer across a fault, like the scenario's client.

    The writer pauses, writes, and repeats a failed attempt after a constant backoff. Returns the longest write after
    the fault, the longest one before it, and the latest wake-up from a sleep. The last two show the machine's noise.
    """
    fired, late = [], [0.0]

    def sleep(seconds):
        begun = now()
        time.sleep(seconds)
        late[0] = max(late[0], now() - begun - seconds)

    def fire():
        fired.append(now())
        fault()

    until(attempt, 10, 0.05)
    threading.Timer(random.uniform(0.2, 0.45), fire).start()
    before = after = 0.0
    last_slow, stop = 0.0, now() + limit
    while not fired or now() < max(fired[0], last_slow) + tail:
        sleep(case["think"] / 1000)
        begun = now()
        while not attempt():
            if now() > stop:
                raise NoWriteError()
            sleep(case["backoff"] / 1000)
        took = now() - begun
        if not fired:
            before = max(before, took)
        elif took > after:
            after, last_slow = took, now()
    return {"outage_ms": round(after * 1000, 1), "baseline_ms": round(before * 1000, 1),
            "timer_lateness_ms": round(late[0] * 1000, 1)}


def outages(cluster, deadline=_deadline):
    """Starts a cluster and yields a row for each fault, without ending its servers.

    No fault begins after the deadline, but one that has begun counts: cutting it off would favour short outages.
    """
    cluster.start()
    while True:
        victim = cluster.settle()
        if now() > deadline:
            return
        yield cluster.trial(victim)
        if now() > deadline:
            return
        cluster.repair(victim)


def record_outages(cluster_type, case):
    cluster, table = cluster_type(case, work_dir(case["name"]), case["port"]), Table(case)
    try:
        for trial, row in zip(trials(case), outages(cluster)):
            table.add(trial=trial, **row)
    finally:
        cluster.close()
