"""A results database written by a released version can be resumed, merged and rerun."""
import unittest

from harness import ProgramTest

SCENARIO = "leader-election/leader-crash"
OLD = "old/results.sqlite"


class Results(ProgramTest):
    def setUp(self):
        super().setUp()
        self.unpack("results.v1.sqlite", OLD)
        self.measures = [f"--measure={name}" for name, in self.sql(OLD, "SELECT name FROM measures")]
        self.text = self.sql(OLD, "SELECT text FROM scenarios")[0][0]
        self.stored = self.sql(OLD, "SELECT * FROM results")

    def batch(self, text, *arguments):
        self.write(f"library/{SCENARIO}.yaml", text)
        self.environment["ORRERY_SCENARIOS"] = str(self.folder / "library")
        return self.orrery("batch", SCENARIO, "--vary", "system.server.count=3,5", *self.measures, *arguments)

    def reworded(self):
        return self.text.replace("title: The leader crashes", "# Comment\ntitle: Failover\nterms: [quorum]")

    def test_resuming_after_a_change_of_prose_runs_only_new_seeds(self):
        self.assertNotEqual(self.reworded(), self.text)
        self.assertIn("f0f4e28", self.batch(self.reworded(), "--seeds", "1..6", "--out", "old").stderr)
        self.assertEqual(self.sql(OLD, "SELECT * FROM versions"), [(1, 6, self.version()), (2, 6, self.version())])
        self.assertCountEqual(self.sql(OLD, "SELECT * FROM results WHERE seed < 6"), self.stored)
        self.assertEqual(len(self.csv("old/runs.csv")), 12)

    def test_merging_keeps_the_version_of_each_run(self):
        before = (self.folder / OLD).read_bytes()
        self.batch(self.reworded(), "--seeds", "6..6", "--out", "part")
        self.batch(self.reworded(), "--seeds", "1..6", "--out", "new", "--merge", "old", "--merge", "part")
        self.assertCountEqual(self.sql("new/results.sqlite", "SELECT * FROM results WHERE seed < 6"), self.stored)
        self.assertEqual(self.sql("new/results.sqlite", "SELECT seed FROM versions"), [(6,), (6,)])
        self.assertEqual((self.folder / OLD).read_bytes(), before)

    def test_runs_are_not_reused_after_a_change_of_settings_or_expectations(self):
        for old, new in (("run_for: 10s", "run_for: 11s"), ("expect:\n", "expect:\n  - { invariants: all }\n")):
            self.assertIn("not reused", self.batch(self.text.replace(old, new), "--seeds=1..1", "--out=old").stderr)
        self.assertEqual(self.sql(OLD, "SELECT count(*) FROM runs"), [(14,)])

    def test_rerun_of_a_released_run_reports_the_corrected_model(self):
        """The crashed leader resets its connections when it restarts; it did not in the release."""
        done = self.orrery("rerun", "old", "--level", 3, codes=(1,))
        self.assertIn("e33596ffddba1cda42c2db9b247f5aed", done.stderr)
        self.assertIn("0.1.0 (f0f4e28)", done.stderr)
        self.assertIn("all held", done.stdout)

    def test_rerun_reproduces_a_run_added_to_a_released_database(self):
        self.batch(self.text, "--seeds", "6..6", "--out", "old")
        self.assertIn("all held", self.orrery("rerun", "old", "--level", 3, "--seed", 6).stdout)

    def test_rerun_names_both_versions_if_the_run_differs(self):
        self.batch(self.text, "--seeds", "6..6", "--out", "old")
        self.sql(OLD, "UPDATE runs SET fingerprint = 'different'")
        self.sql(OLD, "UPDATE versions SET version = '0.1.5 (1234567)'")
        for seed, version in ((1, "0.1.0 (f0f4e28)"), (6, "0.1.5 (1234567)")):
            error = self.orrery("rerun", "old", "--level", 3, "--seed", seed, codes=(1,)).stderr
            self.assertIn(version, error)
            self.assertIn(self.version(), error)


if __name__ == "__main__":
    unittest.main()
