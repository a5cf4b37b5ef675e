"""Installs the module orrery_sim from the build in ORRERY_BUILD, and with pip."""
import os
import subprocess
import sys
import unittest
from pathlib import Path

from harness import ProgramTest

SCRIPT = "import orrery_sim; print(orrery_sim.run('leader-election/first-election').verdict)"


class Installation(ProgramTest):
    def command(self, *words: str | Path, **variables: str | Path) -> str:
        done = subprocess.run(words, cwd=self.folder, capture_output=True, text=True,
                              env={"HOME": self.folder, "PATH": os.environ["PATH"], **variables})
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout.strip()

    def install(self, prefix: str | Path, **variables: str | Path) -> None:
        self.command("cmake", "--install", os.environ["ORRERY_BUILD"], "--component", "cli", "--prefix", prefix,
                     **variables)

    def test_the_default_prefix_needs_no_setting_and_can_be_moved(self) -> None:
        self.install(self.folder / ".local")
        self.assertEqual(self.command(sys.executable, "-c", SCRIPT), "held")
        moved = (self.folder / ".local").rename(self.folder / "moved préfix")
        self.assertEqual(self.command(sys.executable, "-c", SCRIPT, PYTHONPATH=moved / "share/orrery/python/src"),
                         "held")

    def test_the_layout_of_the_debian_package_and_pip_offline(self) -> None:
        self.install("/usr", DESTDIR=self.folder)
        project = self.folder / "usr/share/orrery/python"
        link, = self.folder.glob("usr/**/*.pth")
        self.assertIn(f"/{link.parent.relative_to(self.folder)}", sys.path)
        self.assertEqual((link.parent / link.read_text().strip()).resolve(), project.resolve() / "src")

        before = sorted(project.rglob("*"))
        self.command(sys.executable, "-m", "pip", "install", "--no-index", "--no-build-isolation", "--no-deps",
                     "--target", "site", project)
        self.assertEqual(sorted(project.rglob("*")), before)
        self.assertEqual(sorted(os.listdir(self.folder / "site")),
                         ["orrery_sim", f"orrery_sim-{self.version().split()[0]}.dist-info"])
        self.assertTrue((self.folder / "site/orrery_sim/py.typed").is_file())
        self.assertEqual(self.command(sys.executable, "-c", SCRIPT, PYTHONPATH="site", PATH=self.folder / "usr/bin"),
                         "held")


if __name__ == "__main__":
    unittest.main()
