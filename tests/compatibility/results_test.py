"""A results database written by a released version is migrated whole, and its runs are not pooled with new ones."""
import shlex
import unittest

import suite
from harness import FORMER_FINGERPRINT, OLD_NAMES, RENAMED_SCENARIO, VERDICTS, WINDOW, ProgramTest

SCENARIO = "leader-election/leader-crash"
OLD = "old/results.sqlite"


class Results(ProgramTest):
    def setUp(self):
        super().setUp()
        self.unpack("results.v1.sqlite", OLD)
        self.measures = [f"--measure={name}" for name, in self.sql(OLD, "SELECT name FROM measures")]
        self.text = self.sql(OLD, "SELECT text FROM scenarios")[0][0]
        self.stored = self.sql(OLD, "SELECT *, measure AS label, level, level + 0 FROM results")

    def batch(self, text, *arguments):
        self.write(f"library/{SCENARIO}.yaml", text)
        self.environment["ORRERY_SCENARIOS"] = str(self.folder / "library")
        return self.orrery("batch", SCENARIO, "--vary", "system.server.count=3,5", *self.measures, *arguments)

    def reworded(self):
        return self.text.replace("title: The leader crashes", "# Comment\ntitle: Failover\nterms: [quorum]")

    def released_rows(self):
        return [self.sql(OLD, f"SELECT * FROM {rows}") for rows in (
            "scenarios WHERE scenario = 1", "(SELECT measure, name, unit FROM measures)", "settings WHERE level < 3",
            "runs WHERE level < 3", "figures WHERE level < 3")]

    def test_a_batch_migrates_the_database_and_repeats_the_runs_of_the_release(self):
        before = self.released_rows()
        self.assertRegex(self.batch(self.text, "--seeds", "1..2", "--out", "old").stderr, "not reused.*f0f4e28")
        self.assertEqual(self.sql(OLD, "PRAGMA user_version"), [(3,)])
        self.assertEqual(self.released_rows(), before)
        self.assertCountEqual(self.sql(OLD, "SELECT * FROM results WHERE level LIKE '% (#_)'"),
                              [(f"{level} (#{1 if level == '3' else 2})", *rest) for level, *rest in self.stored
                               if rest[0] <= 2])
        self.assertEqual(self.sql(OLD, "SELECT version FROM versions"), [(self.version(),)] * 4)
        self.assertEqual(len(self.csv("old/runs.csv")), 4)
        self.assertIn("0.1.0 (f0f4e28)", self.orrery("rerun", "old", "--level", "3 (#1)", codes=(1,)).stderr)

    def test_added_seeds_join_the_levels_of_the_release(self):
        for seeds in ("6..6", "7..7"):
            self.batch(self.text, "--seeds", seeds, "--out", "old")
        self.assertEqual(self.sql(OLD, "SELECT name FROM levels"), [("3",), ("5",)] * 2)
        self.assertCountEqual(self.sql(OLD, "SELECT * FROM results WHERE seed < 6"), self.stored)
        self.assertEqual(self.sql(OLD, "SELECT DISTINCT seed FROM results WHERE level = '3' ORDER BY seed"),
                         [(seed,) for seed in range(1, 8)])
        self.assertIn("0.1.0 (f0f4e28)", self.orrery("rerun", "old", "--level", 3, "--seed", 4, codes=(1,)).stderr)
        self.orrery("rerun", "old", "--level", 3, "--seed", 6)

    def test_merging_names_the_version_of_a_released_part_and_leaves_it_unchanged(self):
        before = (self.folder / OLD).read_bytes()
        self.assertRegex(self.batch(self.text, "--seeds", "1..1", "--out", "new", "--merge", "old").stderr,
                         "took 0 runs from old; 10 not usable.*f0f4e28")
        self.assertEqual((self.folder / OLD).read_bytes(), before)

    def test_runs_are_reused_after_a_change_of_prose_but_not_of_settings_or_expectations(self):
        self.assertNotEqual(self.reworded(), self.text)
        for text in (self.text, self.reworded()):
            self.batch(text, "--seeds=1..1", "--out=old")
        self.assertEqual(self.sql(OLD, "SELECT count(*) FROM runs"), [(12,)])
        for old, new in (("run_for: 10s", "run_for: 11s"), ("expect:\n", "expect:\n  - { invariants: all }\n")):
            self.assertIn("have changed", self.batch(self.text.replace(old, new), "--seeds=1..1", "--out=old").stderr)
        self.assertEqual(self.sql(OLD, "SELECT count(*) FROM runs"), [(16,)])

    def test_rerun_takes_the_released_level_that_the_report_lists(self):
        self.sql(OLD, "UPDATE levels SET name = 'same'")
        for level, count in ((1, 3), (2, 5)):
            (fingerprint,), = self.sql(OLD, f"SELECT fingerprint FROM runs WHERE level = {level} AND seed = 1")
            self.write("old/runs.csv", f"level,seed,outcome,fingerprint\nsame,1,held,{fingerprint}\n")
            self.assertIn(f"count={count}", self.orrery("rerun", "old", "-q", codes=(0, 1)).stdout)
        self.assertEqual(self.sql(OLD, "PRAGMA user_version"), [(1,)])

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
        for level, seed, version in (("3 (#1)", 1, "0.1.0 (f0f4e28)"), (3, 6, "0.1.5 (1234567)")):
            error = self.orrery("rerun", "old", "--level", level, "--seed", seed, codes=(1,)).stderr
            self.assertIn(version, error)
            self.assertIn(self.version(), error)


class ResultsOfFormat2(ProgramTest):
    file = "results.v2.sqlite"
    options: tuple[str, ...] = ()

    def setUp(self):
        super().setUp()
        self.unpack(self.file, OLD)

    @suite.long
    def test_rerun_reproduces_every_run_and_changes_nothing(self):
        before = (self.folder / OLD).read_bytes()
        runs = self.sql(OLD, "SELECT name, seed, fingerprint FROM runs JOIN levels USING (level)")
        self.assertEqual(len(runs), 10)
        for level, seed, fingerprint in runs:
            self.assertIn(fingerprint, self.orrery("rerun", "old", "--level", level, "--seed", seed, "-q").stdout)
        self.assertEqual((self.folder / OLD).read_bytes(), before)

    def test_a_new_batch_keeps_the_released_rows_and_gets_the_same_figures(self):
        self.write("first-election.yaml", self.sql(OLD, "SELECT text FROM scenarios")[0][0])
        before = [self.sql(OLD, f"SELECT * FROM {table}") for table in ("runs", "figures", "versions")]
        self.orrery("batch", "first-election.yaml", "--vary=system.server.count=3,5", "--seeds=1..5", "--out=old",
                    *self.options)
        self.assertEqual([self.sql(OLD, f"SELECT * FROM {table} WHERE level < 3")
                          for table in ("runs", "figures", "versions")], before)
        self.assertEqual(self.sql(OLD, "SELECT * FROM figures WHERE level >= 3"),
                         [(measure, level + 2, *rest) for measure, level, *rest in before[1]])

    @suite.slow
    @unittest.skipUnless(WINDOW, "built without the window")
    def test_window(self):
        self.orrery("old", "--screenshot", "batch.png", program=WINDOW)
        self.assertEqual((self.folder / "batch.png").read_bytes()[:4], b"\x89PNG")


class ResultsWithDiagnoses(ResultsOfFormat2):
    file = "results.574100d4.sqlite"


class ResultsWithHistograms(ResultsOfFormat2):
    file = "results.9165588a.sqlite"
    options = ("--histogram=message_delay",)

    def test_a_new_batch_keeps_the_released_buckets(self) -> None:
        buckets = "SELECT * FROM histogram_buckets WHERE level < 3"
        before = self.sql(OLD, buckets)
        self.assertTrue(before)
        self.orrery("batch", "leader-election/first-election", "--seeds=1..1", "--out=old", *self.options)
        self.assertEqual(self.sql(OLD, buckets), before)


class ResultsWithFactors(ResultsOfFormat2):
    file = "results.d752f762.sqlite"
    options = ("--histogram=message_delay",)

    @suite.slow
    @suite.long
    @unittest.skipUnless(WINDOW, "built without the window")
    def test_window(self) -> None:
        super().test_window()

    @suite.long
    def test_a_new_batch_keeps_the_released_factors(self) -> None:
        factors = "SELECT * FROM level_factors WHERE level < 3"
        before = self.sql(OLD, factors)
        self.assertEqual(len(before), 2)
        self.orrery("batch", "leader-election/first-election", "--vary=system.server.count=1,7", "--seeds=1..1",
                    "--out=old")
        self.assertEqual(self.sql(OLD, factors), before)


class ResultsWithOlderNames(ProgramTest):
    def test_the_stored_command_keeps_the_released_runs_and_gets_the_same_figures(self) -> None:
        self.unpack("results.6fd3858f.sqlite", OLD)
        (name, text, command), = self.sql(OLD, "SELECT name, text, command FROM scenarios, batch")
        runs, figures = (self.sql(OLD, f"SELECT * FROM {table}") for table in ("runs", "figures"))
        # The client records other events, and the requests that fail before the first election need an accept line.
        printed = self.orrery("rerun", "old", "--level", "1s", "--seed", 1, codes=(1,)).stdout
        self.assertIn("accept: [failed requests at admin]", printed)
        self.write(name, text)
        command = command.replace("remembers", "idempotency_ttl").replace("changes_shown", "changes_applied")
        done = self.orrery(*shlex.split(command)[1:], "--out=old")
        self.assertRegex(done.stderr, r"not reused.*0\.5\.0")
        self.assertEqual(self.sql(OLD, 'SELECT DISTINCT measure, "system.shop.idempotency_ttl" FROM results'),
                         [("changes_applied", "1s"), ("changes_applied", "1h")])
        self.assertEqual(self.sql(OLD, "SELECT * FROM runs WHERE level < 3"), runs)
        self.assertEqual(self.sql(OLD, "SELECT * FROM figures"),
                         figures + [(measure, level + 2, *rest) for measure, level, *rest in figures])


class ResultsWithRenamedEvents(ProgramTest):
    """The last build before format 2 wrote these. Their factor now counts one attempt more."""

    def setUp(self) -> None:
        super().setUp()
        self.unpack("results.renamed.e39ca324.sqlite", OLD)

    def test_rerun_recognises_a_stored_run_under_its_former_fingerprint(self) -> None:
        self.orrery("batch", RENAMED_SCENARIO, "--seeds", "1..1", "--out=new", codes=VERDICTS)
        self.sql("new/results.sqlite", "UPDATE versions SET version = '0.5.0'")
        for fingerprint, is_same in ((FORMER_FINGERPRINT, True), ("different", False)):
            self.sql("new/results.sqlite", f"UPDATE runs SET fingerprint = '{fingerprint}'")
            self.assertEqual(self.json("rerun", "new", "--seed", 1)["reproduced"], is_same)

    def test_rerun_migrates_the_stored_level(self) -> None:
        before = (self.folder / OLD).read_bytes()
        (stored,), = self.sql(OLD, "SELECT fingerprint FROM runs WHERE level = 2 AND seed = 1")
        again = self.json("rerun", "old", "--level", 2, "--seed", 1)
        self.assertEqual(again["runs"][0]["set"], {"system.store.delivery.max_attempts": "3"})
        self.assertNotEqual(again["runs"][0]["fingerprint"], stored)
        self.assertNotRegex(str(again), OLD_NAMES)
        self.assertEqual((self.folder / OLD).read_bytes(), before)

    def test_a_batch_renames_all_that_is_stored(self) -> None:
        # Invariants that have become one share a row.
        totals = "SELECT level, seed, round(sum(value), 6) FROM diagnoses WHERE level < 3 GROUP BY 1, 2"
        figures, diagnoses = self.sql(OLD, "SELECT * FROM figures"), self.sql(OLD, totals)
        self.orrery("batch", "leader-election/first-election", "--seeds=1..1", "--part=1/2", "--out=old")
        self.assertEqual(self.sql(OLD, "SELECT * FROM figures WHERE level < 3"), figures)
        self.assertEqual(self.sql(OLD, totals), diagnoses)
        for table in ("settings", "measures", "runs", "diagnoses", "level_factors", "batch", "results"):
            self.assertNotRegex(str(self.sql(OLD, f"SELECT * FROM {table}")), OLD_NAMES)
        path = "system.store.delivery.max_attempts"
        self.assertEqual(self.sql(OLD, f'SELECT DISTINCT level, "{path}", "{path} [number]" FROM results '
                                       "WHERE measure = 'reprocessed of mail'"), [("1", "2", 2), ("2", "3", 3)])
        self.assertIn(f"--vary {path}=2,3 --measure 'reprocessed of mail'",
                      self.sql(OLD, "SELECT command FROM batch")[0][0])


class ResultsOfATuning(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        self.unpack("results.tuning.d752f762.sqlite", OLD)

    def rows(self, *tables: str) -> list[list[tuple]]:
        return [self.sql(OLD, f"SELECT * FROM {table}") for table in tables]

    @suite.sampled
    def test_rerun_reproduces_the_runs_of_the_search_and_of_the_finalists(self) -> None:
        before = (self.folder / OLD).read_bytes()
        runs = self.sql(OLD, "SELECT name, seed, outcome, fingerprint FROM runs JOIN levels USING (level)")
        self.assertEqual(len(runs), 39)
        for level, seed, outcome, fingerprint in suite.sample(runs, 20):
            code = 0 if outcome == "held" else 1
            done = self.orrery("rerun", "old", "--level", level, "--seed", seed, "-q", codes=(code,))
            self.assertIn(fingerprint, done.stdout)
        self.assertEqual((self.folder / OLD).read_bytes(), before)

    @suite.slow
    def test_the_stored_command_keeps_the_released_runs_and_finds_the_same_winner(self) -> None:
        kept = [f"{table} WHERE level <= 24" for table in ("runs", "figures", "versions", "settings", "level_factors")]
        answer = ["batch_tuning", "batch_finalists", "batch_search", "batch_target", "batch_conditions"]
        before = self.rows(*kept, *answer)
        self.assertEqual([len(rows) for rows in before], [39, 78, 39, 48, 48, 1, 2, 24, 2, 2])
        (name, text, command), = self.sql(OLD, "SELECT name, text, command FROM scenarios, batch")
        self.write(name, text)
        done = self.orrery(*shlex.split(command)[1:], "--out=old")
        self.assertRegex(done.stderr, r"not reused.*0\.4\.0 \(d752f76\)")
        self.assertIn("The winner is timeout 60ms, max_attempts 3", done.stdout)
        for rows, released in zip(self.rows(*kept, *answer), before):
            # A table can gain columns.
            self.assertEqual([row[:len(released[0])] for row in rows], released)

    @suite.slow
    @suite.long
    @unittest.skipUnless(WINDOW, "built without the window")
    def test_window(self) -> None:
        self.orrery("old", "--screenshot", "tuning.png", program=WINDOW)
        self.assertEqual((self.folder / "tuning.png").read_bytes()[:4], b"\x89PNG")


if __name__ == "__main__":
    suite.main()
