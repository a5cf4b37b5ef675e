"""Uploads our files to a model of Moodle, in each order and in several languages.

The model follows mod/assign: get_user_grade in locallib.php, import_zip_files in feedback/file/importziplib.php, and
process_import_grades in feedback/offline/locallib.php.
"""
import itertools
import os
import unittest
import zipfile
from datetime import datetime

from design_test import CHALLENGE, SOLVED, START
from harness import ProgramTest

# The headings of the identifier, the grade and its date, the start of an identifier, and a date as Moodle writes it.
LANGUAGES = [
    ("Identifier", "Grade", "Last modified (grade)", "Participant ", "Tuesday, 5 January 2021, 6:00 PM"),
    ("ID", "Bewertung", "Zuletzt geändert (Bewertung)", "Teilnehmer/in", "Dienstag, 5. Januar 2021, 18:00"),
    ("Identifiant", "Note", "Dernière modification (note)", "Participant ", "mardi 5 janvier 2021, 18:00"),
    ("识别号", "成绩", "最后修改（评分）", "参与者", "2021年01月5日 星期二 18:00")]
SUBMITTED, GRADED = 1_600_000_000, 1_700_000_000


class Moodle:
    def __init__(self, language):
        self.identifier, self.grade, self.date, self.prefix, _ = language
        self.grades, self.modified = {}, {}

    def upload_feedback(self, file):
        with zipfile.ZipFile(file) as archive:
            for name in archive.namelist():
                self.modified.setdefault(name.split("_")[1], SUBMITTED)

    def upload_grades(self, rows):
        for row in rows:
            student, text = row[self.identifier][len(self.prefix):], row[self.date]
            date = datetime.fromisoformat(text).timestamp() if text.endswith("Z") else 0
            if self.modified.get(student, 0) <= date + 60:
                self.grades[student] = float(row[self.grade])


class Uploads(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("shop.yaml", CHALLENGE)
        self.write("in/A_1_assignsubmission_file/a.yaml", START)
        self.write("in/B_2_assignsubmission_file/a.yaml", SOLVED)

    def grade(self, *options):
        self.orrery("grade", "shop.yaml", "in", "--out=out", *options, codes=(0, 1))

    def check_orders(self, language, graded_before=()):
        for order in itertools.permutations(["feedback", "grades"]):
            moodle = Moodle(language)
            moodle.modified = dict.fromkeys(graded_before, SUBMITTED + 10**7)
            for upload in order:
                if upload == "feedback":
                    moodle.upload_feedback(self.folder / "out/moodle-feedback.zip")
                else:
                    moodle.upload_grades(self.csv("out/moodle.csv"))
            self.assertEqual(moodle.grades, {"1": 3, "2": 10}, (language, order))

    def test_grades_arrive_before_or_after_the_feedback_in_any_language(self):
        self.grade()
        self.check_orders(LANGUAGES[0])
        for language in LANGUAGES:
            identifier, grade, date, prefix, written = language
            self.grade("--worksheet", self.write(
                "w.csv", f"{identifier},Name,Status,{grade},Best,Open,Sent,{date}\n"
                         f'{prefix}1,A,Yes,"5,00","10,00",Yes,"{written}","{written}"\n'
                         f'{prefix}2,B,Yes,,"10,00",Yes,"{written}",-\n'))
            self.check_orders(language, graded_before=["1"])

    def test_a_later_upload_changes_only_the_new_grades(self):
        # Backdates the first grading, through the records from which the dates are first read.
        self.grade()
        for name in ("moodle.csv", "private/shop-moodle-dates.csv"):
            (self.folder / "out" / name).unlink()
        for record in self.folder.glob("out/private/*.json"):
            os.utime(record, (GRADED, GRADED))
        self.orrery("grade", "shop.yaml", self.write("other.yaml", START), "--out=out", codes=(1,))
        moodle = Moodle(LANGUAGES[0])
        moodle.grades, moodle.modified = {"1": 3, "2": 8}, {"1": GRADED + 100, "2": GRADED + 200}  # 8 was adjusted
        self.write("in/A_1_assignsubmission_file/a.yaml", SOLVED)
        self.write("in/C_3_assignsubmission_file/a.yaml", START)
        self.grade()
        moodle.upload_feedback(self.folder / "out/moodle-feedback.zip")
        moodle.upload_grades(self.csv("out/moodle.csv"))
        self.assertEqual(moodle.grades, {"1": 10, "2": 8, "3": 3})


if __name__ == "__main__":
    unittest.main()
