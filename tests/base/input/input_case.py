"""Runs the program on files that a test writes."""
import os
import re
import resource
import subprocess
import tempfile
import unittest
from pathlib import Path

QUEUE = """orrery: 1
title: A queue
run_for: 4s
system:
  user:
    kind: client
    arrivals: poisson rate=5/s
    calls: { server: { timeout: 2s } }
  server:
    kind: service
    workers: 2
    service_time: exponential mean=2ms
"""


def changed(text, old, new):
    assert old in text, old
    return text.replace(old, new)


class InputCase(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def write(self, name, content):
        (self.folder / name).write_bytes(content if isinstance(content, bytes) else content.encode())
        return name

    def orrery(self, *arguments):
        def limit():
            resource.setrlimit(resource.RLIMIT_CPU, (60, 60))
        return subprocess.run([os.environ["ORRERY_PROGRAM"], *arguments], cwd=self.folder, capture_output=True,
                              text=True, preexec_fn=limit)

    def fingerprint(self, scenario, *arguments):
        done = self.orrery("run", self.write("s.yaml", scenario), "--json", *arguments)
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return re.findall(r'"fingerprint": ?"(\w+)"', done.stdout)[-1]

    def assert_refused(self, scenario, cause, *arguments, command="validate"):
        done = self.orrery(command, self.write("s.yaml", scenario), *arguments)
        self.assertEqual(done.returncode, 2, done.stdout + done.stderr)
        self.assertIn(cause, done.stdout + done.stderr)
