"""A server's max_connections, against a count of the connections from the run file."""
import collections
import json
import random
from typing import Any

import suite
from harness import ProgramTest

Map = dict[str, Any]
CRASH = 0  # how a process ended


def client(target: str, **call: Any) -> Map:
    return {"kind": "client", "arrivals": "poisson rate=20/s", "calls": {target: {"timeout": "200ms", **call}}}


def random_faults(rng: random.Random, groups: list[str]) -> list[Map]:
    return [{"at": f"{second * 1000 + rng.randint(0, 400)}ms", "for": f"{rng.randint(10, 500)}ms",
             rng.choice(["kill", "crash", "stop", "pause"]): f"any {rng.choice(groups)}", "optional": True}
            for second in range(1, 5)]


class Server:
    """Has one entry for each open connection: the name of its caller."""

    def __init__(self, limit: int) -> None:
        self.limit, self.is_up = limit, True
        self.open: list[str] = []

    def resize(self, caller: str, wanted: int) -> None:
        while self.open.count(caller) > wanted:
            self.open.remove(caller)
        while self.is_up and self.open.count(caller) < wanted and len(self.open) < self.limit:
            self.open.append(caller)

    def end(self, node: str, how: int) -> None:
        if node == "db-1":
            self.open, self.is_up = [], False
        elif how == CRASH:
            self.open = ["nobody" if one == node else one for one in self.open]
        else:
            self.resize(node, 0)


def predict_refusals(log: list[Any], limit: int, pool: int) -> set[int]:
    """Uses only the starts and ends of operations and processes."""
    server = Server(limit)
    busy: dict[str, set[int]] = collections.defaultdict(set)
    refused: set[int] = set()
    ended: set[int] = set()
    for kind, name, node, operation, _, how in log:
        if kind == "crashed":
            server.end(node, how)
            busy[node].clear()
        elif kind in ("started", "restarted"):
            server.is_up |= node == "db-1"
            server.resize(node, 0 if node == "db-1" else pool)
        elif name == "attempted":
            server.resize(node, max(pool, len(busy[node]) + 1))
            is_refused = server.is_up and server.open.count(node) <= len(busy[node])
            (refused if is_refused else busy[node]).add(operation)
        elif kind in ("ok", "failed", "info"):
            ended.add(operation)
            if operation in busy[node]:
                busy[node].remove(operation)
                server.resize(node, max(pool, len(busy[node])))
    return refused & ended


class ConnectionLimit(ProgramTest):
    def scenario(self, system: Map, faults: list[Map]) -> str:
        return str(self.write("test.yaml", json.dumps(
            {"orrery": 1, "x-generated": True, "title": "Test", "run_for": "6s", "system": system, "faults": faults,
             "expect": [{"invariants": "all"}]})))

    def log(self, system: Map, faults: list[Map]) -> list[Any]:
        (self.folder / "run.orrery").unlink(missing_ok=True)
        self.run_despite_outages(self.scenario(system, faults), "--trace", "run.orrery")
        return list(self.sql("run.orrery", "SELECT kind, name, node, a, b, c FROM log ORDER BY id"))

    def refusals(self, log: list[Any]) -> set[int]:
        return {row[3] for row in log if row[1] == "too_many_connections"}

    @suite.slow
    @suite.swept
    def test_a_count_predicts_each_refusal(self) -> None:
        total = 0
        for seed in suite.sample(range(200), 10):
            rng = random.Random(seed)
            limit, pool = rng.randint(1, 14), rng.randint(0, 5)
            log = self.log({"user": client("db", pool_size=pool) | {"count": rng.randint(1, 4)},
                            "db": {"kind": "service", "workers": 9, "max_connections": limit,
                                   "service_time": "exponential mean=60ms"}}, random_faults(rng, ["user", "db"]))
            with self.subTest(seed=seed):
                self.assertEqual(self.refusals(log), predict_refusals(log, limit, pool))
            total += len(self.refusals(log))
        self.assertGreater(total, 0)

    @suite.slow
    @suite.swept
    def test_a_proxy_is_refused_only_when_its_pools_fill_the_server(self) -> None:
        total = 0
        for seed in suite.sample(range(100), 5):
            rng = random.Random(seed)
            server = Server(rng.randint(1, 5))
            proxy = {"kind": "ambassador", "count": rng.randint(1, 3), "calls": {"db": {"timeout": "150ms"}},
                     "connection_pool": {"idle_timeout": f"{rng.randint(20, 900)}ms"}}
            db = {"kind": "service", "workers": 9, "max_connections": server.limit,
                  "service_time": "exponential mean=60ms"}
            for kind, name, node, _, _, how in self.log({"user": client("proxy"), "proxy": proxy, "db": db},
                                                        random_faults(rng, ["proxy"])):
                if kind == "crashed":
                    server.end(node, how)
                elif name == "connection_opened":
                    server.open.append(node)
                    self.assertLessEqual(len(server.open), server.limit, seed)
                elif name == "connection_closed":
                    server.open.remove(node)
                elif name == "too_many_connections":
                    self.assertEqual(len(server.open), server.limit, seed)
                    total += 1
        self.assertGreater(total, 0)

    def test_a_surge_exhausts_the_limit_unless_pools_are_smaller_or_shared(self) -> None:
        proxy = {"kind": "ambassador", "connection_pool": {}, "limits": {"connections": 20},
                 "calls": {"db": {"timeout": "100ms"}}}
        for target, pool, is_refused in (("db", 10, True), ("db", 5, False), ("proxy", 10, False)):
            api = {"kind": "service", "count": 2, "calls": {target: {"timeout": "100ms", "pool_size": pool}},
                   "deployment": {"pre_stop": "2s"}}
            system = {"user": client("api") | {"mix": {"get": "100%"}}, "api": api, "proxy": proxy,
                      "db": {"kind": "database", "max_connections": 20}}
            self.assertEqual(bool(self.refusals(self.log(system, [{"at": "1s", "rolling-update": "api"}]))), is_refused)

    def test_a_pool_without_a_limit_gets_a_warning(self) -> None:
        file = self.scenario({"user": client("db", pool_size=2), "db": {"kind": "service"}}, [])
        self.assertIn("'pool_size' has no effect without 'max_connections' at db", self.orrery("validate", file).stderr)


if __name__ == "__main__":
    suite.main()
