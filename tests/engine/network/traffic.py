"""Sends given messages through the program, and reads their delays from the run file.

The units are seconds, bytes and bytes per second. Senders are in the zone `near`, and receivers in the zone `far`.
"""
import contextlib
import json
import math
import os
import random
import sqlite3
import subprocess
import tempfile
from pathlib import Path
from typing import NamedTuple

SEGMENT = 1460
FLOW_THRESHOLD = 64 * 1024
TRANSPORTS = ("stream", "datagram")


class Message(NamedTuple):
    """A datagram has 140 B to 1 MB. The times of one sender are different whole microseconds."""
    time: float
    size: int
    sender: int = 0
    receiver: int = 0


def generator(purpose):
    """ORRERY_NETWORK_SEED chooses other sizes and rates."""
    return random.Random(f"{purpose} {os.environ.get('ORRERY_NETWORK_SEED', 1)}")


def log_uniform(draw, low, high):
    return round(math.exp(draw.uniform(math.log(low), math.log(high))))


def poisson_messages(draw, sizes, senders, bytes_per_second):
    time, rate, messages = 0, bytes_per_second * len(sizes) / sum(sizes), []
    for size in sizes:
        time = round(time + 1e-6 + draw.expovariate(rate), 6)
        messages.append(Message(time, size, draw.randrange(senders)))
    return messages


def duration(seconds):
    return f"{round(seconds * 1e9)}ns"


def two_zones(bandwidth, latency, **settings):
    """A network whose only delay is that of the link between its zones."""
    return {"zones": {"near": {}, "far": {}}, "latency": "0s", "bandwidth": "1000Gbit/s",
            "links": [{"between": "near <-> far", "latency": duration(latency), "bandwidth": f"{bandwidth}B/s"}],
            **settings}


def record(scenario, *options, files=(), query="SELECT * FROM messages ORDER BY id"):
    """Runs a scenario. Returns the rows of a query of its run file, or None if it is refused, and its diagnostics."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for file, text in (*files, ("scenario.yaml", scenario)):
            (folder / file).write_text(text)
        done = subprocess.run([os.environ["ORRERY_PROGRAM"], "run", "scenario.yaml", "--quiet", "--trace", "run.orrery",
                               *options], cwd=folder, capture_output=True, text=True, check=False)
        assert done.returncode in (0, 1, 2, 4) and "program-error" not in done.stdout, done.stdout + done.stderr
        if done.returncode == 2:
            return None, done.stderr
        with contextlib.closing(sqlite3.connect(folder / "run.orrery")) as database:
            database.row_factory = sqlite3.Row
            return database.execute(query).fetchall(), done.stderr


def scenario_text(system, network, until, **rest):
    return json.dumps({"orrery": 1, "title": "Traffic", "run_for": duration(until), "network": network,
                       "system": system, **rest}, indent=1)


def stream_system(messages):
    """A client for each sender, which has only one receiver. Returns the system, its files and options of `run`."""
    system, files = {}, {}
    for time, size, sender, receiver in messages:
        file = f"{sender}.csv"
        files[file] = files.get(file, "time,size\n") + f"{duration(time)},{size}\n"
        system[f"from{sender}"] = {"kind": "client", "on": ["near"], "arrivals": f"trace file={file}",
                                   "calls": {f"to{receiver}": {"timeout": "1h"}}}
        system[f"to{receiver}"] = {"kind": "service", "on": ["far"], "service_time": "0s"}
    return system, files, []


def datagram_system(messages):
    """One group, because each group of program nodes starts a Python process."""
    plan = {}
    for message in messages:
        source, destination = ends(message, "datagram")
        plan.setdefault(source, []).append((message.time, message.size, destination))
    count = 2 + 2 * max(max(one.sender, one.receiver) for one in messages)
    files = {"node.py": Path(__file__).with_name("datagram_node.py").read_text(), "plan.py": f"PLAN = {plan}"}
    return {"node": {"kind": "program", "count": count, "on": ["near", "far"]}}, files, ["--node", "node=node.py"]


def ends(message, transport):
    """The names of the sending and the receiving node."""
    if transport == "stream":
        return f"from{message.sender}-1", f"to{message.receiver}-1"
    return f"node-{2 * message.sender + 1}", f"node-{2 * message.receiver + 2}"


def fault_on(source, destination, fault, start, length=None):
    """Fills in {sender}, {receiver} and {link} in the values of a fault. It also runs where it has no effect."""
    names = {"sender": source, "receiver": destination, "link": f"{source} -> {destination}"}
    times = {"at": duration(start), **({"for": duration(length)} if length else {})}
    return {**times, "optional": True, **{key: value.format(**names) for key, value in fault.items()}}


def deliveries(messages, network, transport="stream", faults=(), until=3000, seed=1):
    """For each message, the delay of each copy that arrives."""
    system, files, options = (stream_system if transport == "stream" else datagram_system)(sorted(messages))
    rows, errors = record(scenario_text(system, network, until, faults=faults), "--seed", str(seed), *options,
                          files=files.items())
    assert rows is not None, errors
    found = {(ends(one, transport)[0], round(one.time * 1e6), one.size): [] for one in messages}
    sources = {source for source, _, _ in found}
    for row in rows:
        if row["from"] in sources and not row["lost"]:
            found[row["from"], round(row["sent"] * 1e6), row["bytes"]].append(row["ended"] - row["sent"])
    return list(found.values())


def delays(*arguments, **options):
    """Like `deliveries`, with one delay for each message. That of a lost message is infinite."""
    return [min(copies, default=math.inf) for copies in deliveries(*arguments, **options)]
