"""Translates a scenario into manifests, a fault and a load.

The group `web` becomes a Deployment, and each group beside it becomes a further container. `deployment` must use the
names of Kubernetes, except for OWN_KEYS. Its other keys are passed on unchanged, so the API server
refuses what it does not know.
"""
import re

from timeline import GROUP

FIRST_PORT = 8080
DEPLOYMENT_KEYS = ("replicas", "strategy", "minReadySeconds", "progressDeadlineSeconds")
POD_KEYS = ("terminationGracePeriodSeconds",)
AUTOSCALER_KEYS = ("minReplicas", "maxReplicas", "metrics", "behavior")
OWN_KEYS = ("start_time", "provision_time", "listen_queue", "autoscale")
PROBES = ("startupProbe", "readinessProbe", "livenessProbe")
VERBS = ("rolling-update", "kill", "pause")


def parse(pattern: str, text: str) -> re.Match:
    if not (match := re.fullmatch(pattern, text)):
        raise ValueError(f"the recorder cannot read {text!r}; it expects {pattern}")
    return match


def seconds(duration: str) -> float:
    number, unit = parse(r"([\d.]+)(ms|s)", duration).groups()
    return float(number) / (1000 if unit == "ms" else 1)


class Workload:
    def __init__(self, scenario: dict) -> None:
        groups = scenario["system"]
        self._members = {name: group for name, group in groups.items() if GROUP in (name, group.get("beside"))}
        self._settings = groups[GROUP]["deployment"]
        self.replicas = self._settings["replicas"]
        self.autoscales = "maxReplicas" in self._settings
        self.duration = seconds(scenario["run_for"])
        self.service_times = {name: seconds(group["service_time"]) for name, group in self._members.items()}
        probes = [self._settings[name] for name in PROBES if name in self._settings]
        self.longest_period = max((probe.get("periodSeconds", 10) for probe in probes), default=0)
        self.longest_initial_delay = max((probe.get("initialDelaySeconds", 0) for probe in probes), default=0)
        self._base_rate = sum(float(parse(r"constant rate=([\d.]+)/s", group["arrivals"])[1])
                              for name, group in groups.items() if name not in self._members)
        faults = scenario.get("faults", [])
        self._overloads = [fault for fault in faults if "overload" in fault]
        self.verb, self.fault_time = None, 0.0
        for fault in (fault for fault in faults if "overload" not in fault):
            verb = next((verb for verb in VERBS if fault.keys() == {"at", verb}), None)
            if self.verb or not verb:
                raise ValueError(f"the recorder supports overloads, and one of {VERBS} without options; got {fault}")
            self.verb, self.fault_time = verb, seconds(fault["at"])

    def rate(self, time: float) -> float:
        """Requests per second, at this time of the scenario."""
        rate = self._base_rate if time >= 0 else 0
        for fault in self._overloads:
            if 0 <= time - seconds(fault["at"]) < seconds(fault["for"]):
                rate *= fault["factor"]
        return rate

    def _chosen(self, keys: tuple[str, ...]) -> dict:
        return {key: self._settings[key] for key in keys if key in self._settings}

    def _container(self, name: str, port: int) -> dict:
        settings = self._members[name].get("deployment", {})
        elsewhere = DEPLOYMENT_KEYS + POD_KEYS + AUTOSCALER_KEYS + OWN_KEYS if name == GROUP else ("start_time",)
        variables = {"PORT": port, "LISTEN_QUEUE": settings.get("listen_queue", 4096),
                     "START_TIME": seconds(settings.get("start_time", "0s"))}
        return {"name": name, "image": "application:1",
                "env": [{"name": key, "value": str(value)} for key, value in variables.items()],
                **{key: value for key, value in settings.items() if key not in elsewhere}}

    def deployment(self, name: str) -> dict:
        names = sorted(self._members, key=lambda member: member != GROUP)
        annotations = {"provision-time": str(seconds(self._settings.get("provision_time", "0s")))}
        template = {"metadata": {"labels": {"app": name}, "annotations": annotations},
                    "spec": {"containers": [self._container(member, port)
                                            for port, member in enumerate(names, FIRST_PORT)],
                             **self._chosen(POD_KEYS)}}
        return {"metadata": {"name": name},
                "spec": {"selector": {"matchLabels": {"app": name}}, "template": template,
                         **self._chosen(DEPLOYMENT_KEYS)}}

    def service(self, name: str) -> dict:
        return {"metadata": {"name": name}, "spec": {"selector": {"app": name}, "ports": [{"port": FIRST_PORT}]}}

    def autoscaler(self, name: str) -> dict:
        return {"metadata": {"name": name},
                "spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": name},
                         **self._chosen(AUTOSCALER_KEYS)}}
