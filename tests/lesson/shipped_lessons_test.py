"""Each shipped lesson has the parts of a class, and holds at another seed."""
import json
import unittest

from harness import ProgramTest


class ShippedLessons(ProgramTest):
    def test_each_lesson(self):
        names = [line.split()[0] for line in self.orrery("list", "lessons").stdout.splitlines() if "lessons/" in line]
        self.assertEqual(len(names), 9)
        for name in names:
            with self.subTest(name):
                self.orrery("export", name, "--to", "runs", "-o", name, "--seed", 2)
                lesson = json.loads((self.folder / name / "lesson.json").read_text())
                types = [step["type"] for step in lesson["steps"]]
                self.assertGreaterEqual(types.count("ask"), 4)
                self.assertLessEqual({"card", "show", "compare", "try"}, set(types))
                self.assertTrue(lesson["goals"])
                self.assertIn(lesson["minutes"], range(15, 21))
                if name != "lessons/shop":
                    self.assertIn(f"orrery exercise {name.removeprefix('lessons/')}", lesson["steps"][-1]["points"][0])


if __name__ == "__main__":
    unittest.main()
