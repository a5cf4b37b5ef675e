"""Checks that each offered move gives a valid scenario, both as overrides and as text; see offers.cpp.

ORRERY_FIRST_SEED chooses other random systems.
"""
import json
import os
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Iterable
from contextlib import closing
from pathlib import Path

ROOT = Path(__file__).resolve().parents[4]
sys.path[:0] = [str(ROOT / "tests" / folder) for folder in ("hostile/sweep", "run/findings")]
import suite  # noqa: E402
from configuration import Configuration  # noqa: E402
from random_systems import steady_system  # noqa: E402
from registry import Registry  # noqa: E402
from runner import Runner, scenario_text  # noqa: E402

FIRST_SEED = int(os.environ.get("ORRERY_FIRST_SEED", 1))


class Offers(unittest.TestCase):
    def valid_offers(self, files: Iterable[Path], *options: str) -> list[dict]:
        output = subprocess.check_output([os.environ["ORRERY_OFFERS"], *options, *files], encoding="utf-8")
        offers = [json.loads(line) for line in output.splitlines()]
        self.assertTrue(offers)
        self.assertEqual([offer for offer in offers if offer["problem"]], [])
        return offers

    def written(self, seed: int, scenario: dict) -> Path:
        """The scenario as a file with a comment on each line."""
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        path = Path(folder.name, f"seed-{seed}.yaml")
        lines = scenario_text(scenario).splitlines()
        path.write_text("".join(f"{line}  # Line {number}.\n" for number, line in enumerate(lines, 1)))
        return path

    @suite.slow
    @suite.sampled
    def test_shipped_scenarios(self) -> None:
        files = [path for path in sorted((ROOT / "scenarios").rglob("*.yaml"))
                 if "exercises" not in path.parts and "\nsystem:" in path.read_text(encoding="utf-8")]
        self.valid_offers(suite.sweep(files, 100))

    @suite.slow
    @suite.sampled
    def test_random_systems_of_all_kinds(self) -> None:
        files = []
        with closing(Runner(os.environ["ORRERY_SWEEP_RUNNER"])) as runner:
            registry = Registry(os.environ["ORRERY_PROGRAM"], runner)
            for seed in suite.sweep(range(FIRST_SEED, FIRST_SEED + 150), 38):
                configuration = Configuration(registry, seed)
                configuration.settle(runner, run=False)
                files.append(self.written(seed, configuration.scenario))
        self.valid_offers(files)

    @suite.slow
    @suite.sampled
    def test_measured_values_leave_a_healthy_system_unharmed(self) -> None:
        seeds = suite.sweep(range(FIRST_SEED, FIRST_SEED + 10), 10)
        for offer in self.valid_offers([self.written(seed, steady_system(seed)) for seed in seeds], "--run"):
            before, after = offer["success"]
            self.assertGreaterEqual(after, before - 0.002, offer)


if __name__ == "__main__":
    suite.main()
