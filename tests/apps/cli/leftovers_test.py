"""The next command removes the temporary files of a killed one, and nothing else."""
import contextlib
import fcntl
import os
import signal
import subprocess
import time
import unittest
from collections.abc import Iterator
from pathlib import Path

import suite
from harness import ProgramTest

SCENARIO = "leader-election/first-election"
LESSON = f"lesson: 1\ntitle: T\nsteps: [{{ run: {{ scenario: {SCENARIO} }}, stop: end, say: Done. }}]\n"


@contextlib.contextmanager
def locked(folder: Path) -> Iterator[None]:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)


class Leftovers(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        self.write("short/one.yaml", LESSON)
        for number in range(100):
            self.write(f"long/{number}.yaml", LESSON)
        self.scratch = self.folder / "tmp"
        self.scratch.mkdir()
        self.environment["TMPDIR"] = str(self.scratch)

    def temporaries(self) -> set[Path]:
        return {path for pattern in ("tmp/*", ".orrery-new-*", "site/.orrery-new-*")
                for path in self.folder.glob(pattern)}

    def export(self) -> None:
        self.orrery("export", "short", "--to=html", "--out=site")

    @contextlib.contextmanager
    def suspended_export(self) -> Iterator[set[Path]]:
        """Yields the folders of an export that has files both in TMPDIR and for the site. Kills it afterwards."""
        with subprocess.Popen([self.program, "export", "long", "--to=html", "--out=site"], cwd=self.folder,
                              env=self.environment, stdout=subprocess.DEVNULL, start_new_session=True) as process:
            try:
                while True:
                    time.sleep(0.01)
                    process.send_signal(signal.SIGSTOP)
                    self.assertTrue(os.WIFSTOPPED(os.waitpid(process.pid, os.WUNTRACED)[1]))
                    folders = {path for path in self.temporaries() if os.listdir(path)}
                    if len({path.parent for path in folders}) == 2:
                        break
                    process.send_signal(signal.SIGCONT)
                yield folders
            finally:
                os.killpg(process.pid, signal.SIGKILL)
        # The export's children hold its locks until they have ended too.
        for folder in folders:
            with locked(folder):
                pass

    @suite.slow
    def test_files_stay_while_their_process_lives_and_go_afterwards(self) -> None:
        # The first export stages its files beside the site, which does not exist yet.
        for place in (self.folder, self.folder / "site"):
            with self.suspended_export() as folders:
                self.assertEqual({path.parent for path in folders}, {self.scratch, place})
                self.export()
                self.assertLessEqual(folders, self.temporaries())
            self.export()
            self.assertEqual(self.temporaries(), set())

    def test_only_certain_leftovers_are_removed(self) -> None:
        with self.suspended_export() as folders:
            host, boot = min(folders).name.split("-")[-3:-1]
        own, other = f"orrery-{host}-{boot}-0000000", "12345678"
        old_foreign, old_local = f"orrery-{other}-{other}-{other}", f"orrery-{host}-{other}-00000001"
        kept = ["orrery-9165588a", "orrery-notes", f"{own}1.saved", f"{own}2", f"{own}3", old_foreign,
                f"orrery-{host}-{other}-{other}"]
        removed = [f"{own}4", f"{own}5.removed", f"orrery-{other}-{boot}-{other}", old_local]
        for name in kept + removed:
            self.write(f"tmp/{name}/file", "text")
        for name in (old_foreign, old_local):
            os.utime(self.scratch / name, (0, 0))
        for name in (f"{own}2-file", f"{own}4-file", f"{own}6-file", f"{own}3/{own}7/file"):
            self.write(f"tmp/{name}", "text")
        for name in (f"{own}8", f"{own}4/link"):
            (self.scratch / name).symlink_to(self.folder / "short")
        with locked(self.scratch / f"{own}2"), locked(self.scratch / f"{own}3/{own}7"):
            self.export()
        self.assertCountEqual(os.listdir(self.scratch), [*kept, f"{own}2-file", f"{own}8"])
        self.assertEqual(os.listdir(self.folder / "short"), ["one.yaml"])


if __name__ == "__main__":
    unittest.main()
