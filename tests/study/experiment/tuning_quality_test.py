"""Compares the search with the full grid on three problems of five settings. It gets a tenth of the grid's runs.

Luck favours the grid's best level too, so both winners are measured again on seeds that neither has seen.
"""
import json
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import suite
from batch_harness import BatchTest

FOLDER = Path(__file__).resolve().parent / "tuning"
Row = dict[str, str]


def price(row: Row) -> float:
    web, app = (int(row[f"system.{tier}.count"]) * int(row[f"system.{tier}.workers"]) for tier in ("web", "app"))
    return web + 2 * app + 4 * int(row["system.db.workers"])


@dataclass
class Problem:
    name: str
    objective: str
    loss: Callable[[Row], float]  # of the first measure's row in summary.csv


PROBLEMS = [
    Problem("retries", "--minimise=mean latency of user", lambda row: float(row["mean"])),
    Problem("overload", "--maximise=success_rate of user", lambda row: -float(row["mean"])),
    Problem("tiers", "--minimise=system.web.count * system.web.workers + 2 * system.app.count * system.app.workers"
            " + 4 * system.db.workers", price),
]


class Quality(BatchTest):
    def eligible(self, problem: Problem, out: str, seeds: str, *options: str) -> list[Row]:
        """Runs a batch, and returns the levels that meet the target."""
        self.orrery("batch", FOLDER / f"{problem.name}.experiment.yaml", "--seeds", seeds, "--jobs=1", "--out", out,
                    *options)
        target = self.csv(f"{out}/target.csv") if "target.csv" in self.names(out) else []
        missed = {row["level"] for row in target if row["met"] == "no"}
        rows = self.csv(f"{out}/summary.csv")
        return [row for row in rows if row["measure"] == rows[0]["measure"] and row["level"] not in missed]

    def measure_again(self, problem: Problem, settings: Row) -> tuple[float, bool]:
        """The loss, and whether the target is met."""
        options = [f"--vary={path}={value}" for path, value in settings.items()]
        is_met = bool(self.eligible(problem, "again", "201..300", *options))
        return problem.loss(self.csv("again/summary.csv")[0]), is_met

    def compare(self, problem: Problem) -> None:
        grid = self.eligible(problem, problem.name, "1..5")
        budget = self.run_count(problem.name) // 10
        tuned = f"{problem.name}-tuned"
        self.eligible(problem, tuned, "101..200", problem.objective, f"--budget={budget}")
        self.assertLessEqual(self.run_count(tuned), budget)
        winner = json.loads(self.csv(f"{tuned}/finalists.csv")[0]["settings"])
        best = min(grid, key=problem.loss)
        near = sum(problem.loss(row) - problem.loss(best) <= 0.05 * abs(problem.loss(best)) for row in grid)
        found, is_met = self.measure_again(problem, winner)
        wanted, is_best_met = self.measure_again(problem, {path: best[path] for path in winner})
        print(f"{problem.name}: {abs(found):.4g} in {budget} runs; the grid gives {abs(wanted):.4g}, "
              f"and {near} of its levels are within 5%; target met: {is_met} and {is_best_met}")
        self.assertTrue(is_met or not is_best_met)
        self.assertLessEqual(found - wanted, 0.05 * abs(wanted))

    @suite.slow
    @suite.swept
    def test_a_tenth_of_the_runs_comes_within_five_percent_of_the_grid(self) -> None:
        for problem in PROBLEMS:
            with self.subTest(problem.name):
                self.orrery("validate", FOLDER / f"{problem.name}.experiment.yaml")
                if not suite.IS_QUICK:
                    self.compare(problem)


if __name__ == "__main__":
    suite.main()
