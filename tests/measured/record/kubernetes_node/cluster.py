"""Starts the control plane, the kubelet and kube-proxy inside the recorder's namespaces, and talks to the API server.

All timers of Kubernetes keep their defaults. The processes end with the namespace of process ids.
"""
import json
import secrets
import ssl
import subprocess
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

from runtime import SOCKET, Runtime

FOLDER = Path("/run/k")
CERTIFICATE, KEY, KUBECONFIG = FOLDER / "certificate", FOLDER / "key", FOLDER / "kubeconfig"
SERVER, ETCD, NODE, SERVICES = "https://127.0.0.1:6443", "http://127.0.0.1:2379", "10.99.0.1", "10.96.0.0/24"
KUBELET = {"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration",
           "featureGates": {"KubeletInUserNamespace": True}, "containerRuntimeEndpoint": SOCKET,
           "cgroupsPerQOS": False, "enforceNodeAllocatable": [], "failSwapOn": False,
           "localStorageCapacityIsolation": False, "makeIPTablesUtilChains": False,
           "evictionHard": {"memory.available": "1Mi"}, "imageGCHighThresholdPercent": 100, "enableServer": False,
           "healthzPort": 0, "resolvConf": "", "maxPods": 250, "authorization": {"mode": "AlwaysAllow"},
           "authentication": {"webhook": {"enabled": False}, "anonymous": {"enabled": False}}}
# The zeros leave the kernel's settings alone.
PROXY = {"apiVersion": "kubeproxy.config.k8s.io/v1alpha1", "kind": "KubeProxyConfiguration", "mode": "nftables",
         "hostnameOverride": "node", "clientConnection": {"kubeconfig": str(KUBECONFIG)}, "oomScoreAdj": 0,
         "conntrack": {"maxPerCore": 0, "tcpEstablishedTimeout": "0s", "tcpCloseWaitTimeout": "0s"}}


def run(command: str) -> None:
    subprocess.run(command.split(), check=True, capture_output=True)


def start(command: str) -> None:
    with open(FOLDER / f"{command.split()[0]}.log", "w") as log:
        subprocess.Popen(command.split(), stdin=subprocess.DEVNULL, stdout=log, stderr=log)


def write(name: str, content: dict) -> Path:
    (FOLDER / name).write_text(json.dumps(content))
    return FOLDER / name


def wait_until(what: str, condition: Callable[[], object], seconds: float = 180) -> None:
    """An error in the condition counts as false, because the component that it asks may still be starting."""
    deadline, last_error = time.monotonic() + seconds, None
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except (OSError, RuntimeError, subprocess.CalledProcessError) as error:
            last_error = error
        time.sleep(0.2)
    logs = [f"{log.name}: {line}" for log in FOLDER.glob("*.log") for line in log.read_text().splitlines()[-3:]]
    raise TimeoutError("\n".join([f"waited {seconds} s for {what}; the last error was {last_error}", *logs]))


def is_ready(pod_or_node: dict) -> bool:
    return any(condition["type"] == "Ready" and condition["status"] == "True"
               for condition in pod_or_node["status"].get("conditions", []))


def prepare_namespaces() -> None:
    for folder in ("/run", "/var/lib", "/var/log"):
        run(f"mount -t tmpfs tmpfs {folder}")
    FOLDER.mkdir()
    run("ip link set lo up")
    run(f"ip address add {NODE}/32 dev lo")
    run(f"ip route add local 10.88.0.0/16 dev lo src {NODE}")  # the pods
    run(f"ip route add {SERVICES} dev lo src {NODE}")


class Cluster:
    def __init__(self) -> None:
        prepare_namespaces()
        self._token = secrets.token_hex()
        self._write_credentials()
        self._tls = ssl.create_default_context(cafile=CERTIFICATE)
        start(f"etcd --data-dir {FOLDER}/etcd --listen-client-urls {ETCD} --advertise-client-urls {ETCD}")
        start(f"kube-apiserver --etcd-servers {ETCD} --advertise-address {NODE} --tls-cert-file {CERTIFICATE} "
              f"--tls-private-key-file {KEY} --token-auth-file {FOLDER}/tokens --authorization-mode AlwaysAllow "
              f"--service-account-key-file {KEY} --service-account-signing-key-file {KEY} "
              f"--service-account-issuer recorder --service-cluster-ip-range {SERVICES} "
              "--disable-admission-plugins ServiceAccount,TaintNodesByCondition")
        self.runtime = Runtime()
        wait_until("the API server", lambda: self._open("GET", "/readyz").read())
        alone = f"--kubeconfig {KUBECONFIG} --leader-elect=false --secure-port 0"
        start(f"kube-controller-manager {alone} "
              "--controllers deployment,replicaset,horizontalpodautoscaling,endpointslice")
        start(f"kube-scheduler {alone}")
        start(f"kubelet --config {write('kubelet', KUBELET)} --kubeconfig {KUBECONFIG} --hostname-override node "
              f"--node-ip {NODE}")
        wait_until("the node", lambda: is_ready(self.call("GET", "/api/v1/nodes/node")))
        start(f"kube-proxy --config {write('proxy', PROXY)}")
        wait_until("kube-proxy", lambda: run("nft list table ip kube-proxy") is None)

    def _write_credentials(self) -> None:
        run(f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=recorder -keyout {KEY} -out {CERTIFICATE} "
            f"-addext subjectAltName=IP:127.0.0.1,IP:{NODE},DNS:localhost")
        (FOLDER / "tokens").write_text(f"{self._token},admin,1,system:masters\n")
        write(KUBECONFIG.name, {
            "apiVersion": "v1", "kind": "Config", "current-context": "recorder",
            "clusters": [{"name": "recorder",
                          "cluster": {"server": SERVER, "certificate-authority": str(CERTIFICATE)}}],
            "users": [{"name": "admin", "user": {"token": self._token}}],
            "contexts": [{"name": "recorder", "context": {"cluster": "recorder", "user": "admin"}}]})

    def _open(self, method: str, path: str, body: dict | None = None) -> Any:
        headers = {"Authorization": f"Bearer {self._token}",
                   "Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"}
        request = urllib.request.Request(SERVER + path, body and json.dumps(body).encode(), headers, method=method)
        try:
            return urllib.request.urlopen(request, context=self._tls)
        except urllib.error.HTTPError as error:
            raise RuntimeError(f"{method} {path}: {error.read().decode()}") from None

    def call(self, method: str, path: str, body: dict | None = None) -> dict:
        with self._open(method, path, body) as response:
            return json.load(response)

    def create(self, path: str, manifest: dict) -> dict:
        """The API server refuses a key that it does not know."""
        return self.call("POST", f"{path}?fieldValidation=Strict", manifest)

    def watch(self, path: str, on_change: Callable[[str, dict], None]) -> None:
        """Calls `on_change` from another thread, with the type of each event and its object."""
        # With etcd 3.4, a watch without a resource version ends with an error.
        events = self._open("GET", f"{path}?watch=true&resourceVersion=0&timeoutSeconds=86400")

        def follow() -> None:
            for event in map(json.loads, events):
                on_change(event["type"], event["object"])
            raise RuntimeError(f"the watch of {path} ended")

        threading.Thread(target=follow, daemon=True).start()
