"""Processors and memory, compared with closed forms and with models that share no code with the simulator.

With ORRERY_DRAWS=N, each random comparison draws N systems and prints its errors.
"""
import json
import math
import os
import random
import unittest
from typing import Any

import suite
from harness import ProgramTest

DRAWS = int(os.environ.get("ORRERY_DRAWS", 0))
MS = 1_000_000
MIB = 2**20
Settings = dict[str, Any]


def shared_latency(cores: int, load: float) -> float:
    """The mean time in an M/G/c queue with processor sharing, in mean service times. It equals that of M/M/c."""
    offered = cores * load
    all_busy = offered**cores / math.factorial(cores) / (1 - load)
    erlang_c = all_busy / (all_busy + sum(offered**k / math.factorial(k) for k in range(cores)))
    return 1 + erlang_c / (cores - offered)


def stepped_latencies(jobs: list[tuple[int, int]], cores: int, quota: float, period: int) -> list[int]:
    """Divides the CPU time of each step among the jobs. A job is its arrival and its demand, in nanoseconds."""
    step = 20_000
    latencies = [0] * len(jobs)
    left: dict[int, float] = {}
    now = arrived = 0
    while left or arrived < len(jobs):
        if now % period == 0:
            budget = quota
        while arrived < len(jobs) and jobs[arrived][0] <= now + step / 2:
            left[arrived] = jobs[arrived][1]
            arrived += 1
        now += step
        if not left or budget < 1:
            continue
        share = min(budget, step * min(cores, len(left))) / len(left)
        for job in list(left):
            budget -= min(share, left[job])
            left[job] -= share
            if left[job] <= 0:
                del left[job]
                latencies[job] = now - jobs[job][0]
    return latencies


def report(text: str) -> None:
    if DRAWS:
        print(text)


def client(arrivals: str, target: str = "app") -> Settings:
    return {"kind": "client", "arrivals": arrivals, "calls": {target: {"timeout": "1h"}}}


def service(time: str, resources: Settings, **deployment: Any) -> Settings:
    return {"kind": "service", "workers": 2000, "service_time": time,
            "deployment": {"resources": resources, **deployment}}


ONE_REQUEST = client("burst rate=1/s size=1 every=3s")


class ResourcesTest(ProgramTest):
    def measure(self, system: Settings, *figures: str, trace: bool = False, **more: Any) -> list[float]:
        result = " ".join("{%s}" % figure for figure in figures or ["cpu_usage"])
        self.write("q.yaml", json.dumps({"orrery": 1, "title": "Resources", "result": result, "run_for": "5s",
                                         "system": system, **more}))
        (self.folder / "q.run").unlink(missing_ok=True)
        self.result = self.json("run", "q.yaml", *(["--trace", "q.run"] if trace else []))["runs"][0]
        return [told["figure"] for told in self.result["told"]]

    def latency(self, app: Settings, *faults: Settings) -> int:
        """In milliseconds, of one request that is sent at 3 s."""
        figures = self.measure({"user": ONE_REQUEST, "app": app}, "max server_latency of app", faults=faults)
        return round(figures[0] / MS)

    @suite.slow
    def test_shared_cores_agree_with_the_formula(self) -> None:
        draw = random.Random(1)
        for seed in range(DRAWS or 3):
            cores, load = draw.randint(1, 8), draw.uniform(0.3, 0.85)
            time = draw.choice(["10ms", "uniform 0ms..20ms", "exponential mean=10ms", "gamma mean=10ms shape=4",
                                "weibull mean=10ms shape=0.7"])
            rate, requests = 100 * cores * load, 20_000 / (1 - load)**2
            system = {"user": client(f"poisson rate={rate:.3f}/s"), "app": service(time, {"cores": cores})}
            latency, used = self.measure(system, "mean server_latency of app", "cpu_utilization", seed=seed + 1,
                                         run_for=f"{requests / rate:.0f}s")
            error = latency / (10 * MS * shared_latency(cores, load)) - 1
            report(f"sharing: {cores} cores, load {load:.2f}, {time}: {error:+.2%}")
            self.assertLess(abs(error), 0.05)
            self.assertAlmostEqual(used, load, delta=0.015)

    @suite.slow
    def test_throttled_latencies_agree_with_a_stepped_model(self) -> None:
        draw, shares = random.Random(2), []
        for seed in range(DRAWS or 2):
            cores, period = draw.randint(1, 8), draw.choice([20, 50, 100, 250])
            limit = round(cores * draw.uniform(0.1, 0.6), 2)
            app = service("exponential mean=10ms",
                          {"cores": cores, "cpu_period": f"{period}ms", "limits": {"cpu": limit}})
            user = client(f"poisson rate={100 * limit * draw.uniform(0.6, 0.9):.3f}/s")
            [throttled] = self.measure({"user": user, "app": app}, "cpu_throttled_share", trace=True, seed=seed + 1)
            rows = self.sql("q.run", "SELECT e.time, t.due - e.time, t.number FROM timers t JOIN events e ON e.id = "
                            "t.event JOIN names n ON n.id = t.name WHERE n.text = 'served' ORDER BY t.number")
            found = dict(self.sql("q.run", "SELECT c, seconds * 1e9 - a FROM log WHERE kind = 'timer_fired'"))
            model = stepped_latencies([row[:2] for row in rows], cores, limit * period * MS, period * MS)
            pairs = [(found[row[2]], wanted) for row, wanted in zip(rows, model) if row[2] in found]
            # A job that ends within a step of the quota's end can slip into the next period.
            close = sum(abs(one - other) < MS for one, other in pairs)
            error = sum(one for one, _ in pairs) / sum(other for _, other in pairs) - 1
            report(f"quota: {close} of {len(pairs)} within 1 ms, mean {error:+.2%}")
            shares.append(throttled)
            self.assertGreater(close, 0.95 * len(pairs))
            self.assertLess(abs(error), 0.01)
        self.assertGreater(sum(shares) / len(shares), 0.2)

    @suite.slow
    def test_kills_happen_when_a_count_of_the_messages_says_so(self) -> None:
        draw = random.Random(3)
        for seed in range(DRAWS or 4):
            base, each, leak = draw.randint(0, 200) * MIB, draw.randint(MIB, 8 * MIB), draw.choice([0, 10**5, 10**6])
            app = service("exponential mean=20ms", {"cores": 1, "limits": {"memory": "256Mi"}}, start_time="200ms",
                          memory={"base": base, "per_request": each, "leak": leak},
                          restart={"backoff": "100ms", "max_backoff": "1s"}) | {"workers": draw.randint(1, 20)}
            user = client(f"poisson rate={draw.randint(60, 120)}/s")
            [kills] = self.measure({"user": user, "app": app}, "oom_kills", trace=True, run_for="20s", seed=seed + 1)
            wanted, held, answered = [], 0, 0
            for time, change in self.sql("q.run", """
                    SELECT ended, 1 FROM messages WHERE "to" = 'app-1' AND lost IS NULL UNION ALL
                    SELECT sent, -1 FROM messages WHERE "from" = 'app-1' ORDER BY 1"""):
                held += change
                answered += change < 0
                if base + each * held + leak * answered > 256 * MIB:
                    wanted.append((time,))
                    held = answered = 0
            report(f"memory: {len(wanted)} kills")
            self.assertEqual(self.sql("q.run", "SELECT seconds FROM log WHERE kind = 'crashed'"), wanted)
            self.assertEqual(kills, len(wanted))
            self.assertGreater(kills, 0)

    def test_a_quota_throttles_bursts_although_the_mean_use_is_low(self) -> None:
        def figures(resources: Settings) -> list[float]:
            system = {"user": client("poisson rate=10/s"), "app": service("20ms", resources) | {"workers": 8}}
            return self.measure(system, "p99 latency", "cpu_usage", run_for="100s")
        (limited, usage), (free, same_usage) = figures({"limits": {"cpu": 0.4}}), figures({})
        self.assertGreater(limited, 80 * MS)
        self.assertLess(free, 22 * MS)
        self.assertAlmostEqual(usage, 0.2, delta=0.02)
        self.assertAlmostEqual(usage, same_usage, delta=0.001)

    def test_only_the_cpu_share_needs_a_processor(self) -> None:
        self.assertEqual(self.latency(service("100ms", {"cpu_share": "25%", "limits": {"cpu": "100m"}})), 280)
        self.assertEqual(self.latency(service("100ms", {"cpu_share": "0%", "limits": {"cpu": "100m"}})), 100)
        for what, latency in ("cpu", 150), ("service", 300):
            slow = {"at": "1s", "slow": "app", "what": what, "factor": 3}
            self.assertEqual(self.latency(service("100ms", {"cpu_share": "25%"}), slow), latency)

    def test_a_paused_process_computes_nothing(self) -> None:
        self.assertEqual(self.latency(service("100ms", {}), {"at": "3050ms", "pause": "app", "for": "1s"}), 1100)

    def test_a_crash_ends_the_work(self) -> None:
        [usage] = self.measure({"user": ONE_REQUEST, "app": service("10s", {})},
                               faults=[{"at": "3250ms", "crash": "app", "for": "100ms"}])
        self.assertAlmostEqual(5 * usage, 0.25, delta=0.002)

    def test_cancelled_work_frees_the_processor(self) -> None:
        proxy = {"kind": "ambassador", "tls": {"mode": "mutual", "handshake_time": "1s"}, "deployment": {},
                 "connection_pool": {"connect_timeout": "250ms"}, "calls": {"backend": {"timeout": "1s"}}}
        [usage] = self.measure({"user": ONE_REQUEST, "app": proxy, "backend": {"kind": "service"}})
        self.assertAlmostEqual(5 * usage, 0.25, delta=0.005)

    @suite.slow
    def test_a_consumer_holds_and_leaks_memory_for_its_events(self) -> None:
        for source, consumer in (("topic", {"kind": "subscriber", "service_time": "50ms"}),
                                 ("broker", {"kind": "consumer", "service_time": "50ms"}),
                                 ("broker", {"kind": "event-handler", "service_time": "50ms"}),
                                 ("broker", {"kind": "read-model", "projection": {"service_time": "50ms"}})):
            for setting in "per_request", "leak":
                system = {"writer": {"kind": "publisher", "publishes_to": "news",
                                     "arrivals": "burst rate=1000000/s size=5 every=6s"},
                          "news": {"kind": source},
                          "app": {**consumer, "subscribes_to": "news", "deployment": {"memory": {setting: "1Mi"}}}}
                with self.subTest(consumer=consumer, setting=setting):
                    usage, peak = self.measure(system, "cpu_usage", "memory_peak", run_for="15s")
                    self.assertAlmostEqual(15 * usage, 0.5)
                    self.assertEqual(peak / MIB, 10 if setting == "leak" else 5)

    def test_a_fractional_factor_slows_an_event_handler(self) -> None:
        system = {"writer": {"kind": "publisher", "publishes_to": "news", "arrivals": ONE_REQUEST["arrivals"]},
                  "news": {"kind": "topic"},
                  "app": {"kind": "event-handler", "subscribes_to": "news", "service_time": "1s"}}
        [busy] = self.measure(system, "utilization of app", faults=[{"at": "1s", "slow": "app", "factor": 1.5}])
        self.assertAlmostEqual(5 * busy, 1.5)

    def test_a_new_version_has_its_own_limit(self) -> None:
        system = {"user": client("constant rate=1/s"), "app": service("100ms", {})}
        update = {"at": "5s", "rolling-update": "app", "set": {"deployment.resources.limits.cpu": "250m"}}
        before, after = self.measure(system, "max latency during 0s..5s", "min latency during 15s..20s",
                                     run_for="20s", faults=[update])
        self.assertLess(before, 101 * MS)
        self.assertGreater(after, 250 * MS)

    def test_groups_in_one_process_share_its_cores_and_memory(self) -> None:
        memory = {"base": "10Mi", "per_request": "1Mi"}
        for is_shared, latency, peak in (False, 100, 11), (True, 200, 22):
            system = {"user": ONE_REQUEST, "admin": client(ONE_REQUEST["arrivals"], "tool"),
                      "app": service("100ms", {"cores": 1}, memory=memory),
                      "tool": service("100ms", {}, memory=memory, same_process=is_shared) | {"beside": "app"}}
            found = self.measure(system, "max server_latency of app", "memory_peak of app")
            self.assertEqual((round(found[0] / MS), found[1] / MIB), (latency, peak))

    def test_a_limit_stretches_a_start(self) -> None:
        for limit, ready in ("4", 2), ("250m", 3):
            app = service("1ms", {"start_cpu": "500ms", "limits": {"cpu": limit}}, start_time="1s", sync_period="0s")
            self.measure({"user": ONE_REQUEST, "app": app}, trace=True, faults=[{"at": "1s", "kill": "app"}])
            self.assertEqual(self.sql("q.run", "SELECT seconds FROM log WHERE kind = 'restarted'"), [(ready,)])

    @suite.slow
    def test_the_bottleneck_is_the_cpu_only_if_more_workers_would_not_help(self) -> None:
        for workers, name in (1, "app"), (2000, "app's CPU"), (4, "app's CPU"):
            app = service("10ms", {"cores": 2}) | {"workers": workers}
            self.measure({"user": client("poisson rate=300/s"), "app": app})
            self.assertEqual(self.result["load"].get("is_of_cpu", False), workers > 1)
            self.assertIn(f"{name} is the bottleneck", self.orrery("run", "q.yaml", "--metrics", codes=(0, 1)).stdout)
        text = self.orrery("batch", "q.yaml", "--out", "r", "--seeds", "1..2", "--jobs", "1", "--vary",
                           "system.user.arrivals.rate=50/s,300/s", "--target",
                           "{ metric: latency, stat: p99, at_most: 50ms }").stdout
        self.assertIn("app's CPU saturates first", " ".join(text.split()))

    def test_settings_that_cannot_act_are_refused(self) -> None:
        for group, error in (
                (service("1ms", {"requests": {"cpu": 2}, "limits": {"cpu": 1}}), "must not exceed the limit"),
                (service("1ms", {"requests": {"memory": "2Gi"}, "limits": {"memory": "1Gi"}}), "must not exceed"),
                (service("1ms", {"cores": 1}, same_process=True) | {"beside": "app"}, "whole process"),
                ({"kind": "raft", "deployment": {"resources": {"cores": 1}}}, "no service time")):
            system = {"app": service("1ms", {}), "other": group}
            self.write("q.yaml", json.dumps({"orrery": 1, "title": "Wrong", "run_for": "1s", "system": system}))
            self.assertRegex(self.orrery("validate", "q.yaml", codes=[2]).stderr, rf"q.yaml:1:\d+: error: .*{error}")


if __name__ == "__main__":
    unittest.main()
