"""Installs the build in ORRERY_BUILD, moves the prefix, and uses the programs from there."""
import json
import os
import pty
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

import book
import suite

ROOT = Path(__file__).resolve().parents[2]
BUILD = Path(os.environ["ORRERY_BUILD"])
HAS_WINDOW = os.environ["ORRERY_GUI"] == "1"
SOURCE_COMMANDS = "test lint sweep published bench pictures setup install package site".split()


class Installation(unittest.TestCase):
    def install(self, *options):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = Path(folder.name)
        subprocess.run(["cmake", "--install", BUILD, "--prefix", self.home / "first", *options],
                       check=True, stdout=subprocess.DEVNULL)
        self.prefix = (self.home / "first").rename(self.home / "moved préfix")
        (self.home / "link").symlink_to(self.prefix / "bin/orrery")

    def orrery(self, *arguments, code=0):
        done = subprocess.run([self.home / "link", *arguments], cwd=self.home, capture_output=True, text=True,
                              env={"HOME": str(self.home), "LANG": "C.UTF-8"})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    @suite.slow
    def test_the_command_line(self):
        self.install("--component", "cli")
        share = self.prefix / "share"
        fingerprint = re.search(r"Fingerprint +(\w{32})", (ROOT / "docs/start/getting-started.md").read_text())[1]
        self.assertIn(fingerprint, self.orrery("run", "leader-election/leader-crash"))
        # Only the installation has a scenario with this id.
        (share / "orrery/scenarios/leader-election/first-election.yaml").rename(share / "orrery/scenarios/cqrs/x.yaml")
        self.orrery("batch", "cqrs/x", "--seeds", "1..3")
        self.assertTrue((self.home / "results/x/report.html").is_file())
        examples = share / "orrery/scenarios/exercises/examples"
        self.assertIn("recovered", self.orrery("run", examples / "store.yaml", f"--node=store={examples}/store.py"))
        self.assertIn("compensat", self.orrery("describe", "saga"))
        self.assertRegex(self.orrery("--version"), r"^orrery \d+\.\d+\.\d+ \(([0-9a-f]{7,}(-dirty)?|unknown commit)\)")
        self.assertNotIn(b"libQt", (self.prefix / "bin/orrery").read_bytes())
        for name in ("scenario", "experiment"):
            self.assertIn("properties", json.loads((share / f"orrery/schemas/{name}.schema.json").read_text()))
        for shell, path in [("bash", "bash-completion/completions/orrery"), ("zsh", "zsh/site-functions/_orrery"),
                            ("fish", "fish/vendor_completions.d/orrery.fish")]:
            self.assertEqual((share / path).read_text(), self.orrery("completion", shell))
        commands = self.orrery("complete", "").split()
        self.assertIn("run", commands)
        self.assertEqual(re.findall(r"\.SS orrery (\S+)", (share / "man/man1/orrery.1").read_text()), commands)
        for command in SOURCE_COMMANDS + ["gui"]:
            self.assertNotIn(command, commands)
            self.assertNotRegex(self.orrery("help"), rf"\n  (orrery )?{command}\b")
            self.assertIn("orrery-gui" if command == "gui" else "source tree", self.orrery(command, code=2))

    @suite.slow
    @book.needs_book
    def test_the_manual(self):
        self.install("--component", "cli")
        manual = self.prefix.resolve() / "share/orrery/manual"
        self.assertEqual(book.dead_links(manual, book.read_pages(manual)), [])
        self.assertIn(f"{manual.as_uri()}/study/targets.html#junit-reports;", self.orrery("describe", "junit", code=2))

        # The stand-in for the browser holds the pipe open, so reading to its end waits for it.
        (self.home / "xdg-open").write_text('#!/bin/bash\necho "$1" >&$PIPE\n')
        (self.home / "xdg-open").chmod(0o755)
        screen, terminal = pty.openpty()
        self.addCleanup(os.close, screen)
        self.addCleanup(os.close, terminal)
        for output, display, opened in [(terminal, ":7", f"{manual.as_uri()}/index.html\n"), (terminal, "", ""),
                                        (subprocess.DEVNULL, ":7", "")]:
            reading, writing = os.pipe()
            subprocess.run([self.home / "link", "help", "manual"], stdout=output, pass_fds=[writing], check=True,
                           env={"PATH": str(self.home), "DISPLAY": display, "PIPE": str(writing)})
            os.close(writing)
            with open(reading) as pipe:
                self.assertEqual(pipe.read(), opened)

    @suite.long
    @unittest.skipUnless(HAS_WINDOW, "the window is not built")
    def test_the_window(self):
        self.install()
        self.assertIn("\n  gui ", self.orrery("help"))
        self.orrery("gui", "leader-election/first-election", "--screenshot", "shot.png")
        self.assertEqual((self.home / "shot.png").read_bytes()[:4], b"\x89PNG")
        self.assertIn("screenshot", (self.prefix / "share/man/man1/orrery-window.1").read_text())
        self.assertIn("cannot open a display", self.orrery("gui", code=2))
        share = self.prefix / "share"
        desktop = dict(re.findall(r"(\w+)=(.*)", (share / "applications/orrery.desktop").read_text()))
        self.assertTrue((self.prefix / "bin" / desktop["Exec"].split()[0]).is_file())
        self.assertTrue((share / f"icons/hicolor/scalable/apps/{desktop['Icon']}.svg").is_file())
        self.assertIn(desktop["MimeType"].rstrip(";"), (share / "mime/packages/orrery.xml").read_text())


if __name__ == "__main__":
    suite.main()
