"""A lecturer's own exercise: a proxy that answers, and then one that survives a crash of a backend."""
import json
import textwrap

from harness import ProgramTest

SCENARIO = """orrery: 1
title: A proxy
run_for: 2s
network: { preset: lan }
system:
  client: { kind: client, arrivals: constant rate=5/s, calls: { proxy: { timeout: 500ms } } }
  proxy: { kind: program, calls: { backend: { timeout: 1s } } }
  backend: { kind: service, count: 2, service_time: 1ms }
expect:
  - { metric: success_rate, of: client, is: 100% }
"""
EXERCISE = """orrery-exercise: 1
title: A proxy
group: proxy
stages:
  - { id: calm, title: Answer, scenario: calm.yaml, points: 3, seeds: 1 }
  - { id: crash, title: Fail over, scenario: crash.yaml, points: 7, seeds: 1..2 }
"""
ONE_STAGE = EXERCISE[:EXERCISE.index("  - { id: crash")]


def proxy(backends=2, on_start="pass"):
    return f"""from orrery import Node
class Proxy(Node):
    def on_start(self):
{textwrap.indent(textwrap.dedent(on_start), " " * 8)}
    async def on_request(self, request):
        for backend in self.groups["backend"][:{backends}]:
            answer = await self.call(backend, request, 0.1)
            if answer is not None and answer.status == "ok":
                return self.reply(request, "ok")
"""


class ExerciseTest(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("task/exercise.yaml", EXERCISE)
        self.write("task/calm.yaml", SCENARIO)
        self.write("task/crash.yaml", SCENARIO + "faults:\n  - { at: 1s, crash: backend-1 }\n")

    def grade(self, submissions, *options, codes=(1,)):
        files = [self.write(f"class/{name}", text) for name, text in submissions.items()]
        self.printed = self.orrery("grade", "task", *files, "--out", "out", *options, codes=codes).stdout
        return {row["submission"].removeprefix("class/"): row for row in self.csv("out/grades.csv")}

    def use_two_groups(self):
        """The first stage has only the proxy. In the second, the student also writes the backend."""
        groups = "groups: { proxy: front.py, backend: back.py }"
        self.write("task/exercise.yaml", EXERCISE.replace("group: proxy", groups))
        self.write("task/calm.yaml", SCENARIO.replace("backend", "store"))
        self.write("task/crash.yaml", SCENARIO.replace("service, count: 2, service_time: 1ms", "program"))
        return {"front.py": proxy().replace('["backend"]', '.get("backend", self.groups.get("store"))'),
                "back.py": "from orrery import Node\nclass Back(Node):\n    def on_request(self, request):\n"
                           "        self.reply(request, 'ok')\n"}

    def results(self, name="."):
        return json.loads((self.folder / "out" / name / "results.json").read_text())


class OneStageTest(ExerciseTest):
    def setUp(self) -> None:
        super().setUp()
        self.write("task/exercise.yaml", ONE_STAGE)
