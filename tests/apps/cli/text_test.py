"""Users' text stays text in the terminal and in every export."""
import csv
import io
import json
import re
import shlex

import suite
from harness import ProgramTest

# Colours (also ones that Orrery uses), a window title, a carriage return, an 8-bit CSI and a bidirectional override.
ODD = "a\x1b[31m\x1b[1m\x1b[0m\x1b]0;b\x07\r\x9b2J\u202ez"
CONTROL = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e]")
COLOUR = re.compile(r"\x1b\[[0-9;]+m")


def scenario(text, server="server"):
    text = json.dumps(text)
    return f"""orrery: 1
title: {text}
story: {text}
result: {text}
run_for: 1s
system:
  user: {{ kind: client, arrivals: poisson rate=5/s, calls: {{ "{server}": {{ timeout: 2s }} }} }}
  "{server}": {{ kind: service, service_time: 2ms }}
expect:
  - {{ metric: success_rate, of: user, at_most: 1% }}
"""


class Text(ProgramTest):
    def output(self, *arguments):
        done = self.orrery(*arguments, codes=(0, 1, 2))
        return done.stdout + done.stderr

    def record(self):
        self.orrery("run", self.write("odd.yaml", scenario(ODD)), "--trace", "odd.orrery", codes=(1,))
        self.sql("odd.orrery", f"UPDATE notes SET text = '={ODD}' || char(10) || 'x', who = 'user-1'")
        return "odd.orrery"

    @suite.slow
    def test_no_command_writes_control_characters(self):
        run = self.record()
        named = self.write(ODD + ".yaml", scenario("Plain"))
        self.orrery("run", named, "--seed", 2, "--trace", ODD, codes=(1,))
        commands = [["run", "odd.yaml"], ["run", "odd.yaml", "--json"], ["run", "odd.yaml", "--metrics"],
                    ["run", named, "--seeds", "1..2", "--jobs", 1], ["describe", "odd.yaml"], ["validate", named],
                    ["batch", "odd.yaml", "--seeds", "1..2", "--jobs", 1, "--measure=success_rate of user"],
                    [ODD], ["log", ODD * 2], ["log", run], ["log", run, "--all", "--json"], ["why", run, 1],
                    ["diff", run, ODD]]
        commands += [["export", run, "--to", name] for name in ("html", "shiviz", "perfetto")]
        for command in commands:
            with self.subTest(command):
                text = self.output(*command)
                self.assertIsNone(CONTROL.search(text))
                self.assertIn("a\\u001b[31m", text)

    def test_only_orrery_sets_colours(self):
        self.write("odd.yaml", scenario(ODD))
        coloured = self.output("run", "odd.yaml", "--color", "always")
        self.assertRegex(coloured, COLOUR)
        self.assertEqual(COLOUR.sub("", coloured), self.output("run", "odd.yaml", "--color", "never"))
        self.assertIn("\\u001b[1m\\u001b[0m", coloured)

    def test_json_keeps_the_text(self):
        self.assertEqual(self.json("run", self.write("odd.yaml", scenario(ODD)))["runs"][0]["title"], ODD)

    @suite.long
    def test_exported_files_hold_no_control_characters(self):
        run = self.record()
        for name in ("html", "shiviz", "perfetto", "edn", "jsonl", "csv", "git", "svg", "otlp"):
            with self.subTest(name):
                self.orrery("export", run, "--to", name, "-o", name)
                self.assertIsNone(CONTROL.search((self.folder / name).read_bytes().decode()))
        self.assertNotIn("x", (self.folder / "shiviz").read_text().splitlines())

    def test_csv_has_no_formula(self):
        run = self.record()
        self.sql(run, "UPDATE nodes SET name = '-a1-b1' WHERE id = 0")
        self.sql(run, "UPDATE events SET c = -5 WHERE id = 1")
        first = next(csv.DictReader(io.StringIO(self.orrery("export", run, "--to", "csv").stdout)))
        self.assertEqual((first["node"], first["c"]), ("'-a1-b1", "-5"))

    def test_a_file_name_stays_inside_its_comment(self):
        name = self.write("a\nlisten 1;\r\x85\u2028b.yaml", scenario("Plain"))
        for system in ("nginx", "envoy", "resilience4j"):
            with self.subTest(system):
                self.orrery("export", name, "--call", "user.server", "--to", system, "-o", system)
                first = (self.folder / system).read_text(encoding="utf-8").splitlines()[0]
                self.assertRegex(first, r"^# .*listen 1;.*b\.yaml\.$")

    def test_a_group_name_is_no_yaml_boolean(self):
        self.write("off.yaml", scenario("Plain", server="off"))
        text = self.orrery("export", "off.yaml", "--call", "user.off", "--to", "envoy").stdout
        self.assertIn('name: "off"', text)

    def test_a_suggested_command_is_quoted_for_the_shell(self):
        name = self.write("it's $(here).yaml", scenario("Plain"))
        text = self.output("run", name, "--seeds", "1..2", "--jobs", 1, "--set", "run_for=2s")
        words = shlex.split(re.search("reproduce: (.*)", text)[1])
        self.assertEqual(words, ["orrery", "run", name, "--seed", "1", "--set", "run_for=2s"])


if __name__ == "__main__":
    suite.main()
