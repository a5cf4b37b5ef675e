"""No shipped scenario exports to a page of more than 8 MB."""
import unittest
from pathlib import Path

from harness import ProgramTest

PINNED = Path(__file__).resolve().parents[2] / "apps/cli/golden/fingerprints"
SCENARIOS = Path(__file__).resolve().parents[3] / "scenarios"


class PageSizeTest(ProgramTest):
    def test_every_page_is_small(self):
        files = sorted(file for shelf in PINNED.iterdir() for file in (SCENARIOS / shelf.stem).glob("*.yaml")
                       if len(file.suffixes) == 1)
        self.assertGreater(len(files), 150)
        for file in files:
            with self.subTest(file.stem):
                page = self.folder / "page.html"
                done = self.orrery("export", file, "--to", "html", "-o", page, codes=(0, 2))
                if done.returncode:
                    self.assertIn("html supports at most", done.stderr)
                else:
                    self.assertLess(page.stat().st_size, 8_000_000)


if __name__ == "__main__":
    unittest.main()
