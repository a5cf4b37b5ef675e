"""Feedback in the files that Moodle and Canvas import."""
import io
import unittest
import zipfile

from design_test import CHALLENGE, SOLVED, START
from harness import ProgramTest
from worksheet_test import ENGLISH, GERMAN


def zipped(files):
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return content.getvalue()


class Feedback(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("shop.yaml", CHALLENGE)

    def grade(self, files, *options, download="in.zip", task="shop.yaml"):
        self.write(download, zipped(files))
        return self.orrery("grade", task, download, "--out=out", *options, codes=(0, 1, 4)).stderr

    def feedback(self, platform):
        with zipfile.ZipFile(self.folder / f"out/{platform}-feedback.zip") as archive:
            return {name: archive.read(name) for name in archive.namelist()}

    def test_both_platforms_tell_the_student_which_stage_failed(self):
        self.orrery("exercise", "lunch-rush", "mine")
        design = (self.folder / "mine/design.yaml").read_text().replace("workers: 20", "workers: 40")
        self.grade({"Student One_4711_assignsubmission_file/design.yaml": design}, task="lunch-rush")
        self.grade({"onestudent_3021_88104_design.yaml": design}, task="lunch-rush", download="canvas.zip")
        [row] = self.csv("out/moodle-with-comments.csv")
        self.assertEqual((row["Identifier"], row["Grade"]), ("Participant 4711", "20"))
        for text in (row["Feedback comments"],
                     self.feedback("moodle")["Student One_4711_assignsubmission_file/feedback.txt"].decode(),
                     self.feedback("canvas")["for-onestudent_3021_88104_feedback.txt"].decode()):
            self.assertRegex(text, r"(?s)20 of 100 points.*The ratings become slow: failed, 0 of 40 points\n.*Typical")
        self.assertNotIn("Feedback comments", self.csv("out/moodle.csv")[0])

    def test_moodle_finds_the_id_in_each_name_and_a_packaging_problem_is_explained(self):
        notes = self.grade({"Zoë_2_b_11_assignsubmission_file/a.yaml": SOLVED, "Bo_12_assignsubmission_file/a.pdf": "",
                            "Default group_assignsubmission_file/a.yaml": START})
        files = self.feedback("moodle")
        self.assertEqual(list(files),
                         [f"{name}_assignsubmission_file/feedback.txt" for name in ("Bo_12", "Zoë 2 b_11")])
        self.assertRegex(files["Bo_12_assignsubmission_file/feedback.txt"].decode(), "(?s)no grade.*has a.pdf")
        self.assertRegex(notes, "moodle-feedback.zip: left out .*Default group")

    def test_canvas_finds_the_user_and_the_attachment_in_each_name(self):
        notes = self.grade({"team_1_13_9005_design.yaml": START, "_LATE_15_9007_design.yaml": START,
                            "anon_x7Kp2_9008_design.yaml": START, "ng_16_link.html": "",
                            "bo_17_9009_all.zip": zipped({"design.yaml": START}),
                            "cy_18_9010_all.zip": zipped({"notes.txt": ""}), "cy_18_9011_design.yaml": SOLVED})
        files = self.feedback("canvas")
        self.assertEqual(list(files), ["anon_x7Kp2_9008_feedback.txt", "for-_15_9007_feedback.txt",
                                       "for-bo_17_9009_feedback.zip", "for-cy_18_9011_feedback.txt",
                                       "for-team-1_13_9005_feedback.txt"])
        with zipfile.ZipFile(io.BytesIO(files["for-bo_17_9009_feedback.zip"])) as inner:
            self.assertIn(b"3 of 10 points", inner.read("feedback.txt"))
        self.assertRegex(notes, "canvas-feedback.zip: left out in.zip/ng_16")

    def test_feedback_has_nothing_of_a_private_run(self):
        self.write("shop.yaml", CHALLENGE.replace("95%", "91%"))
        self.grade({"A_1_assignsubmission_file/a.yaml": SOLVED.replace("6", "2")}, "--private-seeds=7001..7100")
        [text] = self.feedback("moodle").values()
        self.assertIn(b"failed at a private one", text)
        self.assertNotRegex(text.decode(), r"7[01]\d\d|%")

    def test_a_later_download_replaces_only_its_students_feedback(self):
        self.grade({"A_1_assignsubmission_file/a.yaml": START, "B_2_assignsubmission_file/a.yaml": START})
        self.grade({"A_1_assignsubmission_file/a.yaml": SOLVED}, download="late.zip")
        self.assertEqual([text.splitlines()[0].partition(b": ")[2] for text in self.feedback("moodle").values()],
                         [b"10 of 10 points", b"3 of 10 points"])

    def test_a_comment_is_escaped_and_keeps_what_the_worksheet_has(self):
        files = {"A_1_assignsubmission_file/<b>.yaml": "system: [", "B_2_assignsubmission_file/a.yaml": SOLVED}
        for headings in (ENGLISH, GERMAN):
            rows = [headings, ["Participant 1", "A", "Submitted", "", "", "10", "Yes", "-", ""],
                    ["Participant 2", "B", "Submitted", "", "", "10", "Yes", "-", "- See me"]]
            self.grade(files, "--worksheet", self.write("w.csv", "".join(",".join(row) + "\n" for row in rows)))
            first, second = (row[headings[-1]] for row in self.csv("out/moodle-with-comments.csv"))
            self.assertRegex(first, "(?s)^<pre.*&lt;b&gt;.yaml")
            self.assertRegex(second, "^<div>- See me</div><pre.*10 of 10 points")


if __name__ == "__main__":
    unittest.main()
