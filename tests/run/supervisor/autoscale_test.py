"""Autoscalers and the metrics of instances in whole runs, compared with what their run files imply.

With ORRERY_DRAWS=N, each random comparison draws N systems.
"""
import json
import math
import os
import random
import unittest
from typing import Any

import suite
from harness import ProgramTest

DRAWS = int(os.environ.get("ORRERY_DRAWS", 6))
Settings = dict[str, Any]
Life = tuple[str, float, float]  # a node, and the creation and end of one of its instances
UNLIMITED = {"scale_up": {"instances": 1000}, "scale_down": {"stabilization": "0s"}}


def shop(autoscale: Settings, **deployment: Any) -> Settings:
    """The load needs 1.5 workers or cores."""
    return {"user": {"kind": "client", "arrivals": "constant rate=15/s", "calls": {"app": {"timeout": "5s"}}},
            "app": {"kind": "service", "workers": 2, "service_time": "100ms",
                    "deployment": {"autoscale": autoscale, **deployment}}}


def consumers(kind: str, lag: int, **source: Any) -> Settings:
    """30 messages arrive each second, and an instance handles 10."""
    load = {"arrivals": "constant rate=30/s", "keys": "uniform items=1000"}
    app = {"kind": kind, "service_time": "100ms",
           "deployment": {"autoscale": {"max": 8, "lag": lag, "period": "10s", "scale_up": {"instances": 8}}}}
    if kind == "event-handler":
        return {"user": {"kind": "client", "operation": "deposit", **load, "calls": {"bank": {"timeout": "5s"}}},
                "bank": {"kind": "command-handler", "store": "source", "data": "accounts"},
                "source": {"kind": "event-store"}, "app": {**app, "subscribes_to": "source"}}
    if kind == "consumer":
        app.update(start_from="earliest", batch=5)
        source = {"kind": "broker", "partitions": 12, "initial_delay": "10ms", **source}
    else:
        app.update(max_in_flight=5)
    topic = "source/b" if "topics" in source else "source"
    return {"user": {"kind": "publisher", "publishes_to": topic, **load}, "source": {"kind": "topic", **source},
            "app": {**app, "subscribes_to": topic}}


def draw_surges(draw: random.Random) -> list[Settings]:
    return [{"at": f"{start + draw.randint(0, 9)}s", "for": f"{draw.randint(3, 10)}s", "overload": "user",
             "factor": draw.randint(2, 4)} for start in (1, 21)]


def mean_between(steps: list[tuple[float, int]], begin: float, end: float) -> float:
    ends = [time for time, _ in steps[1:]] + [math.inf]
    return sum(value * max(0, min(to, end) - max(at, begin)) for (at, value), to in zip(steps, ends)) / (end - begin)


def wanted_instances(measured: list[int], pending: int, current: int, target: int) -> int:
    """Kubernetes' rule for a metric of pods. The instances that are neither measured nor pending lack the metric."""
    if not measured:
        return current
    is_up = sum(measured) // len(measured) > target
    others = current - len(measured)
    assumed = measured + ([0] * others if is_up else [target] * (others - pending))
    ratio = sum(assumed) // len(assumed) / target
    return math.ceil(ratio * len(assumed)) if (ratio > 1.1 if is_up else ratio < 0.9) else current


class AutoscaleTest(ProgramTest):
    def scenario(self, system: Settings, **more: Any) -> None:
        self.write("q.yaml", json.dumps({"orrery": 1, "title": "Scaling", "run_for": "50s", "system": system, **more}))

    def measure(self, system: Settings, *figures: str, **more: Any) -> list[float]:
        self.scenario(system, **more)
        (self.folder / "q.run").unlink(missing_ok=True)
        options = [word for figure in figures for word in ("--measure", figure)]
        self.result = self.run_despite_outages("q.yaml", "--trace", "q.run", *options)
        return [one["value"] for one in self.result.get("measures", [])]

    def assert_same_in_a_batch(self) -> None:
        """This batch has no run file, no ledger and no metric of load."""
        fingerprint = self.result["fingerprint"]
        self.orrery("batch", "q.yaml", "--seeds", "1", "--measure", "instances of app", "-o", fingerprint)
        self.assertEqual(self.csv(f"{fingerprint}/runs.csv")[0]["fingerprint"], fingerprint)

    def events(self, name: str) -> list[tuple[float, int]]:
        return list(self.sql("q.run", f"SELECT seconds, b FROM log WHERE kind = 'event' AND name LIKE '{name}'"))

    def lives(self, count: int, last_event: str) -> list[Life]:
        created = [(f"app-{n + 1}", 0, 0) for n in range(count)]
        created += self.sql("q.run", "SELECT node, seconds, id FROM log WHERE name = 'instance_created'")
        ended = self.sql("q.run", f"SELECT node, seconds, id FROM log WHERE name = '{last_event}'")
        return [(node, at, min([to for other, to, later in ended if other == node and later > record] + [math.inf]))
                for node, at, record in created]

    @suite.slow
    def test_each_target_leads_to_the_size_that_the_load_needs(self) -> None:
        resources = {"requests": {"cpu": "500m", "memory": "100Mi"}}
        for autoscale, size in (({"cpu": "110%"}, 3), ({}, 4), ({"workers": "45%"}, 2), ({"cpu": "280%"}, 1),
                                ({"cpu": "110%", "workers": "17%"}, 5), ({"memory": "30%", "max": 3}, 3)):
            with self.subTest(autoscale):
                system = shop(autoscale, resources=resources, memory={"base": "50Mi"})
                self.assertEqual(self.measure(system, "instances of app during 76s..80s", run_for="80s"), [size])

    def test_without_a_target_or_request_it_follows_the_workers(self) -> None:
        self.measure(shop({"max": 2}), faults=[{"at": "15s", "overload": "user", "factor": 4}], run_for="110s")
        self.assertEqual(self.events("scaled_%"), [(45, 2)])
        self.assertEqual([wanted for _, wanted in self.events("scaling_capped")], [3])
        self.assert_same_in_a_batch()

    def test_by_default_a_decision_uses_the_metrics_of_one_period_earlier(self) -> None:
        surge = [{"at": "30s", "overload": "user", "factor": 4}]
        for autoscale, time in ({}, 60), ({"metric_age": "0s"}, 45), ({"period": "5s"}, 40), ({"period": "50s"}, 100):
            self.measure(shop({"max": 2, **autoscale}), faults=surge, run_for="105s")
            self.assertEqual(self.events("scaled_%"), [(time, 2)], autoscale)

    def test_the_initial_size_is_a_recommendation_from_the_first_period_on(self) -> None:
        system = shop({"workers": "90%", "scale_down": {"stabilization": "45s"}})
        system["app"]["count"] = 4
        self.measure(system, run_for="70s")
        self.assertEqual(self.events("scaled_%"), [(60, 1)])

    def test_a_group_below_its_minimum_grows_at_once(self) -> None:
        self.assertEqual(self.measure(shop({"min": 3}, provision_time="9s"), "instance_seconds"), [150])

    @suite.slow
    def test_each_decision_follows_from_the_busy_workers_in_the_run_file(self) -> None:
        changes = 0
        for seed in range(DRAWS):
            draw = random.Random(seed)
            period, window, age = draw.randint(2, 5), draw.randint(1, 8), draw.randint(0, 6)
            target, provision = draw.randint(25, 70), draw.randint(0, 6) + 0.5
            self.measure(shop({"workers": f"{target}%", "max": 20, "period": f"{period}s", "metric_age": f"{age}s",
                               "metric_window": f"{window}s", **UNLIMITED}, provision_time=f"{provision}s"),
                         faults=draw_surges(draw))
            busy = self.sql("q.run", "SELECT node, seconds, value FROM states WHERE field = 'busy_workers'")
            lives, expected = self.lives(1, "instance_terminating"), []
            for now in range(period * (age // period + 1), 50, period):
                begin, end = max(0, now - age - window), now - age
                started = {node: at and at + provision for node, at, to in lives if at < now <= to}
                measured = [round(500 * mean_between([row[1:] for row in busy if row[0] == node], begin, end))
                            for node, at in started.items() if at <= begin]
                wanted = wanted_instances(measured, sum(at > now for at in started.values()), len(started), 10 * target)
                if (size := min(20, max(1, wanted))) != len(started):
                    expected.append((now, size))
            self.assertEqual(self.events("scaled_%"), expected, seed)
            changes += len(expected)
        self.assertGreater(changes, 2 * DRAWS)

    @suite.slow
    def test_the_metrics_equal_a_count_from_the_run_file(self) -> None:
        for seed in range(DRAWS):
            draw = random.Random(seed)
            system = shop({"workers": f"{draw.randint(25, 70)}%", "period": "3s", "min": draw.randint(1, 2),
                           **UNLIMITED},
                          **{key: f"{draw.randint(0, 4000)}ms" for key in ("provision_time", "start_time", "pre_stop")})
            count, fixed, late = draw.randint(1, 4), draw.randint(2, 5), draw.randint(1, 25)
            system["app"].update(count=count, calls={"fixed": {"timeout": "50ms"}})
            system["fixed"] = {"kind": "service", "count": fixed}
            begin, end = draw.randint(0, 20), draw.randint(25, 50)
            faults = [*draw_surges(draw), {"at": f"{draw.randint(1, 40)}s", "rolling-update": "app"},
                      {"at": f"{draw.randint(1, 40)}s", draw.choice(["kill", "crash", "stop"]): "any app"},
                      {"at": f"{late}s", "start": "fixed-1"}, {"at": "20s", "crash": "fixed-2"}]
            figures = ("instance_seconds of app", "instances of app", "max_instances of app",
                       "instance_seconds of fixed")
            found = self.measure(system, *(f"{one} during {begin}s..{end}s" for one in figures), faults=faults)
            lives = [(max(at, begin), min(to, end)) for _, at, to in self.lives(count, "instance_vacant")]
            seconds = sum(max(0, to - at) for at, to in lives)
            peak = max(sum(at <= time < to for at, to in lives) for time, _ in lives)
            counted = seconds, seconds / (end - begin), peak, fixed * (end - begin) - max(0, late - begin)
            for figure, expected in zip(found, counted, strict=True):
                self.assertAlmostEqual(figure, expected, places=6, msg=seed)

    @suite.slow
    def test_consumers_scale_by_their_lag_with_any_sink(self) -> None:
        # After 10 s, about 200 messages wait.
        for system in (consumers("consumer", 45), consumers("consumer", 45, topics=["a", "b"]),
                       consumers("subscriber", 45), consumers("event-handler", 45)):
            with self.subTest(system["source"]):
                queue, lost = self.measure(system, "mean_queue_length of app during 75s..80s", "data_lost",
                                           run_for="80s")
                self.assertEqual(self.events("scaled_%")[0], (10, 5))
                self.assertLess(queue, 20)
                self.assertEqual(lost, 0)
                self.assert_same_in_a_batch()

    def test_kafka_asks_for_no_more_consumers_than_partitions(self) -> None:
        self.assertEqual(self.measure(consumers("consumer", 1, partitions=5), "max_instances of app"), [5])

    def test_nothing_is_decided_while_the_source_is_down(self) -> None:
        self.measure(consumers("subscriber", 45), faults=[{"during": "9s..21s", "kill": "source"}],
                     accept=["repeated effects at app"])
        self.assertEqual(self.events("scaling_metrics_missing"), [(10, 0)])
        self.assertEqual(self.events("scaled_up")[0][0], 30)

    def test_settings_that_cannot_work_are_reported(self) -> None:
        cases: list[tuple[Settings, str]] = [
            ({"cpu": "50%"}, "requests.cpu"), ({"memory": "50%"}, "requests.memory"), ({"lag": 5}, "needs a consumer"),
            ({"min": 11}, "which is 10"), ({"scale_up": {"percent_period": "1s"}}, "also set scale_up.percent")]
        for autoscale, text in cases:
            self.scenario(shop(autoscale))
            self.assertRegex(self.orrery("validate", "q.yaml", codes=(2,)).stderr, rf"q.yaml:1:\d+.*{text}")
        self.scenario(shop({"max": 10}), run_for="10s")
        self.assertIn("first decision at 30.0 s", self.orrery("validate", "q.yaml").stderr)


if __name__ == "__main__":
    unittest.main()
