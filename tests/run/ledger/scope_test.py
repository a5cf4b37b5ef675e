"""An expectation can limit an invariant to some groups, and the migration uses that for the invariants of format 1."""
import unittest

from harness import ProgramTest

# The cache loses its disk, and the slow service charges again for each retry. The database and the view are correct.
SYSTEM = """title: Scopes
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=20/s, keys: increasing, operation: put, calls: { db: { timeout: 1s } } }
  guest: { kind: client, arrivals: constant rate=20/s, operation: put, calls: { cache: { timeout: 1s } } }
  payer: { kind: client, arrivals: constant rate=2/s, calls: { pay: { timeout: 10ms, retry: { max_attempts: 2 } } } }
  db: { kind: service, data: key-value }
  view: { kind: read-model, subscribes_to: db }
  cache: { kind: service, data: key-value }
  pay: { kind: service, effects: true, service_time: 50ms, workers: 8 }
faults: [{ at: 2s, crash: cache, for: 100ms, disk: lose }]
"""
ACCEPTED = "failed requests, lost writes, repeated effects"


class ScopeTest(ProgramTest):
    def file(self, *expect, accept=ACCEPTED, version=2):
        return self.write("s.yaml", f"orrery: {version}\n{SYSTEM}accept: [{accept}]\nexpect: [{', '.join(expect)}]\n")

    def test_only_the_named_groups_count(self):
        for condition, code in (("no-lost-writes holds", 1), ("no-lost-writes of db holds", 0),
                                ("no-lost-writes of db and view holds", 0), ("no-lost-writes of cache holds", 1),
                                ("no-lost-writes of db is violated", 1), ("no-duplicate-writes holds", 1),
                                ("{ invariants: no-duplicate-writes, of: db }", 0),
                                ("{ invariants: no-duplicate-writes, of: db and pay }", 1),
                                ("invariant linearizability of db holds", 0)):
            with self.subTest(condition):
                self.json("run", self.file(condition), codes=(code,))

    def test_a_target_takes_a_scope(self) -> None:
        file = self.file(accept=ACCEPTED + ", violations of linearizability")
        # All batches share one folder, so each must repeat the runs that lack its scope.
        for target, code in (("no-lost-writes holds", 1), ("no-lost-writes of db and view holds", 0),
                             ("no-lost-writes of cache holds", 1), ("{ invariants: no-duplicate-writes, of: db }", 0),
                             ("no-lost-writes of user holds", 2), ("no-lost-writes of db-1 holds", 2)):
            with self.subTest(target):
                self.orrery("batch", file, "--seeds", "1..2", "-o", "results", "--target", target, "--require-target",
                            codes=(code,))

    def test_an_expected_violation_allows_damage_only_in_its_scope(self):
        expect = ("no-lost-writes of cache is violated", "no-duplicate-writes of pay is violated", "invariants hold")
        self.json("run", self.file(*expect, accept="failed requests, violations of linearizability"), codes=(0,))
        run = self.json("run", self.file(*expect), "--set", "faults.more={ at: 3s, crash: db, for: 100ms, disk: lose }",
                        "--set", "accept=[failed requests]", codes=(1,))["runs"][0]
        self.assertEqual({one["name"] for one in run["harms"] if one["status"] == "unaccepted"}, {"lost writes at db"})

    def test_a_scope_without_the_invariant_is_refused(self):
        for condition, message in (("no-lost-writes of user holds", "whole groups at which it is checked"),
                                   ("no-lost-writes of db-1 holds", "cannot be limited to 'db-1'"),
                                   ("no-damage of db holds", "only to the whole run"),
                                   ("{ invariants: all, of: db }", "'of'")):
            with self.subTest(condition):
                self.assertIn(message, self.orrery("run", self.file(condition), codes=(2,)).stderr)

    def test_an_old_invariant_keeps_its_groups(self):
        for old, new in (("all-shown holds", "no-lost-writes of view holds"),
                         ("{ invariants: all-shown }", "{ invariants: no-lost-writes, of: view }")):
            with self.subTest(old):
                file = self.file(old, version=1)
                self.json("run", file, codes=(0,))
                self.orrery("upgrade", file)
                self.assertIn(new, (self.folder / file).read_text())


if __name__ == "__main__":
    unittest.main()
