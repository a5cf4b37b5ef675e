"""A grade folder only grows: further assignments, late files, regrades and refusals lose no result."""
import json
import shutil
import unittest

from design_test import CHALLENGE, FORBIDDEN, SOLVED, START
from feedback_test import zipped
from harness import ProgramTest
from report_page import ReportPage, plain
from saved_work_test import RELEASED_SITE, answering, saved_work

REPORTS = ["class-report-anonymous.html", "class-report.html", "moodle-feedback.zip", "moodle-with-comments.csv",
           "moodle.csv"]


def download(**designs):
    return zipped({f"{name}_{ord(name)}_assignsubmission_file/design.yaml": text for name, text in designs.items()})


class Folder(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("shop.yaml", CHALLENGE)
        self.write("mall.yaml", CHALLENGE.replace("title: A shop", "title: A mall").replace("points: 7", "points: 17"))
        self.write("in.zip", download(A=START, B=SOLVED))

    def grade(self, *arguments, codes=(0, 1)):
        return self.orrery("grade", *arguments, "--out=out", codes=codes)

    def contents(self, folder="out", names=REPORTS):
        return {name: (self.folder / folder / name).read_bytes() for name in names
                if (self.folder / folder / name).exists()}

    def grades(self, file="out/moodle.csv"):
        return [row["Grade"] for row in self.csv(file)]

    def score(self, folder):
        return json.loads((self.folder / "out" / folder / "results.json").read_text())["score"]

    def test_each_assignment_keeps_its_reports(self):
        self.grade("shop.yaml", "in.zip")
        first = self.contents()
        self.assertEqual(list(first), REPORTS)
        done = self.grade("mall.yaml", "in.zip")
        self.assertIn("mall/moodle.csv", done.stdout)
        self.assertNotIn("other stages", done.stderr)
        self.assertEqual(self.contents(), first)
        self.assertEqual(self.grades("out/mall/moodle.csv"), ["3", "20"])
        self.assertEqual([row["warning"] for row in self.csv("out/grades.csv")], [""] * 4)
        second = self.contents("out/mall")
        self.assertEqual(list(second), REPORTS)
        [link] = ReportPage(self.folder / "out/mall/class-report.html").links()
        self.assertTrue((self.folder / "out/mall" / link).exists())

        self.grade("shop.yaml", self.write("late.zip", download(C=SOLVED)))
        self.assertEqual((self.grades(), self.contents("out/mall")), (["3", "10", "10"], second))

    def test_a_resubmission_keeps_what_it_replaces_and_a_repeat_adds_nothing(self):
        self.grade("shop.yaml", "in.zip")
        first = self.contents(names=[*REPORTS, "A_65/results.json", "A_65/failures/flaky.yaml"])
        self.grade("shop.yaml", "in.zip")
        self.assertFalse((self.folder / "out/earlier").exists())
        self.grade("shop.yaml", self.write("in.zip", download(A=SOLVED, B=SOLVED)))
        self.assertEqual(self.grades(), ["10", "10"])
        self.assertEqual(self.contents("out/earlier/1", first), first)
        self.assertEqual(len(first), 7)

    def test_a_file_that_is_graded_alone_moves_the_previous_one_to_its_folder(self):
        self.grade("shop.yaml", self.write("a/design.yaml", START))
        failure = (self.folder / "out/failures/flaky.yaml").read_text()
        self.grade("shop.yaml", self.write("b/design.yaml", SOLVED))
        self.grade("mall.yaml", "b/design.yaml")
        self.assertEqual([self.score(row["results"]) for row in self.csv("out/grades.csv")], [3, 10, 20])
        self.assertEqual((self.folder / "out/a/failures/flaky.yaml").read_text(), failure)
        self.assertFalse((self.folder / "out/failures").exists())

    def test_a_refusal_sets_the_reports_aside_and_keeps_the_grades(self):
        self.grade("shop.yaml", "in.zip")
        self.grade("mall.yaml", "in.zip")
        reports, others = self.contents(), self.contents("out/mall")
        table = self.contents(names=["grades.csv", "A_65/results.json"])
        for number, wrong in enumerate([["in.zip", "--unknown"], ["in.zip", "--jobs=0"], ["missing.zip"], [],
                                        ["in.zip", "--worksheet", "in.zip"]], 1):
            self.assertIn(f"out/earlier/{number}", self.grade("shop.yaml", *wrong, codes=(2,)).stderr)
            self.assertEqual((self.contents(), self.contents(f"out/earlier/{number}")), ({}, reports))
            self.assertEqual((self.contents(names=table), self.contents("out/mall")), (table, others))
            self.assertEqual(self.grade("shop.yaml", "in.zip").stdout.count("already graded"), 2)
            self.assertEqual(self.contents(), reports)

    def test_the_results_of_one_file_cannot_pass_for_those_of_a_refused_one(self):
        self.grade("shop.yaml", self.write("a.yaml", SOLVED))
        self.grade("shop.yaml", "a.yaml", "--stage=unknown", codes=(2,))
        self.assertEqual(self.score("."), 10)
        self.write("shop.yaml", CHALLENGE + "]")
        self.grade("shop.yaml", "a.yaml", codes=(2,))
        self.assertFalse((self.folder / "out/results.json").exists())
        self.assertEqual(self.score("earlier/1"), 10)

    def test_a_released_folder_takes_a_second_assignment(self):
        self.unpack_archive("grades.challenge.6fd3858f")
        (self.folder / "grades").rename(self.folder / "out")
        reports, rows = self.contents(), self.csv("out/grades.csv")
        self.assertEqual(len(reports), 2)
        self.grade("shop.yaml", "in.zip")
        self.assertEqual(self.contents(), reports)
        for before, after in zip(rows, self.csv("out/grades.csv")):
            self.assertLessEqual(before.items(), after.items())
        self.assertEqual(self.grades("out/shop/moodle.csv"), ["3", "10"])

    def test_the_report_has_the_students_own_values_and_one_total(self):
        self.write("in.zip", download(A=START, B=SOLVED, C=START.replace("workers: 8", "workers: 99"),
                                      D=FORBIDDEN.replace("workers: 8, ", "")))
        self.grade("shop.yaml", "in.zip", self.write("essay.pdf", ""), codes=(1, 4))
        page = ReportPage(self.folder / "out/class-report.html")
        self.assertRegex(plain(page.section("submissions")), r"C \(67\).*web.workers: 99 D \(68\)[^:]*: [^:]* essay")
        for section in ("stages", "failures", "parts"):
            self.assertIn("100% is 4 graded submissions", page.section(section))
            self.assertRegex(plain(page.section(section)), r"\b(25|50)%")


class Answers(ProgramTest):
    def setUp(self):
        super().setUp()
        for name, text in RELEASED_SITE["course"].items():
            self.write(name, text)
        self.orrery("exercise", "two/rush.yaml", "mine")
        (self.folder / "site/course").mkdir(parents=True)
        self.orrery("export", "one/queues.yaml", "--to=html", "-o", "site/course/queues.html")

    def choices(self, *arguments):
        """How many students chose the right and the wrong answer."""
        self.orrery("grade", "two/rush.yaml", *arguments, "--course=site", "--out=out", codes=(0, 1))
        bars = ReportPage(self.folder / "out/class-report.html").bars("lessons")
        return bars["✓ Some"].get("", 0), bars["Not one"].get("", 0)

    def test_late_work_is_added_and_a_student_counts_once(self):
        for name, text in {"a": saved_work(), "b": saved_work(), "c": answering("Not one")}.items():
            self.write(f"work/{name}.json", text)
        self.assertEqual(self.choices("mine", "--work", "work"), (2, 1))
        self.assertEqual(self.choices("mine", "--work", self.write("late/a.json", saved_work())), (3, 1))
        self.assertEqual(self.choices("mine", "--work", "./work/", "late"), (3, 1))
        self.assertEqual(self.choices("mine", "--work", self.write("work/c.json", saved_work())), (4, 0))
        self.assertEqual(self.choices("mine"), (4, 0))

    def test_the_answers_in_submissions_survive_late_work_and_a_resubmission(self):
        folders = ["in/A_1_assignsubmission_file", "in/B_2_assignsubmission_file"]
        self.write(f"{folders[0]}/work.json", saved_work())
        self.write(f"{folders[1]}/work.json", answering("Not one"))
        self.assertEqual(self.choices("in"), (1, 1))
        self.assertEqual(self.choices("mine", "--work", self.write("late.json", saved_work())), (2, 1))
        self.assertEqual(self.choices("in", "--work", self.write("copy.json", answering("Not one"))), (2, 1))
        self.write("work/A_31_assignsubmission_file/work.json", answering("Not one"))
        self.assertEqual(self.choices("mine", "--work", "work"), (1, 2))
        for folder in folders:
            shutil.rmtree(self.folder / folder)
            shutil.copytree(self.folder / "mine", self.folder / folder)
        self.assertEqual(self.choices("in"), (1, 2))

    def test_the_answers_that_a_release_stored_are_neither_lost_nor_doubled(self):
        self.choices("mine", "--work", self.write("a.json", saved_work()))
        file = self.folder / "out/private/rush-lessons.json"
        stored = json.loads(file.read_text())
        file.write_text(json.dumps({"lessons": stored["lessons"], "work": [one["answers"] for one in stored["files"]]}))
        self.relist(file)
        self.assertEqual(self.choices("mine", "--work", self.write("b.json", answering("Not one"))), (1, 1))
        self.assertEqual(self.choices("mine", "--work", "a.json"), (1, 1))

    def relist(self, file):
        """Lists a file in its folder's manifest, with the digest that `exercise` gives it in a handout."""
        self.write("one/echo/hints.md", file.read_text())
        self.orrery("exercise", "one/echo", "handout")
        [digest] = (line.split()[0] for line in (self.folder / "handout/.orrery-files").read_text().splitlines()
                    if line.endswith("hints.md"))
        with open(file.with_name(".orrery-files"), "a") as manifest:
            manifest.write(f"{digest}  {file.name}\n")


if __name__ == "__main__":
    unittest.main()
