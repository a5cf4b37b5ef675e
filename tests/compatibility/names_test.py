"""Every name in released/names.txt still works, under its own declaration or as an alias, or has an upgrade step."""
import hashlib
import re
import unittest

import suite
from harness import ROOT, WINDOW
from public_names import PublicNames, released_names

# The length of the list at each release, and the SHA-256 of those lines. Add a row for a release; never change one.
RELEASES = [(3498, "d1c803a75da0691ea0dc82d09b537b9d14e0303a88f6c3b449096b503554c900"),
            (4947, "7cf45067b4ecad482bf7c085a9c456080fcccd4212838fab71155b5179cbeb00"),
            (6103, "3c72ff4e8c91d5b3de75bab491c77aa33d4b992a186c18f4039b6218e819c8e9"),
            (6518, "a87ce5b3c46db8ba05bf2c177468ce27868e72cdcb7137b8189a81319bbdea8e"),
            (7752, "fc269fa93c05e3a4c3b5f5624d26abc21045af33284eb6aab02ac58050b8fbeb"),
            (8205, "48a1398420d4bbf9ea97d12666b9cad3c31d5a46c6578141468c84d188c3446d")]
# The names that no longer exist, as patterns, each with words of its step in CHANGELOG.md.
REMOVED = {r"json .*\.(outcome|baseline|before|after)\.redelivered": "`outcome.redelivered`",
           r"(choice|setting) \w+\.(retry_timing|batch_until|extension)( .*)?": "`batch_until` or `extension`",
           r"setting (shard\.cron|(etcd|zookeeper)\.random_phase)": "`cron` or `random_phase`"}


def released(category):
    return [line.split(" ", 1)[1] for line in released_names()
            if line.startswith(category + " ") and not any(re.fullmatch(pattern, line) for pattern in REMOVED)]


class Names(PublicNames):
    def missing(self, found, *categories):
        return sorted({f"{category} {name}" for category in categories for name in released(category)} - set(found))

    def test_the_list_is_append_only(self):
        for length, digest in RELEASES:
            self.assertEqual(hashlib.sha256("\n".join(released_names()[:length]).encode()).hexdigest(), digest)

    def test_each_removed_name_has_an_upgrade_step(self):
        for words in REMOVED.values():
            self.assertIn(words, (ROOT / "CHANGELOG.md").read_text())

    @suite.sampled
    def test_commands_and_flags(self):
        for command in suite.sample(released("command"), 8):
            self.orrery("help", command)
        for topic in suite.sample(released("topic"), 8):
            self.assertTrue(self.orrery("list", topic).stdout, topic)
        self.assertRegex(self.version(), r"^\d+\.\d+")
        self.assertFalse(self.accepts_flag("run", "--never-released"))
        for command, flag in map(str.split, suite.sample(released("flag"), 24)):
            if command != "gui":
                self.assertTrue(self.accepts_flag(command, flag), f"{command} {flag}")

    @suite.long
    def test_script_flags_and_export_formats(self):
        self.assertEqual(self.missing(self.command_names(), "script-flag", "format"), [])

    @suite.long
    @unittest.skipUnless(WINDOW, "built without the window")
    def test_flags_of_the_window(self):
        self.assertFalse(self.accepts_flag("gui", "--never-released"))
        for command, flag in map(str.split, released("flag")):
            if command == "gui":
                self.assertTrue(self.accepts_flag(command, flag), flag)

    def test_scenario_language(self):
        found = set(self.language_names())
        self.assertEqual(self.missing(found, "kind", "setting", "choice", "fault", "metric"), [])
        # `list` omits aliases; `describe` resolves them.
        for category, name in map(str.split, self.missing(found, "event", "invariant")):
            self.assertIn(name, self.orrery("describe", f"{category}:{name}").stdout)

    @suite.slow
    @suite.sampled
    def test_shipped_scenarios(self):
        scenarios = suite.sample(released("scenario"), 30)
        missing = self.missing(self.scenario_names(scenarios), "variant", "group", "fault-id")
        self.assertEqual([line for line in missing if not suite.IS_QUICK or line.split()[1] in scenarios], [])
        self.orrery("validate", *released("experiment"))

    @suite.slow
    def test_lessons_exercises_and_the_python_library(self):
        self.assertEqual(self.missing(self.course_names(), "lesson", "exercise", "stage", "points", "python"), [])

    @suite.long
    def test_challenges_keep_their_stages_and_points(self):
        self.assertEqual(self.missing(self.challenge_names(), "challenge", "challenge-points"), [])

    @suite.long
    def test_json_keys_and_columns(self):
        self.assertEqual(self.missing(self.output_names(), "json", "sql", "csv"), [])


if __name__ == "__main__":
    suite.main()
