"""A second model of the kubelet's rules for one idle container. It shares no code with the supervisor.
Its kubelet acts at once; tests/measured checks the delay against a real one.

Times are in seconds. The model has no queue of events: it keeps deadlines, and always handles the earliest.
"""
from dataclasses import dataclass, field
from math import inf


@dataclass
class Probe:
    period: float
    timeout: float
    initial_delay: float
    failure_threshold: int
    success_threshold: int = 1
    tick: float = inf
    sent: float = inf
    results: list[bool] = field(default_factory=list)


@dataclass
class Fault:
    verb: str
    at: float
    until: float


class Kubelet:
    def __init__(self, times: dict[str, float], probes: dict[str, Probe], faults: list[Fault], created: float) -> None:
        self.times, self.probes, self.faults = times, probes, faults
        self.now = self.started = self.hung_until = self.last_counted = created
        self.next_start, self.signal, self.deadline = created + times["provision_time"], inf, inf
        self.is_running = self.has_started_up = self.is_ready = False
        self.exits: list[float] = []
        self.counted = 0
        self.log: list[tuple[str, float]] = []
        for probe in probes.values():
            probe.tick = created + probe.period

    def run(self, end: float) -> list[tuple[str, float]]:
        """The starts and the times at which the container becomes ready, or fails a probe for good."""
        strikes = list(self.faults)
        while True:
            steps = [(self.next_start, "start"), (min(max(self.signal, self.hung_until), self.deadline), "exit"),
                     (strikes[0].at if strikes else inf, "fault")]
            for name, probe in self.probes.items():
                is_open = probe.sent < inf
                steps.append((min(probe.sent + probe.timeout, self.hung_until) if is_open else probe.tick, name))
            time, step = min(steps, key=lambda one: one[0])
            self.now = max(self.now, time)
            if self.now > end:
                return self.log
            if step == "start":
                self.start()
            elif step == "exit":
                self.exit()
            elif step == "fault":
                self.strike(strikes.pop(0))
            else:
                self.probe(step, self.probes[step])

    def listens(self) -> bool:
        return self.is_running and self.now >= self.started + self.times["start_time"]

    def strike(self, fault: Fault) -> None:
        if fault.verb == "kill" and self.is_running:
            self.exit()
        if fault.verb == "pause" and self.listens():
            self.hung_until = fault.until

    def start(self) -> None:
        self.log.append(("instance_starting", self.now))
        self.is_running, self.started, self.next_start = True, self.now, inf
        if "startup" not in self.probes:
            self.finish_startup()

    def finish_startup(self) -> None:
        self.has_started_up = True
        if "readiness" in self.probes:
            self.probes["readiness"].tick = self.now
        else:
            self.set_ready(True)

    def set_ready(self, is_ready: bool) -> None:
        if is_ready != self.is_ready:
            self.log.append(("instance_ready" if is_ready else "unready", self.now))
            if not is_ready and "readiness" in self.probes:
                self.probes["readiness"].tick = self.now
        self.is_ready = is_ready

    def exit(self) -> None:
        known_exits = self.exits if self.signal < inf else [*self.exits, self.now]
        self.next_start = self.now
        if known_exits:
            if self.now - self.last_counted > 600:
                self.counted = 0
            backoff = min(self.times["backoff"] * 2 ** (self.counted - 1), self.times["max_backoff"])
            if self.counted > 0 and self.now - known_exits[-1] < backoff:
                self.next_start += backoff
            self.counted, self.last_counted = self.counted + 1, self.next_start
        self.exits.append(self.now)
        self.is_running = self.has_started_up = False
        self.signal, self.deadline, self.hung_until = inf, inf, 0
        self.set_ready(False)
        for probe in self.probes.values():
            probe.sent = inf

    def probe(self, name: str, probe: Probe) -> None:
        if probe.sent < inf:
            probe.sent = inf
            self.add_result(name, probe, self.now >= self.hung_until)
            return
        while probe.tick <= self.now:
            probe.tick += probe.period
        if not self.is_running or self.now < self.started + probe.initial_delay:
            return
        if self.has_started_up == (name == "startup") or (self.signal < inf and name != "readiness"):
            return
        if self.now < self.hung_until:
            probe.sent = self.now
        else:
            fails = any(fault.verb == "outage" and fault.at <= self.now < fault.until for fault in self.faults)
            self.add_result(name, probe, self.listens() and not fails)

    def add_result(self, name: str, probe: Probe, is_success: bool) -> None:
        probe.results.append(is_success)
        needed = probe.success_threshold if is_success else probe.failure_threshold
        if probe.results[-needed:] != [is_success] * needed:
            return
        if name == "readiness":
            self.set_ready(is_success)
            return
        probe.results.clear()
        if not is_success:
            self.log.append((f"{name}_failed", self.now))
            self.signal = self.now + min(self.times["pre_stop"], self.times["grace"])
            self.deadline = max(self.now + self.times["grace"], self.signal + 2)
        elif name == "startup":
            self.finish_startup()
