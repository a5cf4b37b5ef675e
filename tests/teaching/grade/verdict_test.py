"""What fails a stage, and that running a stage gives the grader's verdict."""
import unittest

from harness import ROOT, ProgramTest
from small_exercise import ONE_STAGE, proxy

# Each charge takes longer than the timeout while the bank is slow, so a retry without a key charges twice.
CHALLENGE = """orrery-challenge: 1
title: Payments
brief: The bank becomes slow.
start:
  run_for: 4s
  system:
    users: { kind: client, arrivals: constant rate=10/s, calls: { web: { timeout: 2s } } }
    web: { kind: service, workers: 8, service_time: 1ms, calls: { bank: { timeout: 100ms } } }
    bank: { kind: service, workers: 20, service_time: 10ms, effects: true }
    archive: { kind: service }
budget: 3
best_price: 0
parts:
  - { id: retry, price: 1 }
  - { id: spare, name: Spare, price: 1, at: [bank], set: { system.spare: { kind: service } } }
goals:
  - { label: Payments, metric: success_rate, of: users, during: 3s..3500ms, at_least: 95% }
stages:
  - id: slow
    title: The bank is slow
    points: 10
    seeds: 1
    faults: [{ during: 1s..2s, slow: bank, factor: 15 }]
"""
GOAL = "label: Payments, metric: success_rate, of: users, during: 3s..3500ms, at_least: 95%"
START = "orrery: 1\ntitle: Payments\n" + "".join(
    line[2:] for line in CHALLENGE[CHALLENGE.index("  run_for"):CHALLENGE.index("budget")].splitlines(True))
RETRYING = START.replace("100ms", "100ms, retry: { max_attempts: 2 }")


class Designs(ProgramTest):
    def grade(self, design, challenge=CHALLENGE):
        self.out = f"out-{len(list(self.folder.iterdir()))}"
        return self.json("grade", self.write("pay.yaml", challenge), self.write("mine.yaml", design), "--out", self.out,
                         "--jobs", "1", codes=(0, 1))["submissions"][0]

    def test_an_outage_outside_the_goals_and_a_fault_that_meets_nothing_cost_no_points(self):
        idle = CHALLENGE.replace("factor: 15 }", "factor: 15 }, { during: 1s..2s, slow: archive, factor: 2 }")
        self.assertEqual(self.grade(START, idle)["points"], 10)

    def test_a_design_cannot_escape_a_fault_by_lacking_its_target(self):
        twice = CHALLENGE.replace("15 }", "15 }, { at: 1s, crash: archive }, { at: 2s, crash: any archive }")
        [stage] = self.grade(START, twice)["stages"]
        self.assertEqual(stage["status"], "failed")
        self.assertIn("matches no node", stage["reason"])

    def test_damage_fails_a_stage_that_meets_its_goals_and_so_does_its_run(self):
        [stage] = self.grade(RETRYING)["stages"]
        self.assertEqual(stage["status"], "failed")
        self.assertRegex(stage["summary"], r"^The data is damaged: bank .*\d+")
        self.assertIn("Damage (repeated effects at bank)", stage["reason"])
        self.assertIn("bank", stage["cause"])
        run = self.orrery("run", f"{self.out}/failures/slow.yaml", codes=(1,)).stdout
        self.assertIn("repeated effects at bank", run)
        self.assertNotRegex(stage["reason"] + run, "accept:|tolerate")

    def test_the_author_accepts_damage_for_one_stage_or_for_all(self):
        for line, points in {"    accept: [repeated effects at bank]": 10, "accept: [repeated effects]": 10,
                             "accept: [lost writes at spare, repeated effects at bank]": 10,
                             "accept: [repeated effects at web, lost writes]": 0}.items():
            with self.subTest(line):
                self.assertEqual(self.grade(RETRYING, f"{CHALLENGE}{line}\n")["points"], points)

    def test_a_wrong_accepted_harm_is_an_error_at_its_line(self):
        self.write("pay.solutions.yaml", "again: [retry]\n")
        for harm, error in {"double charges": "expected a harm", "lost writes at bnak": "no design has a group 'bnak'",
                            "violations of nothing": "no design has an invariant"}.items():
            with self.subTest(harm):
                done = self.orrery("validate", self.write("pay.yaml", f"{CHALLENGE}accept: [{harm}]\n"), codes=(2,))
                self.assertIn(f"pay.yaml:{CHALLENGE.count(chr(10)) + 1}:10: error: accept: {error}", done.stderr)

    def test_a_design_cannot_change_how_it_is_judged(self):
        for line in ("accept: [repeated effects]", "stage: true", "faults: [{ at: 1s, stop: web, optional: true }]"):
            with self.subTest(line):
                graded = self.grade(f"{RETRYING}{line}\n")
                self.assertEqual(graded["points"], 0)
                self.assertIn(f"{line.split(':')[0]} may not be added", graded["problems"][0]["text"])
                self.assertIn("Would also fail", graded["stages"][0]["reason"])
        part = CHALLENGE.replace("system.spare: { kind: service }", "accept: [repeated effects]")
        done = self.orrery("validate", self.write("pay.yaml", part), codes=(2,))
        self.assertIn("a design cannot change 'accept'", done.stderr)

    def test_a_goal_for_latency_counts_failed_requests_unless_it_is_for_successes(self):
        fast = "label: Wait, metric: latency, stat: p90, of: users, at_most: 50ms"
        [stage] = self.grade(START, CHALLENGE.replace(GOAL, fast))["stages"]
        self.assertRegex(stage["summary"], r"^Wait: too slow with the 10 failed requests; the goal is at most 50 ms$")
        self.assertEqual(self.grade(START, CHALLENGE.replace(GOAL, fast + ", for: successes"))["points"], 10)

    def test_a_stage_that_checks_nothing_gives_no_points(self):
        empty = CHALLENGE.replace(GOAL, "label: Safe, invariants: all").replace(", effects: true", "")
        for factor in ("factor: 15", "factor: 2"):
            with self.subTest(factor):
                [stage] = self.grade(START, empty.replace("factor: 15", factor))["stages"]
                self.assertEqual(stage["status"], "failed")
                self.assertIn("checked nothing", stage["summary"])


STAGE = """orrery: 1
title: A proxy
run_for: 3s
system:
  client: { kind: client, arrivals: constant rate=5/s, calls: { proxy: { timeout: 500ms } } }
  proxy: { kind: program, calls: { backend: { timeout: 1s } } }
  backend: { kind: service, count: 2, service_time: 1ms, effects: true }
faults:
  - { during: 0s..1s, outage: backend }
  - { during: 2s..3s, slow: backend-2, factor: 2 }
expect:
  - { metric: success_rate, of: client, during: 1500ms..2500ms, is: 100% }
"""
REPEATING = proxy().replace('return self.reply(request, "ok")', "pass") + '        self.reply(request, "ok")\n'


class Programs(ProgramTest):
    def grade(self, program, stage=STAGE, task="./task"):
        self.write("task/exercise.yaml", ONE_STAGE)
        self.write("task/calm.yaml", stage)
        self.write("task/skeleton.py", "")
        self.out = f"out-{len(list(self.folder.iterdir()))}"
        return self.json("grade", task, self.write("solution.py", program), "--no-sandbox", "--out", self.out,
                         "--jobs", "1", codes=(0, 1))["submissions"][0]["stages"][0]

    def digest(self):
        return self.csv(f"{self.out}/grades.csv")[0]["exercise_digest"]

    def test_the_handed_out_stage_has_the_verdict_and_the_digest_of_the_graded_one(self):
        self.assertEqual(self.grade(proxy())["status"], "passed")
        digest = self.digest()
        self.orrery("exercise", "./task", "mine")
        self.assertEqual(self.json("run", "mine/calm.yaml", "--node=proxy=solution.py")["verdict"], "held")
        self.assertEqual(self.grade(proxy(), task="./mine")["status"], "passed")
        self.assertEqual(self.digest(), digest)

    def test_a_stage_in_braces_is_marked_too(self):
        braces = "{" + STAGE[:STAGE.index("system:")].replace("\n", ", ") + """system: {
          client: { kind: client, arrivals: constant rate=5/s, calls: { proxy: { timeout: 500ms } } },
          proxy: { kind: program, calls: { backend: { timeout: 1s } } }, backend: { kind: service, count: 2 } },
          faults: [{ during: 0s..1s, outage: backend }], expect: [success_rate of client during 2s..2500ms >= 99%] }"""
        self.assertEqual(self.grade(proxy(), braces)["status"], "passed")

    def test_an_author_can_ask_for_the_rules_of_an_ordinary_run(self):
        stage = self.grade(proxy(), STAGE + "stage: false\n")
        self.assertRegex(stage["reason"], r"^Outage \(failed requests at client\)")

    def test_damage_fails_a_program_unless_the_stage_accepts_it(self):
        stage = self.grade(REPEATING)
        self.assertRegex(stage["reason"], r"^Damage \(repeated effects at backend\): .*\nThe first case .*\nThe rule")
        self.assertNotIn("accept", stage["reason"])
        run = self.orrery("run", f"{self.out}/failures/calm.yaml", "--node=proxy=solution.py", codes=(1,)).stdout
        self.assertIn("repeated effects at backend", run)
        self.assertEqual(self.grade(REPEATING, STAGE + "accept: [repeated effects at backend]\n")["status"], "passed")

    def test_a_program_may_repeat_a_read_but_not_a_write(self):
        for operation, status in {"get": "passed", "put": "failed"}.items():
            stage = STAGE.replace("kind: client,", f"kind: client, operation: {operation},")
            self.assertEqual(self.grade(REPEATING, stage)["status"], status, operation)

    def test_a_stage_that_checks_nothing_gives_no_points(self):
        empty = STAGE[:STAGE.index("expect:")].replace(", effects: true", "") + "expect: [{ invariants: all }]\n"
        stage = self.grade(proxy(), empty)
        self.assertEqual((stage["status"], stage["points"]), ("failed", 0))
        self.assertIn("checked nothing", stage["reason"])

    def test_each_shipped_stage_says_that_it_is_one(self):
        stages = [file for exercise in (ROOT / "scenarios/exercises").glob("*/exercise.yaml")
                  for file in exercise.parent.glob("*.yaml") if file != exercise]
        self.assertTrue(stages)
        self.assertEqual([file for file in stages if not file.read_text().endswith("\n\nstage: true\n")], [])


if __name__ == "__main__":
    unittest.main()
