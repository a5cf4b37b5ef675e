"""Draws a Deployment and its autoscaler, together with the same settings under Orrery's names."""
import random
from typing import Any

Map = dict[str, Any]

POD_KEYS: Map = {
    "volumes": [{"name": "cache", "emptyDir": {}}], "dnsPolicy": "Default", "nodeSelector": {"disk": "ssd"},
    "serviceAccountName": "shop", "automountServiceAccountToken": False, "nodeName": "one", "hostPID": False,
    "hostIPC": True, "shareProcessNamespace": True, "securityContext": {"runAsUser": 1000}, "hostname": "web",
    "imagePullSecrets": [{"name": "registry"}], "subdomain": "shop", "affinity": {}, "schedulerName": "other",
    "tolerations": [{"operator": "Exists"}], "hostAliases": [{"ip": "192.0.2.1", "hostnames": ["db"]}],
    "priorityClassName": "high", "priority": 5, "dnsConfig": {"searches": ["shop.example"]}, "os": {"name": "linux"},
    "runtimeClassName": "sandbox", "enableServiceLinks": False, "preemptionPolicy": "Never", "hostUsers": True,
    "setHostnameAsFQDN": False, "schedulingGates": [{"name": "quota"}], "restartPolicy": "Always"}
CONTAINER_KEYS: Map = {
    "command": ["serve"], "args": ["--port", "8080"], "workingDir": "/srv", "ports": [{"containerPort": 8080}],
    "env": [{"name": "LOG_LEVEL", "value": "debug"}], "envFrom": [{"configMapRef": {"name": "web"}}], "tty": True,
    "resizePolicy": [{"resourceName": "cpu", "restartPolicy": "NotRequired"}], "stdin": True, "stdinOnce": True,
    "terminationMessagePath": "/end", "terminationMessagePolicy": "FallbackToLogsOnError",
    "imagePullPolicy": "Always", "securityContext": {"readOnlyRootFilesystem": True}}
HANDLERS: dict[str, tuple[Map, str]] = {
    "httpGet": ({"path": "/live", "port": 8080}, "request"), "grpc": ({"port": 9090}, "request"),
    "tcpSocket": ({"port": 8080}, "tcp"), "exec": ({"command": ["true"]}, "exec")}


class Draw:
    """Each method returns a part of a manifest, and adds what it means to `declared`."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)

    def maybe(self, chance: float = 0.5) -> bool:
        return self.random.random() < chance

    def some(self, keys: Map) -> Map:
        return {key: value for key, value in keys.items() if self.maybe(0.3)}

    def numbers(self, declared: Map, rows: list[tuple[str, str, str, list[int]]]) -> Map:
        """A row has both names, the unit and the values."""
        part = {}
        for key, name, unit, values in rows:
            if self.maybe():
                part[key] = self.random.choice(values)
                declared[name] = f"{part[key]}{unit}"
        return part

    def probe(self, declared: Map, is_readiness: bool) -> Map:
        handler = self.random.choice(list(HANDLERS))
        content, declared["type"] = HANDLERS[handler]
        last = (("successThreshold", "success_threshold", "", [0, 1, 2]) if is_readiness
                else ("terminationGracePeriodSeconds", "grace", "s", [1, 4]))
        part = self.numbers(declared, [
            ("periodSeconds", "period", "s", [0, 1, 3]), ("timeoutSeconds", "timeout", "s", [0, 2]),
            ("failureThreshold", "failure_threshold", "", [0, 2, 5]),
            ("initialDelaySeconds", "initial_delay", "s", [0, 2]), last])
        for name in [name for name, value in declared.items() if value in ("0", "0s")]:
            del declared[name]
        return {handler: dict(content), **part}

    def container(self, name: str, declared: Map) -> Map:
        request = self.random.choice([100, 250])
        declared["resources"] = {"requests": {"cpu": f"{request}m", "memory": "128Mi"}}
        part: Map = {"name": name, "image": f"shop/{name}:1", **self.some(CONTAINER_KEYS), "resources": {
            "requests": {"cpu": str(request / 1000), "memory": "128Mi", **self.some({"ephemeral-storage": "1Gi"})}}}
        if self.maybe():
            part["resources"]["limits"] = {"cpu": "1", "memory": "1.5Gi", **self.some({"example.com/gpu": "1"})}
            declared["resources"]["limits"] = {"cpu": "1000m", "memory": "1536Mi"}
        for probe in "liveness", "readiness", "startup":
            if self.maybe():
                part[f"{probe}Probe"] = self.probe(declared.setdefault(f"{probe}_probe", {}), probe == "readiness")
        hooks: Map = self.some({"postStart": {"exec": {"command": ["warm-up"]}}})
        if self.maybe():
            seconds = self.random.randint(0, 3)
            declared["pre_stop"] = f"{seconds}s"
            hooks["preStop"] = self.random.choice([
                {"sleep": {"seconds": seconds}}, {"exec": {"command": ["sleep", str(seconds)]}},
                {"exec": {"command": ["/bin/sh", "-c", f"sleep {seconds}; kill -TERM 1"]}}])
        return {**part, "lifecycle": hooks} if hooks else part

    def strategy(self, declared: Map) -> Map:
        if self.maybe(0.2):
            declared["strategy"] = "recreate"
            return {"type": "Recreate"}
        if self.maybe(0.2):
            return {}
        declared.update(max_surge=self.random.choice([1, "50%"]), max_unavailable=self.random.choice([0, 1, "100%"]))
        return {"type": "RollingUpdate",
                "rollingUpdate": {"maxSurge": declared["max_surge"], "maxUnavailable": declared["max_unavailable"]}}

    def deployment(self, web: Map, proxy: Map | None) -> Map:
        declared = web["deployment"]
        pod = {**self.some(POD_KEYS), "containers": [self.container("app", declared)],
               **self.numbers(declared, [("terminationGracePeriodSeconds", "grace", "s", [3, 8])])}
        if proxy is not None:
            sidecar = self.container("proxy", proxy)
            proxy["grace"] = declared.get("grace", "30s")
            if self.maybe():
                pod["containers"].insert(self.random.randint(0, 1), sidecar)
            else:
                pod["initContainers"] = [{"name": "migrate", "image": "shop/migrate:1"},
                                         {**sidecar, "restartPolicy": "Always"}]
                proxy["sidecar"] = "native"
        rollout = declared.setdefault("rolling_update", {})
        web["count"] = self.random.randint(1, 3)
        return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {
            "replicas": web["count"], "selector": {"matchLabels": {"app": "web"}}, "strategy": self.strategy(rollout),
            **self.numbers(rollout, [("minReadySeconds", "min_ready", "s", [0, 2]),
                                     ("progressDeadlineSeconds", "progress_deadline", "s", [5, 60])]),
            "template": {"metadata": {"labels": {"app": "web"}}, "spec": pod}}}

    def metric(self, resource: str, declared: Map, containers: dict[str, str]) -> Map:
        if self.maybe():
            target: Map = {"type": "Utilization", "averageUtilization": self.random.choice([40, 70])}
            declared[resource] = f"{target['averageUtilization']}%"
        else:
            target = {"type": "AverageValue", "averageValue": {"cpu": "80m", "memory": "60Mi"}[resource]}
            declared[f"{resource}_per_instance"] = target["averageValue"]
        if self.maybe():
            declared[f"{resource}_of"] = "pod"
            return {"type": "Resource", "resource": {"name": resource, "target": target}}
        container = self.random.choice(list(containers))
        declared[f"{resource}_of"] = containers[container]
        return {"type": "ContainerResource",
                "containerResource": {"name": resource, "container": container, "target": target}}

    def rules(self, declared: Map) -> Map:
        part = self.numbers(declared, [("stabilizationWindowSeconds", "stabilization", "s", [0, 20])])
        if self.maybe():
            part["selectPolicy"] = self.random.choice(["Max", "Min", "Disabled"])
            declared["select"] = part["selectPolicy"].lower()
        policies = [{"type": kind, "value": self.random.choice([1, 2] if kind == "Pods" else [30, 100]),
                     "periodSeconds": self.random.choice([15, 40])}
                    for kind in self.random.choices(["Pods", "Percent"], k=self.random.randint(0, 3))]
        if policies:
            part["policies"] = policies
            declared["further_limits"] = ", ".join(
                f"{one['value']}{'%' * (one['type'] == 'Percent')} per {one['periodSeconds']}s" for one in policies)
        return part

    def autoscaler(self, declared: Map, containers: dict[str, str]) -> Map:
        declared.update(max=self.random.randint(4, 9), cpu_of="pod")
        spec = {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
                "maxReplicas": declared["max"], **self.numbers(declared, [("minReplicas", "min", "", [1, 2])])}
        version = self.random.choice(["v1", "v2", "v2", "v2"])
        if version == "v1":
            spec |= self.numbers(declared, [("targetCPUUtilizationPercentage", "cpu", "%", [40, 70])])
        elif resources := [resource for resource in ("cpu", "memory") if self.maybe(0.6)]:
            del declared["cpu_of"]
            spec["metrics"] = [self.metric(resource, declared, containers) for resource in resources]
        if version == "v2" and self.maybe(0.7):
            declared["scale_up"] = {}
            spec["behavior"] = {f"scale{way}": self.rules(declared.setdefault(f"scale_{way.lower()}", {}))
                                for way in ("Up", "Down") if self.maybe()}
        return {"apiVersion": f"autoscaling/{version}", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "web"},
                "spec": spec}


def scenario(web: Map, proxy: Map | None) -> Map:
    """A run in which probes, hooks, rollouts and the autoscaler all matter."""
    own = {"start_time": "1500ms", "memory": {"base": "100Mi"}}
    system = {"user": {"kind": "client", "arrivals": "constant rate=4/s", "calls": {"web": {"timeout": "1s"}}},
              "web": {"kind": "service", "service_time": "150ms", **web, "deployment": web["deployment"] | own}}
    if proxy is not None:
        system["proxy"] = {"kind": "service", "beside": "web", "deployment": proxy | own,
                           **{key: web[key] for key in web if key == "count"}}
    return {"orrery": 1, "title": "A random manifest", "run_for": "100s", "system": system,
            "faults": [{"at": "20s", "rolling-update": "web"}, {"at": "50s", "pause": "any web", "for": "35s"}]}


def draw(seed: int) -> tuple[list[Map], Map, Map | None]:
    """The objects of Kubernetes, and the declared settings of `web` and of its sidecar, if it has one."""
    dice = Draw(seed)
    web: Map = {"deployment": {"autoscale": {}}}
    proxy: Map | None = {} if dice.maybe() else None
    containers = {"app": "web"} | ({} if proxy is None else {"proxy": "proxy"})
    return [dice.deployment(web, proxy), dice.autoscaler(web["deployment"]["autoscale"], containers)], web, proxy


def pasted(manifest: Map, proxy: Map | None) -> Map:
    """The scenario with the manifest in place of the declared settings."""
    return scenario({"deployment": manifest}, None if proxy is None else {})
