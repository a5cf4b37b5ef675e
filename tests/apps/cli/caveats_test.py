"""Only a run that depends on a limit of its preset names it."""
import unittest

from harness import ProgramTest

SYSTEM = """orrery: 1
title: Three products
run_for: 2s
system:
  user: { kind: client, arrivals: constant rate=5/s, mix: { get: 100% }, calls: { ring: { timeout: 1s } } }
  ring: { kind: quorum-store, count: 3, like: cassandra-4.1 }
  etcd: { kind: etcd }
  job: { kind: scheduled-job, election: { coordinator: etcd, like: client-go } }
  bus: { kind: broker, like: kafka, flush.ms: 100 }
  shop: { kind: publisher, like: kafka, publishes_to: bus, arrivals: constant rate=5/s }
"""
STALLED_ETCD = """orrery: 1
title: The disk of etcd's leader stalls for twice the length of a lease
run_for: 50s
system:
  etcd: { kind: etcd, count: 3, like: etcd-3.4 }
  worker: { kind: scheduled-job, count: 2, every: 1s,
            election: { coordinator: etcd, recipe: etcd, lease_duration: 10s } }
  writer: { kind: client, arrivals: constant rate=5/s, mix: { put: 100% },
            calls: { etcd: { timeout: 1s, balance: leader } } }
faults:
  - { id: disk, at: 15s, stall: leader of etcd, for: 20s }
"""


class Caveats(ProgramTest):
    def caveats(self, scenario: str, *options: str) -> str:
        run = self.json("run", self.write("scenario.yaml", scenario), *options)["runs"][0]
        return "\n".join(run.get("unmodelled", []))

    def test_a_fault_on_the_group_or_on_one_that_it_uses(self) -> None:
        for fault, expected in (("pause: user", "^$"), ("pause: ring-2", "^ring: .*snitch.*$"),
                                ("pause: etcd", "^job: .*API server.*$"), ("partition: user <-> job", "^job: .*exit")):
            self.assertRegex(self.caveats(f"{SYSTEM}faults: [{{ at: 1s, {fault} }}]\n"), expected)
        self.assertEqual(self.caveats(SYSTEM + "faults: [{ at: 1s, pause: ring-2 }]\n", "--until", "500ms"), "")

    def test_an_event(self) -> None:
        self.assertRegex(self.caveats(SYSTEM + "faults: [{ at: 1s, outage: bus, for: 1s }]\n"), "^shop: .*reconnect.*$")

    def test_etcd_names_its_lost_leases_only_if_a_disk_stalls_and_there_are_leases(self) -> None:
        for preset in "etcd-3.4", "etcd-3.5":
            self.assertRegex(self.caveats(STALLED_ETCD, "--set", f"system.etcd.like={preset}"),
                             r"^etcd: .*before 3\.4\.31 and 3\.5\.13, which can lose leases")
        for change in "faults.disk.enabled=false", "system.worker.election.recipe=kubernetes":
            self.assertEqual(self.caveats(STALLED_ETCD, "--set", change), "", change)

    def test_a_time_beyond_the_range_matters_only_in_a_longer_run(self) -> None:
        scenario = SYSTEM.split("  user")[0]
        scenario += "  bus: { kind: broker, like: kafka, group.initial.rebalance.delay.ms: 2h }\n"
        self.assertEqual(self.caveats(scenario), "")
        self.assertIn("`initial_delay` above 1h", self.caveats(scenario, "--set", "run_for=61min"))

    def test_each_form_of_the_result_has_it_once(self) -> None:
        file = self.write("paused.yaml", SYSTEM + "faults: [{ at: 1s, pause: ring-2 }]\naccept: [failed requests]\n")
        for command, *options in (["run"], ["run", "--quiet"], ["run", "--metrics"], ["run", "--seeds", "1..2"],
                                  ["batch", "--seeds", "1..2", "--measure", "success_rate of user"]):
            self.assertEqual(self.orrery(command, file, *options).stdout.count("snitch"), 1, options)


if __name__ == "__main__":
    unittest.main()
