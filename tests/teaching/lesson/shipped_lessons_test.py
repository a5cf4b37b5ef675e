"""Each shipped lesson has the parts of a class, holds at another seed, matches its pictures and resists guessing."""
import json
import re
import tarfile

import suite
import yaml
from harness import LAST_RELEASE, RELEASED, ROOT, ProgramTest
from screen_checks import future_dates, unseen_figures

SEEDS = (1, 2)
EXERCISES = {"consistency": None, "leader-election": None, "raft-log": "leader-election", "shop": None,
             "autoscaling": None, "outbox": None}
LESSONS = ROOT / "scenarios/lessons"


def shortcuts(step):
    """The ways to get a question right without understanding it."""
    *others, last = choices = step["question"]["choices"]
    right = [choice["text"] for choice in choices if choice["is_right"]]
    wrong = [choice["text"] for choice in choices if not choice["is_right"]]
    found = set()
    if len(choices) < 3:
        found.add("toss a coin")
    if last["is_right"] and not any(choice["is_right"] for choice in others):
        found.add("take the last choice")
    if len(right) == 1 and all(len(right[0]) > len(text) for text in wrong) and not right[0][-1].isdigit():
        found.add("take the longest choice")
    return found


def step_titles(source):
    """In the order of their numbers. Orrery adds the step on the exercise after those of the file."""
    lesson = yaml.load(source, yaml.BaseLoader)
    return [step.get("title") for step in lesson["steps"]] + ["Exercise"] * ("exercise" in lesson)


def students_text(name):
    """The steps without their speaker notes, which exported pages omit."""
    steps = yaml.load((LESSONS / f"{name}.yaml").read_text(), yaml.BaseLoader)["steps"]
    return json.dumps([{**step, "notes": ""} for step in steps])


class ShippedLessons(ProgramTest):
    def prepared(self, name, seed):
        self.orrery("export", f"lessons/{name}", "--to", "runs", "-o", f"{name}-{seed}", "--seed", seed)
        return json.loads((self.folder / f"{name}-{seed}" / "lesson.json").read_text())

    def check_parts(self, name, lesson):
        types = [step["type"] for step in lesson["steps"]]
        self.assertGreaterEqual(types.count("ask"), 4)
        self.assertLessEqual({"card", "show", "compare", "try"}, set(types))
        self.assertTrue(lesson["goals"])
        self.assertIn(lesson["minutes"], range(15, 26))
        self.assertIn(len(lesson["steps"][-1]["readings"]), (2, 3))
        if exercise := EXERCISES.get(name, name):
            self.assertIn(f"orrery exercise {exercise}", lesson["steps"][-2]["points"][0])

    def test_the_checks_of_the_screen_find_planted_mistakes(self):
        scene = {"summary": "573 ms left; elected at 3 s", "time_ns": 2_958_000_000, "figures": [{"value": "2 s"}]}
        choices = [{"text": "server-1", "feedback": "It had 823 ms left, not 573 ms."}]
        step = {"say": "", "scenes": [scene], "question": {"text": "", "choices": choices, "reveal": []},
                "task": {"attempts": [], "hint": ""}, "explanation": "After 2.00 s, 2% fail within 73 ms."}
        self.assertEqual(unseen_figures(step), ["2%", "73 ms", "823 ms"])
        self.assertEqual(future_dates(step), ["at 3 s"])

    def test_a_released_link_leads_to_the_same_step(self):
        with tarfile.open(RELEASED / f"scenarios.{LAST_RELEASE}.tar.gz") as archive:
            released = {file.name.split("/")[-1]: step_titles(archive.extractfile(file))
                        for file in archive if re.fullmatch(r"scenarios/lessons/[^/]+\.yaml", file.name)}
        self.assertIn("autoscaling.yaml", released)
        for name, titles in released.items():
            self.assertEqual(step_titles((LESSONS / name).read_text())[:len(titles)], titles, name)

    def test_the_lessons_name_what_the_challenges_ask(self):
        for name, topics in {
            "ambassador": ["retry budget", "hedging"],
            "autoscaling": ["Kubernetes", "scaling down", "stabilisation window", "delayed shutdown"],
            "circuit-breaker": ["bulkhead"],
            "consistency": ["CAP theorem"],
            "outbox": ["dual write", "transactional outbox", "idempotency key", "saga"],
            "publish-subscribe": ["dead-letter queue"],
            "strangler-fig": ["Change data capture"],
        }.items():
            text = students_text(name)
            self.assertEqual([topic for topic in topics if topic not in text], [], name)

    @suite.slow
    def test_the_partition_shows_a_stale_read_or_a_failed_one(self):
        step, = (step for step in self.prepared("consistency", 1)["steps"] if "network partition" in step["say"])
        available, consistent = ({figure["label"]: int(figure["value"]) for figure in scene["figures"]}
                                 for scene in step["scenes"])
        self.assertEqual((available["Stale reads"] > 0, available["Reads failed"]), (True, 0))
        self.assertEqual((consistent["Stale reads"], consistent["Reads failed"] > 0), (0, True))

    @suite.slow
    @suite.sampled
    def test_each_lesson(self):
        names = re.findall(r"lessons/([\w-]+)", self.orrery("list", "lessons").stdout)
        self.assertEqual(len(names), 13)
        for name in suite.sweep(names, 13, 1):
            with self.subTest(name):
                lessons = [self.prepared(name, seed) for seed in SEEDS]
                self.check_parts(name, lessons[0])
                for steps in zip(*(lesson["steps"] for lesson in lessons)):
                    for step in steps:
                        self.assertEqual(unseen_figures(step) + future_dates(step), [], step["title"])
                        if step["type"] == "try":
                            last_values = max(step["task"]["attempts"], key=lambda one: one["options"])
                            self.assertFalse(last_values["meets_goal"], step["title"])
                    # An answer that varies with the seed may be the last choice by chance.
                    if steps[0]["type"] == "ask":
                        self.assertEqual(set.intersection(*map(shortcuts, steps)), set(), steps[0]["title"])


if __name__ == "__main__":
    suite.main()
