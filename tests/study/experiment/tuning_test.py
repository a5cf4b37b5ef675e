"""Batches with an objective. optimiser_test.cpp tests the search itself."""
import json
import os
import shlex
import signal
import statistics
import subprocess
from typing import Any

import suite
from batch_harness import TESTS, BatchTest

POOL = """orrery: 1
title: A pool
result: "A request took {mean latency of user}."
run_for: 1s
system:
  user: { kind: client, arrivals: poisson rate=100/s, calls: { server: { timeout: 2s } } }
  server: { kind: service, workers: 4, service_time: 25ms }
"""
LATENCY = "mean latency of user"
FASTEST = f"--minimise={LATENCY}"
WORKERS = "--vary=system.server.workers=2,3,8"
SPACE = ("--vary=system.server.workers=0 to 6 by 1", "--vary=system.server.count=1,2,3", FASTEST)


def at_most(bound: str) -> str:
    return f"--target={{ metric: latency, stat: mean, of: user, at_most: {bound} }}"


class Tuning(BatchTest):
    def setUp(self) -> None:
        super().setUp()
        self.write("q.yaml", POOL)

    def command(self, *options: str, out: str = "r", budget: int = 80, what: str = "q.yaml") -> list[str]:
        return ["batch", what, *options, f"--budget={budget}", "--out", out]

    def tune(self, *options: str, **named: Any) -> str:
        """The output as one line."""
        return " ".join(self.orrery(*self.command(*options, **named)).stdout.split())

    def results(self) -> dict[str, str]:
        return {row["level"]: row["result"] for row in self.csv("r/finalists.csv")}

    def assert_same_results(self, folder: str, other: str) -> None:
        self.assertEqual(self.names(folder), self.names(other))
        for name in ("tuning.csv", "finalists.csv", "search.csv", "runs.csv"):
            self.assertEqual(self.read(f"{folder}/{name}"), self.read(f"{other}/{name}"))
        self.assertEqual(self.run_count(folder), self.run_count(other))

    @suite.slow
    def test_the_figures_come_from_fresh_seeds_within_the_budget(self) -> None:
        head, *runs = self.json_lines(*self.command(*SPACE))
        self.assertEqual((head["runs"], head["objectives"][0]["direction"]), (80, "minimise"))
        answer = runs[-1]["answer"]
        tuning, winner = answer["tuning"][0], answer["finalists"][0]
        self.assertEqual([len(runs), tuning["runs"]], [self.run_count()] * 2)
        self.assertLessEqual(len(runs), 80)
        fresh = [run for run in runs if run["phase"] == "confirmation"]
        self.assertFalse({run["seed"] for run in fresh} & {run["seed"] for run in runs if run not in fresh})
        means = {level: statistics.mean(run["figures"][0] for run in fresh if run["level"] == level)
                 for level in self.results()}
        self.assertAlmostEqual(winner["value_1"], min(means.values()), delta=1)
        self.assertIn(f'"lead">The winner is {winner["level"]}:', self.read("r/report.html").decode())
        invalid = [row["level"] for row in answer["search"] if row["result"] == "invalid"]
        self.assertEqual(len(invalid), tuning["invalid"])
        self.assertEqual({level.split(",")[0] for level in invalid}, {"workers 0"})
        self.orrery("rerun", "r", "--level", runs[0]["level"], "--seed", runs[0]["seed"])

    @suite.slow
    def test_the_printed_options_reproduce_the_winner_in_a_shell(self) -> None:
        self.write("q.yaml", POOL + "variants: [{ id: a, set: {} }, { id: b, set: { run_for: 3s } }]\n")
        for variant in (["--variant=b"], []):
            lines = self.orrery(*self.command(
                "--vary=system.server.service_time=exponential mean=5ms,exponential mean=50ms", FASTEST, *variant,
                "--set=system.user.calls.server.retry={ max_attempts: 2 }", budget=20)).stdout.splitlines()
            options = next(line for line in lines if "--set" in line)
            self.assertIn("--variant", options)
            pasted = self.orrery("-c", f"{shlex.quote(self.program)} run q.yaml --json {options}", program="sh")
            run = next(row for row in self.csv("r/runs.csv") if row["level"] == "exponential mean=5ms")
            self.assertIn(run["fingerprint"], pasted.stdout)
        self.orrery("rerun", "r", "--level", run["level"], "--seed", 1)

    def test_a_cost_is_minimised_subject_to_the_target(self) -> None:
        text = self.tune(WORKERS, "--minimize=2*system.server.workers + 1 as price", at_most("60ms"))
        self.assertIn("The winner is workers 3: it has the lowest price, 7. It meets the target", text)
        self.assertEqual(self.results(), {"3": "winner", "8": "worse", "2": "missed target"})

    def test_levels_that_cannot_be_told_apart_are_tied(self) -> None:
        self.tune("--vary=system.server.workers=1,50,60", FASTEST)
        self.assertEqual(list(self.results().values()), ["winner", "tied", "worse"])

    def test_two_objectives_give_a_front(self) -> None:
        self.tune("--vary=system.server.workers=2,3,50,60", "--minimise=system.server.workers", FASTEST)
        self.assertEqual(self.results(), {"2": "front", "3": "front", "50": "front", "60": "worse"})
        self.assertIn(b"system.server.workers", self.read("r/figure-1.svg"))
        self.batch(WORKERS, "--measure", LATENCY)
        self.assertNotIn("finalists.csv", self.names("r"))

    def test_a_target_that_nothing_meets_has_no_winner(self) -> None:
        text = self.orrery(*self.command(WORKERS, FASTEST, at_most("1ms"), "--require-target"), codes=(1,)).stdout
        self.assertRegex(" ".join(text.split()), r"There is no winner: .* The closest is workers 8\.")
        self.assertNotIn("--set", text)

    def test_failed_requests_are_named_and_a_missing_value_cannot_win(self) -> None:
        options = ("--set=system.server.service_time=exponential mean=25ms", FASTEST,
                   "--vary=system.user.calls.server.timeout=1us,5ms,1s")
        self.assertRegex(self.tune(*options), r"The winner is timeout 5ms: .* But \d\d% of the requests fail")
        self.assertEqual(self.results()["1us"], "no value")
        text = self.tune(*options, "--target={ metric: success_rate, of: user, at_least: 90% }")
        self.assertIn("The winner is timeout 1s", text)

    def test_never_is_not_a_maximum(self) -> None:
        self.write("q.yaml", POOL + "faults: [{ id: down, during: 3s..4s, outage: server }]\n")
        self.tune("--set=run_for=12s", "--vary=faults.down.during=3s..4s,3s..12s",
                  "--maximize=time_to_recover of user during 3s..12s", budget=20)
        self.assertEqual(self.results(), {"3s..4s": "winner", "3s..12s": "no value"})
        self.assertIn(b",inf", self.read("r/runs.csv"))

    def test_a_violated_invariant_disqualifies_but_a_failed_expectation_does_not(self) -> None:
        self.tune("--vary=system.server.reads=local,log", "--minimise=mean latency of client", budget=20,
                  what=str(TESTS / "study/experiment/tuning/stale-reads.yaml"))
        self.assertEqual(self.results(), {"log": "winner", "local": "violated invariant"})

    @suite.long
    def test_a_file_can_ask_for_billions_of_combinations(self) -> None:
        self.write("e.experiment.yaml", json.dumps({
            "experiment": 1, "scenario": "q.yaml", "minimize": LATENCY, "budget": 60, "every": "500ms",
            "histograms": ["latency of user"],
            "vary": [{"system.server.workers": "1 to 2000 by 1"}, {"system.server.queue.limit": "1 to 2000 by 1"},
                     {"system.server.service_time": "10us to 20ms by 10us"}]}))
        self.orrery("validate", "e.experiment.yaml")
        self.assertLessEqual(len(self.orrery("batch", "e.experiment.yaml", "--out=r").stdout.splitlines()), 24)
        self.assertEqual(float(self.csv("r/tuning.csv")[0]["combinations"]), 8e9)
        self.assertLessEqual(self.run_count(), 60)
        self.assertLessEqual({"series.csv", "histograms.csv"}, set(self.names("r")))

    def test_bad_questions_are_refused_before_anything_is_written(self) -> None:
        for *options, error in (
                (FASTEST, "needs settings"), (WORKERS, "--budget=50", "needs an objective"),
                (*SPACE, "--budget=5", "from 20 to"), (*SPACE, "--find=largest", "find cannot"),
                (*SPACE, "--baseline=2", "no baseline"), (*SPACE, "--part=1/2", "--part or --merge"),
                (*SPACE, FASTEST, "given twice"), (*SPACE, FASTEST, FASTEST, "at most two"),
                (WORKERS, "--minimise=system.server.count", "is not varied"),
                (WORKERS, f"{FASTEST} every 100ms", "one value"),
                ("--vary=system.server.queue.limit=1,none", "--minimise=system.server.queue.limit", "not a number"),
                (WORKERS, "--minimise=mean latncy", "latency"),
                (FASTEST, "--vary=system.server.wrkers=1,2", "workers")):
            with self.subTest(options):
                self.assertIn(error, self.orrery("batch", "q.yaml", "--out=r", *options, codes=(2,)).stderr)
                self.assertNotIn("r", self.names("."))

    @suite.long
    def test_neither_jobs_nor_a_kill_change_the_result(self) -> None:
        self.tune(*SPACE, "--jobs=1", out="whole")
        for number, lines in ((signal.SIGKILL, 5), (signal.SIGTERM, 30)):
            with subprocess.Popen([self.program, *self.command(*SPACE, "--json")], cwd=self.folder,
                                  stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as batch:
                assert batch.stdout is not None
                for _ in range(lines):
                    batch.stdout.readline()
                batch.send_signal(number)
                batch.communicate()
        self.sql("r/results.sqlite", "UPDATE runs SET records = -1")
        kept = self.run_count()
        self.tune(*SPACE, "--jobs=3")
        self.assert_same_results("r", "whole")
        self.assertEqual(self.sql("r/results.sqlite", "SELECT count(*) FROM runs WHERE records = -1"), [(kept,)])

    def slurm_command(self) -> list[str]:
        (self.folder / "fake").mkdir()
        self.environment.update(PATH=f"{TESTS}/study/slurm/fake:{os.environ['PATH']}",
                                FAKE_SLURM=str(self.folder / "fake"))
        return self.command(*SPACE, "--launcher=slurm", "--jobs=2", budget=30)

    @suite.long
    def test_slurm_gives_the_local_result_after_a_kill_and_a_lost_task(self) -> None:
        self.tune(*SPACE, out="local", budget=30)
        command = self.slurm_command()
        os.mkfifo(self.folder / "fifo")
        self.write("fake/before", "if [ -e first ]; then ln -s ../fifo fake/hold; fi; touch first")
        with subprocess.Popen([self.program, *command], cwd=self.folder, env=self.environment,
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as batch:
            self.read("fifo")  # the second wave has finished one task
            batch.kill()
        for name in ("before", "hold"):
            (self.folder / "fake" / name).unlink()
        self.write("fake/lose", "2")
        done = self.orrery(*command)
        self.assertIn("from an earlier Slurm job", done.stderr)
        self.assertIn("submitted again", done.stderr)
        self.assertNotIn("note:", done.stderr)
        self.assert_same_results("r", "local")

    def test_a_scenario_that_changes_during_the_search_ends_it(self) -> None:
        command = self.slurm_command()
        self.write("fake/before", "sed -i s/25ms/5ms/ q.yaml")
        self.assertIn("q.yaml changed during the search", self.orrery(*command, codes=(2,)).stderr)


if __name__ == "__main__":
    suite.main()
