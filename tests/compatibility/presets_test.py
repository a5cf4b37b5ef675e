"""Settings that a release accepted, and that are now refused, still run in a stored scenario."""
import re
import unittest

import suite
from harness import VERDICTS, ProgramTest

PRODUCER = "kind: publisher, like: kafka, publishes_to: bus, "
CONSUMER = "kind: consumer, like: kafka, subscribes_to: bus, "
ELECTED = "kind: scheduled-job, election: { coordinator: store, like: client-go, "
PROXY = "kind: ambassador, calls: { web: {} }, "
# Groups of 0.3.0, each with a part of every warning that it gets in a stored scenario.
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
MOSQUITTO = """orrery: 1
title: A broker beside a service
run_for: 1s
system:
  user: { kind: client, arrivals: constant rate=5/s, calls: { web: { timeout: 1s } } }
  web: { kind: service }
  mqtt: { kind: mqtt-broker, like: mosquitto }
result: The broker has run, and {success_rate of user} succeeded.
"""
REFUSED = "like: mosquitto, max_queued_bytes: 4096"


class Presets(ProgramTest):
    def scenario(self, group: str, more: str = "") -> str:
        self.write("s.yaml", f"orrery: 1\ntitle: A product\nrun_for: 1s\nsystem:\n  one: {{ {group} }}\n"
                             "  web: { kind: service }\n  store: { kind: etcd }\n  bus: { kind: broker }\n" + more)
        return "s.yaml"

    @suite.slow
    def test_each_stored_group_runs_with_its_warnings(self) -> None:
        for group, parts in GROUPS.items():
            with self.subTest(group):
                printed = self.orrery("run", self.scenario(group, "x-stored: true\n"), "--quiet").stderr
                warnings = [line for line in printed.splitlines() if line.startswith("s.yaml:5:")]
                for warning, part in zip(warnings, parts, strict=True):
                    self.assertIn(part, warning)

    def store_refused_setting(self, file: str, table: str, column: str) -> None:
        self.sql(file, f"UPDATE {table} SET {column} = replace({column}, 'like: mosquitto', '{REFUSED}') "
                       f"WHERE {column} LIKE '%like: mosquitto%'")

    def test_a_run_file_with_a_refused_setting_opens(self) -> None:
        self.orrery("run", self.write("s.yaml", MOSQUITTO), "--trace=run.orrery", codes=VERDICTS)
        self.store_refused_setting("run.orrery", "meta", "value")
        self.sql("run.orrery", "UPDATE meta SET value = '0.5.0 (6fd3858)' WHERE key = 'version'")
        self.orrery("export", "run.orrery", "--to=html", "--out=page.html")
        self.assertIn("The broker has run", (self.folder / "page.html").read_text())

    def test_a_stored_run_with_a_refused_setting_is_repeated(self) -> None:
        self.orrery("batch", self.write("s.yaml", MOSQUITTO), "--seeds=1..2", "--measure=success_rate of user",
                    "--out=results", "--jobs=1")
        self.store_refused_setting("results/results.sqlite", "scenarios", "text")
        self.assertIn("warning: 'max_queued_bytes'", self.orrery("rerun", "results", "--seed=1").stderr)

    def test_only_a_frozen_challenge_may_have_a_refused_setting(self) -> None:
        self.unpack_archive("frozen.challenge.d752f762")
        challenge = self.folder / "term/challenge.yaml"
        group = f"\n    mqtt: {{ kind: mqtt-broker, {REFUSED} }}\n"
        challenge.write_text(challenge.read_text().replace("\n  system:\n", "\n  system:" + group, 1))
        self.write("new/challenge.yaml", challenge.read_text())
        self.assertIn("is not modelled", self.orrery("exercise", "./new", "start", codes=(2,)).stderr)
        digest = re.findall(r"its digest is (\w+)", self.orrery("exercise", "./term", "start", codes=(2,)).stderr)[0]
        self.write("term/frozen.txt", f"exercise_digest: {digest}\norrery_version: 0.4.0 (d752f76)\n")
        self.orrery("exercise", "./term", "start")
        self.write("start/design.yaml", re.sub("x-stored.*", "", (self.folder / "start/design.yaml").read_text()))
        self.orrery("grade", "./term", "start", "--no-shrink", "--out=out", codes=(0, 1))
        self.assertEqual([row["points"] for row in self.csv("out/grades.csv")], ["20"])

    def test_explain_proposes_nothing_that_the_product_refuses(self) -> None:
        printed = self.orrery("explain", self.write("s.yaml", CONSUMER_CRASH), "--jobs=1").stdout
        self.assertRegex(" ".join(printed.split()), "untested: session .*a broker refuses")


if __name__ == "__main__":
    unittest.main()
