"""`orrery export --to site` with a stand-in for the prebuilt site. tests/apps/site tries the real one."""
import base64
import json
import shutil
import unittest
from pathlib import Path

import suite
from harness import ProgramTest

ELEMENT = '<script type="application/json" id="course">'
LIBRARY = "/share/orrery/scenarios/"


class CourseSite(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        shutil.copytree(Path(__file__).parents[2] / "apps/site/course", self.folder / "mine")
        for name in ("index.html", "orrery.html", "engine.bin", "licences.txt", "pyodide/a.bin", "course/old.html",
                     "manual/start/concepts.html"):
            self.write(f"prebuilt/{name}", ELEMENT + '{"title":"Old"}</script>')
        self.environment |= {"ORRERY_SITE": "prebuilt", "PATH": ""}

    def export(self, *options: str, code: int = 0) -> str:
        done = self.orrery("export", "mine/course.yaml", "--to", "site", *options or ["-o", "site"], codes=(code,))
        return done.stdout + done.stderr

    def choose(self, items: str) -> None:
        self.write("mine/course.yaml", f"orrery-course: 1\ntitle: A\nunits:\n  - {{ title: B, items: [{items}] }}\n")

    def course(self) -> dict:
        return json.loads((self.folder / "site/index.html").read_text().removeprefix(ELEMENT).partition("<")[0])

    def test_a_manual_of_the_lecturer_stays(self) -> None:
        self.choose("scenario: cqrs/first-own-write")
        self.write("site/manual/start/concepts.html", "Mine")
        self.assertIn("manual is left out", self.export())
        self.assertEqual((self.folder / "site/manual/start/concepts.html").read_text(), "Mine")

    @suite.slow
    def test_it_has_the_chosen_items_in_order_and_only_their_public_files(self) -> None:
        published, _, left_out = self.export().partition("Left out")
        course = self.course()
        self.assertEqual(course["title"], "Systems </script><b>& Söhne")
        self.assertEqual([[item["href"] for item in unit["items"]] for unit in course["units"]], [
            ["#exercise=echo", "course/queues.html", "#scenario=own.two/service&variant=few"],
            ["#scenario=leader-election/first-election", "#exercise=cqrs", "#scenario=own.one/service"]])
        files = {name.removeprefix(LIBRARY): data.encode() for name, data in course["files"].items()}
        self.assertEqual({Path(name).name for name in files if "/echo/" in name},
                         {"exercise.yaml", "answer.yaml", "skeleton.py", "task.md", "hints.md"})
        self.assertNotIn(b"#", files["exercises/echo/exercise.yaml"])
        self.assertEqual(course["aliases"],
                         {"course/service": "own.two/service", "course-2/service": "own.one/service"})
        for name, source in [(f"own.{folder}/times.csv", f"mine/{folder}/times.csv") for folder in ("one", "two")]:
            self.assertEqual(files[name], (self.folder / source).read_bytes())
            self.assertIn(source, published)
        self.assertIn("seeds.txt", left_out)
        self.assertTrue((self.folder / "site/manual/start/concepts.html").is_file())
        lesson = (self.folder / "site/course/queues.html").read_text()
        self.assertIn("#exercise=echo", lesson)
        for private in ("lecturer alone", "orrery grade", str(self.folder)):
            self.assertNotIn(private, lesson)
        self.assertIn("valid, 6 items", self.orrery("validate", "mine/course.yaml").stdout)

    def test_another_export_removes_what_was_dropped_and_keeps_other_files(self) -> None:
        self.choose("lesson: one")
        self.export()
        self.assertNotIn("#exercise=", (self.folder / "site/course/queues.html").read_text())
        self.write("site/course/slides.html", "mine")
        self.choose("exercise: exercises/cqrs")
        self.export()
        self.assertEqual({path.stem for path in self.folder.glob("site/course/*.html")},
                         {"index", "glossary", "slides"})

    def addresses(self, items: str) -> list[str]:
        self.choose(items)
        self.export()
        return [item["href"] for item in self.course()["units"][0]["items"]]

    @suite.slow
    def test_the_address_of_a_scenario_does_not_depend_on_the_other_items(self) -> None:
        for folder in ("mine/неделя", "mine/день", "outside"):
            shutil.copytree(self.folder / "mine/two", self.folder / folder)
        items = [f"scenario: {folder}/service.yaml" for folder in ("one", "неделя", "день", "../outside")]
        addresses = self.addresses(", ".join(items))
        self.assertEqual(len(set(addresses)), len(items))
        self.assertIn("warning: the scenario name 'service' is ambiguous", self.export())
        shutil.rmtree(self.folder / "site")
        self.assertEqual(self.addresses(", ".join(reversed(items))), addresses[::-1])

    @suite.slow
    def test_equal_names_are_reported_and_keep_their_addresses(self) -> None:
        shutil.copytree(self.folder / "mine/one", self.folder / "mine/new")
        old, new = (f"exercise: {folder}/echo, lesson: {folder}/queues.yaml" for folder in ("one", "new"))
        first, second = self.addresses(old), ["#exercise=echo-2", "course/queues-2.html"]
        self.assertNotIn("warning", self.export())
        self.assertEqual(self.addresses(f"{new}, {old}"), second + first)
        self.assertRegex(self.export(), r"exercise name 'echo' is ambiguous.*mine/one/.*mine/new/.*`id: echo-2`")
        self.assertIn("lesson name 'queues' is ambiguous", self.orrery("validate", "mine/course.yaml").stderr)
        self.assertEqual(self.addresses(new), second)
        self.assertEqual(self.addresses(f"{{ exercise: new/echo, id: bonus }}, {old}"), ["#exercise=bonus", *first])
        self.assertNotIn("warning", self.export())

    @suite.slow
    def test_two_courses_with_one_title_have_different_ids(self) -> None:
        self.choose("exercise: cqrs")
        advice, derived = self.export(), self.course()["identity"]["id"]
        self.assertIn(f"`id: {derived}`", advice)
        text = (self.folder / "mine/course.yaml").read_text()
        for file, line, is_same in [("mine/week-2.yaml", "", True), ("theirs/course.yaml", "", False),
                                    ("theirs/course.yaml", f"id: {derived}\n", True), ("mine/autumn.yaml", "", False)]:
            self.write(file, text + line)
            self.orrery("export", file, "--to", "site", "-o", "site")
            self.assertEqual(self.course()["identity"]["id"] == derived, is_same, file)
            shutil.rmtree(self.folder / "site")

    def test_a_frozen_exercise_comes_before_the_shipped_one(self) -> None:
        self.orrery("exercise", "mine/one/echo", "mine/cqrs", "--freeze")
        self.choose("exercise: cqrs/")
        self.export()
        item = self.course()["units"][0]["items"][0]
        self.assertEqual((item["name"], item["title"]), ("cqrs", "Answer every request"))

    def test_every_file_keeps_its_bytes(self) -> None:
        contents = {"all.png": bytes(range(256)), "plain.txt": "größe </script>\r\n".encode(),
                    "odd.txt": "\ufeff\0\x1b\x7f\x85\u202e".encode()}
        for name, content in contents.items():
            self.write(f"mine/one/echo/{name}", content)
        self.write("mine/one/echo/task.md", "# Task\n\n" + "".join(f"[It]({name})\n" for name in contents))
        self.choose("exercise: one/echo")
        self.export()
        files = {name: self.course()["files"][f"{LIBRARY}exercises/echo/{name}"] for name in contents}
        self.assertIsInstance(files["plain.txt"], str)
        self.assertEqual({name: data.encode() if isinstance(data, str) else base64.b64decode(data["base64"])
                          for name, data in files.items()}, contents)

    def test_a_challenge_is_published_without_its_comments_and_solutions(self) -> None:
        self.choose("challenge: two/rush.yaml, { challenge: lunch-rush, id: first }")
        self.assertIn("mine/two/rush.yaml", self.export())
        item, files = self.course()["units"][0]["items"][0], self.course()["files"]
        self.assertEqual([item[key] for key in ("type", "href", "summary", "extent")],
                         ["challenge", "#challenge=rush", "The till is too slow.", "3 min"])
        self.assertEqual(set(files), {f"{LIBRARY}challenges/{name}.yaml" for name in ("rush", "first")})
        published = files[LIBRARY + "challenges/rush.yaml"].encode()
        self.assertNotIn(b"#", published)
        self.assertIn(rb"\n\nServe them all.", published)
        self.assertIn("private files", self.export("-o", "mine/two", code=2))

        self.orrery("exercise", "mine/two/rush.yaml", "original")
        self.orrery("exercise", self.write("mine/two/rush.yaml", published), "copy")
        self.assertEqual(*((self.folder / name / "task.md").read_text() for name in ("original", "copy")))
        self.orrery("validate", "mine/two/rush.yaml")

    def test_a_challenge_is_named_like_an_exercise(self) -> None:
        self.orrery("exercise", "mine/two/rush.yaml", "mine/frozen", "--freeze")
        for key in ("challenge", "exercise"):
            items = ", ".join(f"{key}: {name}" for name in ("frozen", "two/rush.yaml", "challenges/lunch-rush"))
            self.assertEqual(self.addresses(items), ["#challenge=frozen", "#challenge=rush", "#challenge=lunch-rush"])
        shutil.copy(self.folder / "mine/two/rush.yaml", self.folder / "mine/echo.yaml")
        self.assertEqual(self.addresses("exercise: one/echo, challenge: echo"), ["#exercise=echo", "#challenge=echo-2"])

    @suite.slow
    def test_validate_proves_each_challenge_and_export_needs_no_solution(self) -> None:
        self.choose("challenge: two/rush.yaml")
        self.assertIn("valid, 1 item", self.orrery("validate", "mine/course.yaml").stdout)
        self.write("mine/two/rush.yaml", (self.folder / "mine/two/rush.yaml").read_text().replace("15/s", "50/s"))
        self.assertIn("second-cashier", self.orrery("validate", "mine/course.yaml", codes=(1, 2)).stderr)
        (self.folder / "mine/two/rush.solutions.yaml").unlink()
        self.export()

    def test_a_link_in_a_task_does_not_publish_the_solutions_of_a_challenge(self) -> None:
        self.choose("exercise: one/echo")
        shutil.copy(self.folder / "mine/two/rush.solutions.yaml", self.folder / "mine/one/echo")
        (self.folder / "mine/one/echo/notes.txt").symlink_to("rush.solutions.yaml")
        for name in ("rush.solutions.yaml", "notes.txt"):
            self.write("mine/one/echo/task.md", f"Read [this]({name}).")
            self.assertIn("cannot be published", self.export(code=2))

    @suite.slow
    def test_a_mistake_is_explained_and_nothing_is_written(self) -> None:
        for options, words in [(["-o", "."], "private files"), (["-o", "mine/one"], "private files"),
                               (["--seed", "1"], "with -o"), (["-o", "site", "--seeds", "1..2"], "one seed"),
                               (["-o", "site", "--variant", "a"], "takes only")]:
            self.assertIn(words, self.export(*options, code=2))
        (self.folder / "mine/one/echo/skeleton.py").unlink()
        for items, words in [("lesson: shardng", "'sharding'"), ("exercise: cqsr", "course.yaml:4:"),
                             ("scenario: gone.yaml", "no such file"), ("leson: a", "'lesson'"), ("", "at least one"),
                             ("{ lesson: cqrs, exercise: cqrs }", "exactly one"), ("exercise: one/echo", "skeleton.py"),
                             ("{ lesson: cqrs, variant: a }", "only a scenario"),
                             ("{ scenario: one/service.yaml, variant: a }", "no variant"),
                             ("{ exercise: cqrs, id: ../a }", "cannot be an id"),
                             ("{ exercise: cqrs, id: a }, { exercise: sharding, id: a }", "an earlier item"),
                             ("{ scenario: one/service.yaml, id: a }", "only a lesson, an exercise or a challenge"),
                             ("challenge: lunch-rsh", "'lunch-rush'"), ("challenge: two/service.yaml", "be loaded"),
                             ("challenge: two/rush.solutions.yaml", "be loaded"),
                             ("{ exercise: cqrs, id: a }, { challenge: lunch-rush, id: a }", "an earlier item"),
                             ("{ lesson: cqrs, id: index }", "its own page"),
                             ("scenario: one/echo/answer.yaml", "needs a program")]:
            self.choose(items)
            self.assertIn(words, self.export(code=2))
        self.choose("exercise: cqrs")
        self.write("prebuilt/index.html", "an older site")
        self.assertIn("build for the browser", self.export(code=2))
        self.assertFalse((self.folder / "site").exists())


if __name__ == "__main__":
    unittest.main()
