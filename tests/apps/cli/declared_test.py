"""Walks the table of commands, and holds each command to what it declares about its files.

The table is read from the reference, which table_test.cpp generates. The kernel tells which files a command reads, so
no list of inputs stands here.
"""
import ctypes
import io
import os
import re
import shlex
import shutil
import signal
import struct
import subprocess
import time
import zipfile
from pathlib import Path

import suite
from harness import WINDOW, ProgramTest

REFERENCE = (Path(__file__).resolve().parents[3] / "docs/reference/commands.md").read_text()
SECTIONS = {section.partition("\n")[0]: section for section in REFERENCE.split("\n## ") if "| Option |" in section}
# The rule of each output, by its command and its first spelling.
OUTPUTS = {(command, option): rule for command, section in SECTIONS.items()
           for option, rule in re.findall(r"^\| `([\w-]+).*\| writes a ([\w ]+) \|$", section, re.M)}

FILES = {
    "shop.yaml": """orrery: 1
title: Shop
run_for: 2s
network: { platform: site.xml }
system:
  user: { kind: client, arrivals: trace file=arrivals.txt, calls: { api: { timeout: 100ms } } }
  api: { kind: service, service_time: 5ms }
expect: [{ metric: success_rate, of: user, at_least: 99% }]
""",
    "arrivals.txt": "0.1\n0.4\n0.9\n1.5\n",
    "site.xml": """<?xml version="1.0"?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<platform version="4.1"><zone id="site" routing="Full">
  <host id="a" speed="1Gf" speed_file="speed.txt"/><host id="b" speed="1Gf"/>
  <link id="wire" bandwidth="125MBps" latency="50us"/><route src="a" dst="b"><link_ctn id="wire"/></route>
</zone></platform>
""",
    "speed.txt": "0 1.0\n",
    "lesson.yaml": """lesson: 1
title: Shop
runs: { shop: { scenario: shop.yaml } }
steps:
  - { title: Start, run: shop, say: Requests arrive. }
  - ask: { question: "Who answers?", choices: [api, user], answer: api, explanation: It is the only service. }
""",
    "shop.experiment.yaml": "experiment: 1\nscenario: shop.yaml\nseeds: 1..2\nmeasures: [success_rate of user]\n",
    "helper.py": "",
    "traces.json": '[{"traceId": "1", "id": "1", "kind": "SERVER", "name": "get", "timestamp": 1700000000000000, '
                   '"duration": 900, "localEndpoint": {"serviceName": "api"}}]',
}
CRASH = "--set 'faults.down={ at: 1s, kill: api }'"
PROGRAM = "task/forward.yaml --program proxy=mine.py"
# Command lines that lack only their output.
LINES = {
    ("run", "--trace"): ["shop.yaml", PROGRAM],
    ("run", "--junit"): ["shop.yaml", PROGRAM],
    ("explain", "-o"): [f"shop.yaml {CRASH} --runs 40 --apply 1"],
    ("explain", "--svg"): ["shop.yaml --limits --causes-only"],
    ("batch", "--junit"): ["shop.experiment.yaml -o new"],
    ("rerun", "--trace"): ["results"],
    ("fuzz", "--junit"): ["shop.yaml --runs 1 --shrink-runs 0", f"{PROGRAM} --runs 1 --shrink-runs 0"],
    ("weak-points", "--junit"): ["shop.yaml"],
    ("shrink", "--junit"): [f"shop.yaml {CRASH} --shrink-runs 0"],
    ("gui", "--screenshot"): ["shop.yaml --size 640x400", "lesson.yaml --size 640x400"],
    ("gui", "--gif"): ["run.orrery --until 50ms --view stage --size 320x320"],
    ("import", "-o"): ["traces.json"],
    ("export", "-o"): ["shop.yaml --to html", "shop.yaml --to otlp", "shop.yaml --call user.api --to nginx",
                       "lesson.yaml --to html", "lesson.yaml --to gift", "run.orrery --to html --all-variants",
                       "run.orrery --to otlp", "run.orrery --to svg", f"{PROGRAM} --to otlp"],
    ("exercise", "--gradescope"): ["./frozen --archive portable.tar"],
}
# For each folder: a command line that fills `out`, and then one that reads a file in it and would write that file.
FOLDERS = {
    ("batch", "-o"): ("shop.yaml --seeds 1..2 -o out", "out/runs.csv",
                      "shop.yaml --seeds 1..3 -o out --set 'system.user.arrivals=trace file=out/runs.csv column=seed'"),
}
# They share the mechanism of the folder above, and output_test.py runs them.
OTHER_FOLDERS = {("fuzz", "-o"), ("shrink", "-o"), ("exercise", "folder"), ("grade", "-o")}
# A command line for each command that prints.
PRINTING = {
    "run": "shop.yaml -v", "explain": "shop.yaml --causes-only", "weak-points": "shop.yaml",
    "batch": "shop.experiment.yaml --json", "rerun": "results", "fuzz": "shop.yaml --runs 1 --shrink-runs 0",
    "shrink": "shop.yaml", "gui": "--help", "list": "", "describe": "raft", "import": "traces.json",
    "validate": "shop.yaml", "schema": "", "export": "shop.yaml --to otlp", "log": "run.orrery --all",
    "why": "run.orrery 9", "state": "run.orrery", "replay": "--help", "diff": "run.orrery run.orrery", "exercise": "",
    "grade": "./frozen mine.py --no-sandbox --stage forward --no-shrink", "completion": "bash", "help": "",
    "upgrade": "shop.yaml",
}
GREEN = '<?xml version="1.0"?>\n<testsuites><testsuite name="earlier"><testcase name="all"/></testsuite></testsuites>\n'
IN_ACCESS = 1


class Declared(ProgramTest):
    def setUp(self):
        super().setUp()
        for name, text in FILES.items():
            self.write(name, text)

    def prepare(self):
        self.orrery("run", "shop.yaml", "--trace", "run.orrery")
        self.orrery("batch", "shop.experiment.yaml", "-o", "results")
        self.orrery("exercise", "circuit-breaker", "task")
        self.orrery("exercise", "circuit-breaker", "frozen", "--freeze")
        self.write("mine.py", "import helper\n" + (self.folder / "task/solution.py").read_text())
        self.write("helper.py", "LIMIT = 1\n")
        self.write("orrery-portable/lib/ld.so", "")
        shutil.make_archive(self.folder / "portable", "tar", self.folder, "orrery-portable")

    def files_read_by(self, arguments):
        libc = ctypes.CDLL(None)
        with open(libc.inotify_init1(os.O_NONBLOCK), "rb", buffering=0) as events:
            watched = {libc.inotify_add_watch(events.fileno(), bytes(path), IN_ACCESS): path
                       for path in self.inputs}
            self.orrery(*arguments, codes=(0, 1, 4))
            return sorted({watched[event[0]] for event in struct.iter_unpack("iIII", events.read(1 << 20))})

    def test_every_declared_output_and_every_command_is_tried_here(self):
        self.assertEqual(set(OUTPUTS), {*LINES, *FOLDERS, *OTHER_FOLDERS})
        self.assertEqual(set(SECTIONS), set(PRINTING))

    @suite.slow
    @suite.sampled
    def test_no_output_replaces_a_file_that_the_command_reads(self):
        self.prepare()
        self.inputs = [path for path in self.folder.rglob("*") if path.is_file()]
        uses = [(*output, line) for output, lines in LINES.items() for line in lines if WINDOW or output[0] != "gui"]
        for number, (command, option, line) in suite.sample(enumerate(uses), 8):
            suffix = {"--screenshot": ".png", "--gif": ".gif"}.get(option, ".out")
            arguments = [command, *shlex.split(line), option]
            inputs = self.files_read_by([*arguments, f"{number}{suffix}"])
            self.assertGreater((self.folder / f"{number}{suffix}").stat().st_size, 0)
            self.assertTrue(inputs, arguments)
            for file in inputs:
                with self.subTest(arguments=arguments, file=file.name):
                    link, before = self.folder / f"link{suffix}", file.read_bytes()
                    link.unlink(missing_ok=True)
                    link.symlink_to(file)
                    done = self.orrery(*arguments, link.name, codes=(0, 1, 2, 4))
                    after = file.read_bytes()
                    file.write_bytes(before)
                    self.assertTrue(after == before)
                    self.assertEqual(done.returncode, 2, done.stderr)
                    self.assertIn(link.name, done.stderr)
        self.assertFalse(list(self.folder.glob(".orrery-new-*")))

    def test_an_option_is_never_the_name_of_an_output(self):
        before = set(self.folder.iterdir())
        for command, option in OUTPUTS:
            start = {"exercise": ["circuit-breaker"], "grade": ["circuit-breaker", "helper.py"], "rerun": ["results"],
                     "import": ["traces.json"], "export": ["shop.yaml", "--to=otlp"]}.get(command, ["shop.yaml"])
            endings = [[option, "--progress"], [option, "-x"], [f"{option}=--json"]]
            for ending in [["--", "-x"]] if option == "folder" else endings[:2] if option == "-o" else endings:
                with self.subTest(command=command, ending=ending):
                    done = self.orrery(command, *start, *ending, codes=(2,))
                    self.assertRegex(done.stderr, "needs a value|looks like an option|unknown option '(-x|--progress)'")
        self.assertIn("--junit needs a value", self.orrery("run", "--junit=", "shop.yaml", codes=(2,)).stderr)
        self.assertIn("--as needs a value", self.orrery("run", "-", "--as", "--json", codes=(2,)).stderr)
        self.assertIn("--work needs a value", self.orrery("grade", "a", "b", "--work", "--json", codes=(2,)).stderr)
        self.assertEqual(set(self.folder.iterdir()), before)

    @suite.slow
    def test_a_dash_is_standard_output_or_is_refused(self):
        self.prepare()
        self.write("-", "mine")
        for (command, option), rule in OUTPUTS.items():
            with self.subTest(command=command, option=option):
                if rule in ("folder", "run file") or command == "gui":
                    start = ["a", "b"] if command == "grade" else ["a"]
                    done = self.orrery(command, *start, *([] if option == "folder" else [option]), "-", codes=(2,))
                    self.assertIn("cannot be - (standard output)", done.stderr)
                    continue
                arguments = [command, *shlex.split(LINES[command, option][0]), option]
                done = subprocess.run([self.program, *arguments, "-"], cwd=self.folder, env=self.environment,
                                      capture_output=True)
                name = f"{command}{option}"
                self.orrery(*arguments, name, codes=(done.returncode,))
                self.assertIn(done.returncode, (0, 1, 4), done.stderr)
                written = (self.folder / name).read_bytes()
                if command == "exercise":  # a zip file has the times of its members
                    self.assertIsNone(zipfile.ZipFile(io.BytesIO(done.stdout)).testzip())
                    self.assertEqual(len(done.stdout), len(written))
                else:
                    self.assertEqual(done.stdout, written)
        self.assertEqual((self.folder / "-").read_text(), "mine")
        self.assertIn("both write", self.orrery("run", "shop.yaml", "--junit", "-", "--json", codes=(2,)).stderr)
        self.assertIn("a folder", self.orrery("export", "lesson.yaml", "--to=runs", "-o", "-", codes=(2,)).stderr)

    def test_no_report_of_a_batch_survives_a_refusal(self):
        self.orrery("batch", "shop.experiment.yaml")
        [default] = (self.folder / "results").iterdir()
        shutil.copytree(default, self.folder / "earlier")
        for folder, line in [
                *((self.folder / "out", f"{line} -o out") for line in (
                    "shop.yaml --unknown", "shop.yaml --seeds x", "shop.yaml --junit", "", "traces.json", "none.yaml",
                    "shop.yaml --junit shop.yaml", "shop.yaml --program a=none.py", "shop.yaml --cpus-per-task 2")),
                (default, "shop.experiment.yaml --jobs 0"), (default, "--unknown 3 shop.experiment.yaml")]:
            with self.subTest(line):
                shutil.copytree(self.folder / "earlier", folder, dirs_exist_ok=True)
                self.orrery("batch", *shlex.split(line), codes=(2,))
                self.assertEqual([path.name for path in folder.glob("[a-z]*")], ["results.sqlite"])
        shutil.copytree(self.folder / "earlier", default, dirs_exist_ok=True)
        for line, code in (("shop.experiment.yaml --help", 0), ("lesson.yaml --unknown", 2)):
            self.orrery("batch", *shlex.split(line), codes=(code,))
        self.assertTrue((default / "report.html").exists())

    def test_a_folder_keeps_a_file_of_its_own_that_the_command_reads(self):
        for (command, _), (first, file, second) in FOLDERS.items():
            self.orrery(command, *shlex.split(first))
            before = (self.folder / file).read_bytes()
            self.assertIn("is an input file", self.orrery(command, *shlex.split(second), codes=(2,)).stderr)
            self.assertEqual((self.folder / file).read_bytes(), before)

    def test_an_input_survives_that_standard_input_or_an_invalid_scenario_hides(self):
        with open(self.folder / "shop.yaml") as text:
            done = subprocess.run([self.program, "run", "-", "--junit", "shop.yaml"], stdin=text, cwd=self.folder,
                                  capture_output=True, text=True)
        self.assertIn("is the input file", done.stderr)
        self.orrery("run", self.write("bad.yaml", FILES["shop.yaml"] + "]"), "--junit", "arrivals.txt", codes=(2,))
        for name in ("shop.yaml", "arrivals.txt"):
            self.assertEqual((self.folder / name).read_text(), FILES[name])

    @suite.slow
    @suite.sampled
    def test_a_failed_write_to_standard_output_gives_its_reason(self):
        self.prepare()
        lines = [[self.program, command, *shlex.split(line)] for command, line in PRINTING.items()]
        for line in suite.sample(lines + ([[WINDOW, "--help"]] if WINDOW else []), 6, 1):
            with self.subTest(line[1:]), open("/dev/full", "w") as full:
                done = subprocess.run(line, stdout=full, stderr=subprocess.PIPE, text=True, cwd=self.folder,
                                      env=self.environment)
                self.assertEqual(done.returncode, 2)
                self.assertIn("cannot write to standard output: No space left on device", done.stderr)

    @suite.long
    def test_a_failed_write_to_a_file_gives_an_error(self):
        self.prepare()
        for (command, option), lines in LINES.items():
            link = self.folder / {"--screenshot": "full.png", "--gif": "full.gif"}.get(option, "full")
            link.unlink(missing_ok=True)
            link.symlink_to("/dev/full")
            if WINDOW or command != "gui":
                done = self.orrery(command, *shlex.split(lines[0]), option, link.name, codes=(2,))
                self.assertIn(link.name, done.stderr)

    @suite.slow
    def test_no_earlier_report_survives_a_refusal_or_a_kill(self):
        report = self.folder / "report.xml"
        self.write("invalid.yaml", FILES["shop.yaml"].replace("service_time", "time"))
        # Its node never answers, so the command is still running when it is killed.
        self.write("waits.yaml", "orrery: 1\ntitle: T\nrun_for: 1s\nresult: '{messages_delivered}'\n"
                                 "system: { one: { kind: program } }\n")
        (self.folder / self.write("node", "#!/bin/sh\ntouch started\nexec sleep 600\n")).chmod(0o755)
        for command, option in (output for output, rule in OUTPUTS.items() if rule == "report"):
            for arguments in (["invalid.yaml"], ["shop.yaml", "--unknown"], ["shop.yaml", "--jobs", "0"], []):
                report.write_text(GREEN)
                self.orrery(command, *arguments, option, report, codes=(2,))
                self.assertIn("<error", report.read_text(), (command, arguments))
            report.write_text(GREEN)
            self.orrery(command, "--help", option, report)
            self.assertEqual(report.read_text(), GREEN)
            (self.folder / "started").unlink(missing_ok=True)
            with subprocess.Popen([self.program, command, "waits.yaml", "--program=one=node", option, report],
                                  cwd=self.folder, env=self.environment | {"TMPDIR": str(self.folder)},
                                  stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                  start_new_session=True) as process:
                while not (self.folder / "started").exists():
                    self.assertIsNone(process.poll(), command)
                    time.sleep(0.01)
                os.killpg(process.pid, signal.SIGKILL)
            self.assertIn("<error", report.read_text(), command)

    @suite.long
    def test_the_pictures_of_a_lesson_replace_no_file_of_the_user(self):
        if not WINDOW:
            self.skipTest("needs the window")
        command = ("gui", "lesson.yaml", "--step", "all", "--size", "640x400", "--screenshot", "slides/s.png")
        self.write("slides/s-02.png", "notes")
        self.assertIn("s-02.png was not written by Orrery", self.orrery(*command, codes=(2,)).stderr)
        self.assertEqual([path.name for path in (self.folder / "slides").iterdir()], ["s-02.png"])
        self.write("slides/s-02.png", b"\x89PNG mine")
        for _ in range(2):
            self.orrery(*command)
        self.assertEqual(sorted(path.name for path in (self.folder / "slides").glob("s-*")),
                         ["s-01.png", "s-02.png", "s-02.png.old", "s-03.png", "s-03a.png"])
        self.assertEqual((self.folder / "slides/s-02.png.old").read_bytes(), b"\x89PNG mine")


if __name__ == "__main__":
    suite.main()
