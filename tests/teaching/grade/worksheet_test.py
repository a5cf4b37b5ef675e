"""Moodle's worksheet after a spreadsheet or a person has changed it."""
import random

import suite
from small_exercise import OneStageTest, proxy

ENGLISH = ["Identifier", "Full name", "Status", "Group", "Grade", "Maximum Grade", "Grade can be changed",
           "Last modified (grade)", "Feedback comments"]
GERMAN = ["ID", "Vollständiger Name", "Status", "Gruppe", "Bewertung", "Bestwertung", "Bewertung kann geändert werden",
          "Zuletzt geändert (Bewertung)", "Feedback als Kommentar"]
# Two students share a name, and the names look like identifiers.
STUDENTS = [[f"Participant {number}", name, "Submitted", group, "", "12.50", "Yes", "-", ""]
            for number, name, group in [(1, "Student 2", "Red"), (2, "Student 1", "Red"), (3, "Student 1", "Blue")]]


class Worksheets(OneStageTest):
    def submit(self, good: str, bad: str) -> None:
        self.write(f"in/{good}_assignsubmission_file/solution.py", proxy())
        self.write(f"in/{bad}_assignsubmission_file/solution.py", "def (")

    def notes(self, rows: list[list[str]] | None = None, code: int = 1) -> str:
        options = ["--worksheet", self.write("w.csv", "".join(",".join(row) + "\n" for row in rows))] if rows else []
        arguments = ["grade", "task", "in", "--no-sandbox", "--no-shrink", "--out=out", *options]
        return str(self.orrery(*arguments, codes=(code,)).stderr)

    def check_orders(self, grades: list[str]) -> None:
        orders = [[8, 7, 6, 5, 4, 3, 2, 1, 0], [0, 1, 2, 4, 5, 6, 7, 8, 3], [0, 1, 2, 3, 4, 8, 5, 6, 7],
                  [1, 0, 2, 3, 4, 5, 6, 7, 8], *(random.Random(seed).sample(range(9), 9) for seed in range(4))]
        for headings in (ENGLISH, GERMAN):
            for order in suite.sample(orders, 8):
                with self.subTest(headings=[headings[at] for at in order]):
                    self.notes([[row[at] for at in order] for row in (headings, *STUDENTS)])
                    rows = self.csv("out/moodle.csv")
                    self.assertEqual([(row[headings[0]], row[headings[4]], row[headings[7]][-1]) for row in rows],
                                     [(f"Participant {number}", grade, "Z") for number, grade in enumerate(grades, 1)])
                    self.assertNotIn(headings[8], rows[0])
        self.notes()
        self.assertEqual(self.csv("out/moodle.csv"), rows)

    @suite.slow
    @suite.sampled
    def test_individuals_get_their_grades_in_any_order_of_columns(self) -> None:
        self.submit("Student 2_1", "Student 1_2")
        self.check_orders(["12.50", "0.00"])

    @suite.slow
    @suite.sampled
    def test_groups_get_their_grades_in_any_order_of_columns(self) -> None:
        self.submit("Red_1", "Blue_2")
        self.check_orders(["12.50", "12.50", "0.00"])

    def test_a_damaged_or_ambiguous_worksheet_is_refused_at_its_line(self) -> None:
        first, second, _ = STUDENTS
        for rows, error in [
                ([ENGLISH, [*first[:5], "", *first[6:]], second], "w.csv:2: .*no maximum grade"),
                ([GERMAN, [*first[:5], "n/a", *first[6:]], second], "w.csv:2: .*no maximum grade"),
                ([ENGLISH, first, [*second[:5], "20", *second[6:]]], "w.csv:3: '20' differs"),
                (STUDENTS, "w.csv:1: there is no header"),
                ([["Kennung", *GERMAN[1:]][::-1], first[::-1]], "w.csv:1: both .* could be the identifier")]:
            self.assertRegex(self.notes(rows, code=2), error)

    def test_the_command_names_the_option_that_an_adjusted_grade_needs_in_moodle(self) -> None:
        self.submit("Student 2_1", "Student 1_2")
        for rows in (None, [ENGLISH, *STUDENTS]):
            self.assertRegex(self.notes(rows), "moodle.csv: Moodle skips .*Allow updating records")


if __name__ == "__main__":
    suite.main()
