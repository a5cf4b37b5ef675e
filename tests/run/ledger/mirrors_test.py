"""Two stores that a facade or a reconciler means to hold the same data must agree when the run ends."""
import unittest

from harness import ProgramTest

STORES = """
  old: { kind: service, data: key-value, workers: 16 }
  new: { kind: service, data: key-value, workers: 16 }
"""
MIGRATION = """
  user: { kind: client, arrivals: poisson rate=50/s, keys: uniform items=50, mix: { get: 50%, put: 50% },
          calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, dual_writes: waited-for, calls: { old: { timeout: 200ms }, new: { timeout: 200ms } } }
  migration: { kind: migration, plan: shadow, interval: 10ms }
"""
RECONCILER = """
  compare: { kind: reconciler, entities: 200, repair: nothing, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
"""


def importer(store):
    return ("  importer: { kind: client, arrivals: constant rate=10/s, keys: uniform items=5 first=101, "
            f"mix: {{ put: 100% }}, calls: {{ {store}: {{ timeout: 1s }} }} }}\n")


class Mirrors(ProgramTest):
    def scenario(self, system, faults=""):
        return self.write("s.yaml", f"orrery: 1\ntitle: Two stores\nrun_for: 8050ms\nsystem:{STORES}{system}"
                                    f"faults: [{faults}]\n")

    def differing(self, system, *changes, faults=""):
        """The number of wrong keys by group. The findings, the harms and the exit code agree on them."""
        arguments = ("run", self.scenario(system, faults), *(f"--set=system.{one}" for one in changes))
        result = self.json(*arguments)
        found = {one["subject"]: one["amount"] for one in result["runs"][0]["findings"]
                 if one["evidence"] == "data_differing" and not one["minor"]}
        self.assertEqual(result.get("accept_line"), f"accept: [wrong data at {min(found)}]" if found else None)
        self.orrery(*arguments, "--quiet", codes=(1 if found else 0,))
        return found

    def test_a_writer_that_bypasses_the_dual_write(self):
        for plan in "shadow", "50%", "primary":
            for store, lacking in ("old", "new"), ("new", "old"):
                with self.subTest(plan=plan, store=store):
                    self.assertEqual(self.differing(MIGRATION + importer(store), f"migration.plan={plan}"),
                                     {lacking: 5})

    def test_a_writer_that_uses_the_facade(self):
        for mode in "waited-for", "in-background":
            self.assertEqual(self.differing(MIGRATION + importer("facade"), f"facade.dual_writes={mode}"), {})

    def test_a_reconciler_changes_nothing_unless_it_repairs(self):
        system = MIGRATION + importer("old") + RECONCILER
        self.assertEqual(self.differing(system), {"new": 5})
        self.assertEqual(self.differing(system, "compare.repair=newer"), {})

    def test_a_reconciler_without_a_facade_compares_only_its_keys(self):
        system = importer("old") + RECONCILER
        self.assertEqual(self.differing(system), {"new": 5})
        self.assertEqual(self.differing(system, "compare.entities=103"), {"new": 2})
        self.assertEqual(self.differing(importer("old") + importer("new").replace("importer", "other")), {})

    def test_keys_from_before_the_dual_writes_need_no_copy(self):
        system = MIGRATION + importer("old") + RECONCILER
        self.assertEqual(self.differing(system, "migration.interval=4s", "user.keys=uniform items=100",
                                        faults="{ at: 2050ms, crash: importer }"), {})
        self.assertEqual(self.differing(system, "migration.interval=1h"), {})
        self.assertEqual(self.differing(system, "facade.dual_writes=none"), {})

    def test_a_retired_store_may_stay_behind(self):
        changes = ("migration.plan=primary, retired", "user.keys=uniform items=2000", "user.mix={ put: 100% }",
                   "migration.interval=1s", "migration.guards={ good: 2, requests: 1 }")
        outage = "{ during: 1500ms..2500ms, outage: old }"
        system = MIGRATION + RECONCILER
        first_second = "{ at: 0s, crash: user, for: 1200ms }, "
        self.assertEqual(self.differing(system, *changes, faults=first_second + outage), {})
        self.assertEqual(list(self.differing(system, *changes[1:], "migration.plan=primary",
                                             faults=first_second + outage)), ["old"])

    def test_the_difference_can_be_accepted(self):
        self.orrery("run", self.scenario(MIGRATION + importer("old") + "accept: [wrong data at new]\n"), codes=(0,))


if __name__ == "__main__":
    unittest.main()
