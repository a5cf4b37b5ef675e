"""A stand-in for metrics-server. It reports the CPU use that the current trial computes from its scenario's load."""
import http.server
import json
import ssl
import threading
import time
from collections.abc import Callable

from cluster import CERTIFICATE, KEY, Cluster, wait_until

PORT, WINDOW_S = 4443, 15
GROUP, VERSION = "metrics.k8s.io", "v1beta1"
ROOT = f"/apis/{GROUP}/{VERSION}"
RESOURCES = {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": f"{GROUP}/{VERSION}", "resources": [
    {"name": "pods", "singularName": "", "namespaced": True, "kind": "PodMetrics", "verbs": ["get", "list"]}]}
Usage = list[tuple[dict, dict[str, float]]]  # each pod's metadata, and the cores that each of its containers uses


def pod_metrics(usage: Usage) -> dict:
    return {"kind": "PodMetricsList", "apiVersion": f"{GROUP}/{VERSION}", "metadata": {}, "items": [
        {"metadata": {key: metadata[key] for key in ("name", "namespace", "labels")},
         "timestamp": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()), "window": f"{WINDOW_S}s",
         "containers": [{"name": name, "usage": {"cpu": f"{round(cores * 1e9)}n"}} for name, cores in use.items()]}
        for metadata, use in usage]}


def serve(cluster: Cluster, usage: Callable[[], Usage]) -> None:
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            path = self.path.split("?")[0]
            if path not in (ROOT, f"{ROOT}/namespaces/default/pods"):
                return self.send_error(404)
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(RESOURCES if path == ROOT else pod_metrics(usage())).encode())

        def log_message(self, *_: object) -> None:
            pass

    server = http.server.ThreadingHTTPServer(("127.0.0.1", PORT), Handler)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(CERTIFICATE, KEY)
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    cluster.create("/api/v1/namespaces/default/services",
                   {"metadata": {"name": "metrics"}, "spec": {"type": "ExternalName", "externalName": "localhost"}})
    cluster.create("/apis/apiregistration.k8s.io/v1/apiservices", {"metadata": {"name": f"{VERSION}.{GROUP}"}, "spec": {
        "group": GROUP, "version": VERSION, "service": {"name": "metrics", "namespace": "default", "port": PORT},
        "insecureSkipTLSVerify": True, "groupPriorityMinimum": 100, "versionPriority": 100}})
    wait_until("the metrics API", lambda: cluster.call("GET", ROOT))
