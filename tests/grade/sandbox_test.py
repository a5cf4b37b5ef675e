"""Each submission tries one thing that the sandbox forbids. Without the sandbox the same attempt succeeds."""
import os
import socket
import subprocess
import unittest

from small_exercise import EXERCISE, ExerciseTest, proxy


class Sandbox(ExerciseTest):
    def setUp(self):
        super().setUp()
        self.write("task/exercise.yaml", EXERCISE[:EXERCISE.index("  - { id: crash")])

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

    def test_cpu_memory_and_output_are_limited(self):
        rows = self.grade({"loop.py": proxy(on_start="while True: pass"),
                           "memory.py": proxy(on_start="bytearray(1 << 30)"),
                           "flood.py": proxy(on_start="while True: print('x' * 100000)"), "good.py": proxy()})
        self.assertEqual([row["status"] for row in rows.values()], ["failed", "failed", "failed", "passed"])
        self.assertIn("MemoryError", rows["memory.py"]["first_failure"])
        self.assertLess(len(self.printed), 20000)


if __name__ == "__main__":
    trial = subprocess.run("bwrap --unshare-all --ro-bind / / true", shell=True, check=False)
    if trial.returncode != 0 and not os.environ.get("ORRERY_CI"):
        print("SKIPPED: bubblewrap does not work here")
    else:
        unittest.main()
