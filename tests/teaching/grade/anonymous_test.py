"""Nothing that the anonymous class report contains or links to has a student's text."""
import json
import re
import unittest

from design_test import CHALLENGE, START
from nested_data import all_levels
from report_page import ReportPage
from saved_work_test import RELEASED_SITE, answering
from small_exercise import ONE_STAGE, SCENARIO, ExerciseTest

# Each marker names its place, so a failure says what leaked.
PROGRAM = """# qzx_comment
from orrery import Node
import qzx_module
class qzx_class(Node):
    '''qzx_docstring'''
    def on_start(self):
        print("qzx_print", "qz" + "x_computed")
        self.show(qzx_field=1, role="qzx_role", state="qzx_state", other="qzx_value")
        self.set_timer("qzx_timer", 0.1)
    def on_qzx_timer(self):
        self.broadcast("qzx_message", qzx_key="qzx_body")
        self.call("backend-1", op="qzx_operation", key=1, id="qzx_id")
    def on_qzx_message(self, sender, qzx_key):
        self.has_heard = qzx_key == "qzx_body"
        self.set_timer("qzx_later", 1)
    def on_qzx_later(self):
        ENDING
    def on_request(self, request):
        self.reply(request, "ok" if getattr(self, "has_heard", False) and self.now < 1.7 else "rejected")
"""
ENDINGS = ["pass", "raise ValueError('qzx_text\\nHint: qzx_hint')", "raise qzx_module.qzx_Error('is violated at 1 s')",
           "raise KeyError('qzx_long: ' + '\\x01' * 600)", "self.send('qzx_node', 'qzx_message')"]
EXECUTABLE = """#!/bin/sh
read line; echo '[["hello",1,"qzx_runtime"]]'
read line; echo qzx_stderr >&2
echo '[["warn","qzx_warning"],["error","qzx_summary is violated at 1 s","qzx_details"]]'
read line
"""
PARTS = """parts:
  - { id: front, name: Front, help: A service, price: 0, at: [web], set: { system.front: { kind: service } } }
  - { id: circuit-breaker, price: 0 }"""


def markers_in(data):
    return {marker.decode() for part in all_levels(data) for marker in re.findall(rb"qzx[_-]\w+", part)}


class Anonymous(ExerciseTest):
    def markers(self, name):
        """Of a page and all that it links to."""
        links = set(ReportPage(self.folder / "out" / name).links())
        self.assertTrue(links)
        return set().union(*(markers_in(file.encode()) | markers_in((self.folder / "out" / file).read_bytes())
                             for file in {name, *links}))

    def submit(self, number, files):
        for name, text in files.items():
            self.write(f"qzx_download/qzx_student {number}_{number}_assignsubmission_file/qzx_folder/{name}", text)

    def run_of(self, link):
        [run] = json.loads(re.search(r'id="data">(.*?)</script>', (self.folder / "out" / link).read_text())[1])["runs"]
        return run

    def test_programs(self):
        self.write("task/exercise.yaml", ONE_STAGE)
        self.write("task/calm.yaml", SCENARIO.replace("kind: program", "kind: program, count: 2"))
        for number, ending in enumerate(ENDINGS * 2):  # a text that two submissions share is a student's too
            self.submit(number, {"qzx_file.py": f"# {number}\n" + PROGRAM.replace("ENDING", ending),
                                 "qzx_module.py": "class qzx_Error(Exception): pass"})
        (self.folder / self.write("qzx_executable", EXECUTABLE)).chmod(0o755)
        self.orrery("grade", "task", "qzx_download", "qzx_executable", "--no-sandbox", "--no-shrink", "--out=out",
                    codes=(1,))
        planted = "student print computed field role state value timer message key body operation text file Error"
        self.assertLessEqual({f"qzx_{place}" for place in planted.split()}, self.markers("class-report.html"))
        self.assertEqual(self.markers("class-report-anonymous.html"), set())

        named, anonymous = (ReportPage(self.folder / "out" / name)
                            for name in ("class-report.html", "class-report-anonymous.html"))
        self.assertIn("Answer · ValueError in the program", anonymous.bars("failures"))
        # The run with aliases is the same run: the program has understood its messages.
        [(full, hidden)] = ((self.run_of(link), self.run_of(link.replace("-runs", "-anonymous-runs")))
                            for link in set(named.links()) if self.run_of(link)["end"] == 2 * 10**9)
        self.assertEqual(hidden["expectations"], full["expectations"])
        self.assertRegex(full["expectations"][0]["figure"], "^88")

    def test_designs_and_answers(self):
        for name, text in RELEASED_SITE["course"].items():
            self.write(name, text)
        self.write("shop.yaml", CHALLENGE.replace("parts:", PARTS))
        allowed = (START.replace("title: A shop", "# qzx_comment\ntitle: qzx_title\nstory: qzx_story")
                   .replace("100ms", "&qzx_anchor 100ms")
                   + "  qzx-group: { kind: service }\nshow: { places: { qzx-group: 9% 10% } }\n")
        policies = ["retry: { max_attempts: 2, on: qzx_on }", "breaker: { on: qzx_on }", "operation: qzx_operation",
                    "breaker: { x-qzx_extension: qzx_text }", "health_check: { path: /qzx_path }"]
        designs = [allowed, START + "  qzx-added: { kind: cache }\n", START.replace("workers: 8", "workers: qzx_value"),
                   START.replace("30/s", "qzx_rate"), START.replace("workers: 8", "qzx_key: 8"), START + "qzx_top: 1\n",
                   START + "  qzx_Invalid Name: { kind: service }\n", "system: *qzx_alias", "qzx_text",
                   START + "show: { places: { web: qzx_place } }\n",
                   *(START.replace("100ms", f"100ms, {policy}") for policy in policies)]
        for number, text in enumerate(designs * 2):
            self.submit(number, {"design.yaml": f"# {number}\n{text}", "qzx_work.json": answering("qzx_answer")})
        self.submit(99, {"qzx_file.yaml": START.replace("100ms", "100ms, retry: { max_attempts: 6 }")})
        self.orrery("grade", "shop.yaml", "qzx_download", "--course=course.yaml", "--out=out", codes=(1,))
        self.assertEqual([row["points"] for row in self.csv("out/grades.csv") if row["student_id"] == "0"], ["3"])
        self.assertLessEqual({"qzx_student", "qzx_value", "qzx_key"}, self.markers("class-report.html"))
        self.assertEqual(self.markers("class-report-anonymous.html"), set())


if __name__ == "__main__":
    unittest.main()
