"""Each shipped lesson has the parts of a class, holds at another seed, matches its pictures and resists guessing."""
import json
import re

import suite
from harness import ProgramTest
from screen_checks import future_dates, unseen_figures

SEEDS = (1, 2)
EXERCISES = {"consistency": None, "leader-election": None, "raft-log": "leader-election", "shop": None,
             "autoscaling": None}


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


class ShippedLessons(ProgramTest):
    def prepared(self, name, seed):
        self.orrery("export", f"lessons/{name}", "--to", "runs", "-o", f"{name}-{seed}", "--seed", seed)
        return json.loads((self.folder / f"{name}-{seed}" / "lesson.json").read_text())

    def check_parts(self, name, lesson):
        types = [step["type"] for step in lesson["steps"]]
        self.assertGreaterEqual(types.count("ask"), 4)
        self.assertLessEqual({"card", "show", "compare", "try"}, set(types))
        self.assertTrue(lesson["goals"])
        self.assertIn(lesson["minutes"], range(15, 21))
        if exercise := EXERCISES.get(name, name):
            self.assertIn(f"orrery exercise {exercise}", lesson["steps"][-1]["points"][0])

    def test_the_checks_of_the_screen_find_planted_mistakes(self):
        scene = {"summary": "573 ms left; elected at 3 s", "time_ns": 2_958_000_000, "figures": [{"value": "2 s"}]}
        choices = [{"text": "server-1", "feedback": "It had 823 ms left, not 573 ms."}]
        step = {"say": "", "scenes": [scene], "question": {"text": "", "choices": choices, "reveal": []},
                "task": {"attempts": [], "hint": ""}, "explanation": "After 2.00 s, 2% fail within 73 ms."}
        self.assertEqual(unseen_figures(step), ["2%", "73 ms", "823 ms"])
        self.assertEqual(future_dates(step), ["at 3 s"])

    @suite.slow
    @suite.sampled
    def test_each_lesson(self):
        names = re.findall(r"lessons/([\w-]+)", self.orrery("list", "lessons").stdout)
        self.assertEqual(len(names), 12)
        for name in suite.sweep(names, 12, 1):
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
