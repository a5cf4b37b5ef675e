"""Lesson files: what is taken from the runs, and how each mistake is reported."""
import json
import re
from pathlib import Path

import suite
from harness import ProgramTest

MANUAL = Path(__file__).resolve().parents[3] / "docs/teach/course.md"
HEAD = """lesson: 1
title: Test
runs:
  raft: { scenario: leader-election/first-election }
  ring: { scenario: sharding/first-rebalance, variant: ring }
  modulo: { scenario: sharding/first-rebalance, variant: modulo }
  cqrs: { scenario: cqrs/first-stale-read, set: { system.read-model.projection.service_time: 2s } }
moments:
  winner: { event: became_leader }
  moved: { event: range_handed_over }
  write: { response: put }
  read: { request: get, after: write }
  loop: { at: loop }
steps:
"""
FIRST_STEP_LINE = HEAD.count("\n") + 1
PLACEMENT = "knobs: [{ path: system.directory.placement, label: P, values: [modulo, ring points=1] }], explanation: e"


class LessonFile(ProgramTest):
    def prepare(self, text, *options):
        self.orrery("export", self.write("lesson.yaml", text), "--to", "runs", "-o", "out", *options)
        return json.loads((self.folder / "out" / "lesson.json").read_text())

    def steps(self, *steps):
        return self.prepare(HEAD + "".join(f"  - {{ {step} }}\n" for step in steps))["steps"][1:]

    def right(self, step):
        return [choice["text"] for choice in step["question"]["choices"] if choice["is_right"]]

    @suite.long
    def test_the_answer_of_the_manuals_example_follows_the_seed(self):
        example = re.search(r"```yaml\n(lesson: 2\n.*?)```", MANUAL.read_text(), re.S)[1]
        winners = set()
        for seed in range(1, 6):
            step = self.prepare(example, "--seed", seed)["steps"][2]
            events = self.json_lines("log", "out/run-1.orrery", "--all", "--name", "became_leader")
            self.assertEqual(self.right(step), [events[0]["node"]])
            self.assertLess(step["scenes"][0]["time_ns"], events[0]["time_ns"])
            self.assertEqual(step["question"]["reveal"][0]["time_ns"], events[0]["time_ns"])
            winners.add(events[0]["node"])
        self.assertGreater(len(winners), 1)

    def test_gaps(self):
        expected = {
            "{ring: count moved}": "4",
            "{ring: all moved.a}": "7, 8, 9 and 10",
            "{modulo: ranges_moved of directory - ring: count moved}": "4",
            "{ring: count moved / 8} {ring: count moved * 2 mod 5}": "0.5 3",
            "{ring: success_rate of client during added..added + 5s}": "100%",
            "{ring: added.node} at {ring: added.time}": "shard-3 at 3.00 s",
            "{ring: time from start to added + 500ms}": "3.50 s",
            "{cqrs: read.operation} {cqrs: read.outcome} {cqrs: read.version} {cqrs: write.version}": "get ok 0 1",
            "{cqrs: setting system.read-model.projection.service_time}": "2 s",
            "{modulo: setting system.directory.placement}": "modulo",
            "{raft: count crashed}, {raft: all crashed.node}": "0, none",
            "{{literal}}": "{literal}",
        }
        self.assertEqual(self.steps(f"points: {json.dumps(list(expected))}")[0]["points"], list(expected.values()))

    def test_a_step_continues_the_run_and_view_of_the_step_before(self):
        first, second, back = (step["scenes"][0] for step in self.steps(
            "run: ring, stop: { fault: added, minus: 1s }, view: [stage, sharding], highlight: { nodes: shard }",
            "stop: { event: move_ordered, where: { a: '>= 9' }, nth: last }", "stop: added"))
        self.assertEqual((first["from_ns"], first["time_ns"]), (2e9, 2e9))
        self.assertEqual(first["highlight"]["nodes"], [f"shard-{i}" for i in range(1, 5)])
        self.assertEqual((second["from_ns"], second["diagram"], second["panel"]), (2e9, "", "sharding"))
        self.assertGreater(second["time_ns"], 5e9)
        self.assertEqual((back["from_ns"], back["time_ns"]), (3e9, 3e9))

    def test_all_spellings_of_a_view(self):
        expected = {"sharding": ("sharding", ""), "sharding-diagram": ("sharding", ""), "nodes": ("", ""),
                    "sharding-panel": ("", "sharding"), "[stage, panel sharding]": ("", "sharding"),
                    "[sharding-panel, sharding-diagram]": ("sharding", "sharding")}
        scenes = [step["scenes"][0] for step in self.steps(*(f"run: ring, view: {view}" for view in expected))]
        self.assertEqual([(scene["diagram"], scene["panel"]) for scene in scenes], list(expected.values()))

    def test_choices(self):
        stale, keys, number = self.steps(
            "run: cqrs, ask: { question: q, explanation: e, choices: [{ text: fresh, when: otherwise }, "
            "{ text: stale, when: '{read.version} < {write.version}' }] }",
            "run: ring, ask: { question: q, explanation: e, multiple: true, choices: [10, 9, 8, 7, 1], "
            "answer: '{all moved.a}' }",
            "ask: { question: q, explanation: e, choices: [12, '{count moved}', 4, 0], answer: '{count moved}' }")
        self.assertEqual(self.right(stale), ["stale"])
        self.assertEqual(self.right(keys), ["7", "8", "9", "10"])
        self.assertEqual([choice["text"] for choice in number["question"]["choices"]], ["0", "4", "12"])

    def test_compare_and_try_measure_each_run(self):
        figures = "figures: { Moved: '{ranges_moved of directory}' }"
        compare, task = self.steps(
            f"compare: [ring, modulo], stop: end, {figures}",
            f"{figures}, try: {{ {PLACEMENT}, goal: '{{count moved}} <= 4', "
            "commands: [{ label: Add, fault: { at: 9s, add-shard: shard-4 } }] }")
        self.assertEqual([scene["figures"][0]["value"] for scene in compare["scenes"]], ["4", "8"])
        self.assertEqual([(one["options"], one["scene"]["figures"][0]["value"], one["meets_goal"])
                          for one in task["task"]["attempts"]],
                         [([0, 0], "8", False), ([1, 0], "4", True), ([0, 1], "13", False), ([1, 1], "8", False)])

    def errors(self, mistakes):
        text = HEAD + "".join(f"  - {{ {step} }}\n" for step in mistakes)
        printed = self.orrery("validate", self.write("bad.yaml", text), codes=(2,)).stderr
        found = re.findall(r"^bad.yaml:(\d+):\d+: error: (.*)", printed, re.M)
        for line, (step, message) in enumerate(mistakes.items(), FIRST_STEP_LINE):
            self.assertTrue(any(int(at) == line and message in error for at, error in found), f"{step}\n{printed}")

    def test_mistakes_of_form_are_reported_at_their_lines(self):
        self.errors({
            "sya: x": "unknown key 'sya'",
            "say: {winner.node}": "expected a text",
            "ask: { question: q, choices: [a, b] }": "lacks the key 'explanation'",
            "table: [[a, b], [c]]": "number of cells",
            "stop: { at: start, plus: 3 }": "expected a duration",
        })
        self.errors({
            "run: rnig": "unknown run 'rnig'",
            "say: '{oops'": "never closed",
            "points: [a], stop: end": "cannot have `stop`",
            "compare: [ring]": "two runs",
            "run: ring, try: { goal: x, explanation: e }": "knobs or commands",
        })
        self.errors({
            "run: { scenario: sharding/first-rebalance }": "needs a variant",
            "run: { scenario: no/such }": "no such file",
            "run: { scenario: cqrs/first-stale-read, set: { system.nobody.count: 2 } }": "nobody",
            "run: raft, say: '{no_metric of server}'": "no_metric",
        })

    def test_mistakes_that_only_the_run_shows_are_reported_at_their_lines(self):
        ask = "ask: { question: q, explanation: e, "
        self.errors({
            "stop: end": "needs a run",
            "run: raft, stop: crashed": "never occurs",
            "stop: { event: became_leader, nth: 9 }": "never occurs",
            "stop: moved": "never occurs",
            "stop: became_leadr": "no moment, fault or event",
            "stop: { message: RequestVot }": "no message named",
            "stop: { event: became_leader, of: servr }": "no node or group",
            "stop: { event: became_leader, state: role }": "exactly one",
            "say: '{winner.colour}'": "no property 'colour'",
            "say: '{setting system.server.cont}'": "cont",
            "view: ring": "cannot show the view",
            "check: '{winner.b} > 3'": "does not hold: 2 > 3",
            "check: '{winner.time} > 3'": "units differ",
            "check: '{winner.b}'": "expected a condition",
            "from: end, stop: winner": "later than",
            ask + "choices: [a, b], answer: '{winner.node}' }": "not among the choices",
            ask + "choices: [a, b] }": "no choice is right",
            ask + "choices: [{ text: a, when: 1 < 2 }, b], answer: b }": "several choices",
            "stop: end, " + ask + "choices: [a, b], answer: a, reveal: winner }": "would be visible",
            "run: ring, highlight: { labels: nothing }": "no label 'nothing'",
            f"try: {{ {PLACEMENT}, goal: '{{count moved}} == 1' }}": "no combination",
            f"try: {{ {PLACEMENT}, goal: '{{count moved}} == 8' }}": "before anything is changed",
        })

    def test_a_long_chain_of_moments_is_resolved_in_order(self):
        # Each names the one before three times, which would take 3^60 steps without remembering the results.
        chain = "".join(f'  m{n}: {{ message: any, after: m{n - 1}, '
                        f'nth: "{{m{n - 1}.a - m{n - 1}.a + 1}}" }}\n' for n in range(1, 61))
        head = HEAD.replace("  loop:", f"  m0: {{ message: any }}\n{chain}  nth: {{ message: any, nth: 61 }}\n  loop:")
        steps = "".join(f'  - {{ run: raft, stop: {name}, say: "<{{{name}.time}} {{{name}.node}}>" }}\n'
                        for name in ("m60", "nth"))
        said = self.orrery("describe", self.write("chain.yaml", head + steps))
        self.assertEqual(*re.findall("<.*>", said.stdout))

    def test_a_circular_moment_an_unknown_exercise_and_a_newer_format_are_refused(self):
        circular = self.write("loop.yaml", HEAD + "  - { run: raft, stop: loop }\n")
        self.assertIn("refers to itself", self.orrery("validate", circular, codes=(2,)).stderr)
        homework = self.write("homework.yaml", "exercise: none\n" + HEAD + "  - say: a\n")
        self.assertIn(":1:11: error: unknown exercise", self.orrery("validate", homework, codes=(2,)).stderr)
        newer = self.write("newer.yaml", "lesson: 3\n")
        self.assertIn("format 2, not 3", self.orrery("validate", newer, codes=(2,)).stderr)

    def test_the_readings_get_the_last_step_after_the_exercise(self):
        head = "lesson: 1\ntitle: T\nexercise: cqrs\nsteps: [{ say: a }]\n"
        self.assertEqual(self.prepare(head)["steps"][-1]["title"], "Exercise")
        *_, exercise, last = self.prepare(head + "readings: [{ title: '{A}', url: 'http://a.example/b?c' }]\n")["steps"]
        self.assertEqual((exercise["title"], exercise["readings"]), ("Exercise", []))
        self.assertEqual(last["readings"], [{"title": "{A}", "url": "http://a.example/b?c", "about": ""}])
        self.assertIn("  http://a.example/b?c\n", self.orrery("describe", "lesson.yaml").stdout)

    def test_a_top_level_extension_key_can_hold_anchors(self):
        lesson = self.prepare("x-words: &words Hello\n" + HEAD + "  - points: [*words]\n")
        self.assertEqual(lesson["steps"][1]["points"], ["Hello"])

    def test_quotes_inside_a_setting_of_a_run_are_kept(self):
        printed = self.orrery("validate", self.write("bad.yaml", HEAD + """  - run:
      scenario: leader-election/first-election
      faults: [{ at: 1s, crash: "server-1, server-2" }]
"""), codes=(2,)).stderr
        self.assertIn("found 'server-1, server-2'", printed)

    def test_a_windows_file_reads_like_the_clean_one(self):
        text = HEAD + "  - run: raft\n    say: >\n      {winner.node}\n      wins.\n"
        self.assertEqual(self.prepare("\ufeff" + text.replace("\n", "\r\n")), self.prepare(text))

    def test_the_manual_names_every_key_of_the_schema(self):
        schema = json.loads(self.orrery("schema", "lesson").stdout)
        sections = [schema, *schema["$defs"].values()]
        keys = {key for section in sections for key in section.get("properties", ())}
        self.assertIn("stop", keys)
        self.assertEqual({key for key in keys if not re.search(rf"`{key}[`:]|\b{key}:", MANUAL.read_text())}, set())


if __name__ == "__main__":
    suite.main()
