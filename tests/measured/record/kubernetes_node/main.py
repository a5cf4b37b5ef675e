"""The first process in the recorder's namespaces. ../kubernetes_cluster.py starts it.

It reads one line of JSON with the scenario, and prints one line for each trial. It ends when its input is closed.
"""
import json
import os
import sys
import threading
import time
import traceback
from pathlib import Path

import metrics_api
from cluster import Cluster
from trial import DEPLOYMENTS, PODS, Trial
from workload import Workload


def is_isolated() -> bool:
    """Whether this is the first process of a namespace whose root is an ordinary user."""
    _, outer_user, count = Path("/proc/self/uid_map").read_text().split()[:3]
    return os.getpid() == 1 and outer_user != "0" and count == "1"


def abort(error: BaseException) -> None:
    traceback.print_exception(error)
    os._exit(1)


def end_with_input() -> None:
    sys.stdin.read()
    os._exit(1)


def record(order: dict) -> None:
    workload = Workload(order["scenario"])
    cluster = Cluster()
    trials = [Trial(cluster, workload, f"trial-{number}") for number in range(order["trials"])]
    current = trials[0]
    cluster.watch(PODS, lambda change, pod: current.on_pod(change, pod))
    cluster.watch(DEPLOYMENTS, lambda change, deployment: current.on_deployment(change, deployment))
    if workload.autoscales:
        metrics_api.serve(cluster, lambda: current.usage())
    time.sleep(workload.longest_period)  # a younger kubelet delays a first probe at random
    for current in trials:
        print(json.dumps(current.run(order["figures"])), flush=True)


if __name__ == "__main__":
    if not is_isolated():
        sys.exit("This program must run inside the namespaces that kubernetes_cluster.py creates.")
    threading.excepthook = lambda failure: abort(failure.exc_value)
    try:
        given = json.loads(sys.stdin.readline())
        threading.Thread(target=end_with_input, daemon=True).start()
        record(given)
    except Exception as failure:
        abort(failure)
    os._exit(0)  # without waiting for the runtime's threads; the kernel ends the other processes
