"""Later sections are still read when a group's kind is unknown, and must not rely on it."""
import re
from pathlib import Path

import suite
from harness import ProgramTest

SCENARIOS = Path(__file__).resolve().parents[3] / "scenarios"


class UnknownKind(ProgramTest):
    @suite.swept
    def test_a_misspelt_kind_in_any_group_of_any_scenario_is_reported(self):
        files = []
        for path in sorted(path for path in SCENARIOS.glob("*/*.yaml") if path.parent.name != "challenges"):
            text = path.read_text()
            for kind in re.finditer(r"(?<=\bkind: )[a-z]", text):
                misspelt = text[:kind.start()] + "x" + text[kind.start():]
                files.append(self.write(f"{path.stem}-{len(files)}.yaml", misspelt))
        self.assertGreater(len(files), 400)
        files = suite.sample(files, 16)
        done = self.orrery("validate", *files, codes=(2,))
        reported = set(re.findall(r"^(\S+\.yaml):\d+:\d+: error", done.stdout + done.stderr, re.M))
        self.assertEqual(reported, set(files))


if __name__ == "__main__":
    suite.main()
