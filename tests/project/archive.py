"""Packs the build in ORRERY_BUILD, and uses the archive as another user in a root that has little else."""
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path


ROOT = Path(__file__).resolve().parents[2]
BUSYBOX = next((ROOT / "build/busybox-static").glob("**/bin/busybox"), None)
FINGERPRINT = re.search(r"Fingerprint +(\w{32})", (ROOT / "docs/start/getting-started.md").read_text())[1]
PREFIX = "/opt/an orrery:é"


class Archive(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = Path(folder.name)
        subprocess.run(["/usr/bin/python3", "-B", ROOT / ".ci/package/archive.py", os.environ["ORRERY_BUILD"],
                        cls.folder, ".tar"], check=True, stdout=subprocess.DEVNULL)
        cls.archive, = cls.folder.iterdir()
        subprocess.run(["tar", "-xf", cls.archive], cwd=cls.folder, check=True)
        cls.unpacked = cls.archive.with_suffix("")

    def setUp(self):
        self.home = Path(tempfile.mkdtemp(dir=self.folder))

    def shell(self, script, *more):
        """The root has no C library, /dev, /proc or /etc; `more` adds to it."""
        root = ["--ro-bind", BUSYBOX, "/bin/busybox", "--symlink", "busybox", "/bin/sh", "--ro-bind", self.unpacked,
                PREFIX, "--bind", self.home, "/home", "--tmpfs", "/tmp", "--chdir", "/home"]
        done = subprocess.run(["bwrap", "--unshare-all", "--uid", "1000", "--gid", "1000", "--clearenv", "--setenv",
                               "HOME", "/home", *root, *more, "/bin/sh", "-ec", script, f"{PREFIX}/bin/orrery"],
                              capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done

    def test_a_run_and_a_batch(self):
        self.assertIn(FINGERPRINT, self.shell('"$0" run leader-election/leader-crash').stdout)
        self.shell('ln -s "$0" link; ./link batch leader-election/first-election --seeds 1..3')
        self.assertTrue((self.home / "results/first-election/report.html").is_file())

    def test_the_python_module_finds_the_archives_program(self):
        script = "import orrery_sim; print(orrery_sim.run('leader-election/leader-crash').fingerprints)"
        self.assertIn(FINGERPRINT, subprocess.check_output(
            [sys.executable, "-Bc", script], env={"PYTHONPATH": self.unpacked / "share/orrery/python/src"}, text=True))

    def test_the_window_paints_as_the_built_one_does(self):
        arguments = "leader-election/first-election --seek 500ms --screenshot"
        said = self.shell(f'"$0" gui {arguments} archive.svg; "$0" gui {arguments} a.png').stderr
        self.assertEqual((self.home / "a.png").read_bytes()[:4], b"\x89PNG")
        built = subprocess.run([os.environ["ORRERY_PROGRAM"], "gui", *arguments.split(), "built.svg"], cwd=self.home,
                               check=True, capture_output=True, text=True)
        self.assertLessEqual(set(said.splitlines()), set(built.stderr.splitlines()))
        texts = [re.findall(r'<text [^>]*? x="(.*?)" y="(.*?)"[^>]*>(.*?)</text>', (self.home / name).read_text(), re.S)
                 for name in ("archive.svg", "built.svg")]
        self.assertTrue(texts[0])
        self.assertEqual(*texts)

    def test_a_slurm_task(self):
        """The stand-in for sbatch runs the script that a node would run."""
        (self.home / "sbatch").write_text(
            '#!/bin/sh\necho 7\nfor last; do :; done\nSLURM_ARRAY_TASK_ID=1 sh "$last"\n')
        (self.home / "sbatch").chmod(0o755)
        said = self.shell('PATH=/home:/bin "$0" batch leader-election/first-election --seeds 1..2 --launcher slurm '
                          '--jobs 1', "--dev", "/dev").stderr
        self.assertEqual(said, "orrery batch: 2 runs in 1 task submitted to Slurm as job 7\n")

    def test_grading_with_the_hosts_python_and_the_archives_sandbox(self):
        shutil.copy(ROOT / "tests/teaching/exercises/solutions/circuit_breaker.py", self.home / "mine.py")
        python = Path("/usr/bin/python3").resolve()
        host = ["--proc", "/proc", "--dev", "/dev", "--ro-bind", python, "/usr/bin/python3"]
        for folder in ("/usr/lib", "/usr/lib64", "/lib", "/lib64"):
            host += ["--ro-bind-try", folder, folder]
        self.shell('"$0" grade circuit-breaker mine.py --out grades', *host)
        self.assertIn(",100,100,", (self.home / "grades/grades.csv").read_text())

    @unittest.skipUnless(os.geteuid() == 0, "Gradescope runs an autograder as root")
    def test_the_autograder_in_a_root_that_is_laid_out_as_gradescopes(self):
        subprocess.run([self.unpacked / "bin/orrery", "exercise", "circuit-breaker", "--gradescope", "a.zip",
                        "--private-seeds", "7001"], cwd=self.home, check=True, stdout=subprocess.DEVNULL)
        shutil.unpack_archive(self.home / "a.zip", self.home / "source")
        shutil.copy(self.home / "source/run_autograder", self.home)
        (self.home / "submission").mkdir()
        shutil.copy(ROOT / "tests/teaching/exercises/solutions/circuit_breaker.py", self.home / "submission/mine.py")
        root = ["--bind", self.home, "/autograder", "--proc", "/proc", "--dev", "/dev", "--tmpfs", "/tmp"]
        for folder in ("/usr", "/bin", "/lib", "/lib64"):
            root += ["--ro-bind-try", folder, folder]
        # As in Docker, bubblewrap does not work: both the host's and the archive's fail.
        root += ["--ro-bind", "/bin/false", "/usr/bin/bwrap", "--clearenv", "--setenv", "PATH", "/usr/bin:/bin"]
        done = subprocess.run(["bwrap", *root, "bash", "-ec", "cd /autograder; bash source/setup.sh; "
                               "echo 'exit 1' >/opt/orrery/libexec/bwrap; bash run_autograder"],
                              capture_output=True, text=True)
        self.assertIn("separate user", done.stderr)
        self.assertIn('"score": 100,', (self.home / "results/results.json").read_text())

    def test_every_library_has_a_notice(self):
        self.assertRegex(self.archive.name, r"^orrery-\d+\.\d+\.\d+-linux-\w+\.tar$")
        notices = self.unpacked / "share/licenses"
        listed = (notices / "README.txt").read_text()
        libraries = [file.name for file in (self.unpacked / "lib").glob("lib*.so*")]
        self.assertIn("libc.so.6", libraries)
        packages = re.findall(r"^(\S+) \S+=\d", listed, re.M)
        for package in packages:
            self.assertGreater((notices / f"{package}.txt").stat().st_size, 0)
        files = subprocess.run(["dpkg-query", "--listfiles", *packages], capture_output=True, text=True, check=True)
        self.assertLessEqual(set(libraries), {Path(line).name for line in files.stdout.splitlines()})


if __name__ == "__main__":
    trial = ["bwrap", "--unshare-all", "--ro-bind", "/", "/", "--proc", "/proc", "true"]
    if BUSYBOX is None or not shutil.which("bwrap") or subprocess.run(trial).returncode != 0:
        print("SKIPPED: this test needs Debian's packages and user namespaces")
        sys.exit(1 if os.environ.get("ORRERY_CI") else 77)
    unittest.main()
