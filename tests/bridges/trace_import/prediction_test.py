"""A draft of HotROD at light load predicts its other recorded runs. The tests print the manual's figures."""
import csv
import gzip
import math
import statistics
import unittest
from pathlib import Path
from typing import NamedTuple

import suite
from harness import ProgramTest

HOTROD = Path(__file__).resolve().parent / "hotrod"
INCIDENTS = {"kill-route": "kill: route", "pause-driver": "pause: driver"}


class Figures(NamedTuple):
    p50: float
    p99: float
    success_rate: float


def requests(run: str) -> list[dict[str, str]]:
    """Returns what the load generator measured, which no import reads."""
    with gzip.open(HOTROD / "requests" / f"{run}.csv.gz", "rt") as text:
        return list(csv.DictReader(text))


def measured(run: str) -> Figures:
    rows = requests(run)
    times = sorted(float(row["latency"]) for row in rows if row["status"] == "200")
    return Figures(statistics.median(times), times[math.ceil(0.99 * len(times)) - 1], len(times) / len(rows))


class Predictions(ProgramTest):
    def draft(self, *runs: str) -> str:
        files = [HOTROD / f"{run}.jaeger.json.gz" for run in runs]
        return str(self.json("import", "traces/hotrod", *files, codes=(0,))["scenario"])

    def recorded_arrivals(self, run: str) -> str:
        times = sorted((row["time"] for row in requests(run)), key=float)
        self.write("arrivals.csv", "\n".join(["time", *times]))
        return "trace file=arrivals.csv unit=s"

    def simulate(self, draft: str, arrivals: str, timeout: str, seeds: int) -> Figures:
        """Returns the medians over the seeds."""
        runs = []
        for seed in range(1, seeds + 1):
            result = self.json("run", self.write("draft.yaml", draft), "--seed", seed, "--set", "run_for=125s",
                               "--set", f"system.users.arrivals={arrivals}",
                               "--set", f"system.users.calls.frontend.timeout={timeout}")
            figures = {(metric["name"], metric.get("statistic")): metric["figure"]
                       for metric in result["runs"][0]["metrics"] if metric.get("of") == "users"}
            runs.append((figures["latency", "p50"] / 1e9, figures["latency", "p99"] / 1e9,
                         figures["success_rate", None]))
        return Figures(*map(statistics.median, zip(*runs)))

    def is_predicted(self, run: str, predicted: Figures) -> bool:
        truth = measured(run)
        print(f"{run}: measured {truth}, predicted {predicted}")
        return (abs(predicted.p50 / truth.p50 - 1) <= 0.2 and abs(predicted.p99 / truth.p99 - 1) <= 0.2
                and abs(predicted.success_rate - truth.success_rate) <= 0.03)

    @suite.slow
    def test_light_load_predicts_two_requests_per_second(self) -> None:
        draft = self.draft()
        for arrivals in (self.recorded_arrivals("load-2"), "poisson rate=2/s"):
            with self.subTest(arrivals):
                self.assertTrue(self.is_predicted("load-2", self.simulate(draft, arrivals, "30s", seeds=9)))

    @suite.slow
    def test_traces_of_incidents_improve_their_prediction(self) -> None:
        drafts = [self.draft(), self.draft(*INCIDENTS)]
        for run, fault in INCIDENTS.items():
            faults = f"faults: [{{ at: 10s, {fault}, for: 15s }}]\n"
            results = [self.simulate(draft + faults, self.recorded_arrivals(run), "5s", seeds=3) for draft in drafts]
            with self.subTest(run):
                self.assertEqual([self.is_predicted(run, result) for result in results], [False, True])

    @suite.slow
    def test_an_incident_alone_gives_a_healthy_draft(self) -> None:
        for run in INCIDENTS:
            draft = self.json("import", HOTROD / f"{run}.jaeger.json.gz", codes=(0,))["scenario"]
            with self.subTest(run):
                result = self.simulate(draft, self.recorded_arrivals("load-2"), "30s", seeds=3)
                self.assertTrue(self.is_predicted("load-2", result))


if __name__ == "__main__":
    unittest.main()
