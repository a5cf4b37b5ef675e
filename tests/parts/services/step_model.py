"""An independent event simulation of one service with random steps, after docs/model/services.md.

All times are constant, in microseconds. A process is a generator that yields a function to resume it with.
"""
import heapq
import itertools
import random
from collections import Counter, deque
from dataclasses import dataclass, field
from typing import Any, Callable, Generator

Step = dict[str, Any]
Resume = Callable[[Any], None]
Process = Generator[Callable[[Resume], None], Any, bool]
LEAVES = {"a": 3011, "b": 7919, "broken": 5227}
SERVICE_TIME = 1009


def draw_steps(rng: random.Random, depth: int) -> list[Step]:
    return [draw_step(rng, depth) for _ in range(rng.randint(2, 4))]


def draw_step(rng: random.Random, depth: int) -> Step:
    time = f"{rng.randint(1000, 9000)}us"
    kind = rng.choice(["call"] * 3 + ["delay"] * 3 + ["work", "error_rate"] + ["parallel", "steps", "one_of"] * depth)
    step: Step = {kind: time}
    if kind == "call":
        step = {"call": rng.choices(list(LEAVES), [9, 9, 1])[0], **rng.choice([{}, {"delay": time}])}
    elif kind == "error_rate":
        step = {kind: rng.choice(["0%"] * 4 + ["100%"])}
    elif kind not in ("work", "delay"):
        step = {kind: draw_steps(rng, depth - 1)}
    if kind == "one_of":
        for other in rng.sample(step[kind], len(step[kind]) - 1):
            other["weight"] = 0
    if rng.random() < 0.3:
        step["times"] = rng.randint(0, 4)
    if (kind == "parallel" or "times" in step) and rng.random() < 0.6:
        step["at_once"] = rng.randint(1, 3)
    if rng.random() < 0.15:
        step["wait"] = False
    if kind not in ("work", "delay") and rng.random() < 0.3:
        step["on_failure"] = "ignore"
    return step


def parts(step: Step) -> list[Step]:
    return step.get("steps") or step.get("parallel") or step.get("one_of") or []


def is_delay(step: Step) -> bool:
    return not step.keys() & {"call", "work", "error_rate"} and all(map(is_delay, parts(step)))


@dataclass
class Request:
    needs_worker: bool = True
    has_worker: bool = False
    actions: int = 0
    waiting: list[Resume] = field(default_factory=list)


class Model:
    def __init__(self, steps: list[Step], workers: int, arrivals: list[int]) -> None:
        self.now = 0
        self.events: list[tuple[int, int, Resume]] = []
        self.order = itertools.count()
        self.workers = workers
        self.served: list[Request] = []
        self.queue: deque[Request] = deque()
        self.returned: deque[Request] = deque()
        self.calls: Counter[str] = Counter()
        self.ends: dict[int, tuple[int, bool]] = {}  # by arrival
        for arrival in arrivals:
            self.start(self.request(steps, arrival))
        while self.events:
            self.now, _, resume = heapq.heappop(self.events)
            resume(None)
            self.assign_workers()

    def assign_workers(self) -> None:
        for request in self.served:
            request.has_worker = request.actions > 0
        self.served = [request for request in self.served if request.has_worker]
        while len(self.served) < self.workers and (self.returned or self.queue):
            request = (self.returned or self.queue).popleft()
            request.has_worker = True
            self.served.append(request)
            while request.waiting:
                request.waiting.pop(0)(None)

    def start(self, process: Process, done: Resume = lambda _: None) -> None:
        def resume(value: Any) -> None:
            try:
                wait = process.send(value)
            except StopIteration as end:
                return done(end.value)
            wait(resume)
        resume(None)

    def sleep(self, time: int) -> Callable[[Resume], None]:
        return lambda resume: heapq.heappush(self.events, (self.now + time, next(self.order), resume))

    def request(self, steps: list[Step], arrival: int) -> Process:
        yield self.sleep(arrival)
        request = Request()
        leading = list(itertools.takewhile(is_delay, steps))
        yield from self.once(request, {"steps": leading})
        yield from self.act(request, SERVICE_TIME, self.queue)
        is_ok = yield from self.once(request, {"steps": steps[len(leading):]})
        self.ends[arrival] = self.now, is_ok
        return is_ok

    def act(self, request: Request, time: int, queue: deque[Request]) -> Process:
        if request.needs_worker and not request.has_worker:
            if not request.waiting:
                queue.append(request)
            yield request.waiting.append
        request.actions += 1
        yield self.sleep(time)
        request.actions -= 1
        return True

    def in_turn(self, tasks: list[Process]) -> Process:
        for task in tasks:
            if not (yield from task):
                return False
        return True

    def together(self, tasks: list[Process], limit: int | None) -> Process:
        left, results = deque(tasks), []

        def lane(resume: Resume) -> Process:
            while left:
                results.append((yield from left.popleft()))
                if len(results) == len(tasks):
                    resume(None)
            return True

        def start_lanes(resume: Resume) -> None:
            for _ in range(limit or len(tasks)):
                self.start(lane(resume))
        if tasks:
            yield start_lanes
        return all(results)

    def background(self, process: Process) -> Process:
        self.start(process)
        return (yield from self.in_turn([]))

    def tasks(self, request: Request, step: Step, is_parallel: bool) -> list[Process]:
        is_awaited = step.get("wait", True)
        tasks = [self.once(request if is_awaited else Request(False), step) for _ in range(step.get("times", 1))]
        if "at_once" in step and "parallel" not in step:
            tasks = [self.together(tasks, step["at_once"])]
        if is_awaited:
            return tasks
        return [self.background(self.together(tasks, None) if is_parallel else self.in_turn(tasks))]

    def once(self, request: Request, step: Step) -> Process:
        time = int(step.get("work", step.get("delay", "0us"))[:-2])
        is_ok = step.get("call") != "broken" and step.get("error_rate") != "100%"
        if "call" in step:
            self.calls[step["call"]] += 1
            yield from self.act(request, time + LEAVES[step["call"]], self.returned)
        elif "work" in step:
            yield from self.act(request, time, self.returned)
        elif "delay" in step:
            yield self.sleep(time)
        elif parts(step):
            is_parallel = "parallel" in step
            tasks = [task for part in parts(step) if part.get("weight", 1)
                     for task in self.tasks(request, part, is_parallel)]
            is_ok = yield from self.together(tasks, step.get("at_once")) if is_parallel else self.in_turn(tasks)
        return is_ok or "on_failure" in step
