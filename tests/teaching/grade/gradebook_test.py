"""From the download of Moodle or Canvas to the file that it imports."""
import shutil

import suite
from small_exercise import OneStageTest, proxy

GOOD, BAD = proxy(), "def ("
UUID = "0b9d2c4e-6f1a-4c3b-9a7e-5d8f1e2a3b4c"
GROUPS = """\ufeffID,"Vollständiger Name",Status,Gruppe,Bewertung,Bestwertung,"Bewertung kann geändert werden",\
"Zuletzt geändert (Bewertung)","Feedback als Kommentar"
Teilnehmer/in1,"Ann Lee",Abgegeben,"R&D_1",,"12,00",Ja,-,"- gut;
weiter so"
Teilnehmer/in2,"Li, Bo",Abgegeben,"R&D_1","3,50","12,00",Ja,"Montag, 4. März 2024, 10:15",
Teilnehmer/in3,Cy,Abgegeben,7,,"12,00",Ja,-,
Teilnehmer/in4,Di,Abgegeben,Standardgruppe,,"12,00",Ja,-,
Teilnehmer/in5,Ed,"Keine Abgabe",8,,"12,00",Ja,-,
"""


class Gradebooks(OneStageTest):
    def download(self, files: dict[str, str]) -> str:
        for name, text in files.items():
            self.write(f"in/{name}", text)
        shutil.make_archive(str(self.folder / "in"), "zip", self.folder / "in")
        return "in.zip"

    def notes(self, *arguments: str, codes: tuple[int, ...] = (0, 1, 4)) -> str:
        return self.orrery("grade", "task", *arguments, "--no-sandbox", "--no-shrink", "--out=out", codes=codes).stderr

    def cells(self, file: str, *columns: str) -> list[tuple[str, ...]]:
        return sorted(tuple(row[column] for column in columns) for row in self.csv(f"out/{file}"))

    @suite.long
    def test_every_student_of_moodle_has_a_row_and_the_rest_is_named(self) -> None:
        (self.folder / "in/Empty_4_assignsubmission_file").mkdir(parents=True)
        packed = self.download({
            ". Student_1_assignsubmission_file/solution.py": GOOD, "._2_assignsubmission_file/solution.py": BAD,
            "Hidden_3_assignsubmission_file/.solution.py": GOOD, "Team-Bo_5_assignsubmission_file/solution.py": GOOD,
            "Team-Bo_5_assignsubmission_file/pyvenv.cfg": "", "__MACOSX/._Cy_6_assignsubmission_file_a.py": "",
            "list.pdf": "", ".notes.py": ""})
        for source in (packed, "in"):
            shutil.rmtree(self.folder / "out", ignore_errors=True)
            self.assertRegex(self.notes(source), "(?s)list.pdf.*notes.py.*left out .*Empty_4.*left out .*Hidden_3")
            self.assertEqual(self.cells("grades.csv", "student_id", "points"),
                             [("1", "3"), ("2", "0"), ("3", ""), ("4", ""), ("5", "3")])
            self.assertEqual(self.cells("moodle.csv", "Identifier", "Grade"),
                             [("Participant 1", "3"), ("Participant 2", "0"), ("Participant 5", "3")])
        visible = [f"in/{folder.name}" for folder in self.folder.glob("in/[A-Z]*")]
        self.assertIn("no argument names it: in/. Student_1", self.notes(*visible))

    def test_a_download_without_any_program_has_its_rows(self) -> None:
        self.notes(self.download({"ann_11_901_report.pdf": "", "bo_12_text.html": ""}))
        self.assertEqual(self.cells("grades.csv", "student_id", "status"), [("11", "packaging"), ("12", "packaging")])

    @suite.slow
    def test_canvas_gets_the_users_and_no_empty_grade(self) -> None:
        notes = self.notes(self.download({
            f"libo_12_9003_solution-{UUID}.py": GOOD + "import limits", f"libo_12_9004_limits-{UUID}.py": "",
            "team_1_13_9005_solution.py": BAD, "ray_14_9006_20240042_proxy.py": GOOD, "_LATE_15_9007_solution.py": BAD,
            "ng_16_link.html": "", "anon_x7Kp2_9008_solution.py": BAD}))
        self.assertEqual((self.folder / "out/canvas.csv").read_text().splitlines(),
                         ["Student,ID,SIS User ID,SIS Login ID,Section,A proxy", "Points Possible,,,,,3",
                          ",15,,,,0", "libo,12,,,,3", "ray,14,,,,3", "team_1,13,,,,0"])
        self.assertRegex(notes, "(?s)left out in.zip/ng_16.*left out in.zip/anon_x7Kp2")

    @suite.sampled
    def test_a_numbered_group_of_canvas_is_one_submission(self) -> None:
        group = {"group_7_3021_88_solution.py": GOOD + "import limits", "group_7_3021_89_limits.py": ""}
        downloads = [
            (group | {"lab_204_3022_90_solution.py": GOOD, "lab_5_3023_text.html": ""},
             [("group_7", "3021", "3"), ("lab_204", "3022", "3"), ("lab_5", "3023", "")]),
            (group | {"a_101_3020_solution.py": GOOD}, [("a", "101", "3"), ("group_7", "3021", "3")]),
            ({"lab_7_3021_88_solution.py": GOOD}, [("lab_7", "3021", "3")]),
            ({"lab_7_LATE_3021_88_solution.py": GOOD}, [("lab_7", "3021", "3")]),
            ({"a_7_88_1_solution.py": GOOD, "a_7_89_2_notes.txt": ""}, [("a", "7", "3")])]
        for files, rows in suite.sample(downloads, 5):
            for folder in ("in", "out"):
                shutil.rmtree(self.folder / folder, ignore_errors=True)
            notes = self.notes(self.download(files))
            self.assertEqual(self.cells("grades.csv", "student", "student_id", "points"), rows)
            self.assertEqual("is ambiguous" in notes, "lab_7_3021_88_solution.py" in files)

    @suite.long
    def test_each_member_gets_the_grade_of_the_group_and_not_of_its_id(self) -> None:
        packed = self.download({f"{group}_assignsubmission_file/solution.py": text for group, text in
                                {"Ramp;D 1_3": GOOD, "7_1": BAD, "Standardgruppe": GOOD, "Gone_9": BAD}.items()})
        for options in (["--worksheet", self.write("sheet.csv", GROUPS)], []):
            self.assertRegex(self.notes(packed, *options), r"(?s)Gone_9: it is not in.*in5 \(Ed\).*scaled")
            self.assertEqual(self.cells("moodle.csv", "ID", "Bewertung"), [
                (f"Teilnehmer/in{n}", grade) for n, grade in enumerate(["12.00", "12.00", "0.00", "12.00"], 1)])
            self.assertEqual(list(self.csv("out/moodle.csv")[0])[-1], "Zuletzt geändert (Bewertung)")

    @suite.slow
    def test_a_worksheet_of_individuals_and_files_that_are_none(self) -> None:
        packed = self.download({"Participant_7_assignsubmission_file/solution.py": GOOD})
        sheet = ("Identifier,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade)\n"
                 "Participant 7,Submitted,50.00,100.00,Yes,-\n")
        self.notes(packed, "--worksheet", self.write("sheet.csv", sheet))
        self.assertEqual((self.folder / "out/moodle.csv").read_text().rpartition(",")[0],
                         sheet.replace("50.00", "100.00").removesuffix(",-\n"))
        for text, error in [("", "no students"), (sheet.replace("Participant 7", "Ann"), ":2: 'Ann' is no identifier"),
                            (sheet.replace("50.00,100.00", ",pass"), "scale")]:
            self.assertIn(error, self.notes(packed, "--worksheet", self.write("bad.csv", text), codes=(2,)))
        self.assertIn("Moodle download", self.notes(self.write("a.py", ""), "--worksheet=sheet.csv", codes=(2,)))


if __name__ == "__main__":
    suite.main()
