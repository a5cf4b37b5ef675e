"""The files of "Download all work": the answers to lessons, and the homework."""
import json
import unittest

import suite
from harness import ROOT, ProgramTest
from report_page import ReportPage, plain

RELEASED_SITE = json.loads((ROOT / "tests/apps/site/released.d752f762.json").read_text())
QUESTION = "queues.html/34-jv5rf8-0"


def saved_work(changes=None):
    """What the released page has stored, as its download. A change replaces or removes the entry "KIND:NAME"."""
    stored = {key.removeprefix("orrery-work:spring:"): json.loads(value)
              for key, value in RELEASED_SITE["storage"].items() if key.startswith("orrery-work:")} | (changes or {})
    entries = [dict(zip(("kind", "name"), key.split(":")), value=value) for key, value in stored.items() if value]
    return json.dumps({"orrery-work": 1, "course": "spring", "title": "A course", "entries": entries}, indent=2)


def answering(*chosen):
    return saved_work({f"answer:{QUESTION}": {"chosen": list(chosen) or None}})


class SavedWork(ProgramTest):
    def setUp(self):
        super().setUp()
        for name, text in RELEASED_SITE["course"].items():
            self.write(name, text)
        self.orrery("exercise", "two/rush.yaml", "mine")

    def grade(self, *arguments, task="two/rush.yaml", codes=(0, 1, 4)):
        return self.orrery("grade", task, *arguments, "--out=out", codes=codes).stderr

    def page(self):
        return ReportPage(self.folder / "out/class-report-anonymous.html")

    def check_choices(self, right, wrong):
        bars = self.page().bars("lessons")
        self.assertEqual((bars["✓ Some"], bars["Not one"]), ({"": right}, {"": wrong}))

    def test_the_report_counts_the_choices_and_remembers_them(self):
        for name, text in {"a": saved_work(), "b": answering("Not one"), "c": answering("Not one").encode("utf-16"),
                           "d": answering(), "e": answering("<my own>"), "f": saved_work()[:-9]}.items():
            self.write(f"work/{name}.json", text)
        notes = self.grade("mine", "--work", "work", "--course", "course.yaml")
        self.assertRegex(notes, "(?s)work: f.json: it is not valid JSON.*leaves out 1 answer ")
        for _ in range(2):
            self.check_choices(1, 2)
            self.assertIn("1. Do requests time out? 1 of 3 answered correctly. 1 skipped it.",
                          plain(self.page().section("lessons")))
            self.assertNotIn("my own", self.page().text)
            self.grade(self.write("late.yaml", (self.folder / "mine/design.yaml").read_text()))

    def test_a_site_gives_the_questions_and_a_student_counts_once(self):
        (self.folder / "site/course").mkdir(parents=True)
        self.orrery("export", "one/queues.yaml", "--to=html", "-o", "site/course/queues.html")
        self.write("in/A_1_assignsubmission_file/spring-work.json", saved_work())
        self.write("in/A_1_assignsubmission_file/spring-work (1).json", saved_work({f"answer:{QUESTION}": None}))
        self.write("in/B_2_assignsubmission_file/spring-work.json", answering("Not one"))
        self.write("in/B_2_assignsubmission_file/design.yaml", (self.folder / "mine/design.yaml").read_text())
        self.assertRegex(self.grade("in"), "leaves out 4 answers .*--course")
        self.assertNotIn("leaves out", self.grade("in", "--course", "site"))
        self.check_choices(1, 1)
        self.assertEqual([(row["points"], "graded the homework" in row["note"]) for row in self.csv("out/grades.csv")],
                         [("10", True), ("0", False)])

    def test_the_homework_is_found_for_a_frozen_copy_and_is_never_guessed(self):
        self.orrery("exercise", "two/rush.yaml", "term", "--freeze")
        self.write("two-files/a.json", saved_work())
        self.write("two-files/b.json", saved_work({"homework:rush": {"design.yaml": "system: {}"}}))
        self.grade(self.write("a.json", saved_work()), self.write("b.json", saved_work({"homework:rush": None})),
                   self.write("c.json", saved_work({"homework:rush": {"../design.yaml": ""}})), "two-files",
                   self.write("d.json", '{"orrery-work": ' + "[" * 99999 + "]" * 99999 + ', "entries": []}'),
                   task="./term")
        rows = self.csv("out/grades.csv")
        self.assertEqual([row["points"] for row in rows], ["10", "", "", "", ""])
        for row, text in zip(rows[1:], ["no homework for term", "unsafe name", "different homework", "too deeply"]):
            self.assertIn(text, row["first_failure"])

    def test_the_homework_is_found_under_its_id_after_a_stage_was_added(self):
        stored = {f"{entry['kind']}:{entry['name']}": entry["value"] for entry in json.loads(saved_work())["entries"]}
        renamed = {"homework:rush": None, "check:rush": None, "homework:week-1": stored["homework:rush"]}
        self.write("checked.json", saved_work(renamed | {"check:week-1": stored["check:rush"]}))
        self.write("unchecked.json", saved_work(renamed))
        self.write("two/rush.yaml", RELEASED_SITE["course"]["two/rush.yaml"].replace(
            "stages: [", "stages: [{ id: early, title: Early, points: 5, seeds: 1 }, "))
        self.write("course.yaml", RELEASED_SITE["course"]["course.yaml"].replace(
            "challenge: two/rush.yaml", "{ challenge: two/rush.yaml, id: week-1 }"))
        self.grade("checked.json", "unchecked.json")
        checked, unchecked = self.csv("out/grades.csv")
        self.assertEqual(checked["points"], "15")
        self.assertRegex(unchecked["first_failure"], "no homework for rush, but for echo, week-1.*--course")
        self.grade("checked.json", "unchecked.json", "--course=course.yaml")
        self.assertEqual([row["points"] for row in self.csv("out/grades.csv")], ["15", "15"])

    def test_only_the_present_homework_and_answers_count(self):
        work = json.loads(saved_work({"homework:rush": None, "check:rush": None}))
        present = [entry | {"edited": 5} for entry in json.loads(saved_work())["entries"] if entry["name"] == "rush"]
        work["entries"] += [*present, {"kind": "earlier", "name": "rush/1", "value": {"design.yaml": "system: {}"}},
                            {"kind": "earlier", "name": QUESTION, "value": {"chosen": ["Not one"]}}, {"kind": "new"},
                            {"kind": "check", "name": "rush/2", "value": {"stages": 3}}]
        self.grade(self.write("a.json", json.dumps(work | {"saved": 7})), "--course=course.yaml", codes=(0,))
        self.assertEqual(self.page().bars("lessons")["Not one"], {})

    @suite.slow
    def test_a_program_is_graded_from_the_saved_work(self):
        self.grade(self.write("a.json", saved_work()), "--no-sandbox", task="one/echo", codes=(0,))

    def test_wrong_inputs_are_refused_before_anything_is_graded(self):
        work = self.write("a.json", saved_work())
        for options, error in [
                (["--work", "missing"], "no such file"), (["--work", "mine"], "mine has no JSON file"),
                (["--work", self.write("b.json", saved_work({"answer:x": {"chosen": 3}}))], "b.json: its entry"),
                (["--work", self.write("c.json", '{"orrery-work": 2}')], "newer version"),
                (["--work", work, "--course", "mine"], "mine is no site"),
                (["--work", work, "--course", "one/queues.yaml"], "is a lesson, not a course file")]:
            self.assertRegex(self.grade("mine", *options, codes=(2,)), error)
        self.assertFalse((self.folder / "out").exists())


if __name__ == "__main__":
    unittest.main()
