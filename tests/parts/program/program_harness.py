"""Small scenarios with a program group, and programs for them, in a temporary folder."""
import sys
import textwrap
from pathlib import Path

TESTS = Path(__file__).resolve().parents[2]
EXAMPLES = TESTS.parent / "scenarios/exercises/examples"
sys.path.append(str(TESTS / "compatibility"))
from harness import ProgramTest  # noqa: E402

CLIENT = "{ kind: client, arrivals: poisson rate=20/s, calls: { server: { timeout: 500ms } } }"


class NodeTest(ProgramTest):
    def setUp(self):
        super().setUp()
        self.environment["ORRERY_PYTHON"] = sys.executable
        self.scenario()

    def scenario(self, server="count: 2", more="", client=CLIENT, **groups):
        lines = "".join(f"  {name}: {group}\n" for name, group in {"client": client, **groups}.items() if group)
        self.write("s.yaml", f"orrery: 1\ntitle: Test\nrun_for: 1s\nsystem:\n  server: {{ kind: program, {server} }}\n"
                             f"{lines}{more}\n")

    def node(self, methods, before=""):
        """Writes mine.py. Its methods begin at line 4."""
        return self.write("mine.py", f"from orrery import *\n{before}\nclass Server(Node):\n"
                                     + textwrap.indent(textwrap.dedent(methods).strip("\n"), "    ") + "\n")

    def script(self, text):
        self.write("mine", "#!/bin/sh\n" + text + "\n")
        (self.folder / "mine").chmod(0o755)
        return "mine"

    def result(self, *arguments, program="mine.py", scenario="s.yaml", codes=(0,)):
        return self.json("run", scenario, "--node", f"server={program}", *arguments, codes=codes)["runs"][0]

    def prints(self, *arguments):
        return [line["text"].removeprefix("prints: ") for line in self.result(*arguments)["story"]
                if line["text"].startswith("prints: ")]
