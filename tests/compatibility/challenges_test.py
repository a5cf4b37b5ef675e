"""The challenges, frozen challenges and grades of designs that a release wrote keep their points."""
import json
import re

import suite
from harness import LAST_RELEASE, RELEASED, ROOT, ProgramTest

RELEASE = "d752f762"
# The version and the digest of lunch-rush, as the samples record them.
VERSION, DIGEST = "0.4.0 (d752f76)", "cac9a19f9e3a1ea3"
DESIGN = ROOT / "tests/teaching/challenge/designs/lunch-rush.yaml"
# The exercises whose stages have not changed since the last release, with their digests there.
EXERCISES = {"circuit-breaker": "beb6b6727260df7b", "event-sourcing": "90b54309a7e32d08",
             "leader-election": "f3e9397e2f9621d4", "sharded-store": "b69ee1f5d8a05a18"}
LINES = (RELEASED / f"challenges.{LAST_RELEASE}.txt").read_text().splitlines()[1:]
CHALLENGES = {name: (digest, grades) for name, digest, *grades in map(str.split, LINES)}


class Challenges(ProgramTest):
    def frozen_digest(self, exercise, folder):
        self.orrery("exercise", exercise, folder, "--freeze")
        return (self.folder / folder / "frozen.txt").read_text().split("exercise_digest: ")[1].split()[0]

    def released_start(self):
        self.orrery("exercise", "sold-out", "start")
        return (self.folder / "start/design.yaml").read_text().replace("orrery: 2", "orrery: 1")

    @suite.sampled
    def test_each_released_challenge_keeps_the_grades_of_its_start_and_solutions(self) -> None:
        released = self.unpack_scenarios() / "challenges"
        self.assertCountEqual([file.stem for file in released.glob("*.yaml") if len(file.suffixes) == 1], CHALLENGES)
        for name, (_, grades) in suite.sample(CHALLENGES.items(), len(CHALLENGES)):
            found = self.json("validate", released / f"{name}.yaml", codes=(0,))["files"][0]["grades"]
            self.assertEqual([f"{one['submission'].split()[-1]}:{one['points']}:{one['price']}" for one in found],
                             grades, name)

    @suite.sampled
    def test_the_released_and_the_shipped_copy_keep_the_digest_of_the_release(self) -> None:
        """The key x-copy of a shipped file says so. Delete both only if its stages or rules change."""
        digests = {f"challenges/{name}.yaml": digest for name, (digest, _) in CHALLENGES.items()}
        digests |= {f"exercises/{name}": digest for name, digest in EXERCISES.items()}
        for number, library in enumerate((self.unpack_scenarios(), ROOT / "scenarios")):
            for name, digest in suite.sample(digests.items(), 7):
                self.assertEqual(self.frozen_digest(library / name, f"{digest}-{number}"), digest, library / name)

    def test_a_shipped_item_names_the_marks_that_the_page_of_the_release_stored(self) -> None:
        for page in ("index.html", "orrery.html"):
            self.write(f"built/{page}", '<script type="application/json" id="course"></script>')
        for name in ("engine.bin", "licences.txt"):
            self.write(f"built/{name}", "")
        self.environment["ORRERY_SITE"] = str(self.folder / "built")
        items = [*(f"challenge: {name}" for name in CHALLENGES), *(f"exercise: {name}" for name in EXERCISES)]
        self.write("course.yaml",
                   f"orrery-course: 1\ntitle: All\nunits: [{{ title: One, items: [{', '.join(items)}] }}]\n")
        self.orrery("export", "course.yaml", "--to=site", "-o", "site")
        course = json.loads(re.search(">(.*)<", (self.folder / "site/index.html").read_text())[1])
        marks = {item["name"]: item["releasedDigests"] for item in course["units"][0]["items"]}
        self.assertEqual([name for name, digests in marks.items() if not digests], [])
        self.assertEqual(marks["lunch-rush"], ["2568-1f5t3yu", "03e2671f3b616e14"])

    def test_a_folder_with_a_class_report_takes_a_late_design(self) -> None:
        self.unpack_archive("grades.challenge.6fd3858f")
        self.write("subs/c.yaml", DESIGN.with_name("sold-out.yaml").read_text())
        self.orrery("grade", "sold-out", "subs/c.yaml", "--out=grades", codes=(0,))
        self.assertEqual([(row["points"], row["exercise_digest"]) for row in self.csv("grades/grades.csv")],
                         [(points, "c90549487baa92bf") for points in ("100", "10", "100")])
        start = self.json("grade", "sold-out", self.write("d.yaml", self.released_start()), "--stage=calm")
        self.assertIn("unchanged start", str(start))
        self.assertIn("c.yaml", (self.folder / "grades/class-report.html").read_text())

    def test_a_frozen_challenge_grades_and_still_refuses_an_edit(self) -> None:
        self.unpack_archive(f"frozen.challenge.{RELEASE}")
        self.assertIn("frozen", self.orrery("upgrade", "term/challenge.yaml", codes=(2,)).stderr)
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
        self.unpack("moving-day.d752f762.yaml", "term/challenge.yaml")
        self.write("term/frozen.txt", f"exercise_digest: b0b8e14c5aab7629\norrery_version: {VERSION}\n")
        self.orrery("exercise", "./term", "start")
        solved = DESIGN.with_name("moving-day.yaml")
        # Version 0.4 fixed this timeout, so the challenge has no range for it.
        stalled = ROOT / "tests/teaching/challenge/loopholes/moving-day.stalled-backfill.forbidden.yaml"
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
        self.orrery("grade", "lunch-rush", "class/c", "--private-seeds=7001..7003", "--out=grades")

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
