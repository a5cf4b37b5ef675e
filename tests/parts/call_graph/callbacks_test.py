"""Cycles of groups, against a search that follows concrete requests."""
import json
import random
import re
from collections import Counter
from typing import Any

import suite
from harness import VERDICTS, ProgramTest

System = dict[str, Any]
Request = tuple[str, str]  # group and operation
OPERATIONS = ("order", "notify", "GET /cart/{id}", "audit")
UNNAMED = "unnamed"

SHOP = """orrery: 1
title: A callback
run_for: 5s
call_defaults: { timeout: 1s }
system:
  user: { kind: client, operation: order, arrivals: poisson rate=40/s, calls: { shop: {} } }
  shop:
    kind: service
    workers: 100
    calls: { payments: {} }
    handles:
      order: { steps: [payments] }
      notify: { service_time: 1ms }
  payments:
    kind: service
    workers: unlimited
    service_time: 20ms
    calls: { shop: {} }
    handles:
      order: { steps: [{ call: shop, operation: notify }] }
"""
STARVED = "the workers of shop waited for callbacks"


def random_system(draw: random.Random) -> System:
    names = [f"s{letter}" for letter in "abcdef"[:draw.randint(1, 6)]]

    def maybe_operation() -> dict[str, str]:
        return {"operation": draw.choice(OPERATIONS)} if draw.random() < 0.6 else {}

    system: System = {}
    for name in names:
        sort = draw.random()
        if sort < 0.12:
            system[name] = {"kind": "ambassador", "calls": {draw.choice(names): {}}}
            continue
        group = system[name] = {"kind": "service", "workers": "unlimited", "service_time": "1ms"}
        if sort < 0.24:
            system[name]["calls"] = {draw.choice(names): maybe_operation()}
            continue
        handles = {one: [{"call": draw.choice(names), **maybe_operation()} for _ in range(draw.choice((0, 0, 1, 1, 2)))]
                   for one in (*draw.sample(OPERATIONS, draw.randint(1, 4)), "other")}
        calls = {step["call"]: maybe_operation() if draw.random() < 0.3 else {}
                 for steps in handles.values() for step in steps}
        system[name] = {**group, "calls": calls, "handles": {one: {"steps": steps} for one, steps in handles.items()}}
    return system


def caused_by(system: System, request: Request) -> list[Request]:
    group, operation = system[request[0]], request[1]
    steps = [{"call": target} for target in group["calls"]]
    if "handles" in group:
        steps = group["handles"].get(operation, group["handles"]["other"])["steps"]
    return [(step["call"], step.get("operation", group["calls"][step["call"]].get("operation", operation)))
            for step in steps]


def is_endless(system: System) -> bool:
    """A chain with more calls than there are different requests must repeat one."""
    alive = {(name, operation) for name in system for operation in (*OPERATIONS, UNNAMED)}
    for _ in range(len(alive)):
        alive = {later for request in alive for later in caused_by(system, request)}
    return bool(alive)


def prune(system: System, draw: random.Random) -> None:
    """Removes steps until the system is only just finite, unless its recursion needs no step."""
    lists = [one["steps"] for group in system.values() for one in group.get("handles", {}).values()]
    while is_endless(system) and any(lists):
        draw.choice([steps for steps in lists if steps]).pop()


def visits(system: System, request: Request) -> Counter[str]:
    return sum((visits(system, later) for later in caused_by(system, request)), Counter([request[0]]))


def scenario_text(system: System) -> str:
    user = {"kind": "client", "operation": "order", "arrivals": "constant rate=1/s", "calls": {"sa": {}}}
    return json.dumps({"orrery": 1, "x-generated": True,
                       "title": "Cycles", "run_for": "1900ms", "call_defaults": {"timeout": "1s"},
                       "system": {"user": user, **system}, "expect": [{"invariants": "all"}]}, indent=1)


class CallbacksTest(ProgramTest):
    def run_shop(self, *settings: str) -> str:
        options = [word for setting in settings for word in ("--set", setting)]
        return " ".join(self.orrery("run", self.write("shop.yaml", SHOP), *options, codes=(0, 1)).stdout.split())

    def check_reported_cycle(self, system: System, error: str) -> None:
        chain = re.findall(r"cycles.yaml:\d+:\d+: error: calls form a cycle: (.*)", error)[0]
        path = [(name, operation or UNNAMED) for name, operation in re.findall(r"(s\w)(?: \((.*?)\))?", chain)]
        self.assertEqual(path[0], path[-1])
        for request, later in zip(path, path[1:]):
            self.assertIn(later, caused_by(system, request))

    def check_effects(self, system: System) -> None:
        """Each visit has one effect, and none counts as a duplicate."""
        services = [name for name in system if system[name]["kind"] == "service"]
        options = [word for name in services for word in ("--set", f"system.{name}.effects=true")]
        (self.folder / "run.db").unlink(missing_ok=True)
        self.assertNotIn("Finding", self.orrery("run", "cycles.yaml", "--trace", "run.db", *options).stdout)
        events = [json.loads(line) for line in self.orrery("export", "run.db", "--to", "jsonl").stdout.splitlines()]
        requests = sum(event["kind"] == "invoked" for event in events)
        self.assertEqual(Counter(event["node"][:2] for event in events if event.get("name") == "effect_applied"),
                         {name: count * requests for name, count in visits(system, ("sa", "order")).items()
                          if name in services})

    @suite.slow
    @suite.swept
    def test_random_graphs_are_refused_exactly_if_they_are_endless(self) -> None:
        verdicts = set()
        for seed in suite.sample(range(1000), 25):
            with self.subTest(seed=seed):
                system = random_system(random.Random(seed))
                if seed % 2:
                    prune(system, random.Random(seed))
                verdicts.add(is_endless(system))
                self.write("cycles.yaml", scenario_text(system))
                if is_endless(system):
                    self.check_reported_cycle(system, self.orrery("validate", "cycles.yaml", codes=(2,)).stderr)
                else:
                    self.check_effects(system)
        self.assertEqual(verdicts, {False, True})

    def test_recursion_is_refused_at_its_handler_however_rare(self) -> None:
        for step in ("chance: 1%", "wait: false", "operation: order"):
            done = self.orrery("run", self.write("shop.yaml", SHOP.replace("operation: notify", step)), codes=(2,))
            self.assertIn("shop.yaml:20:7: error: calls form a cycle: shop (order) -> payments (order) -> shop (order)",
                          done.stderr)

    def test_the_operation_of_a_step_prevails_over_that_of_its_call(self) -> None:
        steps = [{"call": "sb", "operation": "order"}]
        system = {"sa": {"kind": "service", "calls": {"sb": {"operation": "audit"}},
                         "handles": {"order": {"steps": steps}, "other": {"steps": []}}},
                  "sb": {"kind": "service", "calls": {"sa": {"operation": "order"}},
                         "handles": {"audit": {"steps": [{"call": "sa"}]}, "other": {"steps": []}}}}
        self.write("cycles.yaml", scenario_text(system))
        self.check_effects(system)

    @suite.slow
    def test_a_dense_cycle_loads_and_too_deep_a_chain_is_refused(self) -> None:
        def ladder(depth: int) -> str:
            names = ["order", *(f"step{level}" for level in range(depth))]
            handles = {name: {"steps": [{"call": target, "operation": later} for target in ("sa", "sb")]}
                       for name, later in zip(names, names[1:])} | {"other": {"steps": []}}
            service = {"kind": "service", "calls": {"sa": {}, "sb": {}}, "handles": handles}
            return str(self.write("ladder.yaml", scenario_text({"sa": service, "sb": service})))
        self.orrery("validate", ladder(80))  # it has 2^80 paths
        self.assertIn("nested more than 1000 deep", self.orrery("validate", ladder(1001), codes=(2,)).stderr)

    def test_a_pool_that_waits_for_its_own_callbacks_is_named(self) -> None:
        self.assertNotIn("Finding", self.run_shop())
        for timeout in ("1s", "none"):
            self.assertIn(STARVED, self.run_shop("system.shop.workers=2", f"call_defaults.timeout={timeout}"))

    def test_callbacks_that_hold_no_worker_are_not_blamed_for_an_overload(self) -> None:
        for setting in ("system.shop.hold_worker=false", "system.payments.handles.order.steps.1.wait=false"):
            report = self.run_shop("system.shop.workers=2", "system.shop.service_time=100ms", setting)
            self.assertIn("queued at shop", report)
            self.assertNotIn(STARVED, report)

    def test_the_first_remedy_ends_a_deadlock(self) -> None:
        self.write("shop.yaml", SHOP.replace("workers: 100", "workers: 2"))
        self.orrery("explain", "shop.yaml", "--apply", 1, "-o", "repaired.yaml", "--jobs", 1, codes=VERDICTS)
        self.assertIn("hold_worker: false", (self.folder / "repaired.yaml").read_text())
        self.assertNotIn("Finding", self.orrery("run", "repaired.yaml", "--seed", 7).stdout)

    @suite.slow
    def test_explain_and_weak_points_work_on_a_cycle(self) -> None:
        self.write("shop.yaml", SHOP)
        explained = self.orrery("explain", "shop.yaml", "--set", "system.shop.workers=2", "--jobs", 1, codes=VERDICTS)
        self.assertIn("system.shop.workers", explained.stdout.replace("system.shop.workers=2", ""))
        self.assertIn("payments", self.orrery("weak-points", "shop.yaml", "--jobs", 1, codes=VERDICTS).stdout)


if __name__ == "__main__":
    suite.main()
