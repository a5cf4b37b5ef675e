"""The balances that a client reads after a range has moved."""
import unittest
from pathlib import Path

import suite
from harness import ProgramTest

SCENARIO = Path(__file__).resolve().with_name("cases") / "crash-during-catch-up.yaml"


class Balances(ProgramTest):
    @suite.slow
    def test_a_crash_of_the_target_repeats_no_deposit(self) -> None:
        for seed in range(1, 21):
            self.orrery("run", SCENARIO, "--seed", seed, "--trace", f"{seed}.orrery")
            accounts = self.sql(f"{seed}.orrery",
                                "SELECT max(result), sum(value) FROM operations WHERE outcome = 'ok' GROUP BY key")
            self.assertEqual([balance - deposits for balance, deposits in accounts], [0] * 8, f"seed {seed}")


if __name__ == "__main__":
    unittest.main()
