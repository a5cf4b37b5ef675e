"""Data move between any two stores under faults. A final read of both, and of their views, agrees with the history."""
import itertools
import json
import os
import random
from collections import Counter, defaultdict
from typing import Any

import suite
from harness import ProgramTest

System = dict[str, Any]
RETRY = {"max_attempts": 8, "backoff": "50ms..400ms"}
CALL = {"timeout": "300ms"}
STORES = ["service", "database", "raft", "shard", "replica-shard", "event-store", "behind a service"]
KEYS, LOAD_ENDS, READS_BEGIN, RUN_ENDS = 12, 14, 27, 30
DEPOSIT, WITHDRAWAL = 7, 5
STAGES = {"place": 1, "pay": 2, "ship": 3, "cancel": 4}


def store(name: str, kind: str, data: str) -> tuple[System, System]:
    """The groups of one system, and the call to it."""
    table, leader = {"data": data, "deduplicate": True}, {**CALL, "balance": "leader", "retry": RETRY}
    inner = f"{name}-db"
    if kind == "event-store":
        return {name: {"kind": "command-handler", "count": 2, "store": inner, "data": data, "schema": 2},
                inner: {"kind": "event-store"}}, CALL
    if kind.endswith("shard"):
        return {name: {"kind": "shard-router", "directory": f"{name}-map", "calls": {inner: CALL}},
                inner: {"kind": kind, "count": 2 if kind == "shard" else 6, "directory": f"{name}-map", **table},
                f"{name}-map": {"kind": "shard-directory", "shards": inner, "chunks": 4, "items": 0}}, CALL
    if kind == "behind a service":
        return {name: {"kind": "service", "workers": 8, "service_time": "1ms", "calls": {inner: CALL}},
                inner: {"kind": "database", **table}}, CALL
    if kind == "raft":
        return {name: {"kind": kind, "count": 3, **table}}, leader
    return {name: {"kind": kind, "workers": 8, "service_time": "1ms", **table}}, CALL


def client(target: str, call: System, rate: int, **settings: Any) -> System:
    return {"kind": "client", "arrivals": f"poisson rate={rate}/s", "keys": f"uniform items={KEYS}",
            "calls": {target: call}, **settings}


def design(seed: int, data: str, old: str, new: str) -> System:
    draw = random.Random(seed)
    (old_groups, old_call), (new_groups, new_call) = store("old", old, data), store("new", new, data)
    calls, patient = {"old": old_call, "new": new_call}, {"timeout": "1s", "retry": RETRY}
    if data == "key-value":
        writers = {"counter": client("facade", patient, 30, mix={"add": "100%"})}
    elif data == "accounts":
        writers = {"payer": client("facade", patient, 15, mix={"deposit": "100%"}, value=DEPOSIT),
                   "spender": client("facade", patient, 15, mix={"withdraw": "100%"}, value=WITHDRAWAL)}
    else:
        writers = {"buyer": client("facade", patient, 6, value=20,
                                   mix={"place": "30%", "pay": "30%", "ship": "30%", "cancel": "10%"})}
    readers = {f"reads-{target}": client(target, call, 60, mix={"get": "100%"})
               for target, call in {"facade": CALL, **calls}.items()}
    system = {**writers, **old_groups, **new_groups,
              "facade": {"kind": "facade", "count": 2, "captures": "capture", "calls": calls},
              "capture": {"kind": "change-capture", "calls": calls, "lag": draw.choice(["5ms", "150ms"])},
              "migration": {"kind": "migration", "plan": "30%, 60%, primary",
                            "guards": {"good": 1, "bad": 100, "requests": 1, "errors": "100%"}}}
    for side, groups in {"old": old_groups, "new": new_groups}.items():
        source = f"{side}-db" if f"{side}-db" in groups else side
        system[f"{side}-view"] = {"kind": "read-model", "subscribes_to": source, "workers": 8, "service_time": "1ms"}
        readers[f"reads-{side}-view"] = client(f"{side}-view", CALL, 60, mix={"get": "100%"})
    system.update(readers)
    victims = ["capture", "facade-1", *(f"{name}-1" for name in [*old_groups, *new_groups])]
    if draw.random() < 0.4:
        system["capture"].update(count=2, election={"coordinator": "etcd", "lease_duration": "1s"})
        system["etcd"] = {"kind": "etcd", "min_ttl": "1s"}
        victims[0:1] = ["leader of capture"] * 3
    faults = [{"at": f"{draw.randrange(1500, 9000)}ms", draw.choice(["crash", "pause", "isolate", "stop"]): victim,
               "for": f"{draw.randrange(200, 1800)}ms", "optional": True}
              for victim in sorted(set(draw.sample(victims, 3)))]
    if draw.random() < 0.3:
        faults.append({"at": "9s", "set-route": "migration", "route": "new", "state": "legacy", "optional": True})
    faults += [{"at": f"{LOAD_ENDS}s", "stop": list(writers), "grace": "6s"},
               {"at": f"{READS_BEGIN}s", "start": list(readers)}]
    return {"orrery": 2, "x-generated": True, "title": "Migration", "run_for": f"{RUN_ENDS}s", "seed": seed,
            "system": system, "faults": faults, "accept": ["failed requests", "leader outages"]}


def possible_values(data: str, ok: Counter[str], unknown: Counter[str]) -> set[int]:
    if data == "key-value":
        return set(range(ok["add"], ok["add"] + unknown["add"] + 1))
    if data == "accounts":
        return {DEPOSIT * (ok["deposit"] + more) - WITHDRAWAL * (ok["withdraw"] + fewer)
                for more in range(unknown["deposit"] + 1) for fewer in range(unknown["withdraw"] + 1)}
    reached = max((STAGES[name] for name in ok), default=0)
    return {reached, *(STAGES[name] for name in unknown if STAGES[name] > reached)}


class MigratedData(ProgramTest):
    def check(self, scenario: System, data: str) -> None:
        text = json.dumps(scenario)
        self.write("s.yaml", text)
        (self.folder / "run.orrery").unlink(missing_ok=True)
        done = self.orrery("run", "s.yaml", "--trace", "run.orrery", codes=(0, 1, 4))
        self.assertEqual(done.returncode, 0, f"{done.stdout[-2500:]}\n{text}")
        self.assertTrue(self.sql("run.orrery", "SELECT 1 FROM log WHERE name = 'route_split'"), text)
        ok, unknown, reads = defaultdict(Counter), defaultdict(Counter), defaultdict(set)
        for group, name, key, outcome, result in self.sql(
                "run.orrery", 'SELECT "group", text, key, outcome, result FROM operations '
                "JOIN nodes ON nodes.id = node JOIN names ON names.id = operations.name"):
            if name == "get" and outcome == "ok":
                reads[key].add((group, result))
            elif name != "get" and outcome != "failed":
                (ok if outcome == "ok" else unknown)[key][name] += 1
        self.assertEqual(len(reads), KEYS, text)
        for key, found in reads.items():
            values = {value for _, value in found}
            self.assertEqual((len(found), len(values)), (5, 1), f"key {key}: {found}\n{text}")
            self.assertLessEqual(values, possible_values(data, ok[key], unknown[key]), f"key {key}\n{text}")
            if data == "orders":
                self.assertLessEqual(max(ok[key].values(), default=0), 1, f"key {key}\n{text}")

    @suite.slow
    @suite.sampled
    def test_the_data_arrive_whole_between_any_two_stores(self) -> None:
        first = 1000 * int(os.environ.get("ORRERY_TURN", 0))
        cases = [*itertools.product(["accounts", "orders"], STORES, STORES),
                 *(("key-value", "database", new) for new in STORES if new != "event-store")]
        for seed, (data, old, new) in suite.sample(enumerate(cases, first + 1), 9):
            with self.subTest(seed=seed, data=data, old=old, new=new):
                self.check(design(seed, data, old, new), data)

    def test_stores_with_different_rules_are_refused_with_the_fix(self) -> None:
        for data, group, change, message in (
                ("accounts", "new", {"data": "orders"}, "give both the same `data`"),
                ("accounts", "old", {"initial_balance": 50}, "give both the same initial_balance"),
                ("orders", "new", {"schema": 1}, "give it `schema: 2`"),
                ("orders", "capture", {"count": 2, "election": "none"}, "add an `election`")):
            with self.subTest(message):
                scenario = design(1, data, "database", "event-store")
                scenario["system"][group].update(change)
                self.write("s.yaml", json.dumps(scenario))
                self.assertIn(message, " ".join(self.orrery("validate", "s.yaml", codes=(2,)).stderr.split()))


if __name__ == "__main__":
    suite.main()
