"""The wording of errors in the form of lesson and exercise files. ORRERY_UPDATE_GOLDENS=1 rewrites the golden file."""
import os
import unittest
from pathlib import Path

from harness import ProgramTest

GOLDEN = Path(__file__).with_name("format_errors.txt")
FILES = {
    "keys.yaml": """lesson: 1
titel: Misspelt
colour: red
steps:
  - { sya: x }
  - ask: { question: q, choices: [a, { when: b }] }
  - ask: { question: q, explanation: e, choices: { groups: a } }
""",
    "values.yaml": """lesson: 1
title: [a]
minutes: -1
order: { a: 1 }
goals: []
terms: [a, [b]]
runs: { a.b: { scenario: s, set: [], faults: {} }, c: [] }
moments: []
steps:
  - say: {winner.node}
  - say:
  - stop: { at: start, plus: 3, minus: -1s, where: { a: [] } }
  - { table: [[a, b], [c], d], figures: a }
  - { table: a, compare: [], highlight: none }
  - ask: { question: none, explanation: e, multiple: 2, choices: a }
  - text
""",
    "readings.yaml": """lesson: 1
title: T
steps: [{ say: a }]
readings:
  - { title: Script, url: "javascript:alert(1)//https://a.example" }
  - { title: File, url: "file:///etc/hosts" }
  - { title: Relative, url: a.example/b }
  - { title: No host, url: "https:///b" }
  - { title: Space, url: "https://a.example/b c" }
  - { title: "", url: "https://a.example" }
""",
    "newer.yaml": "lesson: 3\ncolour: red\n",
    "keys/exercise.yaml": "orrery-exercise: 1\ntitle: T\ngrup: g\nstages:\n  - { id: a, points: many, level: 1 }\n",
    "newer/exercise.yaml": "orrery-exercise: 3\n",
    "list/exercise.yaml": "- orrery-exercise\n",
}


class FormatErrors(ProgramTest):
    def test_the_errors_are_those_of_the_golden_file(self):
        printed = ""
        for name, text in FILES.items():
            errors = self.orrery("validate", self.write(name, text).removesuffix("/exercise.yaml"), codes=(2,)).stderr
            printed += errors + "\n"
        if "ORRERY_UPDATE_GOLDENS" in os.environ:
            GOLDEN.write_text(printed)
        self.assertEqual(printed, GOLDEN.read_text())


if __name__ == "__main__":
    unittest.main()
