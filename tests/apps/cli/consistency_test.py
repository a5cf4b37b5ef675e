"""Options, JSON and messages that are the same in all commands."""
import json
import re
import shlex

import suite
from harness import WINDOW, ProgramTest

SCENARIO = "leader-election/first-election"
KINDS = {
    "a scenario": ["mine.yaml", SCENARIO], "an experiment": ["e.yaml", "experiments/jitter"],
    "a lesson": ["l.yaml", "lessons/sharding"], "a folder of lessons": ["lessons"],
    "an exercise": ["task", "task/exercise.yaml", "exercises/cqrs"], "a run file": ["run.orrery"],
    "the results of a batch": ["r", "r/results.sqlite"], "a Python program": ["task/solution.py"],
    "a table or log": ["r/runs.csv"],
}
DOCUMENTS = {"a scenario", "an experiment", "a lesson", "a folder of lessons", "an exercise"}
TAKES = {
    "run {}": {"a scenario"}, "fuzz {}": {"a scenario"}, "shrink {}": {"a scenario"},
    "batch {}": {"a scenario", "an experiment"}, "rerun {}": {"the results of a batch"},
    "log {}": {"a run file"}, "why {} 1": {"a run file"}, "state {}": {"a run file"}, "replay {}": {"a run file"},
    "diff run.orrery {}": {"a run file"}, "export {} --to csv": {"a run file"},
    "export {} --to envoy": {"a scenario"}, "export {} --to gift": {"a lesson", "a folder of lessons"},
    "export {} --to html": {"a scenario", "a run file", "a lesson", "a folder of lessons"},
    "validate {}": DOCUMENTS, "describe {}": DOCUMENTS, "exercise {}": {"an exercise"}, "grade {} x": {"an exercise"},
}


class Consistency(ProgramTest):
    def record(self, name="run.orrery", seed=1):
        self.orrery("run", SCENARIO, "--seed", seed, "--trace", name, codes=(0, 1))

    @suite.slow
    @suite.swept
    def test_a_file_of_the_wrong_kind_is_named_with_the_command_that_takes_it(self):
        self.record()
        self.write("mine.yaml", "orrery: 1\ntitle: T\nrun_for: 1s\nsystem: { server: { kind: raft } }\n")
        self.write("e.yaml", "{ experiment: 1, scenario: mine.yaml }")
        self.write("l.yaml", "lesson: 1\n")
        self.orrery("exercise", "cqrs", "task")
        self.orrery("batch", SCENARIO, "--seeds", "1", "-o", "r")
        for index, (command, taken) in suite.sample(enumerate(TAKES.items()), 9):
            for kind in KINDS.keys() - taken:
                name = KINDS[kind][index % len(KINDS[kind])]
                said = self.orrery(*command.format(name).split(), codes=(2,)).stderr
                self.assertRegex(said, f"^orrery {command.split()[0]}: {name} is {kind}, not .*`orrery .*\n$")
                suggested = re.search(r"`orrery (\w+)", said)[1]
                if kind not in ("a Python program", "a table or log") and suggested != "gui":
                    self.assertTrue(any(kind in kinds for use, kinds in TAKES.items() if use.startswith(suggested)))
        if WINDOW:
            self.assertIn("task is an exercise", self.orrery("task", program=WINDOW, codes=(2,)).stderr)
        self.assertEqual(self.orrery("validate", "task", "task/exercise.yaml").stdout.count("valid, 4 stages"), 2)
        self.assertIn("view-outage", self.orrery("describe", "exercises/cqrs").stdout)

    @suite.long
    def test_help_and_list_fit_a_screen_and_lead_to_the_rest(self):
        for command in ("help", "list"):
            lines = self.orrery(command).stdout.splitlines()
            self.assertLessEqual(len(lines), 42, command)
            self.assertGreater(len(self.orrery(command, "--all").stdout.splitlines()), 2 * len(lines))
        self.assertIn("leader-election/first-failover", self.orrery("list").stdout)
        self.assertEqual(len(self.json("list", "exercises")["entries"]), 9)
        for kind in ("lesson", "exercise", "course"):
            for key in json.loads(self.orrery("schema", kind).stdout).get("properties", {"title": 0}):
                self.assertIn(f"\n  {key} ", self.orrery("describe", kind).stdout)

    @suite.long
    def test_both_spellings_of_an_option_give_the_same_output(self):
        self.record()
        for old, new in [("log run.orrery --from 0.1s --to 0.3s", "log run.orrery --since 0.1s --until 0.3s"),
                         (f"fuzz {SCENARIO} --seed 5 --runs 3 --json", f"fuzz {SCENARIO} --seeds 5..7 --json"),
                         (f"run {SCENARIO} --node a=b", f"run {SCENARIO} --program a=b")]:
            outputs = [self.orrery(*shlex.split(command), codes=(0, 2)) for command in (old, new)]
            self.assertEqual(*[(done.stdout, done.stderr) for done in outputs])
        for wrong in (["--seeds", "1,5"], ["--seeds", "1..5", "--runs", "2"]):
            self.assertIn("--seeds", self.orrery("fuzz", SCENARIO, *wrong, codes=(2,)).stderr)

    @suite.long
    def test_json_agrees_with_the_text(self):
        self.record()
        self.record("other.orrery", seed=2)
        why = ("why", "run.orrery", "became_leader")
        chain = [line for line in self.orrery(*why).stdout.splitlines() if "#" in line and "(meanwhile)" not in line]
        self.assertEqual([cause["event"] for cause in self.json(*why)["causes"]],
                         [int(re.search(r"#(\d+)", line)[1]) for line in chain])
        self.assertTrue(self.json("diff", "run.orrery", "run.orrery", codes=(0,))["same"])
        diff = self.json("diff", "run.orrery", "other.orrery", codes=(1,))
        self.assertIn(f"up to event #{diff['divergence']['event'] - 1};",
                      self.orrery("diff", "run.orrery", "other.orrery", codes=(1,)).stdout)
        self.assertTrue(diff["metrics"])
        self.orrery("batch", SCENARIO, "--seeds", "1", "--output", "r")
        again = self.json("rerun", "r")
        self.assertEqual((again["reproduced"], again["runs"][0]["fingerprint"]),
                         (True, self.csv("r/runs.csv")[0]["fingerprint"]))
        self.assertIn(SCENARIO, [entry["name"] for entry in self.json("list", "--search", "election")["entries"]])

    def test_validate_gives_the_place_of_each_error_as_json(self):
        self.write("a:1.yaml", "orrery: 1\ntitle: T\nrun_for: 1s\nsystem:\n  s: { kind: raft, cuont: 3 }\n")
        found = self.json("validate", "a:1.yaml", "experiments/jitter", codes=(2,))
        self.assertEqual([file["valid"] for file in found["files"]], [False, True])
        [error] = found["files"][0]["diagnostics"]
        self.assertEqual([error[key] for key in ("severity", "file", "line", "column")], ["error", "a:1.yaml", 5, 20])
        self.assertIn("count", error["note"])

    @suite.long
    def test_a_violation_at_the_end_of_a_run_without_faults_names_a_record(self):
        run = self.json("run", "strangler-fig/way-back", "--variant", "one-way", "--until", "20s",
                        "--trace", "w.orrery")
        found = {invariant["name"]: invariant for invariant in run["runs"][0]["invariants"]}
        record = found["both-sides-agree"]["first_violations"][0]["record"]
        self.assertIn("backfill", self.orrery("why", "w.orrery", record).stdout)

    def test_an_exported_scenario_runs_with_its_own_seed(self):
        self.write("s.yaml", "orrery: 1\ntitle: T\nrun_for: 1s\nseed: 17\nsystem: { s: { kind: raft, count: 3 } }\n")
        [run] = self.json("run", "s.yaml", "--seed", 17)["runs"]
        self.assertIn(run["fingerprint"], self.orrery("export", "s.yaml", "--to", "html").stdout)

    @suite.long
    def test_metrics_lists_the_metrics_of_lost_writes(self):
        for scenario, names in {"sharding/redis-cluster": {"writes_lost", "own_writes_missed"},
                                "sharding/local-quorum": {"shadowed_writes"},
                                "event-sourcing/first-replay": {"events_missed"}}.items():
            listed = {metric["name"] for run in self.json("run", scenario, "--metrics")["runs"]
                      for metric in run["metrics"]}
            self.assertLessEqual(names, listed)


if __name__ == "__main__":
    suite.main()
