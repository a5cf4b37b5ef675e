"""Nothing that students get has a comment or a private field of the teacher's files."""
import base64
import itertools
import json
import re
import shutil
import unittest
from pathlib import Path

import suite
from harness import ROOT, ProgramTest
from nested_data import all_levels
from small_exercise import proxy

MARKER = re.compile(rb"qzx\d+")
ELEMENT = '<script type="application/json" id="course">'
# Each @ becomes a marker of its own. Each line of YAML also gets comments, except where it is marked as a text.
STAGE = """orrery: 1
title: "A proxy # 1"
story: |
  ¦# Students read this line.
x-answer: @
x-patience: &patience { timeout: 500ms }
run_for: 2s
system:
  client: { kind: client, arrivals: constant rate=5/s,
            calls: { proxy: *patience } }
  proxy: { kind: program, calls: { backend: { timeout: 1s } } }
  backend:
    kind: service
    count: 2  # assumed: @
    service_time: empirical file=times.csv column=latency_ms
expect:
  - { metric: success_rate, of: client, is: 100% }
"""
SERVICE = STAGE.replace("kind: program", "kind: service")
TIMES = "# @\n# @\n# size,latency_ms\n9,1\n# @, @\n9,2\n#@\n"
TASK = """# A proxy

<!-- @ is in answers.md -->
Read [the hints](hints.md). <!-- @
@ --> Then start. A stray ` is no code.

[//]: # (@)

Write `<!-- this -->` or

```html
<!-- that -->
```
<!-- @ -->
"""
FILES = {
    "task/exercise.yaml": """orrery-exercise: 1
title: A proxy
x-seeds: @
group: proxy
stages:
  - { id: calm, title: Answer, scenario: calm.yaml, points: 3, seeds: 1 }
  - { id: wide, title: On a platform, scenario: wide.json, points: 3, seeds: 1 }
""",
    "task/calm.yaml": STAGE,
    "task/wide.json": """{ "orrery": 1, "title": "See https://a.example/ // b", "run_for": "1s",  // @
  "network": { "platform": "lab.xml" },  // @
  "system": { "client": { "kind": "client", "on": ["a"], "arrivals": "constant rate=5/s",
                          "calls": { "proxy": { "timeout": "500ms" } } },
              "proxy": { "kind": "program", "on": ["b"], "calls": { "backend": { "timeout": "1s" } } },
              "backend": { "kind": "service", "on": ["b"] } },
  "expect": [{ "metric": "success_rate", "of": "client", "at_least": "50%" }] }
""",
    "task/lab.xml": """<?xml version="1.0"?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<!-- @ -->
<platform version="4.1"><zone id="lab" routing="Full">
  <host id="a" speed="1Gf"/><!-- @ --><host id="b" speed="1Gf"/>
  <link id="ab" bandwidth="10MBps" latency="1ms" bandwidth_file="ab.profile"/>
  <route src="a" dst="b"><link_ctn id="ab"/></route>
</zone></platform>
""",
    "task/ab.profile": "# @\n0.5 5000000\n",
    "task/times.csv": TIMES,
    "task/task.md": TASK,
    "task/hints.md": "Forward it, as [these manifests](pods.yaml) do. <!-- @ -->\n",
    "task/pods.yaml": "kind: Pod\n---\nkind: Service\n",
    "task/answers.md": "@\n",
    "task/solution.py": "# @\n",
    "task/skeleton.py": "# Students read this comment.\n",
    "rush.yaml": (ROOT / "tests/apps/site/course/two/rush.yaml").read_text().replace("\n  The", "\n  ¦The")
    .replace("\n  too", "\n  ¦too").replace("\n\n  Serve", "\n¦\n  ¦Serve") + "x-answer: @\n",
    "rush.solutions.yaml": "@: [cashier]\n",
    "service.yaml": SERVICE,
    "times.csv": TIMES,
    "lesson.yaml": """lesson: 1
title: Queues
summary: A service answers.
goals: [Predict it.]
x-answer: @
runs:
  calm: { title: Calm, scenario: service.yaml }
  more: { title: More, scenario: service.yaml, seed: 7, set: { system.backend.workers: 2 } }
steps:
  - title: A request
    run: calm
    stop: { at: start, plus: 1s }
    notes: @
    ask: { question: "Does it fail?", choices: [It does, It does not], answer: It does not, explanation: It is quick. }
  - { title: Again, run: more, stop: { at: start, plus: 1s }, say: Look., notes: @ }
""",
    "course.yaml": """orrery-course: 1
title: A course
x-seeds: @
units:
  - { title: All, items: [exercise: task/, challenge: rush.yaml, scenario: service.yaml, lesson: lesson.yaml] }
""",
}


def with_comments(yaml: str) -> str:
    lines = [line.replace("¦", "") if "¦" in line else f"# @\n{line}  # @" for line in yaml.splitlines()]
    return "\n".join([*lines, "  # @", "#@"])


class Handout(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        numbers = itertools.count()
        for name, text in FILES.items():
            commented = with_comments(text) if name.endswith(".yaml") else text
            self.write(f"mine/{name}", re.sub("@", lambda _: f"qzx{next(numbers)}", commented))

    def markers(self, name: str) -> set[bytes]:
        path = self.folder / name
        files = [path] if path.is_file() else [file for file in path.rglob("*") if file.is_file()]
        self.assertTrue(files, name)
        return {found for file in files for data in all_levels(file.read_bytes()) for found in MARKER.findall(data)}

    def text(self, name: str) -> str:
        return (self.folder / name).read_text()

    def digest(self, exercise: str) -> str:
        shutil.rmtree(self.folder / "frozen", ignore_errors=True)
        self.orrery("exercise", exercise, "frozen", "--freeze")
        return self.text("frozen/frozen.txt").split("exercise_digest: ")[1].split()[0]

    def test_an_exercise_keeps_its_runs_its_digest_and_what_is_for_students(self) -> None:
        self.orrery("exercise", "mine/task", "out")
        self.assertEqual(self.markers("out"), set())
        self.assertNotIn("qzx", self.orrery("exercise", "mine/task").stdout)
        self.assertEqual(self.text("out/solution.py"), FILES["task/skeleton.py"])
        self.assertEqual(self.text("out/task.md"),
                         "# A proxy\n\nRead [the hints](hints.md).  Then start. A stray ` is no code.\n\n\n"
                         "Write `<!-- this -->` or\n\n```html\n<!-- that -->\n```\n")
        self.assertEqual(self.text("out/times.csv"), "# size,latency_ms\n9,1\n9,2\n")
        plain = STAGE.replace("x-answer: @\n", "").replace(": @", "").replace("¦", "")
        self.assertEqual(self.text("out/calm.yaml"), plain + "stage: true\n")
        self.write("proxy.py", proxy())
        for stage in ("calm.yaml", "wide.json"):
            runs = [self.json("run", f"{folder}/{stage}", "--node", "proxy=proxy.py", codes=(0,))["runs"][0]
                    for folder in ("mine/task", "out")]
            self.assertEqual(runs[0]["fingerprint"], runs[1]["fingerprint"])
        original = self.digest("mine/task")
        self.assertEqual(self.digest("./out"), original)
        self.write("out/calm.yaml", self.text("out/calm.yaml").replace("100%", "90%"))
        self.assertNotEqual(self.digest("./out"), original)

    def test_a_challenge_keeps_its_digest_and_its_hints(self) -> None:
        self.orrery("exercise", "mine/rush.yaml", "out")
        self.assertEqual(self.markers("out"), set())
        self.assertIn("hints: [Watch the queue.]\n", self.text("out/rush.yaml"))
        self.assertEqual(self.digest("out/rush.yaml"), self.digest("mine/rush.yaml"))

    def test_a_frozen_copy_keeps_the_comments_but_hands_out_none(self) -> None:
        for name in ("task", "rush.yaml"):
            self.orrery("exercise", f"mine/{name}", f"term/{name}", "--freeze")
            self.assertTrue(self.markers(f"term/{name}"))
            self.orrery("exercise", f"term/{name}", f"out/{name}")
        self.assertEqual(self.markers("out"), set())

    def test_the_feedback_has_none(self) -> None:
        self.orrery("exercise", "mine/rush.yaml", "start")
        for name, work in (("task", self.write("idle.py", proxy(0))), ("rush.yaml", "start/design.yaml")):
            self.orrery("grade", f"mine/{name}", work, "--no-sandbox", "--no-shrink", "--out", name, codes=(1,))
            self.assertEqual(self.markers(f"{name}/results.json"), set())

    def test_an_autograder_has_none_and_keeps_the_digest(self) -> None:
        self.write("portable/lib/ld.so", "")
        portable = shutil.make_archive(str(self.folder / "orrery"), "tar", self.folder, "portable")
        for name in ("task", "rush.yaml"):
            self.orrery("exercise", f"mine/{name}", "--gradescope", f"{name}.zip", "--archive", portable)
            self.assertEqual(self.markers(f"{name}.zip"), set())
            shutil.unpack_archive(self.folder / f"{name}.zip", self.folder / name)
            self.assertEqual(self.digest(f"{name}/exercise"), self.digest(f"mine/{name}"))

    @suite.slow
    def test_a_site_has_none_and_keeps_the_digests(self) -> None:
        for name in ("index.html", "orrery.html", "engine.bin", "licences.txt"):
            self.write(f"prebuilt/{name}", ELEMENT + "{}</script>")
        self.environment["ORRERY_SITE"] = "prebuilt"
        self.orrery("export", "mine/course.yaml", "--to", "site", "-o", "site")
        self.assertEqual(self.markers("site"), set())
        course = json.loads(self.text("site/index.html").removeprefix(ELEMENT).partition("<")[0])
        for name, data in course["files"].items():
            self.write(f"module/{Path(name).relative_to('/share/orrery/scenarios')}",
                       data if isinstance(data, str) else base64.b64decode(data["base64"]))
        self.assertEqual(self.digest("module/exercises/task"), self.digest("mine/task"))
        self.assertEqual(self.digest("module/challenges/rush.yaml"), self.digest("mine/rush.yaml"))

    @suite.slow
    def test_exported_lessons_and_pages_of_runs_have_none(self) -> None:
        self.orrery("run", "mine/service.yaml", "--trace", "run.orrery")
        self.write("out/.keep", "")
        for source, to, name in (("mine/lesson.yaml", "html", "lesson.html"), ("mine/lesson.yaml", "gift", "quiz.txt"),
                                 ("mine/service.yaml", "html", "scenario.html"), ("run.orrery", "html", "run.html")):
            self.orrery("export", source, "--to", to, "-o", f"out/{name}")
        self.assertEqual(self.markers("out"), set())

    def test_the_search_finds_a_marker_inside_an_archive_and_a_page(self) -> None:
        archive = Path(shutil.make_archive(str(self.folder / "all"), "gztar", self.folder, "mine"))
        self.write("page.html", b'<a href="data:,' + base64.b64encode(archive.read_bytes()) + b'">')
        self.assertGreater(len(self.markers("mine")), 200)
        self.assertEqual(self.markers("page.html"), self.markers("mine"))


if __name__ == "__main__":
    unittest.main()
