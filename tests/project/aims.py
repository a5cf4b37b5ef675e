"""A statistical aim fails only at fixed seeds, and a wrong result fails at any."""
import contextlib
import io
import os
import subprocess
import sys
import unittest
from pathlib import Path
from unittest import mock

import suite
from harness import ProgramTest

ONLY_BOUNDS = Path(__file__).resolve().parents[1] / "hostile/sweep/only_bounds.py"
SYSTEM = """orrery: 1
title: An election
run_for: 1s
system: { server: { kind: raft, count: 3 } }
"""


class Aims(ProgramTest):
    def test_a_missed_aim_fails_at_fixed_seeds(self):
        with self.assertRaises(AssertionError), suite.aim("ORRERY_OTHER_SEEDS", "94%"):
            self.assertGreater(94, 95)

    @mock.patch.dict(os.environ, ORRERY_OTHER_SEEDS="7")
    def test_a_missed_aim_is_printed_at_new_seeds_but_an_error_is_not_excused(self):
        with contextlib.redirect_stdout(io.StringIO()) as output, suite.aim("ORRERY_OTHER_SEEDS", "94%"):
            self.assertGreater(94, 95)
        self.assertEqual(output.getvalue(), "aim missed: 94%\n")
        with self.assertRaises(KeyError), suite.aim("ORRERY_OTHER_SEEDS", "94%"):
            raise KeyError

    @suite.slow
    def test_a_sweep_excuses_a_missed_bound_but_not_what_is_forbidden(self):
        slow = "{ metric: leaderless_time, at_most: 1ms }"
        forbidden = "{ event: became_leader, of: server, at_most: 0 }"
        for expect, verdict, code in [(slow, 1, 0), (forbidden, 1, 1), (f"{slow}, {forbidden}", 1, 1), ("x", 2, 1)]:
            with self.subTest(expect):
                self.orrery("run", self.write("s.yaml", f"{SYSTEM}expect: [{expect}]\n"), codes=(verdict,))
                done = subprocess.run([sys.executable, ONLY_BOUNDS, self.program, self.folder / "s.yaml", "1..2"],
                                      capture_output=True, text=True)
                self.assertEqual((done.returncode, done.stderr), (code, ""))


if __name__ == "__main__":
    unittest.main()
