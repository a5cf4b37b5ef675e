"""The first run of ./orrery, on a copy of the script with mock system tools."""
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


class Script(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = Path(folder.name)
        shutil.copy(ROOT / "orrery", self.home)
        for tool in ("dpkg-query", "sleep", "apt-get"):
            self.mock(tool, "true")
        self.mock("sudo", '[ "$1" = -n ] || exec "$@"')
        self.mock("cmake", "echo error: reached the build; exit 1")

    def mock(self, name, body):
        (self.home / name).write_text(f"#!/bin/sh\n{body}\n")
        (self.home / name).chmod(0o755)

    def orrery(self, *arguments):
        return subprocess.run([self.home / "orrery", *arguments], cwd=self.home, capture_output=True, text=True,
                              env={"PATH": f"{self.home}:/usr/bin:/bin", "HOME": str(self.home)})

    @unittest.skipUnless(Path("/etc/debian_version").exists(), "the script installs packages only with apt")
    def test_waits_for_the_apt_lock_but_not_for_other_errors(self):
        self.mock("apt-get", "echo E: Unable to locate package; exit 100")
        self.assertEqual(self.orrery("list").returncode, 2)
        self.mock("apt-get", """echo $1 >> calls
            [ $(grep -c $1 calls) = 3 ] || { echo E: Could not get lock; exit 100; }""")
        done = self.orrery("list")
        self.assertEqual((self.home / "calls").read_text().split(), ["update"] * 3 + ["install"] * 3)
        self.assertIn("waiting", done.stderr)
        self.assertIn("reached the build", done.stderr)

    def test_refuses_before_it_builds(self):
        for arguments, advice in [(["gui"], "--screenshot"), (["install", "--prefix"], "needs a folder"),
                                  (["install", "--prefix=orrery/x"], "cannot write"), (["install", "x"], "'x'"),
                                  (["package", "x"], "'x'")]:
            with self.subTest(arguments):
                done = self.orrery(*arguments)
                self.assertEqual(done.returncode, 2)
                self.assertIn(advice, done.stderr)
                self.assertFalse((self.home / "build").exists())

    def test_images_need_no_display(self):
        for options in (["--screenshot", "a.png"], ["--screenshot=a.png"], ["--gif", "a.gif"]):
            self.assertIn("reached the build", self.orrery("gui", *options).stderr)


if __name__ == "__main__":
    unittest.main()
