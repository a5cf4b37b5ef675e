"""Draws rollouts, and judges their events by the guarantees of a Kubernetes Deployment."""
import itertools
import random
from collections.abc import Iterator
from dataclasses import dataclass

from random_deployment import Settings, random_deployment

EVENTS = """SELECT e.time, l.node, l.name, l.a, l.b FROM log l JOIN events e USING (id)
    WHERE l.kind = 'event' AND l.node LIKE 'web-%' ORDER BY id"""
Event = tuple[int, str, str, int, int]
MS = 1_000_000


def random_rollouts(seed: int) -> Settings:
    """Overlapping rollouts, rollbacks and kills, some with an autoscaler. The last version is healthy."""
    draw = random.Random(seed)
    count, amounts = draw.randint(1, 12), ["0", "1", "2", "5", "10%", "25%", "34%", "50%", "100%"]
    surge = draw.choice(amounts)
    section = random_deployment(draw)
    section["rolling_update"] = {"max_surge": surge, "max_unavailable": draw.choice(amounts[surge == "0":]),
                                 "min_ready": f"{draw.choice([0, 0, 700])}ms"}
    if draw.random() < 0.3:
        section["autoscale"] = {"min": 1, "max": 12, "workers": "20%", "period": "1s",
                                "scale_down": {"stabilization": "2s"}}
    update = {"rolling-update": "web"}
    broken = {**update, "set": {"deployment.start_time": "1h"}}
    others: list[Settings] = [update, broken, {**broken, "for": "2s"}, {"rollout-undo": "web"},
                              {"kill": "any web", "for": "3s", "optional": True}]
    faults = [{"at": "1s", **draw.choice(others[:2])},
              *({"at": f"{draw.randint(1001, 9000)}ms", **draw.choice(others)} for _ in range(draw.randint(0, 4))),
              {"at": "12s", **update, "set": {"error_rate": "0%"}}]
    system = {"user": {"kind": "client", "arrivals": "poisson rate=4/s", "calls": {"web": {"timeout": "5s"}}},
              "web": {"kind": "service", "count": count, "workers": 2, "service_time": "400ms", "deployment": section}}
    return {"orrery": 1, "title": "Rollouts", "seed": seed, "run_for": "60s", "system": system, "faults": faults}


def limits(pace: Settings, wanted: int) -> tuple[int, int]:
    """The fewest available instances, and the most instances."""
    def amount(text: str, bias: int) -> int:
        return (int(text[:-1]) * wanted + bias) // 100 if text.endswith("%") else int(text)

    surge, unavailable = amount(pace["max_surge"], 99), amount(pace["max_unavailable"], 0)
    return wanted - (unavailable if surge or unavailable else 1), wanted + surge


@dataclass
class Pod:
    revision: int = 1
    available_from: float = 0


class Observer:
    def __init__(self, group: Settings) -> None:
        self.pace = group["deployment"]["rolling_update"]
        self.min_ready = int(self.pace["min_ready"].removesuffix("ms")) * MS
        self.pods = {f"web-{number + 1}": Pod() for number in range(group["count"])}
        self.wanted, self.revision, self.completed = group["count"], 1, 1
        self.terminating = self.removals = 0
        self.scaled_at = -1

    def available(self, now: int) -> list[Pod]:
        return [pod for pod in self.pods.values() if pod.available_from <= now]

    def apply(self, now: int, node: str, name: str, a: int, b: int) -> Iterator[str]:
        fewest, most = limits(self.pace, self.wanted)
        if name == "instance_created":
            self.pods[node] = Pod(a, float("inf"))
            if len(self.pods) > most:
                yield "too many instances"
        elif name == "instance_terminating":
            self.terminating += 1
            self.removals += 1
            # Proportional scaling ignores availability, in Kubernetes too.
            if self.pods.pop(node).available_from <= now != self.scaled_at and len(self.available(now)) < fewest:
                yield "too few available instances"
        elif name == "instance_vacant":
            self.terminating -= 1
        elif name == "instance_ready":
            self.pods[node].available_from = now + self.min_ready
        elif name in ("instance_not_ready", "instance_starting", "restart_delayed"):
            self.pods[node].available_from = float("inf")
        elif name in ("scaled_up", "scaled_down"):
            self.wanted, self.scaled_at = b, now
        elif name == "rollout_began":
            self.revision = a
        elif name == "rollout_completed":
            self.completed = a
            if [pod.revision for pod in self.available(now)] != [a] * self.wanted or len(self.pods) != self.wanted:
                yield "completed too early"

    def missed_steps(self, now: int) -> Iterator[str]:
        fewest, most = limits(self.pace, self.wanted)
        updated = sum(pod.revision == self.revision for pod in self.pods.values())
        if updated < self.wanted and len(self.pods) < most and not self.terminating:
            yield "an instance could be created"
        if updated < len(self.pods) and len(self.available(now)) > max(0, fewest):
            yield "an instance could be removed"

    def violations(self, events: list[Event]) -> Iterator[tuple[int, str]]:
        for now, batch in itertools.groupby((event for event in events if event[0] > 0), lambda event: event[0]):
            found = [text for event in batch for text in self.apply(*event)]
            yield from ((now, text) for text in [*found, *self.missed_steps(now)])
        if self.completed != self.revision:
            yield events[-1][0], "the last rollout is incomplete"
