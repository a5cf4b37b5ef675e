"""`./orrery site DIR` updates its own files in DIR, and no others."""
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "sim/apps/site"))
from site_folder import MANIFEST, entry, publish  # noqa: E402


class SiteCopy(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.folder = self.home / "public"
        self.copy({"index.html": "1", "old.js": "1"})

    def copy(self, files):
        site = Path(tempfile.mkdtemp(dir=self.home))
        for name, text in files.items():
            (site / name).parent.mkdir(exist_ok=True)
            (site / name).write_text(text)
        publish(site, self.folder)

    def contents(self):
        return {path.name: path.read_text() for path in self.folder.glob("[!.]*") if path.is_file()}

    def test_an_update_removes_only_its_own_stale_files(self):
        (self.folder / "CNAME").write_text("mine")
        self.copy({"index.html": "2"})
        self.assertEqual(self.contents(), {"index.html": "2", "CNAME": "mine"})

    def test_a_conflict_changes_nothing(self):
        for name in ("new.js", "old.js", "relink"):
            (self.folder / name).write_text("mine")
        (self.folder / "link").symlink_to(self.home)
        before = self.contents()
        for name in ("new.js", "old.js", "relink/README.txt", "link/x"):
            with self.subTest(name), self.assertRaises(FileExistsError):
                self.copy({"index.html": "2", name: "2"})
            self.assertEqual(self.contents(), before)

    def test_the_manifest_cannot_name_a_file_outside_the_folder(self):
        outside = self.home / "outside"
        outside.touch()
        (self.folder / MANIFEST).write_text(f"{entry(self.folder, '../outside')}\n{entry(self.folder, str(outside))}")
        self.copy({"index.html": "1"})
        self.assertTrue(outside.exists())


if __name__ == "__main__":
    unittest.main()
