"""The exit code of `orrery run` must agree with the raw events of the run, as raw_verdict.py reads them.

ORRERY_SYSTEMS=FIRST..LAST chooses the seeds of the random systems. `exit_codes_test.py SEED` prints a scenario.
"""
import json
import math
import os
import re
import subprocess
import sys
import tempfile
import unittest
from collections import Counter
from collections.abc import Iterator
from random import Random
from typing import NamedTuple

import suite
from colours_test import CALL, RETRIED, background_step, consumer, idle_raft, job, store, system_of
from mixed_systems import RUN_SECONDS, Builder, System, mixed_system, random_fault
from raw_verdict import Bound, Harm, RawRun

FIRST, LAST = map(int, os.environ.get("ORRERY_SYSTEMS", "1..40").split(".."))
ACCEPTABLE = ("lost writes", "repeated effects", "half-done operations", "wrong data", "stale writes",
              "failed requests", "failed job runs", "leader outages")


class CarelessBuilder(Builder):
    """Builds the designs in which faults do damage, and makes more mistakes in them."""

    def __init__(self, seed: int):
        super().__init__(seed)
        self.has_clients = True

    def flaw(self) -> bool:
        return self.chance(0.2)

    def job(self) -> None:
        super().job()
        if "election" in self.system.groups["job"] and self.chance(0.6):
            self.system.groups["job"]["election"]["fencing"] = False

    def build(self) -> System:
        entry = self.pick(self.payments, self.database, self.raft, self.broker, self.broker, self.dual_write,
                          self.dual_write, self.relayed, self.projected, self.job, self.job)()
        if entry:
            self.client(self.pick(self.service, self.background)(entry) if self.chance(0.3) else entry)
        return self.system


def aimed_fault(draw: Random, system: System) -> dict:
    """A fault that is likely to do damage: it deposes a leader, or interrupts or delays the work on a write."""
    leading = [name for name, group in system.groups.items() if {"election", "failover"} & set(group)]
    name = draw.choice([one for one in system.groups if one not in system.clients] + leading * 3)
    group = system.groups[name]
    timing = {"at": f"{draw.choice([4, 8]) * 1000 + draw.randint(5, 290)}ms", "optional": True}
    if "election" in group:
        return timing | {"pause": f"leader of {name}", "for": "6500ms"}
    if "failover" in group:
        return timing | {"partition": f"primary of {name} <-> others of {name}", "for": "4s"}
    return timing | {"for": draw.choice(["300ms", "1500ms"])} | draw.choice(
        [{"pause": name}, {"kill": name}, {"crash": name, "disk": "lose"}])


def random_system(seed: int) -> System:
    draw = Random(f"exit codes {seed}")
    if draw.random() < 0.35:
        system = mixed_system(seed)
    else:
        system = CarelessBuilder(seed).build()
        system.scenario["faults"] = [{"id": f"fault{number}", **kind(draw, system)}
                                     for number, kind in enumerate([aimed_fault, random_fault][:draw.choice([1, 2])])]
    for fault in system.scenario["faults"]:
        # A required fault whose role no node has is an error in the scenario.
        if draw.random() < 0.25 and " of " not in json.dumps(fault):
            del fault["optional"]
        if draw.random() < 0.06:
            fault["at"] = f"{RUN_SECONDS + 5}s"
    return system


def random_bound(draw: Random, raw: RawRun) -> Bound | None:
    """Most bounds lie just beside their figure, where any request that is counted wrongly changes the result."""
    system = raw.system
    counted = [(metric, group) for metric in ("data_lost", "data_duplicated")
               for group in raw.stores() + raw.consumers() + system.performers]
    counted += [("data_half_done", "shop")] * 3 * ("shop" in system.groups)
    if not system.clients and not counted:
        return None
    if not system.clients or counted and draw.random() < 0.25:
        damaged = [one for one in counted if raw.figure(Bound(*one))]
        bound = Bound(*draw.choice(damaged or counted))
        figure = raw.figure(bound)
        return bound._replace(**draw.choice([{"limit": max(figure - 1, 0)}, {"limit": figure + 50},
                                             {"sign": ">=", "limit": 1} if figure else {}]))
    begin = draw.randint(0, RUN_SECONDS - 2)
    lasting = [one["id"] for one in system.scenario["faults"] if "for" in one and raw.has_struck(one["id"])]
    period = draw.choice([None, None, (begin, draw.randint(begin + 1, RUN_SECONDS)), *lasting])
    bound = Bound("success_rate", draw.choice(system.clients), ">=", period=period)
    step = draw.choice([-1, 1, 1])
    if draw.random() < 0.5:
        near = min(max(math.floor((raw.figure(bound) or 0) * 10_000 - step * 5), 1), 10_000)
        return bound._replace(limit=draw.choice([near, near, 9_000, 9_900]) / 10_000)
    bound = bound._replace(metric="latency", sign="<=", statistic=draw.choice(["p50", "p90", "p99", "mean", "max"]))
    # The figure of the successes tempts a bound that leaves the failures out.
    near = round((raw.figure(bound._replace(for_successes=True)) or 1e7) * (1 + step * 0.02), -3)
    return bound._replace(limit=draw.choice([near, near, 2e8]), for_successes=draw.random() < 0.4)


def random_acceptance(draw: Random, raw: RawRun) -> list[str]:
    """Names some of the harms of the run, some of them at another group, and some that the run does not have."""
    names = {draw.choice(ACCEPTABLE)}
    for one in raw.harms([]):
        if one.is_proven and one.name in ACCEPTABLE and draw.random() < 0.8:
            others = raw.system.clients if one.name == "failed requests" else raw.stores() + raw.consumers()
            groups = sorted(one.groups) * 3 + (others if one.name in ACCEPTABLE[:2] else [])
            names.add(draw.choice([one.name, f"{one.name} at {draw.choice(groups)}"]))
    return sorted(names)


class Plan(NamedTuple):
    system: System
    bounds: list[Bound]
    accepted: list[str]

    def text(self, accept_line: str = "") -> str:
        """A given line replaces the plan's own list of accepted harms."""
        keys = self.system.scenario | {"expect": list(map(str, self.bounds)),
                                       "accept": [] if accept_line else self.accepted}
        return "".join(f"{key}: {json.dumps(value)}\n" for key, value in keys.items() if value) + accept_line


def run(text: str, *options: str, program: str = "") -> subprocess.CompletedProcess:
    done = subprocess.run([program or os.environ["ORRERY_PROGRAM"], "run", "-", *options], input=text,
                          capture_output=True, text=True)
    assert done.returncode in (0, 1, 4), f"{done.stderr}\n{text}"
    return done


def recorded(plan: Plan, program: str = "") -> tuple[subprocess.CompletedProcess, RawRun]:
    with tempfile.TemporaryDirectory() as folder:
        file = os.path.join(folder, "run.orrery")
        return run(plan.text(), "--trace", file, program=program), RawRun(plan.system, file)


def random_plan(seed: int) -> Plan:
    """Every second system has expectations. They and the accepted harms are drawn with a first run at hand."""
    plain, draw = Plan(random_system(seed), [], []), Random(f"plan {seed}")
    has_bounds, accepts = seed % 2 == 0, draw.random() < 0.35
    if not has_bounds and not accepts:
        return plain
    raw = recorded(plain)[1]
    bounds = [random_bound(draw, raw) for _ in range(draw.choice([1, 1, 2, 3]) * has_bounds)]
    accepted = random_acceptance(draw, raw) if accepts else []
    return Plan(plain.system, list(dict.fromkeys(filter(None, bounds))), accepted)


def is_named(harm: Harm, names: list[str]) -> bool:
    return any(name in names for name in (harm.name, *(f"{harm.name} at {group}" for group in harm.groups)))


def is_covered(harm: Harm, held: list[Bound]) -> bool:
    return any(one.metric == harm.metric and one.group in harm.groups and one.limit >= 1 for one in held)


def objections(plan: Plan, raw: RawRun) -> list[str]:
    """Why the events forbid exit code 0."""
    held = [one for one in plan.bounds if not raw.misses(one)]
    return ([f"missed {one}" for one in plan.bounds if one not in held]
            + [f"{one.name} at {' or '.join(sorted(one.groups))}" for one in raw.harms(held)
               if one.is_proven and not is_named(one, plan.accepted) and not is_covered(one, held)]
            + [f"{one['id']} never struck" for one in plan.system.scenario["faults"]
               if not one.get("optional") and not raw.has_struck(one["id"])])


def wrong_passes(plan: Plan, raw: RawRun, exit_code: int) -> list[str]:
    return objections(plan, raw) if exit_code == 0 else []


def reasons(plan: Plan, raw: RawRun, report: dict) -> Iterator[tuple[str, str]]:
    """Each reason that Orrery gives for not passing, and whether the events have a "proof", a "trace" or "nothing"."""
    for bound, stated in zip(plan.bounds, report["expectations"], strict=True):
        if stated["verdict"] != "held":
            yield f"{stated['verdict']} bound on {bound.metric}", "proof" if raw.misses(bound) else "nothing"
    harms = raw.harms([one for one in plan.bounds if not raw.misses(one)])
    names = [one["name"] for one in report["harms"] if one["status"] == "unaccepted"]
    names += [f"violations of {one['name']}" for one in report["invariants"]
              if one["state"] == "violated" and not one["restates_harm"] and not one["violation_expected"]]
    for name in dict.fromkeys(names):
        seen = {one.is_proven for one in harms if is_named(one, [name]) and not is_named(one, plan.accepted)}
        yield name.split(" at ")[0], "proof" if True in seen else "trace" if seen else "nothing"
    for invariant in report["invariants"]:
        if invariant["doubts"] and not invariant["violations"]:
            yield f"undecided invariant {invariant['name']}", "nothing"
    for fault in report.get("untested_faults", []):
        if not fault["optional"] and raw.has_struck(fault["id"]):
            yield "a fault met nothing", "nothing"
        elif not fault["optional"]:
            yield "a fault never struck", "proof"


class Case(NamedTuple):
    plan: Plan
    raw: RawRun
    exit_code: int
    report: dict
    reasons: list[tuple[str, str]]
    errors: list[str]


def errors_of_bounds(plan: Plan, raw: RawRun, report: dict) -> Iterator[str]:
    """Another failure of the run could hide a bound that holds wrongly."""
    for bound, stated in zip(plan.bounds, report["expectations"], strict=True):
        if stated["verdict"] == "held" and raw.misses(bound):
            yield f"holds, although its figure is {raw.figure(bound)}: {bound}"


def errors_of_accept_line(plan: Plan, raw: RawRun, printed: str) -> Iterator[str]:
    """With the printed line, no harm may fail the run. The line must also name each harm that the events prove."""
    for line in re.findall(r"accept: \[[^]]*]", printed):
        done = run(plan.text(line), "--json")
        report = json.loads(done.stdout)["runs"][0]
        accepting = plan._replace(accepted=[" ".join(one.split()) for one in line[len("accept: ["):-1].split(",")])
        left = [reason for reason, _ in reasons(accepting, raw, report)]
        if any(one.startswith((*ACCEPTABLE, "violations")) for one in left) or done.returncode and not left:
            yield f"still fails with the line `{line}`: {left}"
        for objection in wrong_passes(accepting, raw, done.returncode):
            yield f"passes with the line `{line}`: {objection}"


def examine(seed: int) -> Case:
    plan = random_plan(seed)
    done, raw = recorded(plan)
    others = {options: run(plan.text(), *options.split())
              for options in ("--quiet", "--json", f"--seeds {seed}..{seed}")}
    report = json.loads(others["--json"].stdout)["runs"][0]
    errors = [f"passes: {one}" for one in wrong_passes(plan, raw, done.returncode)]
    errors += [f"exits with {done.returncode}, but with {other.returncode} after {options}"
               for options, other in others.items() if other.returncode != done.returncode]
    errors += [*errors_of_bounds(plan, raw, report), *errors_of_accept_line(plan, raw, done.stdout)]
    given = list(reasons(plan, raw, report))
    if done.returncode == 1 and given and all("fault" in reason for reason, _ in given):
        errors.append("fails only because a fault was not tested")
    return Case(plan, raw, done.returncode, report, given, [f"seed {seed} {one}" for one in errors])


def print_summary(cases: dict[int, Case]) -> None:
    print(f"\n{len(cases)} systems, {sum(bool(one.plan.bounds) for one in cases.values())} with expectations and",
          f"{sum(bool(one.plan.accepted) for one in cases.values())} with an accept list. Exit codes:",
          dict(sorted(Counter(one.exit_code for one in cases.values()).items())))
    counts = Counter(pair for one in cases.values() for pair in one.reasons)
    print(f"{'Reason':<45}{'proof':>8}{'trace':>8}{'nothing':>8}")
    for reason in sorted({reason for reason, _ in counts}):
        print(f"{reason:<45}" + "".join(f"{counts[reason, seen]:>8}" for seen in ("proof", "trace", "nothing")))
    unconfirmed = {seed: one for seed, one in cases.items()
                   if one.exit_code and all(seen != "proof" for _, seen in one.reasons)}
    print(f"Failures that the events do not prove: {len(unconfirmed)}")
    for seed, one in unconfirmed.items():
        print(f"  seed {seed}, exit code {one.exit_code}:", ", ".join(f"{why} ({seen})" for why, seen in one.reasons))


class ExitCodesTest(unittest.TestCase):
    @suite.sampled
    @suite.slow
    def test_no_run_passes_beside_a_harm_or_a_missed_bound(self):
        cases = {seed: examine(seed) for seed in suite.sample(range(FIRST, LAST + 1), 5)}
        print_summary(cases)
        self.assertEqual([error for one in cases.values() for error in one.errors], [])
        with suite.aim("ORRERY_SYSTEMS", "some runs pass, and some fail"):
            self.assertLessEqual({0, 1}, {one.exit_code for one in cases.values()})


def elected_job():
    election = {"coordinator": "etcd", "recipe": "kubernetes", "lease_duration": "2s", "fencing": False}
    return system_of({"etcd": {"kind": "etcd", "min_ttl": "1s"}, "db": {"kind": "database"},
                      "job": {"kind": "scheduled-job", "count": 2, "every": "1s", "service_time": "300ms",
                              "election": election, "calls": {"db": CALL | {"operation": "put"}}}},
                     feeds={"job": ["db"]})


class FalseExitCodeTest(unittest.TestCase):
    """The script objects to a false exit code 0 for each planted harm, and to no run of a similar system that works."""

    def check(self, system, fault, *expected, bounds=(), accepted=(), exit_code=1):
        system.scenario["faults"] = [{"id": "planted", "at": "5.05s", **fault}] if fault else []
        plan = Plan(system, list(bounds), list(accepted))
        done, raw = recorded(plan)
        self.assertEqual(wrong_passes(plan, raw, 0), list(expected))
        self.assertEqual(done.returncode, exit_code if expected else 0, done.stdout)

    @suite.slow
    def test_damage_is_found(self):
        self.check(store(RETRIED, deduplicate=True), {"pause": "db", "for": "1s"})
        self.check(store(RETRIED), {"pause": "db", "for": "1s"}, "repeated effects at db")
        self.check(store(RETRIED, deduplicate=True), {"crash": "db", "for": "1s", "disk": "lose"}, "lost writes at db")
        self.check(store(RETRIED | {"balance": "leader"}, count=3, commit="asynchronous", failover={"after": "1s"}),
                   {"partition": "db-1 <-> others of db", "for": "4s"}, "lost writes at db")
        self.check(background_step(), {"kill": "api", "for": "200ms"}, "lost writes at db")
        self.check(consumer(commit_every="3s"), {"kill": "mail", "for": "2s"}, "repeated effects at mail")
        self.check(elected_job(), {"pause": "leader of job", "for": "4s"}, "stale writes at job",
                   accepted=["failed job runs", "violations of single-leader"])

    @suite.slow
    def test_outages_and_faults_that_never_struck_are_found(self):
        self.check(store(CALL), {"kill": "db", "for": "500ms"})
        self.check(store(CALL), {"kill": "db", "for": "1s"}, "failed requests at user")
        self.check(job(1), {"kill": "job", "for": "1500ms"}, "failed job runs at job")
        self.check(idle_raft(), {"crash": "raft-1 and raft-2", "for": "3s"}, "leader outages at raft")
        self.check(idle_raft(), {"crash": "raft-1", "at": "20s"}, "planted never struck", exit_code=4)
        self.check(idle_raft(), {"crash": "raft-1", "at": "20s", "optional": True})

    @suite.slow
    def test_only_its_own_name_or_a_bound_of_its_period_accepts_a_harm(self):
        outage, rate = {"kill": "db", "for": "2s"}, Bound("success_rate", "user", ">=", 0.5)
        self.check(store(CALL), outage, accepted=["failed requests at user"])
        self.check(store(CALL), outage, "failed requests at user", accepted=["lost writes"])
        self.check(store(CALL), outage, bounds=[rate])
        self.check(store(CALL), outage, "failed requests at user", bounds=[rate._replace(period=(8, 12))])

    @suite.slow
    def test_a_bound_cannot_leave_requests_out(self):
        def check(bound, *expected):
            self.check(store({"timeout": "3s"}), {"pause": "db", "for": "6s"}, *expected, bounds=[bound],
                       accepted=["failed requests"])

        check(Bound("success_rate", "user", ">=", 0.9, period=(4, 8)),
              "missed success_rate of user during 4s..8s >= 90.00%")
        check(Bound("latency", "user", "<=", 4e9, "p90"), "missed p90 latency of user <= 4000000us")
        check(Bound("latency", "user", "<=", 4e9, "p90", for_successes=True))


if __name__ == "__main__":
    if sys.argv[1:] and sys.argv[1].isdigit():
        print(random_plan(int(sys.argv[1])).text())
    else:
        suite.main()
