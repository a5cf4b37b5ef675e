"""Random service graphs, and what follows from their text without a run."""
import itertools
import random
from collections import defaultdict
from dataclasses import dataclass, field
from typing import Any

Operation = tuple[str, str]  # group, name
Step = dict[str, Any]
Relation = tuple[str, Operation, Operation]  # "before", "overlaps" or "excludes"
UTILISATION = 0.35  # roughly, of the one service that has a limit of workers
EVENT = "changed"
NOUNS = "items offers quotes rules lists plans notes totals codes slots cards tags".split()


@dataclass
class Effect:
    """What one execution of a step or handler does on average."""
    success: float = 1
    attempts: dict[Operation, float] = field(default_factory=lambda: defaultdict(float))
    ms: float = 0  # a rough mean, which only serves to choose the load

    def add(self, other: "Effect", times: float) -> None:
        self.ms += times * other.ms
        for callee, count in other.attempts.items():
            self.attempts[callee] += times * count


def parts_of(step: Step) -> list[Step]:
    return list(step.get("steps") or step.get("parallel") or step.get("one_of") or [])


def calls_in(step: Step) -> list[Step]:
    return [step] if "call" in step else [call for part in parts_of(step) for call in calls_in(part)]


def target_of(call: Step) -> Operation:
    return call["call"], call["operation"]


def relations_in(step: Step) -> list[Relation]:
    kind = "overlaps" if "parallel" in step else "excludes" if "one_of" in step else "before"
    found = [(kind, target_of(a), target_of(b)) for first, second in itertools.combinations(parts_of(step), 2)
             for a in calls_in(first) for b in calls_in(second) if a.get("wait", True)]
    return found + [relation for part in parts_of(step) for relation in relations_in(part)]


class Graph:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.system: dict[str, Any] = {}
        self.handlers: dict[Operation, Step] = {}  # callees first
        self.mean_ms: dict[str, float] = {}  # by the text of a distribution
        self.effects: dict[Operation, Effect] = defaultdict(Effect)
        self.free_names = self.random.sample("cart stock price ship ads user rank geo tax auth".split(), 8)
        self.leaves: list[Operation] = []
        self.entries = [self.add_operation("web", 0) for _ in range(self.random.randint(1, 2))]
        self.shares = [1.0] if len(self.entries) == 1 else [0.7, 0.3]
        self.visits = self.count_visits()
        self.limited, self.rate = self.limit_workers()

    def happens(self, chance: float) -> bool:
        return self.random.random() < chance

    def time(self, low: int, high: int) -> str:
        ms = self.random.randint(low, high)
        text = self.random.choice([f"exponential mean={ms}ms", f"uniform {ms / 2}ms..{ms * 1.5}ms",
                                   f"percentiles min={ms / 2}ms p50={ms * 750}us p90={ms * 1.5}ms max={ms * 3}ms"])
        self.mean_ms[text] = ms
        return text

    def add_operation(self, service: str, depth: int) -> Operation:
        group = self.system.setdefault(service, {"kind": "service", "label": f"{service}.shop", "handles": {},
                                                 "count": self.random.choice([1, 1, 2]), "workers": "unlimited"})
        noun = NOUNS[len(group["handles"])]
        name = self.random.choice([f"GET /{service}/{noun}", f"Get{noun.title()}", f"{service}.Api/{noun}"])
        handler: Step = {"service_time": self.time(3, 25)}
        group["handles"][name] = handler
        if self.happens(0.25):
            handler["error_rate"] = f"{self.random.randint(3, 15)}%"
        count = self.random.randint(*[(2, 4), (0, 2), (0, 1), (0, 0)][depth])
        used: set[Operation] = set()
        steps = [self.make_step(service, depth, used) for _ in range(count) if depth == 0 or len(self.handlers) < 9]
        if not steps:
            self.leaves.append((service, name))
        if self.happens(0.2):
            steps.insert(self.random.randint(0, len(steps)), {"delay": self.time(2, 10)})
        if steps:
            handler["steps"] = steps
        return self.register((service, name), handler)

    def register(self, operation: Operation, handler: Step) -> Operation:
        passes = 1 - float(handler.get("error_rate", "0%")[:-1]) / 100
        steps = self.effect_of(operation[0], {"steps": handler.get("steps", [])})
        self.effects[operation] = Effect(passes * steps.success, ms=self.mean_ms[handler["service_time"]])
        self.effects[operation].add(steps, passes)
        self.handlers[operation] = handler
        return operation

    def make_step(self, service: str, depth: int, used: set[Operation]) -> Step:
        form = self.random.choice("call call call parallel one_of times at_once chance unawaited ignored".split())
        call = self.make_call(service, depth, used)
        if form == "parallel":
            return {"parallel": [call, self.make_call(service, depth, used)]}
        if form == "one_of":
            return {"one_of": [{**call, "weight": self.random.randint(1, 3)}, self.make_call(service, depth, used)]}
        options: dict[str, Step] = {"times": {"times": self.random.choice([2, 3, "1..4"])},
                                    "at_once": {"times": 4, "at_once": 2}, "unawaited": {"wait": False},
                                    "chance": {"chance": f"{self.random.randint(30, 80)}%"},
                                    "ignored": {"on_failure": "ignore"}}
        return {**call, **options.get(form, {})}

    def make_call(self, service: str, depth: int, used: set[Operation]) -> Step:
        callee = self.choose_callee(depth, used)
        used.add(callee)
        retries = self.effects[callee].success < 1 and self.happens(0.5)
        policies = {"retry": {"max_attempts": self.random.randint(2, 3), "backoff": "5ms..20ms"}} if retries else {}
        self.system[service].setdefault("calls", {}).setdefault(callee[0], policies)
        return {"call": callee[0], "operation": callee[1], **({"delay": self.time(1, 4)} if self.happens(0.2) else {})}

    def choose_callee(self, depth: int, used: set[Operation]) -> Operation:
        """A new operation of a service that exists can be a callback or a self-call."""
        if self.happens(0.12) and "news" not in self.system:
            return self.add_topic()
        query = "db", self.random.choice(["get", "put"])
        if self.happens(0.2) and query not in used:
            self.system.setdefault("db", {"kind": "database", "workers": 1000, "service_time": self.time(2, 8)})
            return self.register(query, {"service_time": self.system["db"]["service_time"]})
        if self.happens(0.15) and (shared := [leaf for leaf in self.leaves if leaf not in used]):
            return self.random.choice(shared)
        is_new = self.free_names and self.happens(0.75)
        return self.add_operation(self.free_names.pop() if is_new else self.random.choice(self.services()), depth + 1)

    def add_topic(self) -> Operation:
        handler: Step = {"service_time": self.time(5, 30)}
        self.system["news"] = {"kind": "topic"}
        self.system["mailer"] = {"kind": "subscriber", "workers": 1000, "handles": {EVENT: handler}}
        handler["steps"] = [{**self.make_call("mailer", 2, set()), "on_failure": "ignore"}]
        self.register(("mailer", EVENT), handler)
        return "news", EVENT

    def services(self) -> list[str]:
        return [name for name, group in self.system.items() if group["kind"] == "service"]

    def effect_of(self, service: str, step: Step) -> Effect:
        once = self.effect_of_one(service, step)
        passes = 1 if "on_failure" in step or "wait" in step else once.success
        chance = float(step.get("chance", "100%")[:-1]) / 100
        bounds = [int(bound) for bound in str(step.get("times", 1)).split("..")]
        counts = range(bounds[0], bounds[-1] + 1)
        effect = Effect(1 - chance + chance * sum(passes**count for count in counts) / len(counts))
        for count in counts:
            made = count if "at_once" in step else sum(passes**n for n in range(count))
            effect.add(once, chance * made / len(counts))
        effect.ms *= 0 if "wait" in step else 1 / step.get("at_once", 1)
        return effect

    def effect_of_one(self, service: str, step: Step) -> Effect:
        effect = Effect(ms=self.mean_ms.get(step.get("delay", ""), 0))
        if "call" in step:
            callee = self.effects[target_of(step)]
            limit = self.system[service]["calls"][step["call"]].get("retry", {}).get("max_attempts", 1)
            attempts = sum((1 - callee.success)**n for n in range(limit))
            success = 1 - (1 - callee.success)**limit
            return Effect(success, {target_of(step): attempts}, attempts * (effect.ms + callee.ms))
        parts = [(part.get("weight", 1), self.effect_of(service, part)) for part in parts_of(step)]
        for weight, part in parts:
            if "one_of" in step:
                share = weight / sum(other for other, _ in parts)
                effect.add(part, share)
                effect.success -= share * (1 - part.success)
            else:
                effect.add(part, 1 if "parallel" in step else effect.success)
                effect.success *= part.success
        return effect

    def count_visits(self) -> dict[Operation, float]:
        """For one request of a user."""
        visits: dict[Operation, float] = defaultdict(float, zip(self.entries, self.shares))
        for operation in reversed(self.handlers):
            for callee, count in self.effects[operation].attempts.items():
                visits[("mailer", EVENT) if callee[0] == "news" else callee] += visits[operation] * count
        return visits

    def reaches(self, operation: Operation, service: str) -> bool:
        return any(callee[0] == service or self.reaches(callee, service) for callee in self.effects[operation].attempts)

    def limit_workers(self) -> tuple[str | None, float]:
        """Returns the limited service and the users' rate. A limit on the way of a callback could deadlock."""
        demands = {service: sum(self.visits[one] * self.effects[one].ms for one in self.handlers if one[0] == service)
                   for service in self.services()
                   if not any(self.reaches(one, service) for one in self.handlers if one[0] == service)}
        candidates = [service for service, ms in demands.items() if ms >= 10]
        if not candidates:
            return None, 20
        service = self.random.choice(candidates)
        group = self.system[service]
        group["workers"] = self.random.randint(1, 3)
        return service, round(UTILISATION * group["workers"] * group["count"] * 1000 / demands[service], 2)

    def scenario(self) -> dict[str, Any]:
        mix = {name: f"{share:.0%}" for (_, name), share in zip(self.entries, self.shares)}
        users = {"kind": "client", "arrivals": f"poisson rate={self.rate}/s", "mix": mix, "calls": {"web": {}}}
        return {"orrery": 1, "x-generated": True,
                "title": "A random service graph", "run_for": "10s", "call_defaults": {"timeout": "none"},
                "system": {"users": users, **self.system}}
