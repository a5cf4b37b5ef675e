"""Traces of random applications, with what the scenario language cannot express exactly.

A request's times share a random factor, loops have skewed lengths, and one request's choices depend on each other.
"""
import random
from dataclasses import dataclass, field
from typing import Any

Span = dict[str, Any]


@dataclass
class Operation:
    service: str
    name: str
    own: float  # the median, in microseconds
    sigma: float
    error_rate: float
    steps: list[tuple[str, list["Operation"]]] = field(default_factory=list)


def random_entries(rng: random.Random) -> list[Operation]:
    below: list[Operation] = []
    layer: list[Operation] = []
    for depth, size in enumerate([8, 5, 3]):
        layer = [Operation(f"tier{depth}{rng.choice('abc')}", f"Do{'ABCDEFGH'[i]}", 300 * 30 ** rng.random(),
                           rng.uniform(0.1, 1), rng.choice([0, 0, 0, 0.03])) for i in range(size)]
        for operation in layer:
            for _ in range(rng.randint(1, 3) if below else 0):
                kind = rng.choice(["call", "call", "miss", "either", "loop", "parallel", "pool", "background"])
                operation.steps.append((kind, rng.sample(below, 2)))
        below += layer
    return layer


class Recorder:
    def __init__(self, seed: int, traces: int) -> None:
        self.rng = random.Random(seed)
        self.spans: list[Span] = []
        entries = random_entries(self.rng)
        shared_sigma = self.rng.choice([0, 0.3, 0.6])
        now = 1.7e15
        for number in range(traces):
            now += self.rng.expovariate(1e-5)
            self.trace = f"{number + 1:032x}"
            self.factor = self.rng.lognormvariate(0, shared_sigma)
            self.misses = self.rng.random() < 0.3
            self.items = 1 + int(self.rng.expovariate(0.5))
            self.serve(self.rng.choice(entries), None, now)

    def time(self, median: float, sigma: float) -> float:
        return median * self.factor * self.rng.lognormvariate(0, sigma)

    def begin(self, kind: str, service: str, name: str, parent: Span | None, now: float) -> Span:
        span: Span = {"traceId": self.trace, "id": f"{len(self.spans) + 1:016x}", "kind": kind, "name": name,
                      "timestamp": int(now), "localEndpoint": {"serviceName": service}}
        if parent:
            span["parentId"] = parent["id"]
        self.spans.append(span)
        return span

    @staticmethod
    def end(span: Span, now: float, is_ok: bool) -> tuple[float, bool]:
        span["duration"] = int(now) - span["timestamp"]
        if not is_ok:
            span["tags"] = {"error": "true"}
        return now, is_ok

    def call(self, callee: Operation, parent: Span, now: float) -> tuple[float, bool]:
        now += self.time(20, 0.5)
        span = self.begin("CLIENT", parent["localEndpoint"]["serviceName"], callee.name, parent, now)
        now, is_ok = self.serve(callee, span, now + self.time(300, 0.7))
        return self.end(span, now + self.time(200, 0.7), is_ok)

    def serve(self, operation: Operation, parent: Span | None, now: float) -> tuple[float, bool]:
        span = self.begin("SERVER", operation.service, operation.name, parent, now)
        share = self.time(operation.own, operation.sigma) / (len(operation.steps) + 1)
        for kind, callees in operation.steps:
            now, is_ok = self.step(kind, callees, span, now + share)
            if not is_ok:
                return self.end(span, now + 10, False)
        return self.end(span, now + share, self.rng.random() >= operation.error_rate)

    def step(self, kind: str, callees: list[Operation], span: Span, now: float) -> tuple[float, bool]:
        if kind == "background":
            self.call(callees[0], span, now)
            return now, True
        jobs = {"call": callees[:1], "miss": callees * self.misses, "either": [self.rng.choice(callees)],
                "loop": callees * self.items, "parallel": callees, "pool": callees[:1] * (self.items + 2)}[kind]
        workers = [now] * (3 if kind in ("parallel", "pool") else 1)
        for job in jobs:
            workers.sort()
            workers[0], is_ok = self.call(job, span, workers[0])
            if not is_ok:
                return max(workers), False
        return max(workers), True
