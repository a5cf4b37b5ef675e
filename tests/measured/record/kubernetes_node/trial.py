"""One trial: a new Deployment runs the scenario, and is then scaled to zero.

Events are stamped when they arrive, because the times in Kubernetes' objects have only whole seconds.
"""
import math
import os
import random
import signal
import socket
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import metrics_api
from cluster import Cluster, is_ready, wait_until
from runtime import RUNNING, Container
from timeline import GROUP, Timeline
from workload import FIRST_PORT, Workload

PODS, SERVICES = "/api/v1/namespaces/default/pods", "/api/v1/namespaces/default/services"
DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"
AUTOSCALERS = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers"
SIGNALS = {"kill": signal.SIGKILL, "pause": signal.SIGSTOP}
TICK_S, REQUEST_TIMEOUT_S = 0.05, 1
SETTLING_S = 3  # until the kubelet's extra probes after a start are over, and kube-proxy knows the pods
now = time.monotonic


class Trial:
    def __init__(self, cluster: Cluster, workload: Workload, name: str) -> None:
        self._cluster, self._workload, self._name = cluster, workload, name
        self._zero = math.inf  # the scenario's 0 s, on the monotonic clock
        self._timeline = Timeline(workload.replicas, workload.fault_time, [], [], [], [])
        self._pods: dict[str, dict] = {}
        self._ready: list[tuple[float, frozenset[str]]] = [(0, frozenset())]  # the ready pods from each time on
        self._wanted = workload.replicas

    def on_pod(self, change: str, pod: dict) -> None:
        name, ready = pod["metadata"]["name"], self._ready[-1][1]
        if pod["metadata"]["labels"]["app"] != self._name:
            return
        others = {other: value for other, value in self._pods.items() if other != name}
        self._pods = others if change == "DELETED" else others | {name: pod}
        serves = is_ready(pod) and "deletionTimestamp" not in pod["metadata"]
        self._ready.append((now(), ready | {name} if serves else ready - {name}))
        if serves and name not in ready:
            self._timeline.ready.append(now() - self._zero)

    def on_deployment(self, _: str, deployment: dict) -> None:
        if deployment["metadata"]["name"] == self._name and deployment["spec"]["replicas"] != self._wanted:
            self._wanted = deployment["spec"]["replicas"]
            self._timeline.steps.append((now() - self._zero, self._wanted))

    def _containers(self) -> list[Container]:
        return [container for container in self._cluster.runtime.started
                if container.config.metadata.name == GROUP and container.sandbox.config.labels["app"] == self._name]

    def usage(self) -> metrics_api.Usage:
        """The ready pods share the load equally. A pod that has not run for the whole window is omitted."""
        pods, begin = self._pods, now() - metrics_api.WINDOW_S
        requests = {container.sandbox.config.metadata.name: 0.0 for container in self._containers()
                    if container.state == RUNNING and container.started <= begin}
        for tick in range(round(metrics_api.WINDOW_S / TICK_S)):
            instant = begin + (tick + 0.5) * TICK_S
            ready = next(names for since, names in reversed(self._ready) if since <= instant)
            for name in ready & requests.keys():
                requests[name] += self._workload.rate(instant - self._zero) * TICK_S / len(ready)
        return [(pods[name]["metadata"], {member: count * service_time / metrics_api.WINDOW_S
                                          for member, service_time in self._workload.service_times.items()})
                for name, count in requests.items() if name in pods]

    def _request(self, address: str) -> None:
        """Each request has a new connection, so kube-proxy chooses its pod."""
        began = now() - self._zero
        try:
            with socket.create_connection((address, FIRST_PORT), REQUEST_TIMEOUT_S) as connection:
                connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
                if connection.recv(4096):
                    return
        except OSError:
            pass
        self._timeline.failures.append(began)

    def _send_requests(self, address: str) -> None:
        with ThreadPoolExecutor(64) as pool:
            due = self._workload.fault_time
            while due < self._workload.duration:
                time.sleep(max(0.0, self._zero + due - now()))
                pool.submit(self._request, address)
                due += 1 / self._workload.rate(due)

    def _create_initial_pods(self) -> None:
        workload = self._workload
        self._cluster.runtime.skips_delays = True
        self._cluster.create(DEPLOYMENTS, workload.deployment(self._name))
        wait_until("the initial pods", lambda: workload.replicas == self._cluster.call(
            "GET", f"{DEPLOYMENTS}/{self._name}")["status"].get("availableReplicas"))
        self._cluster.runtime.skips_delays = False
        # The random parts let the fault meet every phase of the kubelet's cycle of 1 s, and of the probes.
        time.sleep(SETTLING_S + random.random())
        if workload.verb in SIGNALS:
            time.sleep(workload.longest_initial_delay + random.uniform(0, workload.longest_period))
        if workload.autoscales:
            time.sleep(metrics_api.WINDOW_S + 2)

    def _begin(self) -> None:
        """An autoscaler decides when it is created and then every 15 s. So its creation is the scenario's 0 s."""
        workload = self._workload
        if workload.autoscales:
            self._zero = now()
            self._cluster.create(AUTOSCALERS, workload.autoscaler(self._name))
            time.sleep(workload.fault_time)
        else:
            self._zero = now() - workload.fault_time
        if workload.verb in SIGNALS:
            for container in self._containers():
                container.process.send_signal(SIGNALS[workload.verb])
        elif workload.verb:
            self._cluster.call("PATCH", f"{DEPLOYMENTS}/{self._name}",
                               {"spec": {"template": {"metadata": {"annotations": {"revision": "2"}}}}})

    def _figures(self, names: list[str]) -> dict[str, float]:
        self._timeline.starts = [container.started - self._zero for container in self._containers()]
        return {name: round(self._timeline.figure(name), 0) for name in names}

    def _remove(self) -> None:
        """No garbage collector runs, so deleting the Deployment would leave its pods."""
        if self._workload.autoscales:
            self._cluster.call("DELETE", f"{AUTOSCALERS}/{self._name}")
        self._cluster.call("PATCH", f"{DEPLOYMENTS}/{self._name}", {"spec": {"replicas": 0}})
        wait_until("the removal of the pods", lambda: not self._pods)

    def run(self, figures: list[str]) -> dict[str, float]:
        address = self._cluster.create(SERVICES, self._workload.service(self._name))["spec"]["clusterIP"]
        self._create_initial_pods()
        self._begin()
        client = threading.Thread(target=self._send_requests, args=[address])
        if "failed_requests" in figures:
            client.start()
        lateness = 0.0
        # A time is final once its event has happened, but a count only at the end.
        while now() < self._zero + self._workload.duration and not all(
                name.endswith("_ms") and value < math.inf for name, value in self._figures(figures).items()):
            due = now() + TICK_S
            time.sleep(TICK_S)
            lateness = max(lateness, now() - due)
        if client.is_alive():
            client.join()
        row = self._figures(figures) | {"load_average": round(os.getloadavg()[0], 1),
                                        "timer_lateness_ms": round(lateness * 1000, 1)}
        self._remove()
        return row
