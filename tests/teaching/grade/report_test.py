"""The class report: its counts, its links to runs, and its form without names."""
import json
import os
import random
import re
import shutil
import subprocess
from collections import Counter

import suite
from design_test import CHALLENGE, FORBIDDEN, SOLVED, START
from harness import ProgramTest
from report_page import ReportPage, plain
from small_exercise import ExerciseTest, proxy

NAMED, ANONYMOUS = "out/class-report.html", "out/class-report-anonymous.html"
FRONT = "{ kind: service, service_time: 1ms }"


def design(attempts=0, timeout="100ms", workers=8):
    retry = f", retry: {{ max_attempts: {attempts} }}" if attempts else ""
    return START.replace("100ms", timeout + retry).replace("workers: 8", f"workers: {workers}")


class Designs(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("shop.yaml", CHALLENGE)

    def grade(self, designs, *options):
        for number, text in enumerate(designs):
            self.write(f"class/Zq{number}x <i>&_{987600 + number}_assignsubmission_file/Zq{number}x.yaml", text)
        return self.json("grade", "shop.yaml", "class", "--out=out", *options)["submissions"]

    def page(self, name=NAMED):
        return ReportPage(self.folder / name)

    def report_files(self):
        return {path: path.read_bytes() for path in self.folder.glob("out/**/*.html")}

    @suite.slow
    def test_the_counts_of_a_random_class_equal_those_of_its_grades(self):
        draw = random.Random(int(os.environ.get("ORRERY_CLASS_SEED", 1)))
        plans = [(draw.choice([0, 0, 2, 6, 6]), draw.choice(["100ms", "100ms", "500us", "50ms"]),
                  draw.choice([8, 8, 9, 12])) for _ in range(24)]
        grades = self.grade([*(design(*plan) for plan in plans), FORBIDDEN, "system: ["])
        self.write("class/Nobody_1_assignsubmission_file/essay.pdf", "")
        self.grade([])
        plan_of = {str(987600 + number): plan for number, plan in enumerate([*plans, (6, "100ms", 8), (0, "100ms", 8)])}

        def tally(some, passed, failed, status=lambda one: one["status"]):
            return dict(Counter("not allowed" if one["problems"] else passed if status(one) == "passed" else failed
                                for one in some))

        def totals(some):
            return tally(some, "pass all stages", "fail a stage")

        for page in (self.page(), self.page(ANONYMOUS)):
            self.assertEqual(page.bars("stages"), {
                title: tally(grades, "passed", "failed", lambda one: one["stages"][at]["status"])
                | {"without a grade": 1} for at, title in enumerate(["A calm day", "Errors"])})
            self.assertEqual({label: counts for label, counts in page.bars("prices").items() if counts},
                             {f"Price {price}": totals([one for one in grades if one["price"] == price])
                              for price in {one["price"] for one in grades}})
            self.assertEqual(page.bars("parts")["Retry with backoff"],
                             totals([one for one in grades if plan_of[one["student_id"]][0]]))
        shown = Counter((place, student) for card in self.page().cards("failures")
                        for place in re.findall(r"<small>(.*?)</small>", card)
                        for student in re.findall(r"\((\d+)\)", re.search(r'"names">(.*)', card)[1]))
        failed = [(title, one["student_id"]) for one in grades if not one["problems"]
                  for title, stage in zip(["A calm day", "Errors"], one["stages"]) if stage["status"] == "failed"]
        self.assertEqual(shown, Counter(failed + [("Not allowed", one["student_id"]) for one in grades
                                                  for _ in one["problems"]]))
        for card in self.page().cards("failures"):
            self.assertEqual(int(plain(card).split()[0]), re.search(r'"names">(.*)', card)[1].count("Zq"))

    @suite.slow
    def test_three_planted_misconceptions_lead_the_report(self):
        self.grade([design(6), design(5, "50ms"), design(6, workers=9), design(7, "80ms"), *[design(workers=11)] * 3,
                    design(6, "200us"), design(5, "400us"), FORBIDDEN, FORBIDDEN.replace("1/s", "2/s")])
        for page in (self.page(), self.page(ANONYMOUS)):
            self.assertRegex(plain(page.section("misconceptions")),
                             r"2 designs Has web.calls.stock.timeout: 200 us to 400 us .* 3 designs Lacks Retry.*"
                             r"web.workers: 11 .* 2 designs Not allowed system.users.arrivals may not change")

    def test_a_setting_that_is_left_out_counts_with_its_default(self):
        retry = START.replace("100ms", "100ms, retry: { max_attempts: 6 }")
        self.grade([retry, retry.replace("6 }", "6, backoff: 1ms..2ms }")])
        records = [json.loads(path.read_text()) for path in (self.folder / "out/private").glob("*.json")]
        backoffs = {record["design"]["values"]["web.calls.stock.retry.backoff"] for record in records}
        self.assertEqual(len(backoffs - {"1ms..2ms"}), 1)

    def test_the_anonymous_form_and_the_runs_have_no_name_and_load_nothing(self):
        self.grade([START, SOLVED, START.replace("A shop", "Zq2x") + "  Zq2x: { kind: service }\n", "Zq3x: ["])
        self.assertIn("Zq0x &lt;i&gt;&amp; (987600)", self.page().text)
        self.assertNotRegex(self.page().text, r"<i>|<script|url\(|@import")
        for path, content in self.report_files().items():
            if path != self.folder / NAMED:
                self.assertNotRegex(path.name + content.decode(), r"Zq\dx|98760\d")
        links = self.page(ANONYMOUS).links()
        self.assertEqual(set(links), {f"class-report-runs/{path.name}" for path in self.folder.glob("out/*/*.html")})
        self.assertEqual(links, self.page().links())
        data = re.search(r'id="data">(.*?)</script>', (self.folder / "out" / links[0]).read_text())
        [run] = json.loads(data[1])["runs"]
        self.assertEqual(run["fingerprint"], self.json("run", *self.folder.glob("out/Zq0x*/failures/flaky.yaml"))
                         ["runs"][0]["fingerprint"])

    def test_new_groups_are_compared_and_shown_without_the_names_that_students_chose(self):
        part = "{ id: front, name: Front, help: A service, price: 0, at: [web], set: { system.front: " + FRONT + " } }"
        self.write("shop.yaml", CHALLENGE.replace("parts:", f"parts:\n  - {part}"))
        self.grade([f"{START}  zq{number}x: {FRONT}\n" for number in range(2)] + [SOLVED, design(5)])
        self.assertIn("2 of 2 fail Errors", plain(self.page().section("misconceptions")))
        self.assertEqual(self.page().bars("parts")["Front"], {"fail a stage": 2})
        self.assertTrue(self.page().links())
        for content in self.report_files().values():
            self.assertNotRegex(content.decode(), r"zq\dx")

    @suite.long
    def test_a_link_opens_its_run_in_a_browser(self):
        if not shutil.which("chromium") and not os.environ.get("ORRERY_CI"):
            self.skipTest("needs Chromium")
        self.grade([START, SOLVED])
        shown = subprocess.run(["chromium", "--headless", "--no-sandbox", "--disable-gpu", "--dump-dom",
                                f"--user-data-dir={self.folder / 'browser'}",
                                (self.folder / "out" / self.page().links()[0]).as_uri()],
                               capture_output=True, text=True, check=True).stdout
        self.assertRegex(shown, r"<h1[^>]*>Errors<")

    def test_a_resumed_grading_gives_the_same_report_and_a_late_one_extends_it(self):
        self.grade([START, SOLVED, design(workers=9), FORBIDDEN])
        before = self.report_files()
        for path in before:
            path.unlink()
        self.grade([])
        self.assertEqual(self.report_files(), before)
        links = self.page().links()
        self.orrery("grade", "shop.yaml", self.write("late.yaml", START), "--out=out", codes=(1,))
        self.assertEqual(self.page().bars("stages")["Errors"], {"passed": 1, "failed": 3, "not allowed": 1})
        self.assertEqual(self.page().links(), links)
        self.write(NAMED, "my notes")
        self.assertIn("class-report-2.html", self.orrery("grade", "shop.yaml", "class", "-o", "out", codes=(1,)).stdout)
        self.assertEqual(self.page().text, "my notes")

    def test_one_submission_gets_no_report(self):
        self.orrery("grade", "shop.yaml", self.write("a.yaml", START), "--out=out", codes=(1,))
        self.assertFalse(self.report_files())

    def test_a_run_at_a_private_seed_is_marked(self):
        self.write("shop.yaml", CHALLENGE.replace("95%", "91%"))
        grades = self.grade([design(2), design(2, workers=9)], "--private-seeds=7001..7100")
        self.assertTrue(all(one["stages"][1]["private"] for one in grades))
        self.assertIn("shows a private seed", self.page(ANONYMOUS).text)
        self.assertNotRegex(self.page(ANONYMOUS).text, r"\b70\d\d\b")

    @suite.slow
    def test_the_rows_of_an_earlier_release_are_counted(self):
        self.unpack_archive("grades.challenge.d752f762")
        self.orrery("exercise", "lunch-rush", "late")
        self.orrery("grade", "lunch-rush", "late", "--out=grades", codes=(1,))
        page = self.page("grades/class-report.html")
        self.assertEqual(page.bars("stages")["The ratings become slow"],
                         {"passed": 1, "failed": 2, "without a grade": 1})
        self.assertIn("An earlier release graded 2 designs", page.section("parts"))
        self.assertNotIn("not recorded", page.section("failures"))


class Programs(ExerciseTest):
    @suite.slow
    def test_programs_are_grouped_by_their_first_failure(self):
        self.grade({"Zq1x.py": proxy(1), "Zq2x.py": "# mine\n" + proxy(1), "Zq3x.py": proxy(),
                    "Zq4x.py": proxy(on_start="first"), "Zq5x.py": "\n" + proxy(on_start="second"),
                    "Zq6x.py": proxy(on_start="raise ValueError('<b>own words')")}, "--no-shrink")
        shared = {"Fail over · Expectation missed: success_rate of client": {"": 2}}
        named, anonymous = (ReportPage(self.folder / name) for name in (NAMED, ANONYMOUS))
        self.assertEqual(named.bars("failures"), shared | {"Answer · NameError: name '…' is not defined": {"": 2},
                                                           "Answer · ValueError: <b>own words": {"": 1}})
        self.assertEqual(anonymous.bars("failures"), shared | {"Answer · NameError in the program": {"": 2},
                                                               "Answer · ValueError in the program": {"": 1}})
        self.assertNotIn("<b>own", named.text)
        self.assertEqual(len(anonymous.links()), 3)
        for text in (anonymous.text, *((self.folder / "out" / link).read_text() for link in anonymous.links())):
            self.assertNotRegex(text, r"Zq\dx")


if __name__ == "__main__":
    suite.main()
