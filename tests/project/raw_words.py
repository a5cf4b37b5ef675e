"""Code reads and records events by their named fields. Only the storage of Records knows the words a, b and c."""
import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
RAW_WORD = re.compile(r"\b(?:Record::|(?!(?:EventCells|\w*[sS]ample)\b)\w+(?:\(\))?(?:\.|->))[abc]\b(?![.(])")
COMMENT_OR_TEXT = re.compile(r'//.*|R"\(.*?\)"|"(?:\\.|[^"\\\n])*"')
STORAGE = """
sim/base/core/record.h sim/bridges/export/run_csv.cpp sim/run/run_file/blocks.cpp
sim/run/run_file/diff.cpp sim/run/run_file/event_json.cpp sim/run/run_file/event_rows.cpp
sim/run/run_file/format.cpp
sim/run/run_file/older_names.cpp sim/run/run_file/older_spans.cpp sim/run/run_file/portion_rows.cpp
""".split()
# These have other structs with members of the same names, such as the two runs of a comparison.
OTHER_STRUCTS = """
sim/apps/cli/inspect/command_diff.cpp sim/apps/cli/inspect/command_diff.h sim/view/comparison/figures_compared.cpp
sim/view/comparison/runs_compared.cpp
""".split()


def raw_uses(text):
    return RAW_WORD.findall(COMMENT_OR_TEXT.sub("", text))


class RawWords(unittest.TestCase):
    def test_only_the_storage_of_records_uses_raw_words(self):
        files = [file for folder in ("sim", "gui") for file in (ROOT / folder).rglob("*")
                 if file.suffix in (".cpp", ".h")]
        self.assertGreater(len(files), 1000)
        using = {str(file.relative_to(ROOT)) for file in files if raw_uses(file.read_text())}
        self.assertEqual(using, {*STORAGE, *OTHER_STRUCTS})

    def test_planted_uses_are_found(self):
        for text in ("record.a", "latest->c == 1", "&Record::b", "event.record.b", "own().c"):
            self.assertEqual(len(raw_uses(text)), 1, text)


if __name__ == "__main__":
    unittest.main()
