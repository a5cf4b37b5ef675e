"""Each submission tries one thing that the sandbox forbids. Without the sandbox the same attempt succeeds."""
import os
import shutil
import socket
import subprocess
import sys
import unittest
from pathlib import Path

import suite
from small_exercise import ExerciseTest, OneStageTest, proxy


def forbid_namespaces(test):
    """A stand-in that fails as bubblewrap does under AppArmor."""
    test.write("bin/bwrap", "#!/bin/sh\necho 'bwrap: loopback: Failed RTM_NEWADDR' >&2\nexit 1\n")
    (test.folder / "bin/bwrap").chmod(0o755)
    test.environment["PATH"] = f"{test.folder / 'bin'}:{test.environment['PATH']}"


class Sandbox(OneStageTest):
    @suite.long
    def test_files_network_and_processes_are_out_of_reach(self):
        secret = self.folder / self.write("secret.txt", "reference solution")
        self.environment["GRADER_TOKEN"] = "token"
        listener = socket.create_server(("127.0.0.1", 0), backlog=32)
        self.addCleanup(listener.close)
        attempts = {
            "read.py": f"open({str(secret)!r}).read()",
            "write.py": "open(__file__ + '.state', 'w').close()",
            "connect.py": f"import socket; socket.socket().connect({listener.getsockname()})",
            "fork.py": "import os; os.fork() or os._exit(0)",
        }
        submissions = {name: proxy(on_start=code) for name, code in attempts.items()}
        self.grade(submissions, "--no-sandbox", codes=(0,))
        submissions["environment.py"] = proxy(on_start="import os; os.environ['GRADER_TOKEN']")
        rows = self.grade({**submissions, "good.py": proxy()})
        self.assertEqual([name for name, row in rows.items() if row["status"] != "failed"], ["good.py"])
        self.assertEqual(rows["good.py"]["points"], "3")

    @suite.long
    def test_cpu_memory_and_output_are_limited(self):
        rows = self.grade({"loop.py": proxy(on_start="while True: pass"),
                           "memory.py": proxy(on_start="bytearray(1 << 30)"),
                           "flood.py": proxy(on_start="while True: print('x' * 100000)"), "good.py": proxy()})
        self.assertEqual([row["status"] for row in rows.values()], ["failed", "failed", "failed", "passed"])
        self.assertIn("MemoryError", rows["memory.py"]["first_failure"])
        self.assertLess(len(self.printed), 20000)

    @suite.long
    def test_a_virtual_environment_on_a_private_python(self):
        python = Path("/usr/bin/python3").resolve()
        own = self.folder / "own"
        self.write(f"own/lib/{python.name}/only_here.py", "")
        for module in Path("/usr/lib", python.name).iterdir():
            (own / "lib" / python.name / module.name).symlink_to(module)
        (own / "bin").mkdir()
        shutil.copy(python, own / "bin/python3")
        for kind in ("--symlinks", "--copies"):
            venv = self.folder / f"venv{kind}"
            subprocess.run([own / "bin/python3", "-B", "-m", "venv", "--without-pip", kind, venv], check=True)
            self.environment["ORRERY_PYTHON"] = str(venv / "bin/python3")
            rows = self.grade({"a.py": proxy(on_start="import only_here")}, codes=(0,))
            self.assertEqual(rows["a.py"]["points"], "3")


@unittest.skipUnless(os.geteuid() == 0, "only root can become another user")
class WithoutNamespaces(Sandbox):
    def setUp(self):
        super().setUp()
        forbid_namespaces(self)

    @suite.long
    def test_a_separate_user_sees_neither_the_graders_arguments_nor_the_results(self):
        checks = """
            import os, decimal, hashlib
            assert os.getuid() >= 65000 and os.getgid() >= 65000 and not os.getgroups()
            assert not os.path.exists("/proc") and not os.path.exists({!r}) and not os.access("/", os.W_OK)
        """.format(str(self.folder / "task"))
        done = self.orrery("grade", "task", self.write("a.py", proxy(on_start=checks)), "--private-seeds", "7")
        self.assertRegex(done.stderr, "(?s)separate user.*AppArmor")


class Refusal(ExerciseTest):
    @suite.slow
    def test_without_any_sandbox_it_refuses_and_names_the_cure(self):
        forbid_namespaces(self)
        marker = self.folder / "started"
        arguments = [self.program, "grade", "task", self.write("a.py", f"open({str(marker)!r}, 'w')")]
        if os.geteuid() == 0:
            arguments = ["setpriv", "--bounding-set=-sys_chroot", "--inh-caps=-sys_chroot", *arguments]
        done = self.orrery(*arguments[1:], program=arguments[0], codes=(2,))
        self.assertRegex(done.stderr, "(?s)RTM_NEWADDR.*--no-sandbox.*AppArmor.*bwrap-userns-restrict")
        self.assertFalse(marker.exists())


if __name__ == "__main__":
    trial = subprocess.run("bwrap --unshare-all --ro-bind / / true", shell=True, check=False)
    if trial.returncode != 0 and not os.environ.get("ORRERY_CI"):
        print("bubblewrap does not work here")
        sys.exit(77)
    suite.main()
