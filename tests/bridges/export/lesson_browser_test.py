"""Takes the exported lessons in Chromium, by keyboard on a laptop and by touch on a phone, and prints them."""
import json
import os
import re
import sys

import suite
from chromium import PROGRAM, Chromium
from harness import ProgramTest
from lesson_samples import MARKUP, NOTES, sample_lesson

PHONE = (390, 760)
A4_HEIGHT = 1016  # CSS pixels between the margins
# The canvases under an element on which nothing is drawn.
BLANK = """[...document.querySelectorAll("{} .picture canvas")].filter(canvas => !canvas.width || !canvas.height ||
    !canvas.getContext("2d").getImageData(0, canvas.height / 4, canvas.width, canvas.height / 2).data.some(Boolean))
    .length"""
OVERFLOW = """(document.documentElement.scrollWidth > {0} || element("step").scrollWidth > {0})"""

# The steps whose question and first choice, or first knob, are not above the footer with its answer button.
HIDDEN_FORMS = """restart(); lesson.steps.flatMap((step, index) => {
    if (!step.question && !step.task) return [];
    goTo(index);
    const { top } = document.querySelector("footer").getBoundingClientRect();
    return document.querySelector(".choice, .option").getBoundingClientRect().bottom <= top ? [] : [index + 1];
})"""


class BrowserTest(ProgramTest):
    @classmethod
    def setUpClass(cls):
        cls.browser = Chromium()
        cls.addClassCleanup(cls.browser.close)

    def address(self):
        return self.browser.value("location.hash")

    def pdf_pages(self):
        return len(re.findall(rb"/Type /Page\b", self.browser.pdf(paperWidth=8.27, paperHeight=11.69)))

    def take(self, page, by_touch):
        """Answers every second question correctly."""
        browser = self.browser
        browser.open(page, size=PHONE if by_touch else (1366, 768), dark=by_touch)
        steps = browser.value("lesson.steps")
        forward = (lambda: browser.tap("#next")) if by_touch else (lambda: browser.press("PageDown"))
        verdicts = []
        for number, step in enumerate(steps, 1):
            self.assertEqual(self.address(), f"#{number}")
            text, spoken = browser.text(), browser.text("#announcement")
            self.assertIn(step["say"].strip(), text)
            self.assertIn(" ".join(step["say"].split()), spoken)
            self.assertEqual(browser.value("document.querySelectorAll('.points code').length"),
                             sum(": orrery " in point for point in step["points"]))
            if question := step.get("question"):
                self.assertNotIn(step["explanation"].strip(), text + spoken)
                is_right = len(verdicts) % 2 == by_touch
                verdicts.append(is_right)
                chosen = [k for k, choice in enumerate(question["choices"]) if choice["isRight"] == is_right]
                for k in chosen if question["isMultiple"] else chosen[:1]:
                    if by_touch:
                        browser.tap(".choice", k)
                    else:
                        browser.value(f"choiceInputs()[{k}].focus()")
                        browser.press(" ")
                browser.tap(".question button") if by_touch else forward()
                self.assertEqual(browser.text(".outcome b"), "Correct." if is_right else "Not correct.")
                self.assertIn(step["explanation"].strip(), browser.text(".outcome"))
                if chosen:
                    self.assertIn(question["choices"][chosen[0]]["feedback"].strip(), browser.text(".question"))
            if task := step.get("task"):
                self.assertEqual(browser.text(".outcome b"), "Goal not met yet.")
                if by_touch:
                    solution = [attempt for attempt in task["attempts"] if attempt["meetsGoal"]][-1]
                    for control, option in enumerate(solution["options"]):
                        if option:
                            browser.tap(f".option input[name='{control}'][value='{option}']")
                else:
                    forward()
                self.assertEqual(browser.text(".outcome b"), "Goal met.")
            self.assertEqual(browser.value(f"""[{BLANK.format("main")}, {OVERFLOW.format(390 if by_touch else 1366)},
                [...document.querySelectorAll("main .picture canvas")].every(canvas => canvas.ariaLabel)]"""),
                             [0, False, True], f"step {number}")
            if number < len(steps):
                forward()
        self.assertEqual(set(verdicts), {True, False})
        self.assertIn(f"You answered {sum(verdicts)} of {len(verdicts)} questions", browser.text("#result"))
        return steps

    def check_worksheet(self, steps):
        browser = self.browser
        browser.value("""dispatchEvent(new Event("beforeprint"))""")
        browser.call("Emulation.setEmulatedMedia", media="print")
        self.assertEqual(browser.value(BLANK.format("#worksheet")), 0)
        self.assertEqual(browser.text().strip(), browser.text("#worksheet").strip())
        sheets = browser.value("""[...element("worksheet").firstChild.querySelectorAll("article")].map(article => ({
            text: article.innerText, pictures: article.querySelectorAll(".picture").length,
            height: article.offsetHeight, width: article.scrollWidth }))""")
        exercises = [step for step in steps if "question" in step or "task" in step]
        self.assertEqual(len(sheets), len(exercises))
        for sheet, step in zip(sheets, exercises):
            self.assertEqual(sheet["pictures"], len(step["scenes"]) + ("task" in step))
            self.assertLess(sheet["height"], A4_HEIGHT)
            self.assertLessEqual(sheet["width"], 680)
            explanation = " ".join(step["explanation"].split())
            self.assertNotIn(explanation, sheet["text"])
            self.assertIn(explanation, browser.text("#answers"))

    @suite.long
    def test_every_shipped_lesson(self):
        names = re.findall(r"lessons/([\w-]+)", self.orrery("list", "lessons").stdout)
        self.assertGreaterEqual(len(names), 9)
        self.assertEqual(self.orrery("export", "lessons", "--to", "html", "-o", "site").stderr, "")
        site = self.folder / "site"
        self.assertEqual(re.findall('href="(.*?).html"', (site / "index.html").read_text()), ["glossary", *names])
        anchors = re.findall('<dt id="(.*?)"', (site / "glossary.html").read_text())
        for position, name in suite.sweep(enumerate(names), 1):
            with self.subTest(name):
                page = site / f"{name}.html"
                self.assertLess(page.stat().st_size, 3_000_000)
                self.browser.requests.clear()
                steps = self.take(page, by_touch=position % 3 == 2)
                self.assertEqual(set(self.browser.requests), {page.as_uri()})
                links = self.browser.value("[...document.links].map(link => link.getAttribute('href'))")
                readings = [reading["url"] for reading in steps[-1]["readings"]]
                self.assertLessEqual(set(readings), set(links))
                for link in set(links).difference(readings):
                    file, _, anchor = link.partition("#")
                    self.assertIn(file, ["", *(path.name for path in site.iterdir())])
                    self.assertTrue(file != "glossary.html" or anchor in anchors, link)
                self.check_worksheet(steps)
                self.browser.open(page, size=(390, 844))
                self.assertEqual(self.browser.value(HIDDEN_FORMS), [])

    @suite.slow
    def test_a_users_lesson(self):
        browser, page = self.browser, self.folder / "a.html"
        self.orrery("export", self.write("a.yaml", sample_lesson()), "--to", "html", "-o", page)
        self.assertNotIn(NOTES, page.read_text())
        self.check_worksheet(self.take(page, by_touch=True))
        self.assertEqual(browser.value("[document.title, element('injected')]"), [MARKUP, None])

        with self.subTest("the answers start a sheet of their own, however short they are"):
            browser.value("element('answers').replaceChildren('.'); element('worksheet').firstChild.innerText = '.'")
            self.assertEqual(self.pdf_pages(), 2)
            browser.open(page)
            self.assertGreater(self.pdf_pages(), 2)

        with self.subTest("a picture of any size fits on a sheet"):
            for side in ("width", "height"):
                browser.open(page)
                browser.value(f"""for (const {{ stage, diagram }} of lessonPage.scenes) {{
                    stage?.views.forEach(view => view.{side} += 900);
                    diagram?.frames.values.forEach(size => size[1] += 1200);
                }}""")
                self.assertLess(browser.value("""drawWorksheet(); document.documentElement.classList.add("paper");
                    Math.max(...[...element("worksheet").querySelectorAll("article")].map(one => one.offsetHeight))
                    """), A4_HEIGHT)
                self.assertLessEqual(browser.value("""Math.max(...[...element("worksheet").querySelectorAll("canvas")]
                    .map(one => one.offsetWidth))"""), 680)

        with self.subTest("PageDown alone goes through everything, and PageUp goes back"):
            browser.open(page, motion=True)
            # Playback advances only when the test says so.
            browser.value("void (requestAnimationFrame = () => 0)")
            labels = []
            while not browser.value("element('next').disabled"):
                labels.append(browser.text("#next"))
                browser.press("PageDown")
            self.assertEqual((labels.count("Next"), labels.count("Show answer"), labels.count("Show solution")),
                             (7, 3, 1))
            self.assertIn("Skip", labels)
            self.assertIn("0 of 3 questions correctly. You solved 0 of 1 task.", browser.text("#result"))
            browser.press("PageUp")
            self.assertEqual(self.address(), "#7")

        with self.subTest("playback is slow, and shows the figures only at the stop"):
            browser.open(page, "#6", motion=True)
            browser.value("void (requestAnimationFrame = () => 0)")
            browser.press("Home")
            browser.value("goTo(2, true)")
            self.assertNotIn(MARKUP, browser.text(".figures"))
            browser.value("playScenes(1000)")
            self.assertEqual(browser.text("#next"), "Skip")
            browser.value("playScenes(13000)")
            self.assertIn(MARKUP, browser.text(".figures"))
            flights = browser.value("""goTo(5); answer(null); screening.views.flatMap(({ scene, pace }) =>
                scene.stage.followed.filter(([sent, arrives]) => sent >= scene.from && arrives <= scene.to)
                    .map(flight => flight.map(time => interpolate(pace.times, pace.watched, time))))""")
            self.assertGreaterEqual(len(flights), 2)
            self.assertGreater(min(arrives - sent for sent, arrives in flights), 500)

        with self.subTest("a question hides its future, and its answer survives a reload"):
            browser.open(page, "#4")
            self.assertFalse(browser.value("screening.isPlaying"))
            self.assertNotIn("The ring moved", browser.value("contents.textContent"))
            self.assertNotIn("shard-3", browser.value("document.querySelector('.panel').textContent"))
            self.assertNotIn("Moved", browser.text())
            browser.press("2")
            browser.press("Enter")
            self.assertFalse(browser.value("screening.isPlaying"))
            browser.reload()
            self.assertIn("The ring moved", browser.value("contents.textContent"))
            self.assertIn("4 chunks", browser.text(".figures"))
            self.assertEqual(browser.text(".outcome b"), "Not correct.")

        with self.subTest("a term shows its definition in place, and a diagram can be enlarged"):
            browser.open(page, "#2", size=PHONE)
            browser.tap("a.term")
            self.assertIn("data set is divided", browser.text("#definition"))
            self.assertEqual(self.address(), "#2")
            browser.tap("#next")
            self.assertIn(browser.value("screening.views[0].canvas.clientWidth"), range(380, 391))
            browser.tap(".controls button:not([hidden])")
            self.assertGreaterEqual(browser.value("screening.views[0].canvas.clientWidth"), 640)

    @suite.long
    def test_a_task_of_32_runs_with_heavy_traffic_fits(self):
        commands = [{"label": f"Crash at {ms} ms", "fault": {"at": f"{ms}ms", "crash": "catalogue", "for": "100ms"}}
                    for ms in range(200, 1200, 200)]
        step = {"run": {"scenario": "strangler-fig/whole-shop", "set": {"run_for": "1500ms"}}, "from": "start",
                "view": ["stage", "migration"], "figures": {"Crashes": "{count crashed}"},
                "try": {"commands": commands, "goal": "{count crashed} == 5", "explanation": "All of them."}}
        lesson = self.write("a.yaml", json.dumps({"lesson": 1, "title": "Many", "steps": [step]}))
        self.orrery("export", lesson, "--to", "html", "-o", "a.html")
        self.assertLess((self.folder / "a.html").stat().st_size, 3_000_000)
        self.browser.open(self.folder / "a.html", "#2", size=PHONE)
        for count in range(1, 6):
            self.browser.tap(".option", count - 1)
            self.assertEqual(self.browser.text(".figures dd"), str(count))
        self.assertEqual(self.browser.text(".outcome b"), "Goal met.")


if __name__ == "__main__":
    if not PROGRAM:
        sys.exit("ORRERY_CI is set, but Chromium is not on PATH" if "ORRERY_CI" in os.environ else 77)
    suite.main()
