"""`orrery weak-points` on small systems whose weak points are known."""
import json
import re
import shlex
import signal
import subprocess
import unittest
from pathlib import Path

import suite
from harness import ProgramTest
from random_deployment import with_deployments
from recount import disagreements, random_system

SHOP = """
  user: { kind: client, mix: { home: 70%, order: 30% }, arrivals: constant rate=40/s,
          calls: { web: { timeout: 700ms } } }
  web:
    kind: service
    workers: 4
    service_time: 1ms
    calls: { ads: { timeout: 500ms } }
    handles: { home: { steps: [{ call: ads, on_failure: ignore }] }, order: { service_time: 1ms } }
  ads: { kind: service, service_time: 1ms }
faults: [{ id: probe, at: 100ms, kill: web }]
"""


def service(settings: str, policies: str = "timeout: 200ms") -> str:
    return f"""
  user: {{ kind: client, arrivals: constant rate=40/s, calls: {{ api: {{ {policies} }} }} }}
  api: {{ kind: service, {settings} }}
"""


def rare_call(chance: str, mix: str = "home: 50%, order: 50%") -> str:
    return f"""
  user: {{ kind: client, mix: {{ {mix} }}, arrivals: constant rate=20/s, calls: {{ web: {{ timeout: 1s }} }} }}
  web:
    kind: service
    workers: unlimited
    service_time: 1ms
    calls: {{ pay: {{ timeout: 200ms }} }}
    handles:
      home: {{ service_time: 1ms }}
      order: {{ steps: [{{ call: pay, chance: {chance} }}] }}
  pay: {{ kind: service, service_time: 1ms }}
"""


class WeakPoints(ProgramTest):
    def scenario(self, system: str) -> str:
        return self.write("s.yaml", f"orrery: 1\ntitle: Test\nrun_for: 5s\nsystem:{system}")

    def cells(self, system: str) -> dict[str, dict]:
        return {cell["title"]: cell for cell in self.json("weak-points", self.scenario(system))["cells"]}

    @suite.slow
    def test_a_hang_spreads_where_an_outage_does_not(self) -> None:
        cells = self.cells(SHOP)
        self.assertEqual((cells["ads down"]["effect"], cells["ads down"]["surprise"]), ("degraded", None))
        self.assertEqual((cells["web down"]["effect"], cells["web down"]["surprise"]), ("failed", None))
        self.assertEqual({one["operation"]: one["need"] for one in cells["ads hung"]["operations"]},
                         {"home": "optional", "order": "none"})
        text = self.orrery("weak-points", "s.yaml", "--jobs=1").stdout
        self.assertEqual(text, self.orrery("weak-points", "s.yaml", "--jobs=3").stdout)
        self.assertRegex(text, r"When ads hung, \d+% of order requests from user failed, although they never call ads")
        run = self.json("run", *shlex.split(re.findall(r"orrery explain (.*)", text)[0]))["runs"][0]
        self.assertEqual(run["fingerprint"], cells["ads hung"]["fingerprint"])

    def test_instances_and_zones_help_only_with_a_retry(self) -> None:
        zones = "network: { zones: { a: {}, b: {} }, links: [{ between: a <-> b, latency: 1ms, bandwidth: 1Gbps }] }"
        for retry, surprise in ("", "redundancy_fails"), (", retry: { max_attempts: 9, backoff: 0ms..0ms }", None):
            cells = self.cells(service("count: 2, service_time: 1ms", "timeout: 20ms" + retry) + zones)
            for title in "one api crashed", "zone a lost", "zone b lost":
                self.assertEqual(cells[title]["surprise"], surprise, title)

    def test_an_instance_that_returns_errors_passes_a_check_of_its_port(self) -> None:
        for check, surprise in ("tcp", "redundancy_fails"), ("http", None):
            cells = self.cells(f"""
  user: {{ kind: client, arrivals: constant rate=100/s, calls: {{ edge: {{ timeout: 1s }} }} }}
  edge: {{ kind: ambassador, health_check: {{ type: {check}, interval: 20ms }},
          calls: {{ api: {{ timeout: 200ms }} }} }}
  api: {{ kind: service, count: 3, service_time: 1ms }}
""")
            self.assertEqual(cells["api one failing"]["surprise"], surprise)

    def test_a_mild_overload_lasts_until_it_shows(self) -> None:
        cell = self.cells(service("workers: 1, service_time: 13ms", "timeout: 1s"))["load doubled"]
        self.assertEqual((cell["effect"], cell["surprise"]), ("failed", "overload"))

    def test_a_retry_storm_never_ends_but_a_backlog_does(self) -> None:
        settings = "workers: 1, service_time: 16ms"
        self.assertGreater(self.cells(service(settings))["api hung"]["recovery_ns"], 2e9)
        storm = self.cells(service(settings, "timeout: 200ms, retry: { max_attempts: 3 }"))["api hung"]
        self.assertEqual((storm["surprise"], storm["recovery_ns"]), ("no_recovery", None))

    def test_errors_without_a_fault_are_not_blamed_on_one(self) -> None:
        cells = self.cells(service("error_rate: 20%, service_time: 1ms") + "  idle: { kind: service }")
        self.assertEqual([cells[title]["label"] for title in ("idle down", "load doubled")], ["no worse"] * 2)
        self.assertEqual(cells["api down"]["effect"], "failed")
        self.assertIsNotNone(cells["api down"]["recovery_ns"])

    @suite.slow
    def test_a_fault_lasts_until_rare_requests_meet_it(self) -> None:
        for system in rare_call("1%"), rare_call("100%", "home: 99.5%, order: 0.5%"):
            cells = self.cells(system)
            for title in "pay crashed", "pay down", "pay hung":
                self.assertEqual((cells[title]["effect"], cells[title]["undecided"]), ("failed", False), title)

    @suite.slow
    def test_a_fault_that_too_few_requests_met_is_not_called_harmless(self) -> None:
        cell = self.cells(rare_call("0.001%"))["pay down"]
        self.assertEqual((cell["label"], cell["effect"], cell["undecided"]), ("undecided", "none", True))
        text = " ".join(self.orrery("weak-points", "s.yaml", "--all").stdout.split())
        self.assertIn("When pay was down, too few requests met the fault", text)
        self.assertIn("1 did no harm, 4 met too few requests to judge.", text)

    def test_a_broker_loses_what_it_has_not_flushed(self) -> None:
        cells = self.cells("""
  shop: { kind: publisher, publishes_to: bus, arrivals: constant rate=30/s, request_timeout: 500ms }
  bus: { kind: broker, flush: 1h, initial_delay: 3s }
  sink: { kind: consumer, subscribes_to: bus, start_from: earliest, request_timeout: 500ms }
""")
        self.assertEqual(cells["bus crashed"]["surprise"], "damage")
        self.assertEqual(cells["bus hung"]["outcome"]["damaged"], 0)

    @suite.slow
    def test_a_harm_that_comes_late_in_the_users_run_is_seen(self) -> None:
        file = Path(__file__).with_name("cases") / "leak.yaml"
        report = self.json("weak-points", file)
        harm = re.findall(r"[\d,]+ requests from user failed", self.orrery("run", file).stdout)[0]
        self.assertFalse(report["healthy"])
        self.assertIn(f"Even without a fault, {harm}", str(report["notes"]))

    def test_a_cluster_without_clients_loses_its_leader(self) -> None:
        report = self.json("weak-points", self.scenario(" { server: { kind: raft, count: 3 } }"))
        self.assertIn("leader of server", report["cells"][0]["option"])
        self.assertIn("No client", report["notes"][0])

    def test_an_interrupt_prints_one_screen_of_what_was_found(self) -> None:
        system = SHOP.replace("faults:", "".join(f"  idle{i}: {{ kind: service }}\n" for i in range(100)) + "faults:")
        with subprocess.Popen([self.program, "weak-points", self.scenario(system), "--progress", "--jobs=1"],
                              cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as search:
            next(line for line in search.stderr or [] if json.loads(line)["report"]["weak_points"])
            search.send_signal(signal.SIGINT)
            text = search.communicate()[0]
        self.assertEqual(search.returncode, -signal.SIGINT)
        self.assertRegex(text, r"(?s)When ads.*Stopped after \d+ of 409 faults")
        self.assertLessEqual(text.count("\n"), 30)

    @suite.slow
    def test_cells_agree_with_their_run_files(self) -> None:
        self.assertEqual({kind for kind, _ in disagreements(self.program, random_system(2))}, {"cell"})

    @suite.slow
    def test_cells_of_a_supervised_system_agree_with_their_run_files(self) -> None:
        found = list(disagreements(self.program, with_deployments(random_system(2), ["cart"], 2)))
        self.assertEqual({kind for kind, _ in found}, {"cell"})
        self.assertIn(("cell", "cart bad version"), found)


if __name__ == "__main__":
    unittest.main()
