"""--node in the commands, and that nothing else starts a program."""
import os

import suite
from program_harness import TESTS, NodeTest

WINDOW = os.environ.get("ORRERY_WINDOW")
NODE = ("--node", "server=mine.py")
BATCH = ("batch", "s.yaml", "--seeds", "1..2", "--jobs", 1, "-q", "--out", "r", "--measure", "success_rate of client")


class Commands(NodeTest):
    def setUp(self):
        super().setUp()
        self.write("helper.py", "STATUS = 'ok'\n")
        self.node("def on_request(self, request): self.reply(request, helper.STATUS)",
                  "import helper; open('started', 'w').close()")

    def has_started(self):
        marker = self.folder / "started"
        started = marker.exists()
        marker.unlink(missing_ok=True)
        return started

    @suite.long
    def test_only_a_binding_starts_a_program(self):
        self.orrery("run", "s.yaml", *NODE, "--trace", "r.orrery")
        self.orrery(*BATCH, *NODE)
        self.assertTrue(self.has_started())
        self.assertNotIn(b"mine.py", (self.folder / "r.orrery").read_bytes())
        for command in (["validate", "s.yaml"], ["describe", "s.yaml"], ["log", "r.orrery"], ["state", "r.orrery"],
                        ["export", "r.orrery", "--to", "html"]):
            self.orrery(*command)
        for command in (["run", "s.yaml"], BATCH, ["rerun", "r"], ["export", "s.yaml", "--to", "html"],
                        ["export", "r.orrery", "--to", "html", "--all-variants"]):
            self.assertIn("--node server=FILE", self.orrery(*command, codes=[2]).stderr)
        if WINDOW:
            self.orrery("r.orrery", "--screenshot", "r.png", program=WINDOW)
            self.assertIn("--node server=FILE",
                          self.orrery("s.yaml", "--screenshot", "s.png", program=WINDOW, codes=[2]).stderr)
        self.assertFalse(self.has_started())
        for key in ("program", "command", "file"):
            self.scenario(f"{key}: mine.py")
            self.assertIn(f"unknown key '{key}'", self.orrery("validate", "s.yaml", codes=[2]).stderr)

    def test_wrong_bindings(self):
        self.write("mine.cpp", "")
        for values, said in [(["mine.py"], "needs GROUP=FILE"), (["server=nope.py"], "no such file"),
                             (["server=mine.cpp"], "compile a source file first"),
                             (["client=mine.py"], "no group 'client' of kind program; the scenario has server"),
                             (["server=mine.py", "server=mine.py"], "twice")]:
            self.assertIn(said, self.orrery("run", "s.yaml", *(f"--node={one}" for one in values), codes=[2]).stderr)
        self.environment["ORRERY_PYTHON"] = "/bin/true"
        self.assertIn("not Python 3.8", self.orrery("run", "s.yaml", *NODE, codes=[2]).stderr)

    def test_a_program_inherits_no_descriptors(self):
        self.scenario("count: 1", client="")
        self.script("""read line; ls /proc/self/fd | xargs >&2; echo '[["hello", 1, "sh"]]'\n"""
                    "while read line; do echo '[]'; done")
        story = self.result("--trace", "r.orrery", program="mine")["story"]
        self.assertIn("prints: 0 1 2 3", [line["text"] for line in story])  # 3 is the folder that ls reads

    def test_many_seeds_show_the_first_error_and_count_all(self):
        self.node("def on_request(self, request): raise KeyError(1)")
        done = self.orrery("run", "s.yaml", *NODE, "--seeds", "3..4", "--jobs", 1, codes=[1])
        self.assertRegex(done.stdout, r"held 0 of 2 +the program makes no error")
        self.assertRegex(done.stderr, "(?s)Traceback.*orrery run s.yaml --node server=mine.py --seed 3")
        self.assertRegex(self.orrery(*BATCH, *NODE, codes=[1]).stdout,
                         "(?s)program-error in server-. at .*KeyError.*orrery rerun r --node server=mine.py --seed 1")

    @suite.long
    def test_fuzz_and_shrink_find_errors_of_a_program(self):
        self.node("def on_start(self): assert not self.restarted\ndef on_request(self, request): self.reply(request)")
        fuzz = ("fuzz", "s.yaml", *NODE, "--runs", 10, "--first", "--jobs", 1, "--kinds", "crash")
        found = self.orrery(*fuzz, "--shrink-runs", 3, codes=[1]).stdout
        self.assertRegex(found, r"(?s)AssertionError.*orrery run \S+ --node server=mine.py --seed")
        self.node("def on_start(self): self.save(id=os.urandom(9).hex())\ndef on_request(self, r): pass", "import os")
        shrunk = self.orrery("shrink", "s.yaml", *NODE, "--jobs", 1, "--shrink-runs", 2, codes=[1]).stdout
        self.assertIn("not deterministic", shrunk)

    @suite.long
    def test_results_notice_a_changed_program_or_module(self):
        self.orrery(*BATCH, *NODE)
        self.orrery("rerun", "r", *NODE, "--seed", 2, "-q")
        self.assertTrue(self.has_started())
        self.orrery(*BATCH, *NODE)
        self.assertFalse(self.has_started())
        self.write("helper.py", "STATUS = 'failed'\n")
        self.assertIn("mine.py has changed", self.orrery("rerun", "r", *NODE, codes=[2]).stderr)
        self.assertIn("the program of 'server' has changed", self.orrery(*BATCH, *NODE).stderr)
        self.assertTrue(self.has_started())

    @suite.long
    def test_slurm_tasks_run_the_program_and_refuse_a_changed_one(self):
        (self.folder / "fake").mkdir()
        self.environment.update(PATH=f"{TESTS}/study/slurm/fake:{os.environ['PATH']}",
                                FAKE_SLURM=str(self.folder / "fake"))
        self.orrery(*BATCH, *NODE, "--launcher", "slurm")
        self.assertEqual(self.sql("r/results.sqlite", "SELECT outcome FROM runs"), [("unchecked",)] * 2)
        self.write("fake/before", "echo '# edited' >>mine.py")
        batch = [word if word != "r" else "other" for word in BATCH]
        self.assertIn("mine.py has changed", self.orrery(*batch, *NODE, "--launcher", "slurm", codes=[2]).stderr)


if __name__ == "__main__":
    suite.main()
