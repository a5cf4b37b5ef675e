"""A value in a YAML block scalar means the same as on one line, in every kind of file."""
import re
import sqlite3
from contextlib import closing

import suite
from input_case import InputCase

SCENARIO = """orrery: 1
title: A queue with a crash
run_for: 2s
x-time: &time exponential mean=2ms
system:
  user:
    kind: client
    arrivals: poisson rate=50/s
    calls:
      server:
        timeout: 100ms
  server:
    kind: service
    count: 2
    service_time: *time
faults:
  - at: 1s
    crash: server-1
    for: 200ms
expect:
  - metric: success_rate
    of: user
    at_least: 50%
"""
EXPERIMENT = """experiment: 1
title: A small batch
scenario: s.yaml
seeds: 1..2
measures:
  - p99 latency of user
"""
LESSON = """lesson: 1
title: A crash
minutes: 5
runs:
  main:
    scenario: s.yaml
    set:
      system.user.arrivals: constant rate=20/s
steps:
  - run: main
    say: The first request
    stop:
      request: any
      plus: 5ms
    check: 1 < 2
"""
EXERCISE = """orrery-exercise: 1
title: Write a proxy
group: server
stages:
  - id: forward
    title: Forward requests
    scenario: stage.yaml
    points: 10
    seeds: 1..2
"""
STAGE = """orrery: 1
title: Forward requests
run_for: 1s
system:
  client: { kind: client, arrivals: constant rate=10/s, calls: { server: { timeout: 1s } } }
  server: { kind: program }
expect:
  - { metric: success_rate, of: client, at_least: 90% }
"""


def in_blocks(text, indicator):
    """Each scalar value becomes a block with one word on a line."""
    def block(match):
        indent = "\n" + " " * (len(match[1]) + 4)
        return match[1] + (match[2] or "") + indicator + "".join(indent + word for word in match[3].split())
    return re.sub(r"^([ -]*(?:[\w.-]+: |- (?!\w+: )))(&\w+ )?([^*&\n]+)$", block, text, flags=re.M)


class BlockScalars(InputCase):
    def output(self, *arguments):
        done = self.orrery(*arguments)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    @suite.long
    def test_scenario(self):
        plain = self.fingerprint(SCENARIO)
        for indicator in ("|", ">", "|-", ">+", "|  # a comment"):
            with self.subTest(indicator):
                text = in_blocks(SCENARIO, indicator)
                self.assertEqual(text.count(indicator), 15)
                self.assertEqual(self.fingerprint(text), plain)
                self.assertEqual(self.fingerprint(text.replace("\n", "\r\n")), plain)

    def test_a_title_is_one_line_and_a_story_keeps_its_lines(self):
        self.write("s.yaml", in_blocks(SCENARIO, "|") + "story: |\n  First line.\n\n  Second line.\n")
        self.output("run", "s.yaml", "--trace", "s.orrery")
        with closing(sqlite3.connect(self.folder / "s.orrery")) as run:
            meta = dict(run.execute("SELECT * FROM meta"))
        self.assertEqual((meta["title"], meta["story"]), ("A queue with a crash", "First line.\n\nSecond line."))

    def test_experiment(self):
        self.write("s.yaml", SCENARIO)
        summaries = []
        for name, text in (("plain", EXPERIMENT), ("blocks", in_blocks(EXPERIMENT, "|"))):
            self.output("batch", self.write("e.experiment.yaml", text), "--out", name)
            summaries.append((self.folder / name / "summary.csv").read_text())
        self.assertEqual(*summaries)

    def test_lesson(self):
        self.write("s.yaml", SCENARIO)
        plain = self.output("validate", self.write("lesson.yaml", LESSON))
        self.assertEqual(self.output("validate", self.write("lesson.yaml", in_blocks(LESSON, "|"))), plain)

    def test_exercise(self):
        (self.folder / "proxy").mkdir()
        for name, text in (("stage.yaml", STAGE), ("task.md", "# Task\n"), ("skeleton.py", "\n")):
            self.write("proxy/" + name, text)
        self.write("proxy/exercise.yaml", in_blocks(EXERCISE, "|"))
        self.assertIn("handout/stage.yaml --node server=", self.output("exercise", "proxy", "handout"))


if __name__ == "__main__":
    suite.main()
