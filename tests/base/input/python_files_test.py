"""Scenarios and experiments as Python writes them."""
import json
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import suite
from harness import ProgramTest

import yaml

LIBRARY = Path(__file__).resolve().parents[3] / "scenarios"
WRITERS: dict[str, Callable[[Any], str]] = {
    "block": lambda data: yaml.dump(data, sort_keys=False),
    "flow": lambda data: yaml.dump(data, sort_keys=False, default_flow_style=True),
    "json": json.dumps,
}
SCENARIO = """orrery: 1
title: >
  It's saved by a script
run_for: 2s
network:
  zones: { a: {}, b: {} }
  links: [{ between: a <-> b, latency: 10us, bandwidth: 1Gbit/s }]
system:
  user:
    kind: client
    on: a
    arrivals: poisson rate=50/s
    request_size: 333B
    calls: { proxy: { timeout: 33333333ns, breaker: none, retry: { max_attempts: 3, on: 5xx, jitter: none } } }
  proxy: { kind: ambassador, on: [b], like: nginx, proxy_next_upstream: off, calls: { api: } }
  api: { kind: service, on: b, count: 2, error_rate: 20% }
faults:
nemesis: none
"""


class PythonFiles(ProgramTest):
    def fingerprint(self, text: str, *arguments: str) -> str:
        return str(self.json("run", self.write("s.yaml", text), *arguments)["runs"][0]["fingerprint"])

    @suite.slow
    def test_each_writer_gives_the_same_run(self) -> None:
        expected = self.fingerprint(SCENARIO)
        loaded, computed = yaml.safe_load(SCENARIO), yaml.safe_load(SCENARIO)
        computed.update(orrery=1.0, nemesis=None, warm_up=None)
        computed["network"]["links"][0]["latency"] = f"{0.00001}s"
        computed["system"]["api"].update({"count": 2.0, True: ("b",)})
        computed["system"]["user"].update(request_size=f"{1000 / 3}B", calls={"proxy": {
            "timeout": f"{100 / 3}ms", "breaker": None, "retry": {"max_attempts": 0.1 * 3 * 10, "jitter": None}}})
        for name, write in WRITERS.items():
            with self.subTest(name):
                self.assertEqual(self.fingerprint(write(loaded)), expected)
                self.assertEqual(self.fingerprint(write(computed)), expected)

    @suite.slow
    def test_options_take_formatted_values(self) -> None:
        expected = self.fingerprint(SCENARIO)
        self.assertEqual(self.fingerprint(SCENARIO, "--seed", "3.0"), self.fingerprint(SCENARIO, "--seed", "3"))
        for key, value in (("timeout", f"{100 / 3}ms"), ("breaker", None), ("breaker", "null"), ("idempotent", True),
                           ("retry", {"max_attempts": 3.0, "jitter": None})):
            self.assertEqual(self.fingerprint(SCENARIO, "--set", f"system.user.calls.proxy.{key}={value}"), expected)

    def test_a_factor_can_be_none(self) -> None:
        self.write("e.json", json.dumps({
            "experiment": 1, "scenario": self.write("s.yaml", SCENARIO), "seeds": 1,
            "vary": [{"system.user.calls.proxy.retry": [None, {}]}], "measures": ["success_rate of user"]}))
        self.assertRegex(self.orrery("batch", "e.json").stdout, r"\n +(retry )?none ")

    def test_an_experiment_can_set_none(self) -> None:
        path = "system.user.calls.proxy.retry"
        self.write("s.yaml", SCENARIO)
        for name, write in WRITERS.items():
            self.write("e.yaml", write({"experiment": 1, "scenario": "s.yaml", "seeds": 1, "set": {path: "none"},
                                        "measures": ["success_rate of user"]}))
            # Without retries, 20% of the requests fail; with them, less than 1%.
            self.assertAlmostEqual(self.json_lines("batch", "e.yaml", "--out", name)[1]["figures"][0], 0.8, delta=0.1)

    def test_a_title_stays_text(self) -> None:
        self.write("s.yaml", SCENARIO.replace(">\n  It's saved by a script", "None"))
        self.assertIn("None", self.orrery("run", "s.yaml").stdout)

    def test_sorted_calls_get_a_warning(self) -> None:
        data = yaml.safe_load(SCENARIO)
        data["system"].update(stock={"kind": "service"}, cart={"kind": "service"})
        data["system"]["api"]["calls"] = dict.fromkeys(["stock", "cart"], {"timeout": "1s"})
        for is_sorted in (True, False):
            done = self.orrery("validate", self.write("s.yaml", yaml.dump(data, sort_keys=is_sorted)))
            self.assertEqual("sort_keys=False" in done.stderr, is_sorted)

    def test_a_fault_can_be_added_to_none(self) -> None:
        crash = ("--set", "faults.down={ at: 1s, crash: api-1 }")
        self.assertEqual(self.fingerprint(SCENARIO.replace("faults:", "faults: None"), *crash),
                         self.fingerprint(SCENARIO, *crash))

    def test_unclear_values_are_refused(self) -> None:
        for old, new, cause in (("count: 2", "count: 2.5", "fraction"), ("count: 2", "count: ", "nothing"),
                                ("on: b", "on: b, true: a", "unknown key 'true'"),
                                ("count: 2", "calls: { proxy: null }", "expected a map"),
                                ("count: 2", "count: !!python/object/apply:numpy.int64 [2]", "int()")):
            done = self.orrery("validate", self.write("s.yaml", SCENARIO.replace(old, new)), codes=(2,))
            self.assertIn(cause, done.stderr)

    @suite.slow
    @suite.swept
    def test_the_shipped_files_stay_valid(self) -> None:
        shutil.copytree(LIBRARY, self.folder / "library")
        files = [path for path in sorted(self.folder.glob("library/*/*.yaml"))
                 if any(line.startswith(("orrery:", "experiment:")) for line in path.read_text("utf-8").splitlines())]
        self.assertGreater(len(files), 100)
        loaded = {path: yaml.safe_load(path.read_bytes()) for path in suite.sample(files, 20)}
        for name, write in WRITERS.items():
            with self.subTest(name):
                for path, data in loaded.items():
                    path.write_text(write(data), "utf-8")
                self.orrery("validate", *loaded)


if __name__ == "__main__":
    suite.main()
