"""Every command reads a packed run file like one with rows."""
import unittest

import suite
from harness import VERDICTS, ProgramTest

READERS = [["log", "--all"], ["log", "--json"], ["why", 900], ["state", "--at=2.5s"],
           *(["export", "--to", name] for name in ("jsonl", "csv", "perfetto", "svg", "html"))]


class Packed(ProgramTest):
    @suite.slow
    def test_commands_print_the_same(self):
        printed = []
        for flags in ([], ["--packed"]):
            self.orrery("run", "leader-election/leader-crash", "--until=3s", "--trace=r.orrery", *flags, codes=VERDICTS)
            self.assertEqual(self.sql("r.orrery", "PRAGMA user_version"), [(3 if flags else 2,)])
            printed.append([self.orrery(command, "r.orrery", *options).stdout for command, *options in READERS])
        for command, of_rows, of_packed in zip(READERS, *printed):
            self.assertGreater(len(of_rows), 100, command)
            self.assertTrue(of_packed == of_rows, command)

    @suite.slow
    def test_a_packed_file_is_smaller_however_short_the_run(self) -> None:
        for run in (["cqrs/first-stale-read", "--until=1ms"], ["cqrs/first-stale-read"],
                    ["leader-election/leader-crash"]):
            sizes = []
            for flags in (["--packed"], []):
                self.orrery("run", *run, "--quiet", "--trace=r.orrery", *flags, codes=VERDICTS)
                sizes.append((self.folder / "r.orrery").stat().st_size)
            self.assertLess(sizes[0], sizes[1], run)

    def test_the_flag_needs_a_file(self):
        error = self.orrery("run", "leader-election/leader-crash", "--packed", codes=[2]).stderr
        self.assertIn("--packed requires --trace", error)


if __name__ == "__main__":
    unittest.main()
