"""A search in parts and on Slurm, with the stand-ins in tests/study/slurm/fake."""
import os

import suite
from search_harness import TESTS, SearchTest

SEARCH = ("dual.yaml", "--shrink-runs", 5)


class Parts(SearchTest):
    def part(self, part, *arguments):
        self.orrery("fuzz", "dual.yaml", "--runs", 8, "--jobs", 1, "--part", part, "--out", "parts", *arguments)

    @suite.long
    def test_a_merge_runs_the_missing_part_and_equals_the_whole(self):
        self.part("1/3")
        self.part("3/3")
        self.assertEqual(self.fuzz(*SEARCH, "--merge", "parts"), self.fuzz(*SEARCH, codes=(1,)))

    @suite.slow
    def test_foreign_and_damaged_parts_are_refused(self):
        self.part("1/8", "--seed", 9)
        merge = ("fuzz", "dual.yaml", "--runs", 8, "--merge", "parts")
        self.assertIn("belongs to another search", self.orrery(*merge, codes=(2,)).stderr)
        file = self.folder / "parts/part-1-of-8.json"
        whole = file.read_text()
        for text in (whole[:40], whole.replace('"runs":1', '"runs":7'), "", "[" * 100000):
            file.write_text(text)
            self.assertIn("is damaged", self.orrery(*merge, "--seed", 9, codes=(2,)).stderr)

    @suite.long
    def test_a_lost_task_is_submitted_again(self):
        self.write("fake/lose", "2")
        self.environment.update(PATH=f"{TESTS}/study/slurm/fake:{os.environ['PATH']}",
                                FAKE_SLURM=str(self.folder / "fake"))
        arguments = ("fuzz", *SEARCH, "--runs", 8, "--jobs", 3, "--out", "it's 50%", "--json")
        on_slurm = self.orrery(*arguments, "--launcher", "slurm", codes=(1,))
        self.assertEqual(on_slurm.stderr.count("3 tasks submitted to Slurm"), 2)
        self.assertEqual({path.suffix or path.name for path in (self.folder / "it's 50%").iterdir()},
                         {".yaml", ".orrery-files"})
        self.assertEqual(on_slurm.stdout, self.orrery(*arguments, codes=(1,)).stdout)


if __name__ == "__main__":
    suite.main()
