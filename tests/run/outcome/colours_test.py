"""A green run must mean that the system works. probe.py defines that, and decides it without Orrery's judgement.

ORRERY_SYSTEMS=FIRST..LAST chooses the seeds of the random systems.
"""
import json
import os
import subprocess
import unittest
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from typing import NamedTuple

import probe
import suite
from mixed_systems import RUN_SECONDS, System, mixed_system

FIRST, LAST = map(int, os.environ.get("ORRERY_SYSTEMS", "100001..100100").split(".."))
LIGHTS = ("green", "amber", "red")
RESULTS = ("works", "disturbed", "broken")


class Case(NamedTuple):
    seed: int
    outcome: dict
    judgement: probe.Judgement

    def __str__(self):
        clients = "with" if mixed_system(self.seed).clients else "without"
        return (f"seed {self.seed}, {clients} clients: {self.outcome['light']}, \"{self.outcome['text']}\"; "
                f"the probe: {', '.join(self.judgement.harms + self.judgement.disturbances) or 'no harm'}")


def case_of(seed):
    report, judgement = probe.examine(mixed_system(seed))
    return Case(seed, report["outcome"], judgement)


def print_table(cases):
    counts = Counter((one.outcome["light"], one.judgement.result) for one in cases)
    print(f"\n{len(cases)} systems, {sum(not mixed_system(one.seed).clients for one in cases)} without clients")
    for row in [("", *RESULTS), *((light, *(counts[light, result] for result in RESULTS)) for light in LIGHTS)]:
        print("".join(f"{cell:>10}" for cell in row))


class ColoursTest(unittest.TestCase):
    @suite.swept
    @suite.slow
    def test_a_system_with_a_green_run_works(self):
        with ProcessPoolExecutor() as pool:
            futures = [pool.submit(case_of, seed) for seed in suite.sample(range(FIRST, LAST + 1), 10)]
        errors = [repr(one.exception()) for one in futures if one.exception()]
        cases = [one.result() for one in futures if not one.exception()]

        def having(lights, result):
            return [one for one in cases if one.outcome["light"] in lights and one.judgement.result == result]

        misses = having(["green"], "broken")
        print_table(cases)
        for title, listed in (("Misses", misses), ("False alarms", having(["amber", "red"], "works")),
                              ("Green, but disturbed", having(["green"], "disturbed"))):
            print(f"{title}: {len(listed)}", *listed, sep="\n  ")
        print("`python3 tests/run/outcome/mixed_systems.py SEED` prints a scenario; probe.py prints it with the probe.",
              flush=True)
        self.assertEqual(errors, [])
        self.assertEqual([one.seed for one in misses], [])
        self.assertLessEqual({one.outcome["light"] for one in cases}, set(LIGHTS))
        with suite.aim("ORRERY_SYSTEMS", "some runs are green"):
            self.assertTrue(having(["green"], "works"))

    def test_the_systems_cover_every_kind_and_a_third_have_no_client(self):
        listed = subprocess.run([os.environ["ORRERY_PROGRAM"], "list", "kinds", "--json"], capture_output=True,
                                check=True).stdout
        systems = [mixed_system(seed) for seed in range(100001, 100301)]
        self.assertEqual({group["kind"] for one in systems for group in one.groups.values()},
                         {one["name"] for one in json.loads(listed)["entries"]} - {"program"})
        self.assertEqual(sum(not one.clients for one in systems), 100)


CALL = {"timeout": "300ms"}
RETRIED = {"timeout": "300ms", "retry": {"max_attempts": 20, "backoff": "100ms..300ms"}}


def system_of(groups, **knowledge):
    return System({"orrery": 1, "title": "Planted", "run_for": f"{RUN_SECONDS}s", "system": groups, "faults": []},
                  **knowledge)


def user(target, policies, operation="add"):
    return {"kind": "client", "arrivals": "constant rate=10/s", "keys": "increasing first=10000", "value": 1,
            "mix": {operation: "100%"}, "calls": {target: policies}}


def idle_raft():
    return system_of({"raft": {"kind": "raft", "count": 3}}, writable={"raft": "add"}, readable=["raft"],
                     holders=["raft"])


def store(policies, **settings):
    return system_of({"user": user("db", policies), "db": {"kind": "database", **settings}}, clients=["user"],
                     feeds={"user": ["db"]}, writable={"db": "add"}, readable=["db"], holders=["db"])


def background_step():
    step = {"steps": [{"delay": "500ms"}, "db"], "wait": False}
    return system_of({"user": user("api", RETRIED), "db": {"kind": "database", "deduplicate": True},
                      "api": {"kind": "service", "calls": {"db": CALL}, "handles": {"add": {"steps": [step]}}}},
                     clients=["user"], feeds={"user": ["api"], "api": ["db"]}, holders=["db"])


def consumer(**settings):
    return system_of({"user": user("kafka", CALL, "publish"), "kafka": {"kind": "broker", "initial_delay": "0ms"},
                      "mail": {"kind": "consumer", "start_from": "earliest", "session": "5s", **settings}},
                     clients=["user"], feeds={"user": ["kafka"], "kafka": ["mail"]}, writable={"kafka": "publish"},
                     performers=["mail"])


def dual_write():
    return system_of({"user": user("api", CALL), "db": {"kind": "database"}, "index": {"kind": "database"},
                      "api": {"kind": "service", "calls": {"db": CALL, "index": CALL}}},
                     clients=["user"], feeds={"user": ["api"], "api": ["db", "index"]}, holders=["db", "index"])


def job(count):
    return system_of({"job": {"kind": "scheduled-job", "count": count, "every": "2s"}})


def electors():
    return system_of({"peer": {"kind": "bully", "count": 3}})


class ProbeTest(unittest.TestCase):
    """The method finds each planted harm, and none in a similar system that works."""

    def check(self, system, fault, *expected):
        system.scenario["faults"] = [{"at": "5.05s", **fault}] if fault else []
        harms = probe.examine(system)[1].harms
        self.assertEqual([one.split(" (")[0] for one in harms], list(expected), harms)

    @suite.slow
    def test_a_lost_majority_is_found_without_clients(self):
        self.check(idle_raft(), {"crash": "raft-1"})
        self.check(idle_raft(), {"crash": "raft-1 and raft-2", "for": "3s"})
        self.check(idle_raft(), {"crash": "leader of raft and any follower of raft"}, "probes failed at raft",
                   "no leader of raft")

    @suite.slow
    def test_failed_requests_and_lost_or_repeated_writes_are_found(self):
        self.check(store(RETRIED, deduplicate=True), {"pause": "db", "for": "1s"})
        self.check(store(CALL), {"pause": "db", "for": "1s"}, "requests failed")
        self.check(store(RETRIED), {"pause": "db", "for": "1s"}, "writes repeated at db")
        self.check(store(RETRIED, deduplicate=True), {"crash": "db", "for": "1s", "disk": "lose"},
                   "writes missing at db")

    @suite.slow
    def test_a_write_that_dies_in_a_background_step_is_found(self):
        self.check(background_step(), None)
        self.check(background_step(), {"kill": "api", "for": "200ms"}, "writes missing at db")

    @suite.slow
    def test_a_write_that_reaches_one_of_two_stores_is_found(self):
        self.check(dual_write(), None)
        self.check(dual_write(), {"kill": "index", "for": "1s"}, "requests failed", "failed writes half done")

    @suite.slow
    def test_missing_and_repeated_effects_of_a_consumer_are_found(self):
        self.check(consumer(), {"kill": "mail", "for": "2s"})
        self.check(consumer(), {"kill": "mail"}, "effects missing at mail")
        self.check(consumer(commit_every="3s"), {"kill": "mail", "for": "2s"}, "effects repeated at mail")

    @suite.slow
    def test_missed_and_doubled_runs_of_a_job_are_found(self):
        self.check(job(1), {"kill": "job", "for": "500ms"})
        self.check(job(1), {"kill": "job", "for": "1500ms"}, "runs of job missed")
        self.check(job(2), None, "runs of job doubled")

    @suite.slow
    def test_two_leaders_are_found(self):
        self.check(electors(), {"crash": "peer-3"})
        self.check(electors(), {"isolate": "peer-3"}, "several leaders of peer")


if __name__ == "__main__":
    suite.main()
