"""`orrery weak-points --check`, and the order of the report."""
import json
import re
import signal
import subprocess
import unittest
from xml.etree import ElementTree

import suite
from command_test import SHOP, rare_call, service
from harness import ProgramTest

PAIR = service("count: 2, service_time: 1ms")
UNFLUSHED = """
  shop: { kind: publisher, publishes_to: bus, arrivals: constant rate=30/s, request_timeout: 500ms }
  bus: { kind: broker, flush: 1h, initial_delay: 3s }
  sink: { kind: consumer, subscribes_to: bus, start_from: earliest, request_timeout: 500ms }
"""
UNFENCED = """
  etcd: { kind: etcd, count: 3 }
  job:
    kind: scheduled-job
    count: 3
    every: 1s
    service_time: 400ms
    election: { coordinator: etcd, recipe: kubernetes, lease_duration: 5s, fencing: false }
    calls: { router: { timeout: 1s }, bus: { timeout: 1s } }
  router: { kind: shard-router, calls: { rows: { timeout: 500ms } } }
  rows: { kind: shard, count: 2 }
  directory: { kind: shard-directory, shards: rows }
  bus: { kind: broker }
  mailer: { kind: consumer, start_from: earliest }
"""


class Gate(ProgramTest):
    def scenario(self, system, accept="", run_for="5s"):
        return self.write("s.yaml", f"orrery: 1\ntitle: Test\nrun_for: {run_for}\n{accept}\nsystem:{system}")

    def problems(self):
        cases = ElementTree.parse(self.folder / "out.xml").iterfind(".//testcase")
        return {case.get("name"): part for case in cases for part in case if part.tag in ("failure", "error")}

    def check(self, system, accept, code):
        report = self.json("weak-points", self.scenario(system, accept), "--jobs=1", "--junit=out.xml", codes=(code,))
        self.assertEqual(report["verdict"], {0: "held", 1: "failed", 4: "undecided"}[code])
        self.assertEqual(bool(self.problems()), code != 0)
        return report

    def test_a_weak_point_fails_until_the_printed_line_accepts_it(self):
        self.orrery("weak-points", self.scenario(PAIR))
        printed = self.orrery("weak-points", "s.yaml", "--check", "-q", codes=(1,)).stdout
        line, = re.findall(r"accept: \[.*]", printed)
        self.assertEqual(self.check(PAIR, "", 1)["accept_line"], line)
        self.assertEqual(set(self.problems()), {"api crashed", "api one failing"})
        self.assertIn(line, self.problems()["api crashed"].text)
        self.assertNotIn("accept_line", self.check(PAIR, line, 0))
        self.orrery("run", "s.yaml")

    def test_other_items_accept_no_weak_point_and_stay_in_the_line(self):
        report = self.check(PAIR, "accept: [failed requests, weak point api crashed]", 1)
        self.assertEqual(report["accept_line"],
                         "accept: [failed requests, weak point api crashed, weak point api one failing]")

    def test_damage_needs_its_own_acceptance(self):
        line = self.check(UNFLUSHED, "", 1)["accept_line"]
        self.assertIn("weak point bus crashed with damage", line)
        self.check(UNFLUSHED, line, 0)
        self.check(UNFLUSHED, line.replace(" with damage", ""), 1)
        cell = self.check(UNFLUSHED, "accept: [lost writes, weak point load doubled]", 0)["cells"][0]
        self.assertEqual((cell["surprise"], cell["accepted"]), ("damage", True))

    def test_harm_without_a_fault_fails(self):
        broken = service("error_rate: 20%, service_time: 1ms")
        line = self.check(broken, "", 1)["accept_line"]
        self.assertEqual(line, "accept: [failed requests at user]")
        self.check(broken, line, 0)

    @suite.slow
    def test_a_cell_that_could_not_be_judged_is_undecided(self):
        self.check(rare_call("0.001%"), self.check(rare_call("0.001%"), "", 4)["accept_line"], 0)

    def test_a_name_that_matches_no_cell_is_refused(self):
        for name, hint in ("weak point api crashd", "did you mean 'api crashed'"), ("weak point", "--check"):
            self.scenario(PAIR, f"accept: [{name}]")
            self.assertRegex(self.orrery("weak-points", "s.yaml", "--junit=out.xml", codes=(2,)).stderr,
                             f"(?s)s.yaml:4:10.*{hint}")
            self.assertTrue(self.problems())

    def test_an_interrupted_search_gives_no_all_clear(self):
        idle = "".join(f"  idle{i}: {{ kind: service }}\n" for i in range(100))
        self.scenario(service("service_time: 1ms") + idle)
        for options, code in (["--junit=out.xml"], 4), ([], -signal.SIGINT):
            with subprocess.Popen([self.program, "weak-points", "s.yaml", "--progress", "--json", "--jobs=1", *options],
                                  cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as search:
                search.stderr.readline()
                search.send_signal(signal.SIGINT)
                report = json.loads(search.communicate()[0])
            self.assertEqual((search.returncode, report["cut_short"], report["healthy"]), (code, True, None))
            self.assertEqual(report["answer"], "The search was interrupted, so it may have missed weak points.")
        self.assertIn("the command completes", self.problems())

    def test_the_worst_harm_comes_first(self):
        busy = "  tenant: { kind: client, arrivals: constant rate=60/s, calls: { db: { timeout: 200ms } } }\n" \
               "  db: { kind: service, workers: 1, service_time: 10ms }\n"
        report = self.json("weak-points", self.scenario(SHOP.replace("faults:", busy + "faults:")), "--jobs=1")
        cells = [report["cells"][one["cell"]] for one in report["weak_points"]]
        self.assertGreater(len({cell["surprise"] for cell in cells}), 1)
        shares = [cell["outcome"]["failed"] / cell["outcome"]["requests"] for cell in cells if cell["light"] == "red"]
        self.assertEqual(shares, sorted(shares, reverse=True))

    @suite.slow
    def test_the_short_report_has_every_sort_of_damage(self):
        report = self.json("weak-points", self.scenario(UNFENCED, run_for="60s"), "--jobs=1")
        cells = [report["cells"][one["cell"]] for one in report["weak_points"]]
        damaging = [cell for cell in cells if "damaged" in cell["costs"]]
        self.assertEqual(cells[:len(damaging)], damaging)
        self.assertIn("job leader paused", [cell["title"] for cell in damaging])
        printed = self.orrery("weak-points", "s.yaml", "--jobs=1").stdout
        for cell in damaging:
            self.assertIn(cell["option"], printed)


if __name__ == "__main__":
    unittest.main()
