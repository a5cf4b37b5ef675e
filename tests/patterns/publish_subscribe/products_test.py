"""Compares Kafka's offset expiry and Pub/Sub's subscriptions with direct calculations, on random inputs."""
import json
import math
import random
from collections.abc import Iterator
from typing import Any

import suite
from harness import ProgramTest

Json = dict[str, Any]
CASES = 40
SHOP = {"kind": "publisher", "publishes_to": "bus", "arrivals": "constant rate=1/s"}


def fault(verb: str, target: str, begin: float, end: float) -> Json:
    return {verb: target, "during": f"{begin}s..{end}s"}


def expiry_time(terms: list[tuple[float, float]], left: float, session: int, retention: int, check: int) -> float:
    """Walks through the checks of each coordinator's term. The last member falls silent at `left`."""
    empty = math.inf
    for begin, end in terms:
        if max(begin, left) + session < end:
            empty = min(empty, max(begin, left) + session)
        for number in range(1, int((end - begin) / check) + 1):
            if begin + number * check - empty >= retention:
                return begin + number * check
    return math.inf


class BrokerTest(ProgramTest):
    def draws(self) -> Iterator[random.Random]:
        return (random.Random(seed) for seed in suite.sample(range(CASES), 10))

    def simulate(self, seconds: int, system: Json, faults: list[Json], is_traced: bool = True) -> Json:
        self.text = json.dumps({"orrery": 1, "title": "A test", "run_for": f"{seconds}s",
                                "system": {"shop": SHOP} | system, "faults": faults})
        (self.folder / "run.orrery").unlink(missing_ok=True)
        run = self.json("run", self.write("test.yaml", self.text), *["--trace", "run.orrery"] * is_traced)["runs"][0]
        self.findings = {one["kind"]: one["why"] for one in reversed(run["findings"])}
        return run["data"]["accounts"][0]

    def times(self, event: str) -> list[float]:
        return [row[0] for row in self.sql("run.orrery", f"SELECT seconds FROM log WHERE name = '{event}'")]

    def assert_times(self, event: str, expected: list[float]) -> None:
        found = self.times(event)
        self.assertEqual(len(found), len(expected), self.text)
        for time, wanted in zip(found, expected):
            self.assertAlmostEqual(time, wanted, delta=0.05, msg=self.text)


class KafkaOffsets(BrokerTest):
    @suite.slow
    @suite.swept
    def test_expiry_across_restarts_of_the_coordinator(self) -> None:
        for draw in self.draws():
            minutes, check, session = draw.randint(1, 2), draw.randint(1, 60), draw.randint(6, 40)
            left, back = draw.randint(10, 30), draw.randint(180, 260)
            verb, start = draw.choice(["stop", "kill"]), draw.choice(["earliest", "latest"])
            kills = sorted(draw.sample(range(left + 2, 170, 10), draw.randint(0, 3)))
            # The fractions of a second keep all events apart. The last heartbeat is at `left`.
            outages = [(time + 0.9, time + 4.7) for time in kills]
            account = self.simulate(300, {
                "bus": {"kind": "broker", "like": "kafka", "partitions": draw.randint(1, 3), "flush": "100ms",
                        "offsets.retention.minutes": minutes, "offsets.retention.check.interval.ms": check * 1000},
                "reader": {"kind": "consumer", "subscribes_to": "bus", "start_from": start, "heartbeat": "1s",
                           "session": f"{session}s"},
            }, [fault(verb, "reader", left + 0.5, back + 0.5), *(fault("kill", "bus", *one) for one in outages)])
            edges = [0, *(time for one in outages for time in one), back + 0.5]
            expiry = expiry_time(list(zip(edges[::2], edges[1::2])), left + 0.1, session * (verb == "kill"),
                                 60 * minutes, check)
            if expiry == math.inf:
                self.assert_times("offsets_expired", [])
                self.assertEqual(account["duplicated"], 0, self.text)
                continue
            self.assert_times("offsets_expired", [expiry])
            # The new group waits 3 s before it reads.
            damage = (left, 0) if start == "earliest" else (0, back + 3 - left)
            self.assertEqual((account["duplicated"], account["lost"]), damage, self.text)
            self.assertIn(f"The offsets of reader expired (offsets.retention.minutes {minutes}min), ",
                          self.findings["repeated_data" if start == "earliest" else "lost_data"], self.text)

    @suite.swept
    def test_a_failover_keeps_the_age_of_a_group_and_its_tombstone(self) -> None:
        for draw in list(self.draws())[::4]:
            retention, check, begin = draw.randint(10, 40), draw.randint(2, 9), draw.randint(12, 30)
            stops = [begin + 15 * n + 0.3 for n in range(3)]
            account = self.simulate(90, {
                "bus": {"kind": "broker", "count": 3, "replication_factor": 3, "offsets_retention": f"{retention}s",
                        "offsets_retention_check": f"{check}s"},
                "controller": {"kind": "controller"},
                "reader": {"kind": "consumer", "subscribes_to": "bus", "start_from": "earliest"},
            }, [fault("stop", "reader", 10.5, 80),
                *(fault("stop", f"bus-{n + 1}", time, time + 5) for n, time in enumerate(stops))])
            edges = [*self.times("coordinates"), 80]
            self.assertGreater(len(edges), 2)
            self.assert_times("offsets_expired", [expiry_time(list(zip(edges, edges[1:])), 10.5, 0, retention, check)])
            self.assertEqual(account["duplicated"], 10, self.text)

    def test_a_jump_of_the_wall_clock_expires_offsets_early(self) -> None:
        self.simulate(40, {"bus": {"kind": "broker", "offsets_retention": "1h", "offsets_retention_check": "10s"},
                           "reader": {"kind": "consumer", "subscribes_to": "bus"}},
                      [fault("stop", "reader", 10, 35), fault("skew", "bus", 15, 35) | {"by": "2h"}])
        self.assert_times("offsets_expired", [20])
        self.assertEqual(self.orrery("validate", "test.yaml").stderr, "")

    @suite.slow
    def test_only_the_preset_has_a_default_of_seven_days(self) -> None:
        for like, hours, repeated in ("kafka", 167, 0), ("kafka", 169, 2), ("none", 169, 0):
            account = self.simulate((hours + 3) * 3600, {
                "shop": SHOP | {"arrivals": "constant rate=1/h"},
                "bus": {"kind": "broker", "like": like, "retention": "8760h", "flush": "1h", "fetch_wait": "20s"},
                "reader": {"kind": "consumer", "subscribes_to": "bus", "start_from": "earliest"},
            }, [fault("stop", "reader", 9000, 9000 + hours * 3600)], is_traced=False)
            self.assertEqual(account["duplicated"], repeated, self.text)


class PubSub(BrokerTest):
    def subscribe(self, seconds: int, settings: Json, faults: list[Json], rate: int = 1) -> Json:
        return self.simulate(seconds, {"shop": SHOP | {"arrivals": f"constant rate={rate}/s"}, "bus": {"kind": "topic"},
                                       "reader": {"kind": "subscriber", "subscribes_to": "bus"} | settings}, faults)

    @suite.slow
    @suite.swept
    def test_refused_pushes_double_the_pause(self) -> None:
        for draw in self.draws():
            left = draw.randint(2, 20)
            back = left + draw.randint(2, 400)
            account = self.subscribe(back + 70, {"delivery": "push", "count": draw.randint(1, 3)},
                                     [fault(draw.choice(["stop", "kill"]), "reader", left + 0.5, back + 0.9)])
            failures, time = [], left + 1.0
            while time < back + 0.9:
                failures.append(time)
                time += min(60, 0.05 * 2 ** len(failures))
            self.assert_times("push_paused", failures)
            self.assertAlmostEqual(self.times("acknowledged")[left], time, delta=0.05, msg=self.text)
            self.assertEqual((account["kept"], account["duplicated"]), (back + 69, 0), self.text)

    @suite.slow
    @suite.swept
    def test_the_preset_has_ten_threads_and_misses_no_early_message(self) -> None:
        for draw in self.draws():
            rate, late, work = draw.randint(2, 30), draw.randint(1, 10), draw.randint(100, 900)
            given = draw.choice([{}, {"max_workers": draw.randint(1, 20)}, {"max_messages": draw.randint(1, 20)}])
            account = self.subscribe(20, {"like": "pubsub", "service_time": f"{work}ms"} | given,
                                     [{"at": f"{late}s", "start": "reader"}], rate)
            free = [float(late)] * min(given.get("max_workers", 10), given.get("max_messages", 1000))
            ends = []
            for message in range(1, 20 * rate):
                ends.append(max(free.pop(0), message / rate) + work / 1000)
                free.append(ends[-1])
            # The margin is for the network and the disk.
            self.assertGreaterEqual(account["kept"], sum(end < 19.9 for end in ends), self.text)
            self.assertLessEqual(account["kept"], sum(end < 20 for end in ends), self.text)
            self.assertEqual(account["kept"] + account["pending"], len(ends), self.text)


if __name__ == "__main__":
    suite.main()
