"""The module orrery_sim, checked against the program's own JSON and SQL output."""
import contextlib
import copy
import html
import io
import math
import os
import re
import signal
import subprocess
import sys
import time
import unittest
import warnings
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path
from typing import Any
from unittest import mock

import numpy as np
import pandas as pd
import suite
from harness import ProgramTest

ROOT = Path(__file__).resolve().parents[3]
SOURCE = ROOT / "sim/bridges/python/src"
sys.path.insert(0, str(SOURCE))

import orrery_sim  # noqa: E402

RATE, WORKERS, TIMEOUT = "system.user.arrivals.rate", "system.server.workers", "system.user.calls.server.timeout"
LATENCY = "mean latency of user as latency"
QUEUE: dict[str, Any] = {
    "orrery": 1, "title": "A queue", "run_for": "1s",
    "system": {"user": {"kind": "client", "arrivals": "poisson rate=50/s", "calls": {"server": {"timeout": "2s"}}},
               "server": {"kind": "service", "workers": 4, "service_time": "empirical file=delays.csv"}}}
QUEUE_FILE = """orrery: 1
title: A queue
run_for: 1s
system:
  user: { kind: client, arrivals: poisson rate=50/s, calls: { server: { timeout: 2s } } }
  server: { kind: service, workers: 4, service_time: empirical file=delays.csv }
"""
VARIANTS = {"variants": [{"id": "yes", "title": "Four"}, {"id": "no", "title": "One", "set": {WORKERS: 1}}]}
EXPERIMENT = {"experiment": 1, "scenario": QUEUE, "seeds": range(1, 3), "measures": [LATENCY]}


def batch(subject: Any = QUEUE, **options: Any) -> orrery_sim.Batch:
    return orrery_sim.batch(subject, **{"seeds": range(1, 3), "measures": LATENCY, "jobs": 1} | options)


class ModuleTest(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        self.addCleanup(os.chdir, Path.cwd())
        os.chdir(self.folder)
        self.write("delays.csv", "2ms\n30ms\n")
        self.write("q.yaml", QUEUE_FILE)
        warnings.simplefilter("error")


class Runs(ModuleTest):
    def test_a_dictionary_a_file_and_the_command_give_one_run(self) -> None:
        expected = self.json("run", "q.yaml", "--seed", 3)["runs"][0]
        for scenario in (QUEUE, "q.yaml", Path(self.write("-a b.yaml", QUEUE_FILE))):
            run = orrery_sim.run(scenario, seed=np.int64(3), measures="p99 latency of user as p99")
            self.assertEqual(run.fingerprints, {"": expected["fingerprint"]})
        p99 = run.metrics.query("name == 'latency' and statistic == 'p99'").iloc[0]
        self.assertEqual((run.value("p99"), run.measures.unit[0]), (p99.value, "ns"))

    def test_python_values_are_written_in_the_scenario_language(self) -> None:
        retry = "system.user.calls.server.retry"
        for path, value, text in [(TIMEOUT, timedelta(milliseconds=1.5), "1500us"), (WORKERS, np.array(2), "2"),
                                  (TIMEOUT, np.timedelta64(1000001, "ns"), "1000001ns"), (retry, None, "none"),
                                  (TIMEOUT, pd.Timedelta("1min"), "60s"), ("network.speed", np.float32(0.1), "0.1"),
                                  (retry, {"max_attempts": np.uint8(3)}, "{ max_attempts: 3 }")]:
            self.assertEqual(orrery_sim.run(QUEUE, set={path: value}).json["runs"][0]["set"], {path: text})

    def test_text_stays_text(self) -> None:
        for title in ("null", "a // b", 'x: "y" #z, {é} \\ 🪐', "*a", "1,000"):
            self.assertEqual(orrery_sim.run(QUEUE | {"title": title}).json["runs"][0]["title"], title)

    def test_a_failed_expectation_is_a_result(self) -> None:
        expect = [{"metric": "latency", "stat": "max", "of": "user", "at_most": timedelta(milliseconds=1)}]
        run = orrery_sim.run(QUEUE | VARIANTS | {"expect": expect}, measures="max latency of user every 500ms as worst")
        self.assertEqual(run.verdict, "failed")
        self.assertEqual(run.expectations[["variant", "value", "at_most"]].values.tolist(),
                         [[variant, run.value("worst", variant), 1e6] for variant in ("yes", "no")])
        self.assertEqual(run.series.end_ns.tolist(), [5e8, 1e9] * 2)
        self.assertRaisesRegex(KeyError, "choose a variant", run.value, "worst")
        self.assertRaisesRegex(KeyError, "worst", run.value, "best", "no")

    def test_never_is_infinite_and_no_value_is_nan(self) -> None:
        options: dict[str, Any] = {"measures": "time_to_recover as never",
                                   "set": {"run_for": "5s", "faults.down": {"at": "1s", "crash": "server"},
                                           "accept": "[failed requests]"}}
        self.assertEqual(orrery_sim.run(QUEUE, **options).value("never"), math.inf)
        self.assertEqual(batch(**options).runs.never[0], math.inf)
        options = {"measures": LATENCY, "set": {RATE: "1/h"}}
        self.assertTrue(math.isnan(orrery_sim.run(QUEUE, **options).value("latency")))
        self.assertTrue(math.isnan(batch(**options).runs.latency[0]))

    @suite.slow
    def test_the_scene_is_that_of_the_run(self) -> None:
        scenario = copy.deepcopy(QUEUE) | VARIANTS | {"title": '"></iframe><b>'}
        run, outdated = orrery_sim.run(scenario), orrery_sim.run(QUEUE)
        scenario["system"].clear()
        os.chdir("/")
        shown = run._repr_html_()
        self.assertEqual(shown.count("<"), 4)
        self.assertEqual(html.unescape(shown.split('"')[-2]), run.scene().html)
        self.assertIn("<canvas", run.scene().html)
        self.write("delays.csv", "3ms\n")
        self.assertRaisesRegex(orrery_sim.OrreryError, "have changed", outdated.scene)


class Batches(ModuleTest):
    def test_frames_have_numeric_factors_and_the_figures_of_the_database(self) -> None:
        result = batch(vary={RATE: ["600/min", "20/s"], TIMEOUT: np.array([1, 2], "m8[s]"), WORKERS: range(4, 5)},
                       seeds=np.array([1, 5]), every=timedelta(seconds=0.5), histograms=["latency of user"],
                       target={"metric": "success_rate", "at_least": "50%"}, out=Path("r"))
        self.assertEqual([result.units[name] for name in (*result.factors, "latency")],
                         ["per second", "ns", "number", "ns"])
        for name in ("runs", "summary", "series", "histograms", "target"):
            self.assertEqual(result.tables[name][result.factors].drop_duplicates().values.tolist(),
                             [[10, 1e9, 4], [10, 2e9, 4], [20, 1e9, 4], [20, 2e9, 4]])
        self.assertCountEqual(result.runs[["level", "seed", "latency"]].itertuples(index=False), self.sql(
            "r/results.sqlite", "SELECT level, seed, figure FROM results WHERE label = 'latency'"))
        self.assertEqual(result.tables["target"].met.dtype, bool)
        self.write("r/mine.csv", "")
        pd.testing.assert_frame_equal(orrery_sim.load("r/results.sqlite").runs, result.runs)

    def test_other_factors_and_names_stay_text(self) -> None:
        result = batch(QUEUE | VARIANTS, measures="mean latency of user as -x")
        self.assertEqual(result.summary[["level", "variant", "label"]].values.tolist(),
                         [["yes", "yes", "-x"], ["no", "no", "-x"]])
        self.assertIn("-x", result.runs)
        files = [self.write(name, QUEUE_FILE) for name in ("a, b.yaml", "NA")]
        self.assertEqual(batch(vary={"scenario": map(Path, files)}).summary.scenario.tolist(), files)

    def test_an_experiment_as_a_dictionary_leaves_no_file(self) -> None:
        expected = batch(vary={WORKERS: "1,2"}).runs
        for scenario in (QUEUE, Path("q.yaml")):
            result = orrery_sim.batch(EXPERIMENT | {"scenario": scenario, "vary": [{WORKERS: np.arange(1, 3)}]})
            pd.testing.assert_frame_equal(result.runs, expected)
        self.assertEqual(sorted(os.listdir()), ["delays.csv", "q.yaml"])
        self.assertNotIn("report.html", result.text)

    def test_a_batch_of_a_dictionary_resumes_and_reruns(self) -> None:
        batch(out="r")
        self.sql("r/results.sqlite", "UPDATE figures SET figure = 7")
        self.assertEqual((batch(out="r", seeds="1..3").runs.latency == 7).tolist(), [True, True, False])
        self.assertTrue(self.json("rerun", "r")["reproduced"])

    def test_a_tuned_batch_names_its_winner(self) -> None:
        options = {"vary": {"system.server.service_time": ["9ms", "1ms", "5ms"]}, "seeds": None, "budget": 30}
        result = batch(minimize="mean latency of user", **options)
        self.assertEqual(result.best, {"system.server.service_time": "1ms"})
        self.assertEqual(result.tables["finalists"]["system.server.service_time"][0], 1e6)
        self.assertIsNone(batch(minimise=LATENCY, target="metric: latency, stat: p50, at_most: 1us", **options).best)

    @suite.slow
    def test_the_committed_results_load(self) -> None:
        files = list(ROOT.glob("results/*/summary.csv"))
        self.assertTrue(files)
        for file in files:
            self.assertEqual(orrery_sim.load(file.parent).summary.level.tolist(),
                             [row["level"] for row in self.csv(file)])


class Errors(ModuleTest):
    def error(self, function: Callable[..., object], *arguments: object, **options: object) -> orrery_sim.InputError:
        with self.assertRaises(orrery_sim.InputError) as caught:
            function(*arguments, **options)
        return caught.exception

    def test_an_error_in_a_file_has_its_line_and_column(self) -> None:
        error = self.error(orrery_sim.run, self.write("a:b.yaml", QUEUE_FILE.replace("1s", "1")))
        self.assertEqual((error.source, error.line, error.column, error.key_path), ("a:b.yaml", 3, 10, None))

    def test_an_error_in_a_scenario_has_its_key_path(self) -> None:
        cycle: list[object] = []
        cycle.append(cycle)
        for change, path in [({"faults": [{"crash": "server", "at": 3}]}, ("faults", 0, "at")),
                             ({"netwrok": {}}, ("netwrok",)), ({"terms": [object()]}, ("terms", 0)),
                             ({"terms": cycle}, ("terms",)), ({"seed": math.nan}, ("seed",))]:
            for error in (self.error(orrery_sim.run, QUEUE | change), self.error(batch, QUEUE | change),
                          self.error(batch, EXPERIMENT | {"scenario": QUEUE | change})):
                self.assertEqual((error.source, error.key_path), ("scenario", path))
                self.assertTrue(str(error).startswith(f"scenario['{path[0]}']"), error)

    def test_an_error_in_an_experiment_has_its_key_path(self) -> None:
        for change, path in [({"every": 3}, ("every",)), ({"set": {WORKERS: "x"}}, ("set", WORKERS)),
                             ({"vary": [{WORKERS: [1, "x"]}]}, ("vary", 0, WORKERS)),
                             ({"measures": ["latncy"]}, ("measures",))]:
            error = self.error(orrery_sim.batch, EXPERIMENT | change)
            self.assertEqual((error.source, error.key_path), ("experiment", path))

    def test_an_error_in_an_argument_names_it(self) -> None:
        for options, text in [({"set": {WORKERS: "x"}}, f"set['{WORKERS}']"), ({"set": "a=1"}, "set: "),
                              ({"vary": {RATE: [1, 2]}}, f"vary['{RATE}']"), ({"vary": {RATE: []}}, f"vary['{RATE}']"),
                              ({"seeds": range(0)}, "--seeds"), ({"launcher": "slurm"}, "needs `out`")]:
            self.assertIn(text, str(self.error(batch, **options)))
        self.assertEqual(self.error(orrery_sim.load, "nowhere").source, "nowhere")
        self.write("r/summary.csv", "a,b\n")
        self.assertEqual(self.error(orrery_sim.load, "r").source, "r/summary.csv")

    def test_a_warning_is_passed_on_to_the_caller(self) -> None:
        for function in (orrery_sim.run, batch):
            with self.assertWarnsRegex(orrery_sim.OrreryWarning, r"^scenario\['faults'\]\[0\].*never starts") as caught:
                function(QUEUE | {"faults": [{"at": "5s", "crash": "server"}]})
            self.assertEqual(caught.filename, __file__)
        with self.assertWarnsRegex(orrery_sim.OrreryWarning, "Still drifting: latency"):
            batch(QUEUE | {"accept": ["failed requests"]}, set={WORKERS: 1, RATE: "110/s", "run_for": "4s"},
                  seeds="1..10")

    def test_a_missing_or_failing_program(self) -> None:
        for program, text in (("", "not found"), ("nowhere", "cannot start"), ("/bin/false", "exited with 1")):
            with mock.patch.dict(os.environ, ORRERY_PROGRAM=program, PATH=str(self.folder)):
                self.assertRaisesRegex(orrery_sim.OrreryError, text, orrery_sim.run, QUEUE)


class Harm(ModuleTest):
    LOSSY = {
        "orrery": 1, "title": "A failover", "run_for": "5s", "expect": ["invariants hold"],
        "system": {"user": {"kind": "client", "arrivals": "poisson rate=20/s", "mix": {"put": "100%"},
                            "calls": {"db": {"balance": "leader", "timeout": "200ms"}}},
                   "db": {"kind": "database", "count": 3, "commit": "asynchronous", "failover": {"after": "1s"}}},
        "faults": [{"at": "1s", "partition": "db-1 <-> db", "for": "2s"}]}

    def test_a_run_names_its_failed_requests(self) -> None:
        self.assertEqual(repr(orrery_sim.run(QUEUE)), "A queue, seed 1: unchecked")
        self.assertTrue(orrery_sim.run(QUEUE).findings.empty)
        run = orrery_sim.run(QUEUE, set={TIMEOUT: "10ms"})
        failed = round(run.value("operations of user") * (1 - run.value("success_rate of user")))
        self.assertEqual(run.findings[["kind", "subject", "amount"]].values.tolist(),
                         [["failed_requests", "user", failed]])
        self.assertRegex(repr(run), f"failed\n  success rate of user: .*\n  {failed} requests from user failed")

    def test_a_metric_has_the_value_of_the_same_measure(self) -> None:
        measures = ["success rate of user", "p99 latency of user", "median latency of user"]
        plain, asked = orrery_sim.run(QUEUE), orrery_sim.run(QUEUE, measures=measures)
        self.assertEqual([plain.value(measure) for measure in measures], asked.measures.value.tolist())
        self.assertRaisesRegex(KeyError, "p99 latency of user.*`measures`", plain.value, "p97 latency of user")

    def test_unaccepted_harm_fails_a_run_and_a_gate(self) -> None:
        outage = {"orrery": 1, "title": "An outage", "run_for": "2s", "faults": [{"at": "1s", "crash": "api"}],
                  "system": {"api": {"kind": "service"}, "user": {"kind": "client", "arrivals": "constant rate=20/s",
                                                                  "calls": {"api": {"timeout": "100ms"}}}}}
        run = orrery_sim.run(outage)
        self.assertEqual((run.verdict, run.harms[["name", "status"]].values.tolist()),
                         ("failed", [["failed requests at user", "unaccepted"]]))
        self.assertIn("not in the scenario's `accept`: failed requests at user", repr(run))
        self.assertEqual(orrery_sim.run(outage | {"faults": []}).verdict, "unchecked")
        gate = {"seeds": [1, 2], "target": "operations of user >= 1", "require_target": True}
        with self.assertWarnsRegex(orrery_sim.OrreryWarning, "^2 of 2 runs have unaccepted failed requests at user"), \
                self.assertRaisesRegex(orrery_sim.TargetError, r"accept: \[failed requests at user\]"):
            orrery_sim.batch(outage, **gate)
        accepted = orrery_sim.batch(outage | {"accept": ["failed requests at user"]}, **gate)
        self.assertEqual(list(accepted.runs["outcome"]), ["held", "held"])

    def test_a_batch_warns_of_the_violations_of_its_own_runs(self) -> None:
        lossy = self.LOSSY | {"accept": ["failed requests"]}
        with self.assertWarnsRegex(orrery_sim.OrreryWarning, "^2 of 4 runs have unaccepted lost writes at db"), \
                self.assertWarnsRegex(orrery_sim.OrreryWarning, "^2 of 4 runs violate the invariant no-lost-writes"):
            batch(lossy, vary={"system.db.commit": ["asynchronous", "synchronous"]}, out="r")
        batch(lossy, vary={"system.db.commit": ["synchronous"]}, out="r")  # a warning would be an error

    def test_a_required_target(self) -> None:
        self.assertEqual(batch(target="latency <= 1ms").exit_code, 0)
        self.assertEqual(batch(target="latency <= 1s", require_target=True).exit_code, 0)
        with self.assertRaisesRegex(orrery_sim.TargetError, "not met") as caught:
            batch(target="latency <= 1ms", require_target=True)
        self.assertEqual((caught.exception.batch.exit_code, len(caught.exception.batch.runs)), (1, 2))
        self.assertRaises(orrery_sim.InputError, batch, require_target=True)


class Screen(io.StringIO):
    """Standard error as a terminal or a file. It interrupts the call at the first text that matches."""

    def __init__(self, is_terminal: bool, awaited: str) -> None:
        super().__init__()
        self.is_terminal, self.awaited = is_terminal, awaited

    def isatty(self) -> bool:
        return self.is_terminal

    def write(self, text: str) -> int:
        if re.search(self.awaited, text):
            raise KeyboardInterrupt
        return super().write(text)


class Progress(ModuleTest):
    @suite.slow
    def test_a_batch_shows_its_count_of_runs(self) -> None:
        for is_terminal, progress in ((True, None), (False, True)):
            screen = Screen(is_terminal, r"^\rorrery batch: \d+ of 1000000 runs")
            with contextlib.redirect_stderr(screen), self.assertRaises(KeyboardInterrupt):
                batch(seeds="1..1000000", progress=progress)

    def test_it_is_cleared_and_can_be_switched_off(self) -> None:
        for is_terminal, progress, expected in ((True, None, r"^\rorrery run: .*\r +\r$"), (True, False, "^$"),
                                                (False, None, "^$")):
            with mock.patch("orrery_sim._progress.QUIET_SECONDS", 0), \
                    mock.patch("orrery_sim._program.REFRESH_SECONDS", 1e-5), \
                    contextlib.redirect_stderr(Screen(is_terminal, "never")) as screen:
                orrery_sim.run(QUEUE, progress=progress)
            self.assertRegex(screen.getvalue(), expected)


def live_processes(group: int) -> int:
    count = 0
    for process in filter(str.isdigit, os.listdir("/proc")):
        try:
            state, _, its_group = Path("/proc", process, "stat").read_text().rpartition(")")[2].split()[:3]
        except OSError:
            continue
        count += state != "Z" and int(its_group) == group
    return count


class Interrupts(ModuleTest):
    def interrupt(self, function: str, send: Callable[[int, int], None]) -> None:
        script = ("import orrery_sim, signal; signal.signal(signal.SIGINT, signal.default_int_handler); "
                  f"orrery_sim.{function}('q.yaml', measures='{LATENCY}', set={{'run_for': '2000h'}})")
        environment = os.environ | {"PYTHONPATH": str(SOURCE), "TMPDIR": str(self.folder)}
        with subprocess.Popen([sys.executable, "-Bc", script], env=environment, start_new_session=True, text=True,
                              stderr=subprocess.PIPE) as python:
            while live_processes(python.pid) < 3 and python.poll() is None:  # Python, the program and a run
                time.sleep(0.05)
            send(python.pid, signal.SIGINT)
            traceback = python.communicate()[1]
        self.assertIn("KeyboardInterrupt", traceback)
        if sys.version_info >= (3, 11):
            self.assertEqual(traceback.count("  File "), 1, traceback)
        self.assertEqual(live_processes(python.pid), 0)
        self.assertEqual(sorted(os.listdir()), ["delays.csv", "q.yaml"])

    @suite.slow
    def test_ctrl_c_leaves_no_process_and_no_file(self) -> None:
        self.interrupt("batch", os.killpg)

    @suite.slow
    def test_neither_does_a_signal_to_python_alone(self) -> None:
        self.interrupt("run", os.kill)


if __name__ == "__main__":
    unittest.main()
