"""Stored runs are neither lost nor mixed, and a batch changes only its own files."""
import json
import os
import shutil
import subprocess

import suite
from batch_harness import PLATFORM, QUEUE, BatchTest

WORKERS = ("--vary", "system.server.workers=1,4")
DATABASE = "r/results.sqlite"


class Reuse(BatchTest):
    @suite.long
    def test_a_changed_input_file_is_named_and_its_runs_are_repeated(self):
        self.use_platform()
        self.batch()
        for number, (name, content) in enumerate((("data/delays.csv", "200ms\n"),
                                                  ("net/lab.xml", PLATFORM.replace("10MBps", "1MBps")),
                                                  ("net/profiles/wire.profile", "0.1 0.05\n"))):
            before = self.read("r/runs.csv")
            self.write(name, content)
            self.assertRegex(self.batch().stderr, rf"not reused: \S*{os.path.basename(name)} has changed")
            self.batch(out=f"fresh{number}")
            self.assertEqual(self.read("r/runs.csv"), self.read(f"fresh{number}/runs.csv"))
            self.assertNotEqual(self.read("r/runs.csv"), before)
        self.assertEqual(self.run_count(), 8)

    @suite.long
    def test_runs_are_reused_under_another_path_and_after_a_change_is_undone(self):
        self.batch()
        self.write("data/delays.csv", "9ms\n")
        self.batch()
        self.write("data/delays.csv", "2ms\n3ms\n")
        self.write("copy.yaml", QUEUE.replace("A queue", "Another title"))
        for name in ("./q.yaml", self.folder / "q.yaml", "copy.yaml"):
            self.assertEqual(self.batch(what=name).stderr, "")
        self.assertEqual(self.run_count(), 4)

    def test_unjudged_runs_are_not_reused_as_judged_ones(self):
        self.write("q.yaml", QUEUE + "expect:\n  - { metric: latency, stat: mean, of: user, at_most: 1ms }\n")
        self.write("e.experiment.yaml", "experiment: 1\nscenario: q.yaml\nseeds: 1..2\njudged: false\n")
        self.batch(what="e.experiment.yaml")
        self.assertIn("judged: false", self.batch().stderr)
        self.assertEqual({row["outcome"] for row in self.csv("r/runs.csv")}, {"failed"})

    def test_a_platform_that_changes_during_the_batch_stops_it(self):
        self.use_platform()
        command = [self.program, "batch", "q.yaml", "--seeds=1..100000", "--jobs=1", "--json", "--out=r"]
        with subprocess.Popen(command, cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                              text=True) as batch:
            batch.stdout.readline()
            batch.stdout.readline()
            self.write("net/profiles/wire.profile", "0.1 0.5\n")
            self.assertIn("wire.profile changed during the batch", batch.communicate()[1])
        self.assertEqual(batch.returncode, 2)
        self.assertLess(self.sql(DATABASE, "SELECT max(figure) FROM figures")[0][0], 100e6)

    def test_runs_that_lacked_memory_are_retried(self):
        self.batch()
        whole = self.read(DATABASE)
        self.sql(DATABASE, "UPDATE runs SET outcome = 'stopped', why = 'no memory', fingerprint = '' WHERE seed = 2")
        self.sql(DATABASE, "DELETE FROM figures WHERE seed = 2")
        self.batch()
        self.assertEqual(self.read(DATABASE), whole)

    @suite.long
    def test_the_exit_code_does_not_depend_on_the_output_format(self):
        self.write("e.experiment.yaml", "experiment: 1\nscenario: q.yaml\nseeds: 1..2\npublished: [{ is: 9s }]\n")
        self.write("net/lab.xml", PLATFORM)  # its profile is missing, which only a run finds
        self.write("broken.yaml", QUEUE + "network: { platform: net/lab.xml }\n")
        for what, code in (("q.yaml", 0), ("e.experiment.yaml", 1), ("broken.yaml", 4)):
            for options in ((), ("--json",)):
                self.batch(*options, what=what, out=f"{what}{len(options)}", codes=(code,))

    def test_json_lists_merged_runs(self):
        self.batch("--part=1/2", out="part")
        lines = self.batch("--merge=part", "--json").stdout.splitlines()
        self.assertCountEqual([json.loads(line)["seed"] for line in lines[1:]], [1, 2])

    @suite.long
    def test_thousands_of_levels_open(self):
        """A search through all levels for each level would make this the slowest test."""
        self.batch("--vary", "system.user.value=1 to 3000 by 1", "--part=1/3000", seeds="1..1")
        self.assertEqual(self.sql(DATABASE, "SELECT count(*) FROM levels"), [(3000,)])


class Rerun(BatchTest):
    def assert_reruns_the_report(self, folder="r"):
        for row in self.csv(f"{folder}/runs.csv"):
            done = self.orrery("rerun", folder, "--level", row["level"], "--seed", row["seed"], "-q")
            self.assertIn(row["fingerprint"], done.stdout)

    @suite.slow
    def test_needs_no_file_but_the_database(self):
        self.use_platform()
        self.batch(*WORKERS, seeds="1..1")
        for name in ("data", "net"):
            shutil.rmtree(self.folder / name)
        self.write("q.yaml", "something else")
        self.write("profiles/wire.profile", "0.1 0.5\n")
        (self.folder / "r").rename(self.folder / "moved")
        self.assert_reruns_the_report("moved")

    @suite.long
    def test_follows_the_report_and_level_names_stay_unique(self):
        for count in (1, 9, 1):
            self.batch(*WORKERS, "--set", f"system.user.count={count}", seeds="1..1")
        self.assert_reruns_the_report()
        self.assertCountEqual(self.sql(DATABASE, "SELECT level FROM results"),
                              [("1",), ("4",), ("1 (#3)",), ("4 (#4)",)])
        self.assertIn("count=9", self.orrery("rerun", "r", "--level", "4 (#4)", "-q").stdout)

    def test_a_batch_without_a_report_does_not_change_it(self):
        self.batch(*WORKERS, seeds="1..1")
        self.batch(*WORKERS, "--set", "system.user.count=9", "--part=1/1", seeds="1..1")
        self.assert_reruns_the_report()

    def test_one_level_needs_no_name_after_an_edit(self):
        self.batch()
        self.write("q.yaml", QUEUE.replace("10/s", "20/s"))
        self.batch()
        self.assertIn(self.csv("r/runs.csv")[0]["fingerprint"], self.orrery("rerun", "r", "-q").stdout)

    def test_a_level_that_was_set_takes_its_name_when_it_is_varied(self):
        self.batch("--set", "system.server.workers=1", seeds="1..1")
        self.batch(*WORKERS, seeds="1..1")
        self.assertEqual(self.sql(DATABASE, "SELECT name FROM levels"), [("1",), ("4",)])
        self.assert_reruns_the_report()

    def test_seeds_across_the_sign_bit(self):
        self.batch(seeds=f"{2**63 - 1}..{2**63}")
        self.assertEqual(len(self.csv("r/runs.csv")), 2)
        self.assert_reruns_the_report()


class Merge(BatchTest):
    def test_reports_what_it_took_and_which_part_is_missing(self):
        for part in (1, 3):
            self.batch(f"--part={part}/3", seeds="1..6", out=f"p{part}")
        self.assertEqual(self.batch("--merge=p1", "--merge=p3", "--merge=p1", what="./q.yaml", seeds="1..6").stderr,
                         "orrery batch: took 2 runs from p1\n"
                         "orrery batch: took 2 runs from p3\n"
                         "orrery batch: took 0 runs from p1; 2 already stored\n"
                         "orrery batch: missing 2 of 6 runs (part 2/3); running them here\n")
        self.assertIn("no run is missing", self.batch("--merge=r", seeds="1..6").stderr)

    def test_says_why_a_part_does_not_fit(self):
        self.batch(out="part")
        for options, why in ((("--set=run_for=2s",), "2 not usable: they belong to another scenario"),
                             (("--measure=p99 latency of user",), "2 without one of these measures")):
            self.assertIn(f"took 0 runs from part; {why}", self.batch("--merge=part", *options).stderr)
        self.write("data/delays.csv", "9ms\n")
        self.assertIn("not usable: data/delays.csv has changed", self.batch("--merge=part").stderr)

    def test_refuses_a_part_that_contradicts_a_stored_run(self):
        self.batch()
        self.batch(out="part")
        self.sql("part/results.sqlite", "UPDATE runs SET fingerprint = 'other'")
        self.assertIn("another fingerprint", self.batch("--merge=part", codes=(2,)).stderr)


class Files(BatchTest):
    def test_files_of_the_user_are_not_replaced(self):
        for name in ("summary.csv", "report.html", "figure-1.svg"):
            self.write(f"{name}.d/{name}", "mine")
            self.assertIn(name, self.batch(*WORKERS, out=f"{name}.d", codes=(2,)).stderr)
            self.assertEqual(self.read(f"{name}.d/{name}"), b"mine")

    def test_an_edited_file_is_the_users(self):
        self.batch()
        edited = self.read("r/runs.csv") + b"a note\n"
        self.write("r/runs.csv", edited)
        self.batch(codes=(2,))
        self.assertEqual(self.read("r/runs.csv"), edited)

    def test_only_stale_files_of_the_previous_report_are_removed(self):
        self.write("e.experiment.yaml",
                   "experiment: 1\nscenario: q.yaml\nseeds: 1..2\npublished: [{ is: at most 9s }]\n"
                   "measures: [mean latency of user, p99 latency of user]\nvary: [system.server.workers: [1, 4]]\n")
        self.batch(out="fresh")
        theirs = ["figure-99.svg", "results.sqlite.new", "summary.csv.part"]
        for has_manifest in (True, False):
            self.batch(what="e.experiment.yaml")
            self.assertIn("published.csv", self.names("r"))
            for name in theirs:
                self.write(f"r/{name}", "mine")
            if not has_manifest:
                (self.folder / "r/.orrery-files").unlink()
            self.batch()
            self.assertCountEqual(self.names("r"), self.names("fresh") + theirs)

    def test_a_table_that_the_user_added_to_the_database_stays(self):
        self.batch()
        self.sql(DATABASE, "CREATE TABLE notes AS SELECT 'mine' AS text")
        self.batch(seeds="1..3")
        self.assertEqual(self.sql(DATABASE, "SELECT * FROM notes"), [("mine",)])

    @suite.long
    def test_scenarios_with_one_name_get_a_default_folder_each(self):
        for folder in ("a", "b/a", "c/a"):
            self.write(f"{folder}/q.yaml", QUEUE.replace("empirical file=data/delays.csv", "1ms"))
        for _ in range(2):
            for what, folder in (("q.yaml", "q"), ("a/q.yaml", "a-q"), ("b/a/q.yaml", "q-2"), ("c/a/q.yaml", "q-3"),
                                 ("./a/../q.yaml", "q")):
                self.assertIn(f"results/{folder}/report.html", self.batch(what=what, seeds="1..1", out=None).stdout)
            (self.folder / "results/q/results.sqlite").unlink()  # as in a checkout of committed reports


class Damage(BatchTest):
    def assert_refused(self):
        damaged = self.read(DATABASE)
        for command in (("rerun", "r"), ("batch", "q.yaml", "--seeds=1..1", "--out=other", "--merge=r")):
            self.assertIn("results.sqlite", self.orrery(*command, codes=(2,)).stderr)
        self.assertIn("results.sqlite", self.batch(codes=(2,)).stderr)
        self.assertEqual(self.read(DATABASE), damaged)

    @suite.long
    def test_a_damaged_database_is_refused_and_left_alone(self):
        self.batch()
        whole = self.read(DATABASE)
        for content in (whole[:len(whole) // 2], whole[:8192] + b"\xff" * (len(whole) - 8192), b"notes"):
            self.write(DATABASE, content)
            self.assert_refused()
        for change in ("UPDATE runs SET outcome = 'maybe'", "UPDATE figures SET figure = 'text'", "DROP TABLE inputs",
                       "DELETE FROM scenarios", "PRAGMA user_version = 99"):
            self.write(DATABASE, whole)
            self.sql(DATABASE, change)
            self.assert_refused()

    @suite.long
    def test_extreme_figures_are_reported(self):
        self.batch()
        for figure in ("1.7e308", "-1.7e308", "5e-324", "iif(seed = 1, 1.7e308, 1)", "iif(seed = 1, 5e-324, 1)"):
            self.sql(DATABASE, f"UPDATE figures SET figure = {figure}")
            self.assertNotRegex(self.batch().stdout, r"\bnan\b")

    def test_rerun_refuses_an_altered_description(self):
        self.batch()
        whole = self.read(DATABASE)
        for change in ("UPDATE files SET content = '9s'", "UPDATE batch SET experiment = '[1'",
                       "DELETE FROM batch_levels",
                       "UPDATE batch SET experiment = replace(experiment, '\"baseline\":0', '\"baseline\":7')"):
            self.write(DATABASE, whole)
            self.sql(DATABASE, change)
            self.assertIn("damaged", self.orrery("rerun", "r", codes=(2,)).stderr)


if __name__ == "__main__":
    suite.main()
