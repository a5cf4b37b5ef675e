"""Settings of presets that a release accepted still run, even if the product would refuse them."""
import unittest

import suite
from harness import ProgramTest

PRODUCER = "kind: publisher, like: kafka, publishes_to: bus, "
CONSUMER = "kind: consumer, like: kafka, subscribes_to: bus, "
ELECTED = "kind: scheduled-job, election: { coordinator: store, like: client-go, "
PROXY = "kind: ambassador, calls: { web: {} }, "
# Groups of 0.3.0, each with a part of every warning that it gets.
GROUPS = {
    CONSUMER + "session.timeout.ms: 4000, heartbeat.interval.ms: 1000": ["outside 6s..1800s"],
    CONSUMER + "session: 2s, heartbeat: 500ms": ["outside 6s..1800s"],
    CONSUMER + "session.timeout.ms: 3600000": ["outside 6s..1800s"],
    PRODUCER + "delivery_timeout: 5s": ["(30.005s)"],
    PRODUCER + "enable.idempotence: true, acks: 1": ["acks: all"],
    PRODUCER + "max.in.flight.requests.per.connection: 6": ["in flight"],
    PRODUCER + "idempotent: true, acks: 0, in_flight: 9, delivery.timeout.ms: 9": ["acks", "in flight", "(30.005s)"],
    ELECTED + "RetryPeriod: 9s }": ["1.2 times"],
    ELECTED + "LeaseDuration: 5s, renew_deadline: none }": [],
    PROXY + "like: nginx, fail_timeout: 1500ms": ["whole number"],
    PROXY + "like: haproxy, retry-on: none 503": ["stand alone"],
    "kind: etcd, like: etcd-3.4, heartbeat-interval: 0.5": ["at least 1ms"],
    "kind: etcd, like: etcd-3.5, heartbeat: 500us, election-timeout: 5": ["at least 1ms"],
    "kind: raft, like: mongodb, heartbeatIntervalMillis: 0.5": ["at least 1ms"],
    "kind: database, count: 2, like: patroni, wal_keep_size: 1, log: { disk: 4MiB }": ["at least 16MB"],
    "kind: database, like: patroni, failover: { max_lag: none }": ["no effect"],
}
CONSUMER_CRASH = """orrery: 1
title: A consumer crashes
run_for: 20s
system:
  p: { kind: publisher, publishes_to: bus, arrivals: constant rate=5/s }
  bus: { kind: broker, partitions: 2 }
  one: { kind: consumer, count: 2, like: kafka, subscribes_to: bus, session: 8s, heartbeat: 500ms,
         commit_every: 0ms }
faults:
  - { at: 6s, crash: one-1 }
"""
IDLE_ENVOY = """orrery: 1
title: Envoy in front of a server that closes idle connections after 5 s
run_for: 120s
network: { latency: 20ms }
system:
  user: { kind: client, arrivals: constant rate=0.199/s, calls: { proxy: { timeout: 2s } } }
  proxy: { kind: ambassador, like: envoy, connection_pool: {}, calls: { web: {} } }
  web: { kind: service, service_time: 1ms, idle_timeout: 5s }
"""


class Presets(ProgramTest):
    def scenario(self, group: str) -> str:
        self.write("s.yaml", f"orrery: 1\ntitle: A product\nrun_for: 1s\nsystem:\n  one: {{ {group} }}\n"
                             "  web: { kind: service }\n  store: { kind: etcd }\n  bus: { kind: broker }\n")
        return "s.yaml"

    @suite.slow
    def test_each_group_runs_with_its_warnings(self) -> None:
        for group, parts in GROUPS.items():
            with self.subTest(group):
                printed = self.orrery("run", self.scenario(group), "--quiet").stderr
                warnings = [line for line in printed.splitlines() if line.startswith("s.yaml:5:")]
                for warning, part in zip(warnings, parts, strict=True):
                    self.assertIn(part, warning)

    def test_envoys_idle_timeout_reaches_its_pool_and_the_bare_name_keeps_its_meaning(self) -> None:
        def success_rate(*options: str) -> float:
            report = self.json("run", self.write("s.yaml", IDLE_ENVOY), "--measure", "success_rate of user", *options)
            return report["runs"][0]["measures"][0]["value"]

        bare = "--set=system.proxy.idle_timeout=4s"
        self.assertLess(success_rate(), 0.8)
        self.assertEqual(success_rate("--set=system.proxy.common_http_protocol_options={ idle_timeout: 4s }"), 1)
        self.assertEqual(success_rate(bare), success_rate())
        self.assertRegex(self.orrery("run", "s.yaml", bare, codes=(1,)).stderr,
                         "(?s)warning: 'idle_timeout'.*common_http_protocol")

    def test_a_warning_hides_no_error(self) -> None:
        file = self.scenario(PROXY + "like: nginx, fail_timeout: 1500ms, proxy_next_upstream: http_418")
        self.assertIn("'http_418' is not modelled", self.orrery("validate", file, codes=(2,)).stderr)

    def test_explain_proposes_nothing_that_the_product_refuses(self) -> None:
        printed = self.orrery("explain", self.write("s.yaml", CONSUMER_CRASH), "--jobs=1").stdout
        self.assertRegex(" ".join(printed.split()), "untested: session .*a broker refuses")


if __name__ == "__main__":
    unittest.main()
