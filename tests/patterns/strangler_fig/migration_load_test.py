"""Checks backfills and cutovers of random systems against formulas and against the records of their runs."""
import json
import os
import random
from collections.abc import Iterator
from typing import Any

import suite
from harness import ProgramTest

System = dict[str, Any]
CALL = {"timeout": "2s"}
LEADER = {**CALL, "balance": "leader"}
TABLE = {"kind": "service", "data": "key-value"}
DATABASE = {"kind": "database", "count": 3}


def sharded(name: str, **shard: Any) -> System:
    return {name: {"kind": "shard-router", "directory": "map", "calls": {"db": CALL}},
            "db": {"directory": "map", **shard},
            "map": {"kind": "shard-directory", "shards": "db", "chunks": 12, "items": 0}}


def behind(**front: Any) -> System:
    return {"new": {**front, "calls": {"db": LEADER}}, "db": DATABASE}


# Each new system, with its number of copies of a row.
TARGETS: list[tuple[System, int]] = [
    ({"new": DATABASE}, 3),
    ({"new": {"kind": "raft", "count": 5}}, 5),
    ({"new": TABLE}, 1),
    (sharded("new", kind="shard", count=3), 1),
    (sharded("new", kind="replica-shard", count=6), 3),
    (behind(kind="service"), 3),
    (behind(kind="service", handles={"other": {"steps": ["db"]}}), 3),
    (behind(kind="shared-cache", on_write="update"), 3),
    (behind(kind="ambassador"), 3)]
SOURCES: list[System] = [{"old": TABLE}, {"old": DATABASE}, {"old": {"kind": "raft", "count": 3}},
                         sharded("old", kind="shard", count=3), sharded("old", kind="replica-shard", count=6)]


def migration(stores: System, rate: int = 10) -> System:
    calls = {name: LEADER if "count" in stores[name] else CALL for name in ("old", "new")}
    return {"user": {"kind": "client", "arrivals": f"poisson rate={rate}/s", "keys": "uniform items=50",
                     "mix": {"put": "100%"}, "calls": {"facade": CALL}},
            "facade": {"kind": "facade", "captures": "capture", "calls": calls},
            "capture": {"kind": "change-capture", "calls": calls},
            "migration": {"kind": "migration", "plan": "primary"}, **stores}


def draws(count: int, quick: int) -> Iterator[tuple[int, random.Random]]:
    first = 1000 * int(os.environ.get("ORRERY_TURN", 0))
    for number in range(first, first + (quick if suite.IS_QUICK else count)):
        yield number, random.Random(number)


class MigrationLoad(ProgramTest):
    def simulate(self, system: System, seconds: int, *faults: System, codes: tuple[int, ...] = (0,)) -> str:
        self.write("s.yaml", json.dumps({"orrery": 1, "x-generated": True,
                                         "title": "Migration", "run_for": f"{seconds}s", "system": system,
                                         "faults": faults, "expect": [{"invariants": "all"}]}))
        (self.folder / "run.orrery").unlink(missing_ok=True)
        done = self.orrery("run", "s.yaml", "--trace", "run.orrery", codes=codes)
        return " ".join((done.stdout + done.stderr).split())

    def figure(self, query: str) -> float:
        return float(self.sql("run.orrery", "SELECT " + query)[0][0] or 0)

    def lag(self) -> float:
        return self.figure("max(a) / 1e9 FROM log WHERE name = 'lag_measured'")

    def time_of(self, event: str) -> float:
        return self.figure(f"min(seconds) FROM log WHERE name = '{event}'")

    def test_a_standby_receives_the_backfill_and_the_finding_names_it(self) -> None:
        report = self.simulate(migration({"old": {"kind": "database", "data_size": "500MB"},
                                          "new": {**DATABASE, "replay": {"time": "1ms"}}}), 30)
        self.assertAlmostEqual(self.figure("sum(bytes) FROM messages WHERE [to] = 'new-2'"), 500e6, delta=2e6)
        self.assertIn("backfill left a standby of new up to", report)

    def test_stale_reads_are_blamed_on_a_backfill_only_if_it_causes_them(self) -> None:
        run = ("run", "strangler-fig/backfill-lag", "--variant", "full-speed")
        self.assertIn("backfill made a standby", self.orrery(*run).stdout)
        delayed = self.orrery(*run, "--set", "system.shop.data_size=2MB",
                              "--set", "system.orders.replay.delay=9s").stdout
        self.assertIn("standby of orders lagged", delayed)
        self.assertNotIn("backfill made", delayed)

    def test_pacing_without_an_effect_is_refused(self) -> None:
        for new, backfill, error in ((TABLE, {"max_lag": "1s"}, "database with standbys"),
                                     (DATABASE, {"max_lag": "1s"}, "has no data_size"),
                                     (DATABASE, {"throttle": "threshold"}, "requires backfill.max_lag")):
            system = migration({"old": TABLE, "new": new})
            system["capture"]["backfill"] = backfill
            self.assertIn(error, self.simulate(system, 1, codes=(2,)))

    @suite.slow
    @suite.swept
    def test_each_byte_leaves_the_source_once_and_reaches_each_replica_once(self) -> None:
        for number, draw in draws(40, len(TARGETS)):
            target, copies = TARGETS[number % len(TARGETS)]
            size, batch = draw.randint(10**7, 4 * 10**7), draw.randint(100_000, 900_000)
            with self.subTest(number):
                system = migration({"old": {"kind": "database", "data_size": f"{size}B"}, **target})
                system["capture"]["backfill"] = {"batch": f"{batch}B"}
                # Until a leader is elected, batches would be sent in vain.
                self.simulate(system, 7, {"during": "0s..2s", "pause": "capture"})
                large = "sum(bytes) FROM messages WHERE bytes > 5000 AND "
                self.assertAlmostEqual(self.figure(large + "[from] = 'old-1'"), size, delta=size / 100)
                received = self.figure(large + f"[to] LIKE '{'db' if 'db' in target else 'new'}-%'")
                # A redirect to a leader repeats a batch.
                self.assertTrue(0.99 * size * copies < received < 1.01 * size * copies + 2 * batch, received / size)
                self.assertGreater(self.time_of("route_switched"), 0)

    @suite.slow
    @suite.swept
    def test_the_lag_follows_the_fluid_model_and_pacing_bounds_it(self) -> None:
        for number, draw in draws(30, 2):
            size, row = draw.randint(5 * 10**6, 3 * 10**7), draw.choice((100, 256, 1000, 4000))
            batch, work, limit = size // draw.randint(10, 100), draw.uniform(4, 10), draw.randint(100, 1500) / 1000
            with self.subTest(number):
                system = migration({"old": {**draw.choice((TABLE, DATABASE)), "data_size": f"{size}B"},
                                    "new": {"kind": "database", "count": draw.randint(2, 4),
                                            "log": {"record_size": f"{row}B"},
                                            "replay": {"time": f"{round(1e9 * work * row / size)}ns"}}}, rate=2)
                system["capture"]["backfill"] = {"batch": f"{batch}B", "pause": f"{draw.randint(0, 10)}ms"}
                self.simulate(system, 11)
                # A standby is busy from the first batch on, so the last one waits for all the work that is left.
                writing = self.figure("max(seconds) - min(seconds) FROM log WHERE name = 'batch_backfilled'")
                self.assertAlmostEqual(self.lag() / (work - writing), 1, delta=0.03)
                system["capture"]["backfill"]["max_lag"] = f"{limit}s"
                self.simulate(system, 14)
                self.assertLess(self.lag(), 4 / 3 * limit)
                self.assertTrue(work - 4 / 3 * limit < self.time_of("backfilled") < 1.15 * work + 1)

    @suite.slow
    @suite.swept
    def test_the_true_backlog_is_small_at_each_cutover(self) -> None:
        for number, draw in draws(60, len(SOURCES)):
            interval, limit = draw.randint(3, 10), draw.randint(3, 8)
            fault = draw.choice(({"partition": "capture <-> new"}, {"pause": "capture"}, {"crash": "new"},
                                 {"partition": "capture <-> " + ("db" if number % len(SOURCES) > 2 else "old")}))
            # The fault begins between two checks, and lasts beyond the second.
            fault["during"] = f"{draw.uniform(interval + 0.5, 2 * interval - 1):.3f}s..{2 * interval + 1}s"
            with self.subTest(number):
                system = migration({**SOURCES[number % len(SOURCES)], "new": TABLE}, rate=20)
                system["migration"].update(interval=f"{interval}s", cutover_max_backlog=limit)
                order = {"route": "new", "set-route": "migration"}
                self.simulate(system, 4 * interval + 6, fault, {"at": "100ms", "state": "legacy", **order},
                              {"at": f"{2 * interval - 0.1}s", "state": "primary", **order})
                self.assertGreater(self.time_of("route_switched"), 0)
                for (cutover,) in self.sql("run.orrery", "SELECT id FROM messages WHERE name = 'Drain'"):
                    written = self.figure(f"count(*) FROM messages WHERE id < {cutover} AND [to] = 'user-1' "
                                          "AND details LIKE '%\"ok\"%'")
                    copied = self.figure(f"count(*) FROM log WHERE id < {cutover} AND node = 'new-1' "
                                         "AND name = 'event_stored' AND c >= 0")
                    self.assertGreater(written, 20)
                    # One write may arrive during the query.
                    self.assertLessEqual(written - copied, limit + 1)

    @suite.slow
    def test_a_silent_shard_delays_the_cutover_only_if_it_owns_keys(self) -> None:
        order = {"route": "new", "set-route": "migration"}
        for source, shard in zip(SOURCES[3:], ("db-1", "db-1 and db-2 and db-3")):
            system = migration({**source, "new": TABLE}, rate=20)
            system["migration"].update(interval="1s", cutover_max_backlog=5)
            orders = {"at": "100ms", "state": "legacy", **order}, {"at": "12s", "state": "primary", **order}
            self.simulate(system, 30, *orders, {"during": "9s..16s", "partition": f"capture <-> {shard}"})
            self.assertGreater(self.time_of("Drain"), 16)
            self.assertGreater(self.time_of("route_switched"), 16)
            for command in ("remove-shard", "abandon-shard"):
                crash = {"at": "9s" if command == "remove-shard" else "2s", "crash": shard}
                self.simulate(system, 22, *orders, {"at": "3s", command: "db-1"}, crash, codes=(0, 1))
                self.assertTrue(12 < self.time_of("route_switched") < 16, (shard, command))


if __name__ == "__main__":
    suite.main()
