"""The challenges, frozen challenges and grades of designs that a release wrote keep their points."""
import suite
from harness import RELEASED, ROOT, ProgramTest

RELEASE = "d752f762"
# The version and the digest of lunch-rush, as the samples record them.
VERSION, DIGEST = "0.4.0 (d752f76)", "cac9a19f9e3a1ea3"
DESIGN = ROOT / "tests/challenge/designs/lunch-rush.yaml"


def released_grades(release: str) -> dict[str, list[str]]:
    lines = (RELEASED / f"challenges.{release}.txt").read_text().splitlines()
    return {name: rest for name, *rest in map(str.split, lines) if name != "#"}


class Challenges(ProgramTest):
    @suite.sampled
    def test_each_challenge_keeps_its_digest_and_the_grades_of_its_start_and_solutions(self) -> None:
        copies = {}
        for release in (RELEASE, "6fd3858f"):
            folder, expected = self.unpack_scenarios(release) / "challenges", released_grades(release)
            names = [file.stem for file in folder.glob("*.yaml") if len(file.suffixes) == 1]
            self.assertCountEqual(names, list(expected))
            copies |= {digest: (folder / f"{name}.yaml", grades) for name, (digest, *grades) in expected.items()}
        for digest, (file, grades) in suite.sample(copies.items(), len(copies)):
            with self.subTest(file.stem, digest=digest):
                found = self.json("validate", file, codes=(0,))["files"][0]["grades"]
                self.assertEqual([f"{one['submission'].split()[-1]}:{one['points']}:{one['price']}" for one in found],
                                 grades)
                self.orrery("exercise", file, digest, "--freeze")
                self.assertIn(f"exercise_digest: {digest}\n", (self.folder / digest / "frozen.txt").read_text())

    def test_a_released_stage_keeps_its_digest_and_lets_a_solution_repeat_reads(self) -> None:
        released = self.unpack_scenarios("6fd3858f") / "exercises"
        for folder in (released, ROOT / "scenarios/exercises"):
            self.orrery("exercise", folder / "circuit-breaker", "term", "--freeze")
            self.assertIn("exercise_digest: beb6b6727260df7b\n", (self.folder / "term/frozen.txt").read_text())
        solution = ROOT / "tests/exercises/solutions/ambassador.py"
        self.orrery("grade", released / "ambassador", solution, "--no-sandbox", "--stage=slow-replica", codes=(0,))

    def test_a_folder_with_a_class_report_takes_a_late_design(self) -> None:
        self.unpack_archive("grades.challenge.6fd3858f")
        self.write("subs/c.yaml", DESIGN.with_name("sold-out.yaml").read_text())
        self.orrery("grade", "sold-out", "subs/c.yaml", "--out=grades", codes=(0,))
        self.assertEqual([(row["points"], row["exercise_digest"]) for row in self.csv("grades/grades.csv")],
                         [(points, "c90549487baa92bf") for points in ("100", "10", "100")])
        self.assertIn("c.yaml", (self.folder / "grades/class-report.html").read_text())

    def test_a_frozen_challenge_grades_and_still_refuses_an_edit(self) -> None:
        self.unpack_archive(f"frozen.challenge.{RELEASE}")
        self.orrery("exercise", "./term", "start")
        self.write("solved/design.yaml", DESIGN.read_text())
        grade = ("grade", "./term", "start", "solved", "--no-shrink", "--out=out")
        self.assertIn(f"Orrery {VERSION} froze", self.orrery(*grade, codes=(0, 1)).stderr)
        self.assertEqual([(row["points"], row["price"], row["exercise_digest"]) for row in self.csv("out/grades.csv")],
                         [("20", "0", DIGEST), ("100", "2", DIGEST)])
        self.write("term/challenge.yaml", (self.folder / "term/challenge.yaml").read_text().replace("99%", "9%"))
        self.assertIn("since it was frozen", self.orrery(*grade, codes=(2,)).stderr)

    @suite.slow
    def test_a_frozen_challenge_and_its_handout_keep_the_rules_of_their_version(self) -> None:
        released = self.unpack_scenarios(RELEASE) / "challenges/moving-day.yaml"
        self.write("term/challenge.yaml", released.read_text())
        self.write("term/frozen.txt", f"exercise_digest: b0b8e14c5aab7629\norrery_version: {VERSION}\n")
        self.orrery("exercise", "./term", "start")
        solved = DESIGN.with_name("moving-day.yaml")
        # Version 0.4 fixed this timeout, so the challenge has no range for it.
        stalled = ROOT / "tests/challenge/loopholes/moving-day.stalled-backfill.forbidden.yaml"
        for challenge, design, points in (("./term", solved, 100), ("./term", stalled, 0),
                                          ("start/term.yaml", stalled, 0)):
            graded = self.json("grade", challenge, design, "--jobs=1", "--out=out")
            self.assertEqual(graded["submissions"][0]["points"], points)
        self.assertEqual({row["exercise_digest"] for row in self.csv("out/grades.csv")}, {"b0b8e14c5aab7629"})

    def test_a_folder_of_grades_takes_a_late_design_and_keeps_its_rows_and_files(self) -> None:
        self.unpack_archive(f"grades.challenge.{RELEASE}")
        old = self.csv("grades/grades.csv")
        self.assertEqual([(row["points"], row["orrery_version"]) for row in old],
                         [("100", VERSION), ("20", VERSION), ("", VERSION)])
        files = {file: file.read_bytes() for file in self.folder.glob("grades/*/**/*")
                 if file.is_file() and file.parent.name != "c" and file.name != ".orrery-files"}
        self.write("class/c/design.yaml", DESIGN.read_text())
        challenge = self.unpack_scenarios(RELEASE) / "challenges/lunch-rush.yaml"
        self.orrery("grade", challenge, "class/c", "--private-seeds=7001..7003", "--out=grades")

        *kept, new = self.csv("grades/grades.csv")
        for column in ("points", "price", "exercise_digest", "seeds_digest"):
            self.assertEqual(new[column], old[0][column], column)
        # A table has no column `price` unless some row has a price.
        for before, after in zip(old, [*kept, *self.csv("grades/earlier-grades.csv")], strict=True):
            self.assertLessEqual(before.items() - {("results", "./c"), ("warning", ""), ("price", "")}, after.items())
        for row in kept:
            self.assertRegex(row["warning"], "another version of Orrery$")
        self.assertEqual({file: file.read_bytes() for file in files}, files)


if __name__ == "__main__":
    suite.main()
