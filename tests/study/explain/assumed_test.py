"""What `explain` and `weak-points` say about values that are marked `# assumed`."""
import unittest

import suite
from harness import ProgramTest

SHOP = """orrery: 1
title: The cart hangs
run_for: 4s
system:
  ads: { kind: service, workers: 7 }  # assumed
  user: { kind: client, arrivals: constant rate=20/s, operation: Shop.Buy, calls: { web: { timeout: 300ms } } }
  web:
    kind: service
    workers: 50  # assumed: no request waited  # ask Ann
    calls:
      ads: { timeout: 1s }  # measured
      cart: { timeout: 10s }  # assumed
    handles:
      Shop.Buy:
        steps:
          - ads
          - { call: cart, times: 1 }  # assumed
  cart: { kind: service, count: 2, service_time: percentiles p50=1ms p99=4ms }  # measured
faults: [{ id: hang, at: 1s, pause: cart-1, for: 1s }]
"""
ADS, WORKERS, TIMEOUT = "system.ads.workers", "system.web.workers", "system.web.calls.cart.timeout"
TIMES = 'system.web.handles."Shop.Buy".steps.2.times'


class Assumed(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        self.write("shop.yaml", SHOP)

    def paths(self, *arguments: str) -> set[str]:
        return {one["path"] for one in self.json("explain", *arguments, "--runs", "1")["assumed"]}

    def test_explain_names_those_on_the_path_first(self) -> None:
        report = self.json("explain", "shop.yaml", "--runs", "5")
        self.assertEqual([(one["path"], one["on_path"]) for one in report["assumed"]],
                         [(TIMEOUT, True), (WORKERS, True), (TIMES, True), (ADS, False)])
        self.assertEqual(report["assumed"][1]["reason"], "no request waited")
        self.assertIn("4 assumed values. On the path of the first finding: web.calls.cart.timeout (10s)",
                      report["summary"])

    def test_each_cell_of_weak_points_has_its_own_path(self) -> None:
        report = self.json("weak-points", "shop.yaml")
        self.assertIn("4 assumed values", report["notes"][-1])
        notes = {cell["title"]: cell["details"][-1] for cell in report["cells"] if cell["details"]}
        self.assertIn("Assumed on this path: ads.workers (7)", notes["ads hung"])
        self.assertNotIn("cart", notes["ads hung"])
        self.assertNotIn("ads", notes["cart hung"])

    def test_a_system_without_marks_gets_no_note(self) -> None:
        self.write("shop.yaml", SHOP.replace("# assumed", "# agreed"))
        self.assertNotIn("assumed", self.orrery("explain", "shop.yaml", "--runs", "1").stdout)

    def test_a_replaced_value_is_not_assumed(self) -> None:
        self.write("shop.yaml", SHOP + f"variants: [{{ id: big, set: {{ {ADS}: 9 }} }}]\n")
        self.assertEqual(self.paths("shop.yaml", "--variant", "big", "--set", f"{TIMES}=1",
                                    "--set", "system.web.calls={ ads: { timeout: 2s }, cart: { timeout: 10s } }"),
                         {WORKERS, TIMEOUT})

    @suite.slow
    def test_the_applied_file_assumes_what_the_overrides_do(self) -> None:
        options = [f"--set={WORKERS}=50", f"--set={TIMES}=2"]
        report = self.json("explain", "shop.yaml", *options, "--apply", "1", "-o", "new.yaml")
        options += [f"--set={one['path']}={one['value']}" for one in report["remedies"][0]["overrides"]]
        self.assertEqual(self.paths("new.yaml"), self.paths("shop.yaml", *options))
        self.assertIn("workers: 50  # ask Ann\n", (self.folder / "new.yaml").read_text())


if __name__ == "__main__":
    unittest.main()
