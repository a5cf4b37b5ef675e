"""`sim` and `gui` have no more lines of source than size_ceiling.txt allows."""
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CEILING = Path(__file__).with_name("size_ceiling.txt")


def source_lines(root):
    return sum(file.read_bytes().count(b"\n") for top in ("sim", "gui") for file in (root / top).rglob("*")
               if file.suffix in (".h", ".cpp", ".js", ".py") and file.is_file())


class Size(unittest.TestCase):
    def test_the_source_is_within_its_ceiling(self):
        self.assertLessEqual(source_lines(ROOT), int(CEILING.read_text()),
                             f"remove code, or raise {CEILING.relative_to(ROOT)} and give the reason in the commit")

    def test_each_kind_of_source_counts_and_nothing_else(self):
        with tempfile.TemporaryDirectory() as folder:
            for name in ("sim/a.h", "sim/b/c/d.cpp", "sim/e.js", "gui/f.py", "sim/g.yaml", "tests/h.cpp"):
                Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
                Path(folder, name).write_text("one\n\nthree\n")
            self.assertEqual(source_lines(Path(folder)), 4 * 3)


if __name__ == "__main__":
    unittest.main()
