"""The presets of nginx and HAProxy accept the common directives, and none of them is ignored silently."""
import json
import unittest
from typing import Any

import suite
from harness import ProgramTest

SCENARIO = """orrery: 1
title: A proxy in front of a slow, a hung and a killed server
run_for: 16s
system:
  app: {{ kind: client, arrivals: poisson rate=30/s, calls: {{ proxy: {{ timeout: 8s }} }} }}
  proxy: {{ kind: ambassador, {settings}, calls: {{ backend: {{}} }} }}
  backend: {{ kind: service, count: 3, workers: 8, service_time: exponential mean=100ms }}
faults:
  - {{ during: 1s..6s, slow: backend-1, factor: 10 }}
  - {{ during: 2s..9s, pause: backend-2 }}
  - {{ during: 3s..7s, kill: backend-3 }}
accept: [failed requests at app]
"""
IDLE_SERVERS = """orrery: 1
title: Two idle servers with unequal weights
run_for: 100s
system:
  app: {{ kind: client, arrivals: constant rate=10/s, calls: {{ proxy: {{ timeout: 1s }} }} }}
  proxy: {{ kind: ambassador, like: nginx, random: {method}, weight: [9, 1], upstream_log: true,
           calls: {{ backend: }} }}
  backend: {{ kind: service, count: 2, service_time: 1ms }}
"""
NGINX = "like: nginx, proxy_read_timeout: 1s, fail_timeout: 2s"
KEEP_ALIVE = "keepalive: 16, proxy_http_version: 1.1, proxy_set_header: { Connection: '' }"
HAPROXY = "like: haproxy, timeout connect: 2s, check: true, option httpchk: true, inter: 1s"
DIRECTIVES = {
    NGINX: [KEEP_ALIVE, "least_conn: true", "ip_hash: true", "weight: [3, 1, 1]", "backup: [backend-3]",
            "max_conns: 2", "worker_processes: 4", "proxy_next_upstream_timeout: 500ms", "random: two"],
    HAPROXY: ["balance: leastconn", "maxconn: 2", "timeout check: 100ms", "timeout client: 1s", "http-reuse: always",
              "slowstart: 5s", "fastinter: 100ms", "weight: [3, 1, 1]", "backup: [backend-3]"],
    HAPROXY + ", maxconn: 2": ["timeout queue: 100ms"],
}


class Directives(ProgramTest):
    def scenario(self, settings: str) -> Any:
        return self.write("proxy.yaml", SCENARIO.format(settings=settings))

    def result(self, settings: str) -> Any:
        return json.loads(self.orrery("run", self.scenario(settings), "--json").stdout)["runs"][0]

    @suite.slow
    def test_each_changes_the_requests_or_adds_a_caveat(self) -> None:
        for base, directives in DIRECTIVES.items():
            before = self.result(base)
            for directive in directives:
                with self.subTest(base=base, directive=directive):
                    after = self.result(f"{base}, {directive}")
                    has_caveat = directive.split(":")[0] in str(after.get("unmodelled"))
                    self.assertTrue(after["metrics"] != before["metrics"] or has_caveat)

    @suite.slow
    def test_equivalent_spellings_give_the_same_run(self) -> None:
        for base, *spellings in (
                (NGINX, "weight: [1, 3, 1]", "weight: { backend-2: 3 }", "weight: '1, 3, 1'"),
                (NGINX, "backup: backend-3", "backup: [backend-3]"),
                (NGINX, "least_conn: off", "max_conns: 0", "backup: []", "proxy_next_upstream_timeout: 0"),
                (NGINX, "worker_processes: 1", "worker_processes: auto, zone: backend 64k"),
                (HAPROXY, "maxconn: 2", "maxconn: [2, 2, 2], timeout queue: 2000", "maxconn: 2, timeout queue: 0")):
            with self.subTest(spellings=spellings):
                self.assertEqual(len({self.result(f"{base}, {one}")["fingerprint"] for one in spellings}), 1)

    def test_a_wrong_or_idle_value_is_reported_at_its_line(self) -> None:
        for settings, message in {
                "nginx, backup: backend-4": "error: 'backend-4' is not an instance",
                "nginx, backup: true": "error: backup: expected names",
                "nginx, max_conns: -1": "error: max_conns: expected whole numbers",
                "nginx, worker_processes: 0": "error: worker_processes: expected auto",
                "nginx, least_conn: true, ip_hash: true": "error: ip_hash and least_conn",
                "nginx, fail_timeout: 1500ms": "error: nginx requires",
                "nginx, proxy_send_timeout: 1s": "error: 'proxy_send_timeout' is not modelled",
                "haproxy, mode: tcp": "error: 'mode' is not modelled",
                "haproxy, weight: 257": "error: weight: expected whole numbers from 1 to 256",
                "haproxy, maxconn: [1, 2, 3, 4]": "warning: 4 values are listed",
                "haproxy, timeout queue: 1s": "warning: 'timeout queue' has no effect without 'maxconn'"}.items():
            with self.subTest(settings=settings):
                done = self.orrery("validate", self.scenario(f"like: {settings}"), codes=(0, 2))
                self.assertRegex(done.stderr, rf"proxy\.yaml:6:\d+: {message}")

    def test_random_splits_the_requests_of_idle_servers_as_nginx_does(self) -> None:
        for method, share in (("true", 0.9), ("two", 0.2)):
            file = self.write("idle.yaml", IDLE_SERVERS.format(method=method))
            run = self.json("run", file, "--measure", "endpoint_requests of backend-1")["runs"][0]
            self.assertAlmostEqual(run["measures"][0]["value"] / 1000, share, delta=0.04)

    def test_the_export_writes_the_directives_back(self) -> None:
        file = self.scenario(f"{NGINX}, least_conn: true, weight: 3 1, max_conns: 4, backup: backend-3, "
                             f"worker_processes: 2, proxy_next_upstream_timeout: 2s, zone: backend 64k, {KEEP_ALIVE}")
        text = self.orrery("export", file, "--to", "nginx", "--call", "proxy.backend").stdout
        for line in ("worker_processes 2;", "least_conn;", "weight=3 max_conns=4;  # backend-1",
                     "max_conns=4 backup;  # backend-3", "proxy_next_upstream_timeout 2000ms;", "zone backend 64k;",
                     "keepalive 16;", "proxy_http_version 1.1;", 'proxy_set_header Connection "";'):
            self.assertIn(line, text)


if __name__ == "__main__":
    unittest.main()
