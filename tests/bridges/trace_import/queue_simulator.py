"""Simulates random services with known limits, and writes their traces in Jaeger's format.

It shares no code with Orrery. Times are in seconds.
"""
import collections
import dataclasses
import heapq
import itertools
import math
import random
from typing import Any, Callable, Generator, Optional

Json = dict[str, Any]


@dataclasses.dataclass
class Service:
    """A service, with the policies of its only caller."""
    name: str
    mean: float
    shape: str
    instances: int = 1
    workers: Optional[int] = None
    waits_in_span: bool = True
    error_rate: float = 0
    noise: str = "none"  # a slowdown that is no limit
    incident: str = "none"
    times: int = 1
    at_once: int = 1
    pool: Optional[int] = None
    timeout: Optional[float] = None
    attempts: int = 1
    backoff: float = 0
    has_jitter: bool = False
    is_optional: bool = False
    callees: list["Service"] = dataclasses.field(default_factory=list)


class Event:
    def __init__(self) -> None:
        self.value: Optional[bool] = None
        self.listeners: list[Callable[[bool], None]] = []

    def fire(self, value: bool = True) -> None:
        if self.value is None:
            self.value = value
            for listener in self.listeners:
                listener(value)

    def then(self, listener: Callable[[bool], None]) -> None:
        if self.value is None:
            self.listeners.append(listener)
        else:
            listener(self.value)


Process = Generator[Event, Any, bool]


class Semaphore:
    def __init__(self, size: Optional[int]) -> None:
        self.size = size or math.inf
        self.users = 0
        self.waiting: collections.deque[Event] = collections.deque()

    def acquire(self) -> Event:
        event = Event()
        self.users += 1
        if self.users > self.size:
            self.waiting.append(event)
        else:
            event.fire()
        return event

    def release(self) -> None:
        self.users -= 1
        if self.waiting:
            self.waiting.popleft().fire()


class Simulation:
    def __init__(self, root: Service, rng: random.Random, rate: float, requests: int, epoch: int = 0) -> None:
        self.rng, self.now, self.epoch = rng, 0.0, 1_700_000_000 + epoch
        self.agenda: list[tuple[float, int, Event]] = []
        self.ids = itertools.count(1 + epoch * 10**6)
        self.semaphores: dict[tuple[str, str, int], Semaphore] = {}
        self.traces: dict[str, list[Json]] = collections.defaultdict(list)
        self.counts: collections.Counter[tuple[str, str]] = collections.Counter()
        self.latencies: dict[str, list[float]] = collections.defaultdict(list)
        self.incident_time = (0.3 * requests / rate, rng.uniform(0.4, 0.8) * requests / rate)
        self.start(self.arrive(root, rate, requests))
        while self.agenda:
            self.now, _, event = heapq.heappop(self.agenda)
            event.fire()

    def sleep(self, time: float) -> Event:
        event = Event()
        heapq.heappush(self.agenda, (self.now + time, next(self.ids), event))
        return event

    def overhead(self) -> Event:
        return self.sleep(self.rng.lognormvariate(math.log(1e-4), 0.5))

    def start(self, process: Process) -> Event:
        done = Event()

        def resume(value: Optional[bool]) -> None:
            try:
                event = process.send(value)
            except StopIteration as stop:
                done.fire(stop.value)
            else:
                event.then(resume)
        resume(None)
        return done

    def arrive(self, root: Service, rate: float, requests: int) -> Process:
        is_regular = self.rng.random() < 0.25
        for _ in range(requests):
            yield self.sleep(1 / rate if is_regular else self.rng.expovariate(rate))
            self.start(self.serve(root, {"traceID": f"{next(self.ids):016x}"}))
        return True

    def open_span(self, parent: Json, process: str, name: str, kind: str) -> Json:
        references = [{"refType": "CHILD_OF", "spanID": parent["spanID"]}] if "spanID" in parent else []
        span = {"traceID": parent["traceID"], "spanID": f"{next(self.ids):016x}", "references": references,
                "operationName": "get-" + name, "processID": process, "startTime": self.microseconds(),
                "tags": [{"key": "span.kind", "value": kind}]}
        self.traces[parent["traceID"]].append(span)
        return span

    def close_span(self, span: Json, is_ok: bool) -> None:
        span["duration"] = self.microseconds() - span["startTime"]
        if not is_ok:
            span["tags"].append({"key": "error", "value": True})

    def microseconds(self) -> int:
        return self.epoch * 10**6 + round(self.now * 1e6)

    def has_incident(self, service: Service, kind: str) -> bool:
        is_hit = service.incident == kind and self.incident_time[0] <= self.now < self.incident_time[1]
        self.counts["incident", service.name] += is_hit
        return is_hit

    def work(self, service: Service, running: float) -> float:
        time = service.mean * {"steady": max(0.1, self.rng.gauss(1, 0.1)), "exponential": self.rng.expovariate(1),
                               "lognormal": self.rng.lognormvariate(-0.18, 0.6),
                               "bimodal": self.rng.choice([0.5] * 4 + [3]) * self.rng.uniform(0.8, 1.2)}[service.shape]
        if service.noise == "drift":
            time *= 1 + 0.5 * math.sin(self.now)
        if service.noise == "contention":
            time *= running ** 0.25
        if service.noise == "stalls":
            time += max(0, 0.1 - (self.now + time) % 2)
        if self.has_incident(service, "pause"):
            time += self.incident_time[1] - self.now
        return time

    def acquire(self, kind: str, service: Service, instance: int) -> Generator[Event, Any, Semaphore]:
        semaphore = self.semaphores.setdefault((kind, service.name, instance), Semaphore(getattr(service, kind)))
        self.counts[kind, service.name] += semaphore.users >= semaphore.size
        yield semaphore.acquire()
        yield self.overhead()
        return semaphore

    def serve(self, service: Service, parent: Json) -> Process:
        yield self.overhead()
        if self.has_incident(service, "down"):
            return False
        instance = self.rng.randrange(service.instances)
        span = self.open_span(parent, f"{service.name}:{instance}", service.name, "server")
        workers = yield from self.acquire("workers", service, instance)
        if not service.waits_in_span:
            span["startTime"] = self.microseconds()
        yield self.sleep(self.work(service, min(workers.users, workers.size)))
        is_ok = self.rng.random() >= (0.4 if self.has_incident(service, "errors") else service.error_rate)
        for callee in service.callees:
            if not is_ok:
                break
            fan_out = Semaphore(callee.at_once)
            for call in [self.start(self.call(callee, span, instance, fan_out)) for _ in range(callee.times)]:
                is_ok &= (yield call) or callee.is_optional
            yield self.sleep(0.2 * service.mean * self.rng.random())
        self.close_span(span, is_ok)
        workers.release()
        yield self.overhead()
        return is_ok

    def call(self, callee: Service, parent: Json, instance: int, fan_out: Semaphore) -> Process:
        yield fan_out.acquire()
        is_ok = yield from self.attempt(callee, parent, instance)
        for retry in range(callee.attempts - 1):
            if is_ok:
                break
            self.counts["retry", callee.name] += retry == 0
            yield self.sleep(callee.backoff * 2 ** retry * (self.rng.random() if callee.has_jitter else 1))
            is_ok = yield from self.attempt(callee, parent, instance)
        self.counts["optional", callee.name] += not is_ok
        fan_out.release()
        return is_ok

    def attempt(self, callee: Service, parent: Json, instance: int) -> Process:
        pool = yield from self.acquire("pool", callee, instance)
        span = self.open_span(parent, parent["processID"], callee.name, "client")
        outcome, answer = Event(), self.start(self.serve(callee, span))
        answer.then(outcome.fire)
        if callee.timeout:
            self.sleep(callee.timeout + self.rng.expovariate(5000)).then(lambda _: outcome.fire(False))
        is_ok = bool((yield outcome))
        self.counts["timeout", callee.name] += answer.value is None
        self.close_span(span, is_ok)
        self.latencies[callee.name].append(span["duration"] / 1e6)
        pool.release()
        return is_ok

    def jaeger(self, sampling: float = 1, is_declared: bool = True) -> Json:
        data = []
        for trace, spans in self.traces.items():
            if self.rng.random() >= sampling:
                continue
            if is_declared:
                spans[0]["tags"] += [{"key": "sampler.type", "value": "probabilistic"},
                                     {"key": "sampler.param", "value": sampling}]
            processes = {name: {"serviceName": name.split(":")[0], "tags": [{"key": "hostname", "value": name}]}
                         for name in (span["processID"] for span in spans)}
            data.append({"traceID": trace, "spans": spans, "processes": processes})
        return {"data": data}


def random_system(rng: random.Random, rate: float, utilization: tuple[float, float]) -> list[Service]:
    """Returns a tree of five services, with its root first."""
    services = [Service(name, 0.005 * 20 ** rng.random(), rng.choice(["steady", "exponential", "lognormal", "bimodal"]),
                        instances=rng.choice([1, 1, 2, 3]), error_rate=rng.choice([0, 0, 0.03, 0.1]),
                        noise=rng.choice(["none"] * 4 + ["drift", "contention", "stalls"]))
                for name in ["front", "ash", "birch", "cedar", "elm"]]
    for position, service in enumerate(services[1:], 1):
        rng.choice(services[:position]).callees.append(service)
    for service in services[1:]:
        service.is_optional = rng.random() < 0.3
        if not service.callees and rng.random() < 0.4:
            service.times = rng.randint(2, 5)
            service.at_once = rng.randint(1, service.times)
        if rng.random() < 0.4:
            service.attempts, service.backoff = rng.randint(2, 4), rng.choice([0, 0.01, 0.05])
            service.has_jitter = rng.random() < 0.5
    pilot = Simulation(services[0], rng, rate, 100)
    for caller in services:
        for service in caller.callees:
            latencies = pilot.latencies[service.name]
            size, choice = sum(latencies) * rate / 100 / rng.uniform(*utilization), rng.random()
            if choice < 0.35:
                service.workers, service.waits_in_span = math.ceil(size / service.instances), rng.random() < 0.5
            elif choice < 0.5:
                service.pool = math.ceil(size / caller.instances)
            if rng.random() < 0.3:
                service.timeout = float(f"{max(latencies) * rng.uniform(0.8, 2):.2g}")
    return services
