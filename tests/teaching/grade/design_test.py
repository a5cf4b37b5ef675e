"""A lecturer's own challenge: handing it out, grading designs, and proving that it can be solved."""
import json
import re
import shlex
import shutil
import zipfile
from pathlib import Path
from typing import Any

import suite
from harness import ProgramTest

CHALLENGE = """orrery-challenge: 1
title: A shop
brief: The stock service is unreliable.
start:
  run_for: 4s
  system:
    users: { kind: client, arrivals: poisson rate=30/s, calls: { web: { timeout: 2s } } }
    web: { kind: service, workers: 8, service_time: 1ms, calls: { stock: { timeout: 100ms } } }
    stock: { kind: service, service_time: 1ms }
fixed: [stock]
budget: 3
best_price: 2
parts:
  - { id: retry, price: 2 }
  - { id: timeout, price: 0 }
settings:
  - { path: system.web.workers, label: Workers, range: 8..12, price: 1 }
goals:
  - { label: Orders, metric: success_rate, of: users, at_least: 95% }
stages:
  - { id: calm, title: A calm day, points: 3, seeds: 1..2 }
  - { id: flaky, title: Errors, points: 7, seeds: 1..2, set: { system.stock.error_rate: 20% } }
hints: [A secret hint.]
explanation: A secret explanation.
"""
LENIENT = CHALLENGE.replace("95%", "91%")  # two attempts pass at the public seeds, but not at every seed
START = """orrery: 1
title: A shop
run_for: 4s
system:
  users: { kind: client, arrivals: poisson rate=30/s, calls: { web: { timeout: 2s } } }
  web: { kind: service, workers: 8, service_time: 1ms, calls: { stock: { timeout: 100ms } } }
  stock: { kind: service, service_time: 1ms }
"""
SOLVED = START.replace("100ms", "100ms, retry: { max_attempts: 6 }")
FORBIDDEN = SOLVED.replace("30/s", "1/s")
RUNAWAY = START.replace("100ms", "1us, retry: { max_attempts: 1000, backoff: 0ms..0ms }")


class DesignTest(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        self.write("shop.yaml", CHALLENGE)
        self.write("shop.solutions.yaml", "again: [retry]\n")

    def text(self, name: str) -> str:
        return (self.folder / name).read_text()

    def grade(self, design: str | bytes, *options: str, name: str = "mine.yaml") -> Any:
        return self.json("grade", "shop.yaml", self.write(name, design), "--out", "out", *options)["submissions"][0]

    def test_a_design_needs_neither_python_nor_a_sandbox(self) -> None:
        self.environment.update(PATH="", ORRERY_PYTHON="missing")
        graded = self.grade(SOLVED)
        self.assertEqual([graded[key] for key in ("points", "price", "budget", "problems")], [10, 2, 3, []])
        self.assertRegex(graded["stages"][0]["summary"], r"^Orders: 100(\.0+)?%$")

    def test_a_passed_stage_shows_its_first_seed(self) -> None:
        summaries = []
        for seeds in ("1", "1..2", "2"):
            self.write("shop.yaml", CHALLENGE.replace("95%", "50%").replace("1..2", seeds))
            summaries.append(self.grade(START)["stages"][1]["summary"])
        self.assertEqual(summaries[0], summaries[1])
        self.assertNotEqual(summaries[1], summaries[2])

    def test_a_saved_failure_fails_again(self) -> None:
        printed = self.orrery("grade", "shop.yaml", self.write("a.yaml", START), codes=(1,)).stdout
        self.assertIn("3 of 10 points", printed)
        watch = shlex.split(re.findall(r"orrery gui (.*)", printed)[0])
        self.assertEqual(watch, ["results/grades/shop/failures/flaky.yaml", "--seed", "1"])
        self.assertIn(re.findall(r"success_rate of users: (\S+%)", printed)[0],
                      self.orrery("run", *watch, codes=(1,)).stdout)

    def test_a_forbidden_change_is_named_once_and_earns_nothing(self) -> None:
        graded = self.grade(FORBIDDEN)
        self.assertEqual((graded["points"], [one["line"] for one in graded["problems"]]), (0, [5]))
        printed = self.orrery("grade", "shop.yaml", "mine.yaml", codes=(1,)).stdout
        for report in (printed, self.text("out/results.json"), self.text("out/grades.csv")):
            self.assertEqual(report.count("mine.yaml:5:"), 1, report)
        for design in (SOLVED.replace("workers: 8", "workers: 10"), "", "system: [", b"\x00\xff"):
            graded = self.grade(design)
            self.assertEqual((graded["points"], len(graded["problems"])), (0, 1), design)

    def test_a_design_has_any_name_and_encoding(self) -> None:
        text = "# Caf\xe9\n" + SOLVED.replace("\n", "\r\n")
        for name, encoding in (("a.YML", "utf-16"), ("answer", "utf-8-sig"), ("b.yaml.txt", "latin-1")):
            self.assertEqual(self.grade(text.encode(encoding), name=name)["points"], 10, name)

    def test_students_see_nothing_of_a_private_run(self) -> None:
        self.write("shop.yaml", LENIENT)
        graded = self.grade(SOLVED.replace("max_attempts: 6", "max_attempts: 2"), "--private-seeds", "7001..7300")
        self.assertEqual((graded["points"], graded["stages"][1]["private"]), (3, True))
        self.assertNotRegex(self.text("out/results.json"), r"7\d\d\d|Orders")

    def test_resuming_a_class_takes_linear_work(self) -> None:
        def bytes_so_far() -> int:
            counts = dict(line.split(": ") for line in Path("/proc/self/io").read_text().splitlines())
            return int(counts["rchar"]) + int(counts["wchar"])

        def bytes_to_resume(size: int) -> int:
            with zipfile.ZipFile(self.folder / "class.zip", "w") as download:
                for number in range(size):
                    download.writestr(f"Student_{number}_assignsubmission_file/a.yaml", f"{FORBIDDEN}# {number}\n")
            command = ["grade", "shop.yaml", "class.zip", "--out", f"out{size}"]
            self.orrery(*command, codes=(1,))
            before = bytes_so_far()
            self.assertEqual(self.orrery(*command, codes=(1,)).stdout.count("already graded"), size)
            return bytes_so_far() - before

        self.assertLess(bytes_to_resume(60), 6 * bytes_to_resume(12))

    def test_a_class_is_graded_and_resumed(self) -> None:
        files = {"a/design.yaml": "# Mine\n" + START, "a/final.yml": SOLVED, "a/shop.yaml": CHALLENGE,
                 "b/work/Design (1).yaml": START, "c/design.yaml": FORBIDDEN,
                 "d/one.yaml": SOLVED, "d/two.yaml": FORBIDDEN, "e/report.pdf": ""}
        for name, text in files.items():
            self.write(f"class/{name}", text)
        self.orrery("grade", "shop.yaml", "class/b", "--out", "class/a/results", codes=(1,))
        command = ["grade", "shop.yaml", *(f"class/{name}" for name in "abcde"), "--out", "out"]
        self.assertIn("write class/*", self.orrery("grade", "shop.yaml", "class", codes=(1,)).stderr)
        first = self.json(*command)
        self.assertEqual([one["points"] for one in first["submissions"]], [10, 3, 0, None, None])
        files = {name: self.text(f"out/{name}") for name in ("grades.csv", "b/failures/flaky.yaml", "c/results.json")}
        self.assertEqual(self.orrery(*command, codes=(1,)).stdout.count("already graded"), 3)
        self.assertEqual(self.json(*command), first)
        self.assertEqual({name: self.text(f"out/{name}") for name in files}, files)

    def test_downloads_give_gradebooks(self) -> None:
        for platform, names in (("moodle", ("A_1_assignsubmission_file/x.yaml", "B_2_assignsubmission_file/y.yml")),
                                ("canvas", ("a_101_9001_design-1.yaml", "b_LATE_102_9002_mine.yaml"))):
            with zipfile.ZipFile(self.folder / "all.zip", "w") as archive:
                for name, text in zip((*names, "notes.txt"), (SOLVED, START, ""), strict=True):
                    archive.writestr(name, text)
            self.orrery("grade", "shop.yaml", "all.zip", "--out", platform, codes=(1,))
            column = "Grade" if platform == "moodle" else "A shop"
            self.assertEqual([float(row[column]) for row in self.csv(f"{platform}/{platform}.csv")[-2:]], [10, 3])

    @suite.long
    def test_a_runaway_design_fails_and_the_class_goes_on(self) -> None:
        self.write("shop.yaml", CHALLENGE.replace("3, seeds: 1..2", "3, seeds: 1, set: { run_for: 100s }"))
        command = ["grade", "shop.yaml", self.write("a.yaml", RUNAWAY), self.write("b.yaml", SOLVED)]
        first = self.json(*command)
        self.assertEqual([one["points"] for one in first["submissions"]], [0, 10])
        stage = first["submissions"][0]["stages"][0]
        self.assertIn("3 million events", stage["summary"])
        self.assertFalse(stage["watchable"])
        self.assertEqual(self.json(*command), first)

    def test_a_forbidden_change_earns_nothing_but_shows_what_the_rest_would_earn(self) -> None:
        result = self.grade(FORBIDDEN)
        self.assertEqual(result["points"], 0)
        self.assertRegex(result["withoutForbidden"], r"would earn 10 of 10 points\.")
        result = self.grade(START.replace("30/s", "1/s"), name="start.yaml")
        self.assertIn("would earn 3 of 10", result["withoutForbidden"])
        self.assertRegex(result["stages"][1]["why"], "requests from users failed")
        self.assertIn(result["withoutForbidden"], self.orrery("grade", "shop.yaml", "start.yaml", codes=(1,)).stdout)
        for other in (SOLVED, "system: ["):
            self.assertNotIn("withoutForbidden", self.grade(other, name="other.yaml"))

    def test_a_forbidden_change_reveals_nothing_about_the_private_seeds(self) -> None:
        self.write("shop.yaml", LENIENT)
        lucky = FORBIDDEN.replace("attempts: 6", "attempts: 2")
        result = self.grade(lucky, "--private-seeds=1..200")
        self.assertIn("10 of 10 points at the public seeds", result["withoutForbidden"])

    def test_a_best_price_that_a_solution_beats_is_an_error(self) -> None:
        self.write("shop.yaml", CHALLENGE.replace("best_price: 2", "best_price: 3"))
        self.assertRegex(self.orrery("validate", "shop.yaml", codes=(2,)).stderr,
                         r"shop.yaml:12:1: error: best_price is 3, .* costs 2")

    def test_the_handout_is_enough_to_solve_it(self) -> None:
        self.orrery("exercise", "shop.yaml", "mine")
        self.assertCountEqual([file.name for file in (self.folder / "mine").glob("[!.]*")],
                              ["design.yaml", "task.md", "shop.yaml"])
        task = self.text("mine/task.md")
        self.assertNotIn("secret", task)
        for fact in ("unreliable", "budget is 3", "Errors (7 points)", "at least 95%", "from 8 to 12", "gui shop.yaml"):
            self.assertIn(fact, task)
        retry = re.findall(r"system\.web\.calls\.stock\.(retry: \{.*\})", task)[0]
        self.write("mine/design.yaml", self.text("mine/design.yaml").replace("100ms", f"100ms, {retry}"))
        self.orrery("exercise", "shop.yaml", "mine", codes=(2,))
        self.assertIn("10 of 10", self.orrery("grade", "mine/shop.yaml", "mine").stdout)

    def test_a_frozen_challenge_may_change_only_its_prose(self) -> None:
        self.orrery("exercise", "shop.yaml", "term", "--freeze")
        self.assertIn("no solutions", self.orrery("validate", "term").stderr)
        self.write("term/challenge.yaml", CHALLENGE.replace("unreliable", "flaky").replace("Orders", "Sales"))
        self.orrery("grade", "term", self.write("a.yaml", SOLVED))
        for old, new in (("budget: 3", "budget: 4"), ("price: 0", "price: 1"), ("95%", "9%"), ("8..12", "8..13")):
            self.write("term/challenge.yaml", CHALLENGE.replace(old, new))
            self.assertIn("since it was frozen", self.orrery("grade", "term", "a.yaml", codes=(2,)).stderr)

    def test_an_autograder_has_no_solutions(self) -> None:
        self.write("portable/lib/ld.so", "")
        portable = shutil.make_archive(str(self.folder / "orrery"), "tar", self.folder, "portable")
        self.orrery("exercise", "shop.yaml", "--gradescope", "a.zip", "--archive", portable)
        shutil.unpack_archive(self.folder / "a.zip", self.folder / "source")
        self.assertIn("no solutions", self.orrery("validate", "source/exercise").stderr)
        self.write("submission/mine.yaml", SOLVED)
        self.orrery("grade", "source/exercise", "submission", "--out", "out", "--no-shrink")
        self.assertEqual(json.loads(self.text("out/results.json"))["score"], 10)

    def test_validate_proves_the_challenge(self) -> None:
        self.assertRegex(self.orrery("validate", "shop.yaml").stdout,
                         r"(?s)start: 3 of 10.*flaky failed at seed 1\. Orders.*again: 10 of 10 points, price 2")
        self.assertEqual([one["points"] for one in self.json("validate", "shop.yaml")["files"][0]["grades"]], [3, 10])
        for old, new, error in (("20%", "0%", r"shop.yaml:4:1: error: the start already"),
                                ("20%", "90%", r"solutions.yaml:1: error: .* stage 'flaky'"),
                                ("best_price: 2", "best_price: 1", r"shop.yaml:12:1: error: .* costs 2"),
                                ("price: 2 }", "price: 4 }", r"solutions.yaml:1:.*budget")):
            self.write("shop.yaml", CHALLENGE.replace(old, new))
            self.assertRegex(self.orrery("validate", "shop.yaml", codes=(2,)).stderr, error)
        self.write("new.yaml", CHALLENGE)
        self.assertIn("new.solutions.yaml", self.orrery("validate", "new.yaml", codes=(2,)).stderr)

    def test_further_seeds_expose_a_lucky_solution(self) -> None:
        self.write("shop.yaml", LENIENT)
        self.write("shop.solutions.yaml", "lucky: [retry, system.web.calls.stock.retry.max_attempts = 2]\n")
        self.orrery("validate", "shop.yaml")
        self.assertIn("does not pass", self.orrery("validate", "shop.yaml", "--seeds", "3..300", codes=(2,)).stderr)

    def test_other_commands_say_what_a_file_is(self) -> None:
        for command in (["run"], ["fuzz"], ["explain"], ["batch"], ["log"], ["grade", "shop.yaml"]):
            self.assertIn("is a challenge", self.orrery(*command, "shop.yaml", codes=(2,)).stderr)
            self.assertIn("solutions of a challenge", self.orrery(*command, "shop.solutions.yaml", codes=(2,)).stderr)
        self.assertIn("Budget  3", self.orrery("describe", "shop.yaml").stdout)
        for command in ("schema", "describe"):
            self.assertIn("best_price", self.orrery(command, "challenge").stdout)

    @suite.slow
    def test_a_shipped_challenge_is_listed_and_handed_out(self) -> None:
        name = self.json("list", "challenges")["entries"][0]["name"]
        self.assertRegex(self.orrery("exercise").stdout, rf"{name} .*\(challenge")
        self.assertIn("Wrote design.yaml, task.md to", self.orrery("exercise", name, name).stdout)
        self.assertIn(f"orrery gui challenges/{name}", self.text(f"{name}/task.md"))
        self.assertIn("the unchanged start", self.orrery("grade", f"challenges/{name}", name, codes=(1,)).stdout)


if __name__ == "__main__":
    suite.main()
