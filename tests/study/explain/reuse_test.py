"""A search takes the runs that an earlier one has made, and never a run of anything else."""
import json
import unittest

from harness import ProgramTest

SYSTEM = """orrery: 2
title: A service with two instances
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { api: { timeout: 100ms } } }
  api: { kind: service, count: 2, service_time: empirical file=times.csv column=took unit=ms }
faults: [{ at: 1s, crash: api-1, for: 1s }]
"""
CAUSES = "explain", "system.yaml", "--causes-only"


class Reuse(ProgramTest):
    def setUp(self):
        super().setUp()
        del self.environment["ORRERY_REUSE"]
        self.environment["XDG_CACHE_HOME"] = str(self.folder / "cache")
        self.cache = self.folder / "cache/orrery/runs"
        self.write("system.yaml", SYSTEM)
        self.write("times.csv", "took\n2\n3\n")

    def without_reuse(self, *arguments):
        self.environment["ORRERY_REUSE"] = "0"
        report = self.json(*arguments)
        del self.environment["ORRERY_REUSE"]
        return report

    def with_new_runs(self, *arguments):
        """The report, and the number of runs that were made for it. A run that is made again loses this mark."""
        for file in self.cache.glob("*"):
            file.write_text(file.read_text().removesuffix("seen") + "seen")
        report = self.json(*arguments)
        return report, sum(not file.read_text().endswith("seen") for file in self.cache.glob("*"))

    def test_a_repeated_search_makes_no_run(self):
        for command in "explain", "weak-points":
            first, made = self.with_new_runs(command, "system.yaml", "--jobs", 1)
            self.assertGreater(made, 5)
            self.assertEqual(self.with_new_runs(command, "system.yaml", "--jobs", 3), (first, 0))
        self.assertEqual(self.cache.stat().st_mode & 0o777, 0o700)

    def test_a_search_with_some_stored_runs_gives_the_same_report(self):
        for command in "explain", "weak-points":
            first = self.json(command, "system.yaml")
            for number, file in enumerate(sorted(self.cache.glob("*"))):
                text = file.read_text()
                file.write_text([text, text[:-99], text.replace('"seed":1', '"seed":2')][number % 3])
            self.assertEqual(self.json(command, "system.yaml"), first)

    def test_apply_limits_and_all_use_one_search(self):
        limits = self.json("explain", "system.yaml", "--limits")
        both, made = self.with_new_runs("explain", "system.yaml", "--limits", "--apply", 1, "-o", "a.yaml")
        self.assertEqual((both.pop("applied")["file"], both, made), ("a.yaml", limits, 0))
        text = self.orrery("explain", "system.yaml", "--limits", "--all", "--apply", 1, "-o", "b.yaml",
                           "--svg", "map.svg").stdout
        self.assertRegex(text, r"(?s)As it is.*To repeat a cell.*\n\+ .*Wrote b.yaml")
        self.assertIn("As it is", (self.folder / "map.svg").read_text())
        text = self.orrery("explain", "system.yaml", "--all", "--apply", 1, "-o", "c.yaml").stdout
        self.assertRegex(text, r"(?s)cause .*Wrote c.yaml")
        self.assertNotIn("To apply a remedy", text)

    def test_any_other_input_gives_its_own_runs(self):
        def check(*options):
            report = self.json(*CAUSES, *options)
            self.assertEqual(report, self.without_reuse(*CAUSES, *options))
            return json.dumps(report)

        reports = [check(), check("--seed", 2), check("--set", "run_for=1500ms")]
        self.write("times.csv", "took\n2\n300\n")
        reports.append(check())
        self.write("system.yaml", SYSTEM.replace("for: 1s", "for: 2s"))
        reports.append(check())
        self.assertEqual(len(set(reports)), 5)

    def test_nothing_is_stored_without_reuse_or_without_room(self):
        report = self.without_reuse(*CAUSES)
        self.assertFalse((self.folder / "cache").exists())
        self.write("cache", "a file")
        self.assertEqual(self.json(*CAUSES), report)


if __name__ == "__main__":
    unittest.main()
