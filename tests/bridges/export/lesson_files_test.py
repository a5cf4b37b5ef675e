"""What `orrery export` writes for lessons: questions for Moodle, the files of a course, and errors."""
import html
import json
import re
from collections import namedtuple

import suite
from harness import ProgramTest
from lesson_samples import MARKUP, NOTES, sample_lesson

Question = namedtuple("Question", "category name stem choices explanation")
Choice = namedtuple("Choice", "weight text feedback")
MOODLE_WEIGHTS = {100, 50, 33.33333, 25, 20, 16.66667, 14.28571, 12.5, 11.11111, 10, 5, 0}
CARD = [{"points": ["One"]}]


def read_gift(text):
    """Follows the format strictly: each of ~ = # { } : that is not escaped must be syntax."""
    def plain(part):
        part = re.sub("\0(\\d+);", lambda code: chr(int(code[1])), part).strip()
        part = part.replace("<br>", "\n").replace("</p><p>", "\n").removeprefix("<p>").removesuffix("</p>")
        assert not re.search("[<>]", part), part
        return html.unescape(part)

    category, words = None, r"[^~=#{}:\\]*"
    for block in text.strip().split("\n\n"):
        if block.startswith("$CATEGORY: "):
            category = block.removeprefix("$CATEGORY: ")
            continue
        block = re.sub(r"\\([~=#{}:\\])", lambda escape: f"\0{ord(escape[1])};", block)
        parts = re.fullmatch(rf"::({words})::\[html\]({words})\{{\s*([^{{}}:\\]*?)####({words})\}}", block)
        assert parts, block
        choices = [Choice(100 if mark == "=" else float(weight or 0), plain(choice), plain(feedback))
                   for mark, weight, choice, feedback
                   in re.findall(rf"([~=])(?:%([-\d.]+)%)?({words})(?:#({words}))?", parts[3])]
        yield Question(category, plain(parts[1]), plain(parts[2]), choices, plain(parts[4]))


def right_choices(question):
    return [choice.text for choice in question.choices if choice.weight > 0]


class GiftTest(ProgramTest):
    def gift(self, *arguments):
        questions = list(read_gift(self.orrery("export", *arguments, "--to", "gift").stdout))
        for question in questions:
            weights = [choice.weight for choice in question.choices]
            self.assertGreater(len(weights), 1)
            self.assertLessEqual({abs(weight) for weight in weights}, MOODLE_WEIGHTS)
            self.assertAlmostEqual(sum(weight for weight in weights if weight > 0), 100, places=3)
            self.assertTrue(question.explanation)
        return questions

    @suite.long
    def test_the_course_has_a_category_for_each_lesson(self):
        categories = [question.category for question in self.gift("lessons")]
        self.assertEqual(len(set(categories)), self.orrery("list", "lessons").stdout.count("lessons/"))
        for category in categories:
            self.assertGreaterEqual(categories.count(category), 4)

    @suite.slow
    def test_texts_and_answers_are_those_of_the_lesson(self):
        chunks, winner, pick = self.gift(self.write("a.yaml", sample_lesson("A/B <i>")))
        self.orrery("export", "a.yaml", "--to", "runs", "-o", "runs")
        steps = json.loads((self.folder / "runs/lesson.json").read_text())["steps"]
        for question, step in zip((chunks, winner, pick), (step for step in steps if step["type"] == "ask")):
            self.assertEqual(right_choices(question),
                             [choice["text"] for choice in step["question"]["choices"] if choice["is_right"]])
            self.assertTrue(question.stem.startswith(step["question"]["context"]))
            self.assertTrue(question.stem.endswith(step["question"]["text"]))
            self.assertEqual(question.explanation, step["explanation"])
            self.assertEqual(question.category.count("/"), 1)
        # Without a context of its own, the question describes its picture.
        self.assertIn("shard-1: 4 chunks", chunks.stem)
        self.assertLessEqual(sum(choice.weight for choice in chunks.choices), 0.01)
        self.assertEqual(pick.choices, [(100, "%50% -> [html]", ""), (0, MARKUP, MARKUP)])

    @suite.long
    def test_seeds_give_a_pool_of_distinct_instances(self):
        step = json.loads(sample_lesson())["steps"][4]
        pool = self.gift(self.write("a.yaml", sample_lesson("A", [step])), "--seeds", "1..10")
        self.assertEqual({question.category for question in pool}, {"Orrery/A/Question 1"})
        self.assertEqual(sorted(question.stem[:8] for question in pool), ["server-1", "server-2", "server-3"])

        # Here the text is the same at each seed, so the picture must tell the instances apart.
        step["ask"]["context"] = "One of three servers campaigns."
        pool = self.gift(self.write("a.yaml", sample_lesson("A", [step])), "--seeds", "1..10")
        self.assertEqual(len({right_choices(question)[0] for question in pool}), 3)
        self.assertEqual(len({question.stem for question in pool}), len(pool))

        step["check"] = "{winner.node} != server-1"
        done = self.orrery("export", self.write("a.yaml", sample_lesson("A", [step])), "--to=gift", "--seeds=1..10")
        self.assertIn("left out", done.stderr)
        self.assertEqual({right_choices(question)[0] for question in read_gift(done.stdout)}, {"server-2", "server-3"})


class CourseTest(ProgramTest):
    def files(self):
        return {str(path.relative_to(self.folder)): path.is_file() and path.read_bytes()
                for path in self.folder.rglob("*")}

    @suite.long
    def test_any_folder_of_lessons_is_a_course(self):
        for name in ("index", "glossary", "a b#c", "a-b-c", "урок"):
            self.write(f"mine/{name}.yaml", sample_lesson(steps=[{"points": ["One"], "notes": NOTES}]))
        self.write("site/other.txt", "kept")
        self.orrery("export", "mine", "--to", "html", "-o", "site")
        pages = {path.name: path.read_text() for path in (self.folder / "site").glob("[!.]*")}
        self.assertEqual(pages.pop("other.txt"), "kept")
        self.assertEqual(len(pages), 7)
        self.assertEqual(set(re.findall('href="(.*?)"', pages["index.html"])), set(pages) - {"index.html"})
        for text in pages.values():
            for private in ("<b id=injected", NOTES, "mine/", str(self.folder)):
                self.assertNotIn(private, text)

    @suite.long
    def test_a_failed_export_says_why_and_changes_nothing(self):
        self.write("good/a.yaml", sample_lesson(steps=CARD))
        self.write("bad/a.yaml", sample_lesson(steps=CARD))
        self.write("bad/b.yaml", sample_lesson(steps=[{"run": "election", "stop": {"event": "breaker_opened"}}]))
        self.write("site/a.html", "old")
        self.write("site/index.html/file", "")
        before = self.files()
        for arguments, message in [
            ("good/a.yaml --to gif", "gift"),
            ("good/a.yaml --to gift -o a.gift", "no question"),
            ("good/a.yaml --to html --seeds 1..3", "one seed"),
            ("good/a.yaml --to html --seed x", "'x'"),
            ("good/a.yaml --to html --since 1s", "takes only"),
            ("good/a.yaml --to html -o good/a.yaml", "input file"),
            ("good/a.yaml --to html -o site", "is a folder"),
            ("good/a.yaml --to html -o missing/a.html", "cannot be written"),
            ("good --to html", "-o"),
            ("good --to runs -o runs", "one lesson"),
            ("good --to html -o site/a.html", "is not a folder"),
            ("good --to html -o site", "index.html"),
            ("bad --to html -o good", "b.yaml:"),
            ("bad --to html -o new/site/", "b.yaml:"),
            ("bad/b.yaml --to html -o site/a.html", "b.yaml:"),
            ("bad --to gift --seeds 1..2 -o a.gift", "b.yaml:"),
        ]:
            with self.subTest(arguments):
                done = self.orrery("export", *arguments.split(), codes=(2,))
                self.assertIn(message, done.stderr)
                self.assertEqual(done.stdout, "")
                self.assertEqual(self.files(), before)


if __name__ == "__main__":
    suite.main()
