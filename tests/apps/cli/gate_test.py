"""`run` and `batch` as a gate for CI: exit codes, JUnit reports, numbers in JSON and measures."""
import json
import math
import random
from typing import Any
from xml.etree import ElementTree

import suite
from harness import ProgramTest

SERVICE = """orrery: 1
title: One service
run_for: 4s
network: { preset: lan, latency: 0ns }
system:
  user: { kind: client, arrivals: poisson rate=50/s, calls: { api: { timeout: 10s } } }
  api: { kind: service, workers: 100, service_time: 10ms }
"""
VARIANTS = "variants: [{ id: fast }, { id: slow, set: { system.api.service_time: 40ms } }]\n"
HANG = "faults: [{ at: 2s, pause: api }]\n"
RAFT = """orrery: 1
title: Failover
run_for: 3s
system:
  server: { kind: raft, count: 3 }
faults: [{ id: dies, at: 1s, crash: leader of server, for: 1s }]
"""
SEVERITY = [0, 4, 1, 2, 3]
CODES = {"held": 0, "failed": 1, "error": 2, "crashed": 3, "undecided": 4}


def latency(bound: str) -> str:
    return f"{{ metric: latency, stat: mean, of: user, {bound} }}"


def expect(*expectations: str) -> str:
    return "expect:\n" + "".join(f"  - {one}\n" for one in expectations)


def worst(codes: list[int]) -> int:
    return max(codes, key=SEVERITY.index)


def verdict_from_numbers(entry: dict[str, Any]) -> str | None:
    """Judges an expectation of the JSON result again. None if it has no value."""
    low = high = math.inf if entry.get("infinite") else entry["value"]
    if "unanswered" in entry:
        low, high = entry["unanswered"]["low"], entry["unanswered"]["high"]
        high = math.inf if high is None else high
    if low is None:
        return None
    least = -math.inf if entry["at_least"] is None else entry["at_least"] * (1 - 1e-12)
    most = math.inf if entry["at_most"] is None else entry["at_most"] * (1 + 1e-12)
    if high < least or low > most:
        return "failed"
    return "held" if least <= low and high <= most else "undecided"


def random_scenario(draw: random.Random) -> str:
    def bound(low: int, high: int, unit: str = "") -> str:
        return f"{draw.choice(['at_least', 'at_most'])}: {draw.randint(low, high)}{unit}"

    if draw.random() < 0.4:
        text, of = RAFT, draw.choice(["server", "any server", "server-1", "each server"])
        during = f"during: {draw.randint(1, 1400)}ms..{draw.randint(1500, 2900)}ms"
        options = ["{ invariants: all }", f"{{ event: became_leader, of: any server, {bound(1, 3)} }}",
                   f"{{ event: became_leader, of: {of}, after: dies, within: {draw.randint(100, 400)}ms }}",
                   f"{{ state: term, of: {of}, {during}, {bound(1, 3)} }}",
                   f"{{ state: role, of: {of}, {during}, is: follower }}"]
    else:
        text = SERVICE.replace("10ms", "exponential mean=10ms") + draw.choice(["", "", HANG])
        options = [latency(bound(8, 50, "ms")), latency(bound(8, 12, "ms") + ', hint: "<a> & \\"]]>"'),
                   f"{{ metric: success_rate, of: user, {bound(40, 99, '%')} }}"]
        if draw.random() < 0.5:
            text += VARIANTS
            options.append(latency("variant: slow, " + bound(3, 5, " times fast")))
    return text + expect(*draw.sample(options, draw.randint(1, 3))) + ("nonsense: 1\n" if draw.random() < 0.05 else "")


class GateTest(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        self.write("good.yaml", SERVICE + expect(latency("at_most: 50ms")))
        self.write("slow.yaml", SERVICE + VARIANTS + expect(latency("at_most: 20ms")))
        self.write("open.yaml", SERVICE + HANG + expect("{ metric: success_rate, of: user, at_least: 99% }"))
        self.write("bad.yaml", SERVICE + "nonsense: 1\n")

    def report(self) -> dict[tuple[str, str], int]:
        """The exit code of each suite and case in report.xml, whose counts and names must be consistent."""
        cases: dict[tuple[str, str], int] = {}
        for group in ElementTree.parse(self.folder / "report.xml").getroot():
            for count, path in (("tests", "*"), ("failures", "*/failure"), ("errors", "*/error"),
                                ("skipped", "*/skipped")):
                self.assertEqual(int(group.attrib[count]), len(group.findall(path)))
            for case in group:
                key = (group.attrib["name"], case.attrib["name"])
                self.assertNotIn(key, cases)
                cases[key] = 0
                for problem in case.findall("failure") + case.findall("error"):
                    cases[key] = CODES[problem.attrib["type"]]
                    self.assertEqual(problem.tag == "failure", cases[key] == 1)
                    self.assertIn(problem.attrib["message"], problem.text or "")
        return cases

    def gate(self, code: int, *arguments: str) -> str:
        """Checks that the command and its report both give this exit code, and returns the output."""
        (self.folder / "report.xml").unlink(missing_ok=True)
        done = self.orrery(*arguments, "--junit=report.xml", codes=(code,))
        self.assertEqual(worst(list(self.report().values())), code)
        return str(done.stdout)

    def assert_refused(self, reason: str, *arguments: str) -> None:
        before = {path: path.is_file() and path.read_bytes() for path in self.folder.iterdir()}
        done = self.orrery(*arguments, codes=(2,))
        self.assertIn(reason, done.stderr)
        self.assertEqual(done.stdout, "")
        self.assertEqual({path: path.is_file() and path.read_bytes() for path in self.folder.iterdir()}, before)


class SeveralFiles(GateTest):
    def test_the_exit_code_is_the_worst_of_the_files(self) -> None:
        for code, files in ((0, "good good"), (4, "open good"), (1, "slow open"), (2, "bad slow"), (2, "bad bad")):
            self.gate(code, "run", *(f"{name}.yaml" for name in files.split()))

    def test_bad_files_do_not_hide_the_others(self) -> None:
        self.write("aborted.yaml", RAFT.replace("at: 1s", "at: 1ms"))
        text = self.gate(2, "run", "experiments/jitter", "bad.yaml", "none.yaml", "aborted.yaml", "slow.yaml",
                         "good.yaml")
        self.assertIn("6 scenarios: 1 held, 1 failed, 4 with an error", text)
        self.assertIn("reproduce: orrery run slow.yaml --seed 1 --variant slow", text)

    @suite.slow
    def test_json_repeats_what_each_file_prints_alone(self) -> None:
        self.write("pair.yaml", SERVICE + VARIANTS + "seed: 7\n"
                   + expect(latency("variant: slow, at_most: 2 times fast")))
        files = ("pair.yaml", "slow.yaml")
        self.assertEqual(self.json_lines("run", *files)[:-1], [self.json("run", file) for file in files])
        for option in ("--jobs=1", "--jobs=3", "--variant=slow"):
            alone = [line for file in files for line in self.json_lines("run", file, "--seeds=1..2", option)]
            self.assertEqual(self.json_lines("run", *files, "--seeds=1..2", option)[:-1], alone)

    def test_options_may_precede_the_files(self) -> None:
        text = self.gate(1, "run", "--set", "run_for=2s", "system.api.service_time=90ms", "good.yaml", "slow.yaml")
        self.assertIn("2 scenarios: 2 failed", text)

    def test_options_for_one_file_are_refused(self) -> None:
        for option in ("--trace=r.orrery", "--verbose", "--narration", "--metrics", "--as=x.yaml"):
            self.assert_refused("needs a single scenario", "run", "good.yaml", "slow.yaml", option)
        self.assert_refused("standard input", "run", "good.yaml", "-")

    def test_one_job_is_always_accepted(self) -> None:
        for arguments in (["good.yaml"], ["slow.yaml", "--variant=fast"], ["slow.yaml", "--trace=r.orrery"]):
            self.assertEqual(self.orrery("run", *arguments, "-q", "--jobs", 1, codes=(0, 1)).stderr, "")


class Reports(GateTest):
    def test_a_report_does_not_depend_on_the_output_or_the_jobs(self) -> None:
        reports = set()
        for option in ("--quiet", "--json", "--metrics", "--jobs=1", "--color=always"):
            self.gate(1, "run", "slow.yaml", option)
            reports.add((self.folder / "report.xml").read_text())
        self.assertEqual(len(reports), 1)

    def test_a_file_name_stays_text(self) -> None:
        self.gate(0, "run", self.write('<a&"b>\x1b.yaml', SERVICE))
        self.assertIn(('<a&"b>\\u001b.yaml', "the run completes"), self.report())

    def test_the_classes_suit_gitlab_and_jenkins(self) -> None:
        self.write("v1.2.yaml", SERVICE)
        self.write("v1.2.yml", SERVICE)
        keys: list[tuple[str, str]] = []
        for command, *options in (["run", "v1.2.yml"], ["fuzz", "--runs=1"], ["batch", "--seeds=1..1"],
                                  ["weak-points", "--set=run_for=0"]):
            self.orrery(command, "v1.2.yaml", *options, f"--junit={command}.xml", codes=(0, 1, 2, 4))
            cases = [(case.attrib["classname"], case.attrib["name"])
                     for case in ElementTree.parse(self.folder / f"{command}.xml").iter("testcase")]
            self.assertRegex(cases[0][0], rf"^orrery\.{command}\.v1_2[^.]*$")
            keys += cases
        self.assertEqual(len(keys), len(set(keys)))

    def test_a_report_replaces_no_input(self) -> None:
        self.write("times.txt", "1ms\n2ms\n")
        self.write("reads.yaml", SERVICE.replace("10ms", "empirical file=times.txt") + expect(latency("at_most: 1s")))
        for command in ("run", "batch"):
            for path, reason in (("reads.yaml", "input file"), ("times.txt", "input file"), (".", "is a folder"),
                                 ("good.yaml", "would replace"), ("no/report.xml", "cannot be written")):
                self.assert_refused(reason, command, "--junit", path, "reads.yaml")
        self.assert_refused("same file", "run", "good.yaml", "--junit=out", "--trace=./out")
        self.assert_refused("replace the results", "batch", "good.yaml", "--out=out", "--junit=out/runs.csv")

    def check_agreement(self, draw: random.Random) -> None:
        files = [self.write(f"{number}.yaml", random_scenario(draw)) for number in range(draw.randint(1, 3))]
        arguments = ["run", *files, *draw.choice([[], [], ["--until=2s"]]), "--seeds=" + draw.choice(["5", "1..3"])]
        done = self.orrery(*arguments, "--json", codes=SEVERITY)
        self.gate(done.returncode, *arguments)
        expected: dict[tuple[str, str], int] = {}
        for line in map(json.loads, done.stdout.splitlines()):
            claims: list[str] = []
            for entry in line.get("expectations", []) + line.get("comparisons", []):
                allowed = [entry["verdict"]] if entry["verdict"] == "held" else [entry["verdict"], None]
                self.assertIn(verdict_from_numbers(entry), allowed, entry)
                claims.append(entry["claim"])
                number = claims.count(entry["claim"])
                key = (f"{line['scenario']} {line.get('variant', '')}".strip(),
                       entry["claim"] + (f" ({number})" if number > 1 else ""))
                expected[key] = worst([expected.get(key, 0), CODES[entry["verdict"]]])
            self.assertEqual(line.get("exit_code", done.returncode), done.returncode)
        report = self.report()
        self.assertEqual({key: report[key] for key in expected}, expected)

    @suite.slow
    @suite.swept
    def test_xml_json_and_exit_code_agree_on_random_scenarios(self) -> None:
        for seed in suite.sample(range(200), 20):
            with self.subTest(seed=seed):
                self.check_agreement(random.Random(seed))


class Numbers(GateTest):
    def test_a_metric_and_a_comparison(self) -> None:
        text = SERVICE + VARIANTS + expect(latency("at_most: 50ms"), latency("variant: slow, at_least: 3 times fast"))
        result = self.json("run", self.write("s.yaml", text))
        entry, comparison = result["runs"][0]["expectations"][0], result["comparisons"][0]
        self.assertEqual((entry["unit"], entry["at_least"], entry["at_most"]), ("ns", None, 50e6))
        self.assertAlmostEqual(entry["value"], 10e6, delta=1e5)
        self.assertEqual((comparison["unit"], comparison["at_least"]), ("ratio", 3))
        self.assertAlmostEqual(comparison["value"], 4, delta=0.05)
        self.assertEqual(comparison["operands"]["than"], entry["value"])

    def test_events_states_and_invariants_agree_with_metrics(self) -> None:
        text = RAFT + expect("{ metric: leaderless_time, of: server, during: 1s..3s, at_most: 1s }",
                             "{ event: became_leader, of: any server, after: dies, within: 1s }",
                             "{ state: role, of: any server, is: leader, during: 1s..3s }",
                             "{ event: became_leader, of: any server, is: 2 }",
                             "{ state: term, of: server, during: 2.5s..3s, at_most: 9 }",
                             "{ invariants: all }",
                             "{ event: became_leader, of: any server, after: dies, within: 1ms }")
        metric, *entries = self.json("run", self.write("s.yaml", text))["runs"][0]["expectations"]
        self.assertEqual([(one["unit"], one["value"], one["at_least"], one["at_most"]) for one in entries],
                         [("ns", metric["value"], None, 1e9), ("ns", metric["value"], None, 0), ("count", 2, 2, 2),
                          ("count", 2, None, 9), ("count", 0, None, 0), ("ns", None, None, 1e6)])
        self.assertTrue(entries[-1]["infinite"])


class Measures(GateTest):
    OPTIONS = ("--measure=p95 latency of user during 1s..3s as delay", "--measure=goodput of user every 2s",
               "--measure=requests of api per operations of user")

    def test_a_run_measures_what_a_batch_does_and_changes_nothing_else(self) -> None:
        arguments = ("slow.yaml", "--seeds=1..2", "--set=warm_up=1s")
        batch = {(line["level"], line["seed"]): line["figures"]
                 for line in self.json_lines("batch", *arguments, *self.OPTIONS)[1:]}
        runs = self.json_lines("run", *arguments, *self.OPTIONS)
        self.assertEqual(len(runs), 4)
        for run in runs:
            measures = run.pop("measures")
            self.assertEqual([one["value"] for one in measures + measures[1]["series"]],
                             batch[run["variant"], run["seed"]])
        self.assertEqual(runs, self.json_lines("run", *arguments))

    def test_every_form_of_the_text_has_the_measures(self) -> None:
        for options in ([], ["--quiet"], ["--metrics"], ["--seeds=1..2"], ["good.yaml"]):
            self.assertRegex(self.orrery("run", "good.yaml", *options, *self.OPTIONS).stdout, r"delay +(mean )?10")

    def test_an_unfinished_window_has_no_value(self) -> None:
        measures = self.json("run", "good.yaml", "--until=2s", *self.OPTIONS)["runs"][0]["measures"]
        self.assertEqual([one["value"] is None for one in [measures[0], *measures[1]["series"]]], [True, False, True])

    def test_run_and_batch_refuse_the_same_measures(self) -> None:
        for command in ("run", "batch"):
            for measure, reason in (("mean latncy", "latency"), ("goodput every 9s", "windows"),
                                    ("slow: goodput", "variant"), ("goodput}{goodput", "braces")):
                self.assert_refused(reason, command, "slow.yaml", "--measure", measure)


class Targets(GateTest):
    BATCH = ("batch", "good.yaml", "--seeds=1..3", "--jobs=1")
    VARY = "--vary=system.api.service_time=10ms,20ms,30ms"

    def require(self, code: int, bound: str, *options: str) -> str:
        return self.gate(code, *self.BATCH, "--require-target", "--target=" + latency(bound), *options)

    def test_a_missed_target_fails_only_if_it_is_required(self) -> None:
        self.gate(0, *self.BATCH, "--target=" + latency("at_most: 5ms"))
        self.assertIn("failed, but not required", (self.folder / "report.xml").read_text())
        self.require(1, "at_most: 5ms")
        self.require(1, "at_most: 5ms", "--json")
        self.require(0, "at_most: 15ms")

    def test_every_level_of_a_grid_must_meet_it(self) -> None:
        self.assertIn("not met at 1 of 3 levels", self.require(1, "at_most: 25ms", self.VARY))
        self.assertEqual([name for (name, _), code in self.report().items() if code], ["good.yaml 30ms"])
        self.require(0, "at_most: 35ms", self.VARY)

    @suite.slow
    def test_a_search_must_have_an_answer(self) -> None:
        for code, bound, find in ((0, "at_most: 25ms", "largest"), (0, "at_most: 35ms", "largest"),
                                  (1, "at_most: 5ms", "largest"), (0, "at_least: 25ms", "smallest"),
                                  (1, "at_most: 25ms", "smallest")):
            self.require(code, bound, self.VARY, "--find=" + find)

    def test_a_tuned_batch_must_have_a_winner(self) -> None:
        for code, bound in ((0, "at_least: 15ms"), (1, "at_least: 45ms")):
            self.require(code, bound, self.VARY, "--minimise=mean latency of user", "--budget=30")

    def test_unanswered_requests_leave_it_undecided(self) -> None:
        self.gate(4, "batch", "open.yaml", "--seeds=1..2", "--require-target",
                  "--target={ metric: success_rate, of: user, at_least: 99% }")

    def test_the_report_may_be_in_a_new_results_folder(self) -> None:
        self.orrery(*self.BATCH, "--out=new/", "--junit=new/report.xml")
        self.assertEqual(ElementTree.parse(self.folder / "new/report.xml").getroot().get("name"), "orrery batch")

    def test_a_gate_that_cannot_judge_is_refused(self) -> None:
        self.assert_refused("needs --target", *self.BATCH, "--require-target")
        for option in ("--require-target", "--junit=report.xml"):
            self.assert_refused("with --merge", *self.BATCH, "--part=1/2", "--out=part", option)


if __name__ == "__main__":
    suite.main()
