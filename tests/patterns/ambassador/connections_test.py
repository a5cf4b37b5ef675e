"""Connections with and without a pool, compared with each other, with formulas and with the real proxies."""
import math
import random
import re
import unittest
from pathlib import Path
from typing import Any

import suite
from harness import ProgramTest

SCENARIO = """orrery: 1
title: A proxy and its connections
run_for: {seconds}s
system:
  app: {{ kind: client, arrivals: {arrivals}, mix: {{ {operation}: 100% }}, calls: {{ proxy: {{ timeout: {wait} }} }} }}
  proxy: {{ kind: ambassador, {proxy}, calls: {{ backend: {{ {call} }} }} }}
  backend: {{ kind: service, workers: 100, {backend} }}
faults: [{faults}]
accept: [failed requests at app]
"""
DEFAULTS = {"seconds": 20, "arrivals": "constant rate=1/s", "operation": "get", "wait": "60s", "faults": "",
            "call": "idempotent: false, idempotent_reads: true", "backend": "service_time: 1ms"}
HTTP_1_1 = "like: nginx, proxy_http_version: 1.1, proxy_set_header: { Connection: '' }"
NGINX = HTTP_1_1 + ", keepalive: 8"
DISTANT = "{ at: 0s, delay: proxy <-> backend, by: 50ms }"


def random_system(rng: random.Random) -> dict[str, Any]:
    connect, read = rng.randint(200, 7000), rng.randint(200, 3000)
    proxy = rng.choice([
        f"like: nginx, proxy_connect_timeout: {connect}ms, proxy_read_timeout: {read}ms, "
        f"max_fails: {rng.randint(0, 3)}",
        f"like: haproxy, timeout connect: {connect}, timeout server: {read}, check: {rng.random() < 0.5}, "
        f"retry-on: {rng.choice(['conn-failure', 'all-retryable-errors'])}",
        f"like: envoy, connect_timeout: {connect}ms, per_try_timeout: {read}ms, retry_on: connect-failure"])
    servers = rng.randint(1, 3)
    faults = [f"{{ at: {rng.randint(1000, 9000)}ms, for: {rng.randint(500, 9000)}ms, "
              f"{rng.choice(['pause', 'crash', 'kill', 'isolate', 'stop', 'outage'])}: backend-{number}, "
              "optional: true }"
              for number in range(1, rng.randint(1, servers) + 1)]
    return {"proxy": proxy, "arrivals": "poisson rate=20/s", "operation": rng.choice(["get", "put"]),
            "wait": f"{rng.randint(500, 8000)}ms", "faults": ", ".join(faults),
            "backend": f"count: {servers}, service_time: {rng.randint(10, 150)}ms"}


class Connections(ProgramTest):
    def scenario(self, **parts: Any) -> Any:
        return self.write("proxy.yaml", SCENARIO.format(**{**DEFAULTS, **parts}))

    def simulate(self, **parts: Any) -> None:
        (self.folder / "run.db").unlink(missing_ok=True)
        self.orrery("run", self.scenario(**parts), "--trace", "run.db")

    def count(self, event: str) -> int:
        return int(self.sql("run.db", f"SELECT count(*) FROM log WHERE name = '{event}' AND kind = 'event'")[0][0])

    def outcomes(self) -> str:
        """A + for each request that succeeded and a - for each other, in the order of their start."""
        rows = self.sql("run.db", "SELECT kind FROM log WHERE kind IN ('ok', 'failed', 'info') ORDER BY a")
        return "".join("+" if kind == "ok" else "-" for kind, in rows)

    def test_a_hung_server_fails_as_many_requests_as_behind_the_real_nginx(self) -> None:
        case = Path(__file__).resolve().with_name("cases") / "keep-alive-hung-server.yaml"
        self.orrery("run", case, "--variant", "pool", "--trace", "run.db")
        self.assertAlmostEqual(self.outcomes().count("+") / len(self.outcomes()), 0.793, delta=0.03)

    @suite.slow
    def test_a_pool_that_never_reuses_predicts_what_no_pool_predicts(self) -> None:
        for seed in range(12):
            system, figures = random_system(random.Random(seed)), []
            for pool in (", connection_pool: none",
                         ", connection_pool: { max_requests_per_connection: 1, wait_for: own }"):
                self.simulate(**{**system, "proxy": system["proxy"] + pool})
                figures.append((self.outcomes().count("+"), self.count("attempted")))
            with self.subTest(seed=seed):
                for without, with_pool in zip(*figures):
                    self.assertAlmostEqual(without, with_pool, delta=4)

    @suite.slow
    def test_a_request_fails_if_it_leaves_within_a_round_trip_before_the_idle_timeout(self) -> None:
        rng = random.Random(1)
        for _ in range(2):
            rate, idle = rng.uniform(0.05, 0.1), rng.uniform(0.5, 10)
            self.simulate(proxy="like: envoy", call="", arrivals=f"poisson rate={rate:.4f}/s",
                          seconds=round(3000 / rate), faults=DISTANT,
                          backend=f"service_time: 1ms, idle_timeout: {idle:.3f}s")
            expected = 3000 * (math.exp(-rate * (idle - 0.1)) - math.exp(-rate * idle))
            self.assertAlmostEqual(self.count("stale_connection"), expected, delta=3 * math.sqrt(expected))
            self.assertEqual(self.outcomes().count("-"), self.count("stale_connection"))

    @suite.slow
    def test_each_proxy_handles_a_closed_connection_as_the_real_one(self) -> None:
        """The outcomes are those of nginx 1.22.1 and HAProxy 2.6.12 with a server that closes at a second request."""
        for proxy, operation, outcomes in (
                (NGINX + ", proxy_next_upstream_tries: 1", "get", "++++++"),
                (NGINX, "put", "+-+-+-"),
                (NGINX + ", proxy_next_upstream: off", "get", "+-+-+-"),
                ("like: haproxy, http-reuse: safe", "get", "+-+-+-"),
                ("like: haproxy, http-reuse: never", "get", "+-+-+-"),
                ("like: haproxy, http-reuse: always, retry-on: empty-response", "put", "++++++")):
            with self.subTest(proxy=proxy, operation=operation):
                self.simulate(proxy=proxy, operation=operation, faults=DISTANT,
                              backend="service_time: 1ms, idle_timeout: 850ms")
                self.assertEqual(self.outcomes()[:6], outcomes)
                self.assertGreater(self.count("stale_connection"), 0)

    def test_a_shorter_idle_timeout_at_the_proxy_avoids_the_race(self) -> None:
        self.simulate(proxy=NGINX + ", keepalive_timeout: 700ms", arrivals="poisson rate=1/s", seconds=300,
                      faults=DISTANT, backend="service_time: 1ms, idle_timeout: 850ms")
        self.assertEqual(self.count("stale_connection"), 0)

    @suite.slow
    def test_only_a_reboot_leaves_an_idle_connection_stale(self) -> None:
        for fault, opened, failed in (("pause", 1, 0), ("isolate", 1, 0), ("kill", 2, 0), ("crash", 2, 1)):
            with self.subTest(fault=fault):
                self.simulate(proxy=NGINX, operation="put", arrivals="closed think=30s", seconds=125,
                              faults=f"{{ during: 35s..55s, {fault}: backend, optional: true }}")
                self.assertEqual((self.count("connection_opened"), self.outcomes().count("-")), (opened, failed))

    def test_the_finding_blames_a_stale_connection_on_the_crash(self) -> None:
        file = self.scenario(proxy=NGINX, operation="put", faults="{ during: 5.2s..5.4s, crash: backend }")
        text = " ".join(self.orrery("run", file).stdout.split())
        self.assertRegex(text, "backend crashed at 5.2 s, and 1 request .* lost in a reboot")

    def test_the_connect_timeout_does_not_cover_a_reused_connection(self) -> None:
        self.simulate(proxy=NGINX + ", proxy_connect_timeout: 100ms", faults="{ at: 5.5s, crash: backend }")
        self.assertEqual(self.count("forwarded") - len(self.outcomes()), 1)
        self.assertEqual(self.count("connect_failed"), self.outcomes().count("-"))

    def test_the_read_timeout_begins_after_connecting(self) -> None:
        for call, outcome in (("timeout: 150ms, connect_timeout: 150ms", "+"), ("timeout: 150ms", "-")):
            self.simulate(proxy="connection_pool: { max_requests_per_connection: 1 }", call=call, faults=DISTANT)
            self.assertEqual(set(self.outcomes()), {outcome})

    @suite.slow
    def test_the_limits_of_a_pool_decide_how_many_connections_three_bursts_open(self) -> None:
        for proxy, opened in ((NGINX, 10 + 2 + 2),
                              (HTTP_1_1 + ", keepalive: 16, keepalive_requests: 2", 20),
                              (HTTP_1_1 + ", keepalive: 16, keepalive_timeout: 1s", 30),
                              ("like: nginx", 30),
                              ("like: nginx, keepalive: 16", 30),
                              ("like: nginx, keepalive: 16, proxy_http_version: 1.1", 30),
                              ("like: nginx, keepalive: 16, proxy_set_header: { Connection: '' }", 30),
                              ("like: nginx, keepalive: 16, proxy_set_header: Connection keep-alive", 10),
                              ("like: envoy, retry_on: 5xx", 10),
                              ("like: haproxy", 10),
                              ("like: haproxy, option http-server-close: true", 30),
                              ("like: haproxy, timeout client: 1min, timeout http-keep-alive: 1s", 30),
                              ("like: haproxy, http-reuse: never", 10),
                              ("like: haproxy, http-reuse: never, timeout client: 1s", 30),
                              ("like: haproxy, http-reuse: safe", 10),
                              ("like: haproxy, http-reuse: safe, timeout client: 1s", 30),
                              ("like: haproxy, http-reuse: always, timeout client: 1s", 10)):
            with self.subTest(proxy=proxy):
                self.simulate(proxy=proxy, arrivals="burst rate=1000/s size=10 every=3s", seconds=11,
                              backend="service_time: 100ms")
                self.assertEqual((len(self.outcomes()), self.count("connection_opened")), (30, opened))

    def test_writing_out_the_default_of_a_product_changes_nothing(self) -> None:
        for product, default in (("envoy", "common_http_protocol_options: { idle_timeout: 1h }"),
                                 ("haproxy", "http-reuse: safe"), ("nginx", "fail_timeout: 10s")):
            runs = [self.json("run", self.scenario(proxy=f"like: {product}{more}", call=""))["runs"][0]["fingerprint"]
                    for more in ("", f", {default}")]
            self.assertEqual(*runs)

    def test_each_worker_keeps_its_own_idle_connections_despite_a_zone(self) -> None:
        self.simulate(proxy=HTTP_1_1 + ", keepalive: 2, worker_processes: 4, zone: backend 64k", seconds=5,
                      arrivals="burst rate=1000/s size=64 every=3s", backend="service_time: 100ms")
        self.assertEqual(self.count("connection_opened") - self.count("connection_closed"), 8)

    def test_a_setting_without_effect_gets_a_warning(self) -> None:
        file = self.scenario(proxy="like: nginx, keepalive: 8, keepalive_timeout: 5s")
        warned = re.findall(r"'(\w+)' has no effect", self.orrery("validate", file).stderr)
        self.assertCountEqual(warned, ["keepalive", "keepalive_timeout"])


if __name__ == "__main__":
    unittest.main()
