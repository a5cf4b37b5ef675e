"""Random clusters of etcd, Redis and Patroni. The figure is the longest write of a sequential client after one fault.

The recorders are those of tests/measured. Recording needs Debian's etcd-server, redis-server, patroni, python3-etcd and
postgresql. `settings` have the product's own names and units; the client's times are in milliseconds.
"""
import contextlib
import json
import math
import os
import random
import statistics
import sys
import tempfile
import threading
from pathlib import Path

import common
import etcd_cluster
import patroni_cluster
import redis_cluster

SEEDS = 200
ALLOWANCE_MS = 10  # the servers' processing time, which the scenarios leave out
LATENESS_MS = math.inf  # a second recording would take too long; the report gives the lateness
LANES = 10
LAST_FAULT_S, RECORDING_S = 470, 530
RECORDERS = {"etcd": etcd_cluster, "redis": redis_cluster, "patroni": patroni_cluster}
COPIES = {"etcd": 1, "redis": 1, "patroni": 2}  # clusters that run side by side, where a trial takes long
PORTS_PER_COPY = 50


def draw_etcd(rng: random.Random) -> dict:
    heartbeat = rng.randrange(50, 301, 10)
    return {"servers": rng.randint(3, 5), "timeout": rng.randrange(150, 501, 10),
            "settings": {"heartbeat-interval": heartbeat,
                         "election-timeout": rng.randrange(5 * heartbeat, 15 * heartbeat + 1, 10),
                         "pre-vote": rng.random() < 0.5, "snapshot-count": rng.choice([100, 10000, 100000])}}


def draw_redis(rng: random.Random) -> dict:
    return {"masters": rng.randint(3, 5), "replicas": rng.randint(1, 2), "timeout": rng.randrange(150, 501, 10),
            "settings": {"cluster-node-timeout": round(10 * 15**rng.random()) * 100,
                         "cluster-replica-validity-factor": rng.choice([0, 1, 5, 10]),
                         "shutdown-timeout": rng.choice([0, 1, 10, 30])}}


def draw_patroni(rng: random.Random) -> dict:
    servers, ttl, loop_wait, victim = rng.randint(2, 4), rng.randint(20, 35), rng.randint(2, 10), "primary"
    settings = {"ttl": ttl, "loop_wait": loop_wait, "retry_timeout": rng.randint(3, (ttl - loop_wait) // 2),
                "maximum_lag_on_failover": 2**rng.randint(20, 26), "wal_keep_size": f"{2**rng.randint(5, 9)}MB",
                "use_slots": rng.random() < 0.5}
    if rng.random() < 0.6:
        # In strict mode, the last server would never accept a write.
        settings.update(synchronous_mode=True, synchronous_mode_strict=servers > 2 and rng.random() < 0.5,
                        synchronous_node_count=rng.randint(1, min(2, servers - 1)))
        victim = rng.choice(["primary", "standby"])
    return {"servers": servers, "victim": victim, "timeout": rng.randrange(1000, 3001, 100), "settings": settings}


def draw(seed: int) -> dict:
    """The products take turns, so that ten consecutive seeds have at least three of each."""
    rng = random.Random(seed)
    product, draw_product = [("etcd", draw_etcd), ("redis", draw_redis), ("patroni", draw_patroni)][seed % 3]
    return {"product": product, "fault": rng.choice(["kill", "pause", "stop"]), "think": rng.randrange(50, 151, 10),
            "backoff": rng.randrange(50, 201, 10), **draw_product(rng)}


def product_file(case: dict) -> str:
    return "\n".join(RECORDERS[case["product"]].configuration(case)) + "\n"


def schedule(case: dict) -> tuple[int, int, int]:
    """The earliest and latest time of the fault and the end of the run, in ms. The fault meets every timer phase."""
    settings = case["settings"]
    if case["product"] == "etcd":
        timeout = settings["election-timeout"]
        return 8 * timeout, 8 * timeout + 10 * settings["heartbeat-interval"], 20 * timeout + 3000
    if case["product"] == "redis":
        timeout = settings["cluster-node-timeout"]
        return 2 * timeout + 5000, 3 * timeout + 7000, 9 * timeout + 17000
    loop = 1000 * settings["loop_wait"]
    return 3 * loop, 4 * loop, 7 * loop + 1000 * settings["ttl"] + 20000


def system(case: dict) -> tuple[dict, str]:
    """The scenario's groups, and the selector of the fault's victim."""
    call = {"timeout": f"{case['timeout']}ms",
            "retry": {"max_attempts": 1000, "backoff": f"{case['backoff']}ms..{case['backoff']}ms", "jitter": "none"}}
    writer = {"kind": "client", "arrivals": f"closed think={case['think']}ms", "keys": "uniform items=1",
              "mix": {"put": "100%"}, "calls": {"server": {"balance": "leader", **call}}}
    if case["product"] == "etcd":
        server = {"kind": "etcd", "count": case["servers"], "like": "etcd-3.4", "unsafe-no-fsync": True}
        return {"server": server | case["settings"], "writer": writer}, "leader of server"
    if case["product"] == "patroni":
        server = {"kind": "database", "count": case["servers"], "like": "patroni", "fsync": False}
        victim = "primary of server" if case["victim"] == "primary" else "server-2"
        return {"server": server | case["settings"], "writer": writer}, victim
    server = {"kind": "shard", "count": case["masters"] * (1 + case["replicas"]), "like": "redis",
              "cluster-replicas": case["replicas"], "directory": "directory"}
    return {"server": server | case["settings"], "writer": writer | {"calls": {"router": {"timeout": "2min"}}},
            "router": {"kind": "shard-router", "directory": "directory", "calls": {"server": call}},
            "directory": {"kind": "shard-directory", "shards": "server", "placement": "slots", "chunks": 60,
                          "items": 1}}, "server-1"  # the master of the key


def scenario(case: dict) -> str:
    (groups, victim), (earliest, latest, end) = system(case), schedule(case)
    return "\n".join(["orrery: 1", f"title: A fault in a cluster of {case['product']}", f"run_for: {end}ms", "system:",
                      *(f"  {name}: {json.dumps(group)}" for name, group in groups.items()), "faults:",
                      f"  - {{ at: {earliest}ms..{latest}ms, {case['fault']}: {victim} }}", ""])


def measures(case: dict) -> dict[str, str]:
    earliest, _, end = schedule(case)
    return {"outage_ms": f"max latency of writer during {earliest}ms..{end}ms"}


def record(case: dict, _folder: Path, port: int) -> tuple[list[dict[str, float]], float]:
    """Returns as many trials as fit, and the median over the trials of the client's latest wake-up."""
    rows, threads, begun = [], [], common.now()

    def run(cluster) -> None:
        try:
            for row in common.outages(cluster, begun + LAST_FAULT_S):
                rows.append(row)
        except common.NoWriteError:
            rows.append({"outage_ms": common.OUTAGE_LIMIT_S * 1000, "timer_lateness_ms": 0})

    with contextlib.suppress(PermissionError):  # a nice value has no effect between sessions
        os.sched_setscheduler(0, os.SCHED_RR, os.sched_param(2))
    with contextlib.ExitStack() as stack:
        for copy in range(COPIES[case["product"]]):
            # In memory, because Redis always syncs nodes.conf during a failover.
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="differential-", dir="/dev/shm")))
            folder.chmod(0o755)  # PostgreSQL runs as another user
            cluster = RECORDERS[case["product"]].Cluster(case, folder, port + copy * PORTS_PER_COPY)
            stack.callback(cluster.close)
            threads.append(threading.Thread(target=run, args=[cluster], daemon=True))
            threads[-1].start()
        for thread in threads:
            thread.join(begun + RECORDING_S - common.now())
            if thread.is_alive():
                print(f"{case['product']}: a cluster had not recovered when the time ran out", file=sys.stderr)
    if not rows:
        raise RuntimeError(f"{case['product']} completed no trial; clusters.py names the packages that it needs")
    return ([{"outage_ms": row["outage_ms"]} for row in rows],
            statistics.median(row["timer_lateness_ms"] for row in rows))
