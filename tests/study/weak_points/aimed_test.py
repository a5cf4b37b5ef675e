"""The faults of `orrery weak-points` that are aimed at a leader, a commit or an acknowledgement."""
import shlex
import unittest
from pathlib import Path

import suite
from against_fuzz import Builder, losses_by_fuzz, losses_by_weak_points
from harness import ProgramTest

CASES = Path(__file__).resolve().parent / "cases"
AIMED = ("leader_cut_off", "leader_paused", "killed", "power_lost")


class AimedFaults(ProgramTest):
    def cells(self, case, *options):
        return {cell["title"]: cell for cell in self.json("weak-points", CASES / f"{case}.yaml", *options)["cells"]}

    def check(self, case, title, finding, repair):
        """The cell has damage, its options repeat that, and no fault damages the repaired design."""
        cell = self.cells(case)[title]
        self.assertEqual((cell["surprise"], cell["baseline"]["damaged"]), ("damage", 0))
        run = self.json("run", CASES / f"{case}.yaml", *shlex.split(cell["option"]))["runs"][0]
        self.assertEqual((run["fingerprint"], run["outcome"]["damaged"]),
                         (cell["fingerprint"], cell["outcome"]["damaged"]))
        self.assertIn(finding, [one["evidence"] for one in run["findings"]])
        repaired = self.cells(case, "--set", repair)
        self.assertIn(title, repaired)
        self.assertEqual([title for title, one in repaired.items() if one["outcome"]["damaged"] > 0], [])

    @suite.slow
    def test_a_primary_that_is_cut_off_loses_asynchronous_commits(self):
        self.check("asynchronous", "db leader cut off", "data_lost", "system.db.commit=synchronous")

    @suite.slow
    def test_a_paused_leader_overwrites_its_successor_without_fencing(self):
        self.check("unfenced", "job leader paused", "no-stale-writes", "system.job.election.fencing=true")

    def test_the_aimed_cells_come_after_the_released_ones(self):
        faults = [cell["fault"] for cell in self.cells("dual-write").values()]
        self.assertEqual(faults, sorted(faults, key=lambda fault: fault in AIMED))
        self.assertIn(faults[-1], AIMED)

    def test_a_kill_after_a_commit_loses_its_event_without_an_outbox(self):
        self.check("dual-write", "shop killed mid-write", "data_lost", "system.shop.feed.outbox=true")

    @suite.slow
    def test_the_aim_needs_no_luck_among_reads_in_a_narrow_window(self):
        for seed in range(1, 6):
            cells = self.cells("dual-write", f"--seed={seed}", "--set", "system.shop.feed.delay=100us",
                               "--set", "system.user.mix={ put: 10%, get: 90% }")
            self.assertEqual(cells["shop killed mid-write"]["surprise"], "damage", seed)

    def test_the_terminal_shows_the_cell_whatever_the_jobs(self):
        text, again = (self.orrery("weak-points", CASES / "dual-write.yaml", f"--jobs={n}").stdout for n in (1, 3))
        self.assertEqual(text, again)
        self.assertIn("When shop was killed in the middle of a write, search lost 1 write.", text)
        self.assertIn("shop killed mid-write: ! data damaged", text)

    def aimed_cells(self, system):
        report = self.json("weak-points", self.write("s.yaml", f"orrery: 1\ntitle: T\nrun_for: 5s\nsystem:{system}"))
        return {cell["title"]: cell for cell in report["cells"] if cell["fault"] in AIMED}

    def test_only_a_group_with_a_leader_or_with_writes_is_aimed_at(self):
        cells = self.aimed_cells("""
  user: { kind: client, arrivals: constant rate=20/s, mix: { put: 100% }, calls: { web: { timeout: 1s } } }
  web: { kind: service, count: 2, calls: { db: { timeout: 500ms } } }
  db: { kind: database }
  ads: { kind: service, count: 2 }
  archive: { kind: service, data: key-value }
""")
        self.assertEqual({title: cell["state"] for title, cell in cells.items()},
                         {"web killed mid-write": "done", "db killed mid-write": "done",
                          "archive killed mid-write": "skipped"})

    @suite.slow
    def test_replicas_lose_what_none_has_flushed(self):
        for store, is_damaged in ("kind: quorum-store, like: cassandra", True), ("kind: raft", False):
            cells = self.aimed_cells(f"""
  user: {{ kind: client, arrivals: constant rate=20/s, mix: {{ put: 100% }}, calls: {{ db: {{ timeout: 500ms }} }} }}
  db: {{ {store}, count: 3 }}
""")
            self.assertEqual("damaged" in cells["db lost power"]["costs"], is_damaged, store)

    @suite.slow
    def test_the_leader_of_a_partition_loses_what_it_alone_has_acknowledged(self):
        for acks, is_damaged in ("leader", True), ("all", False):
            cells = self.aimed_cells(f"""
  shop: {{ kind: publisher, publishes_to: bus, arrivals: constant rate=20/s, acks: {acks}, request_timeout: 500ms }}
  controller: {{ kind: controller, count: 1 }}
  bus: {{ kind: broker, count: 3, partitions: 1, replication_factor: 3, min_in_sync: 2, session: 1s,
          heartbeat: 200ms, initial_delay: 200ms }}
  sink: {{ kind: consumer, subscribes_to: bus, start_from: earliest, request_timeout: 500ms }}
""")
            self.assertEqual("damaged" in cells["bus leader cut off"]["costs"], is_damaged, acks)

    def test_an_idle_leader_is_found_by_its_role(self):
        cells = self.aimed_cells(" { peer: { kind: bully, count: 3 } }")
        self.assertIn("partition: any leader of peer <-> others of peer", cells["peer leader cut off"]["option"])
        self.assertIn("pause: any leader of peer", cells["peer leader paused"]["option"])

    @suite.slow
    def test_random_systems_lose_the_same_data_as_under_the_fuzzer(self):
        for seed in 1, 2, 43:
            scenario = Builder(seed).build().scenario
            losses = losses_by_fuzz(self.program, scenario)
            self.assertTrue(losses, seed)
            self.assertEqual(losses_by_weak_points(self.program, scenario), losses, seed)


if __name__ == "__main__":
    unittest.main()
