"""Scenarios as text, and the process that validates and runs them."""
import json
import re
import subprocess

PLAIN = re.compile(r"\w[\w .=/%-]*")


def flow(value):
    """The value as YAML on one line."""
    if isinstance(value, dict):
        return "{ " + ", ".join(f"{key}: {flow(item)}" for key, item in value.items()) + " }" if value else "{}"
    if isinstance(value, list):
        return "[" + ", ".join(map(flow, value)) + "]"
    return value if isinstance(value, str) and PLAIN.fullmatch(value) else json.dumps(value)


def scenario_lines(scenario):
    """Each line of the scenario's file, with what it declares: ("system", GROUP), ("faults", INDEX) or (KEY, None)."""
    for key, value in scenario.items():
        if key == "system":
            yield "system:", (key, None)
            yield from ((f"  {name}: {flow(group)}", (key, name)) for name, group in value.items())
        elif key == "faults" and value:
            yield "faults:", (key, None)
            yield from ((f"  - {flow(fault)}", (key, index)) for index, fault in enumerate(value))
        else:
            yield f"{key}: {flow(value)}", (key, None)


def scenario_text(scenario):
    return "".join(line + "\n" for line, _ in scenario_lines(scenario))


class Runner:
    """The process orrery_sweep (../runner.cpp), started again if a scenario ends it."""

    def __init__(self, path):
        self.path, self.process = path, None

    def ask(self, scenario, seed=None):
        """Validates the scenario, and runs it if there is a seed. "refused" has the errors by scenario_lines' place."""
        if self.process is None:
            self.process = subprocess.Popen([self.path], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                            stderr=subprocess.STDOUT, encoding="utf-8", errors="replace")
        lines = list(scenario_lines(scenario))
        request = {"text": "".join(line + "\n" for line, _ in lines), **({} if seed is None else {"seed": seed})}
        print(json.dumps(request), file=self.process.stdin, flush=True)
        messages = []
        while (line := self.process.stdout.readline()) and not line.startswith("{"):
            messages.append(line.strip())
        response = json.loads(line) if line else {"error": f"loading ended with exit code {self.close()}"}
        if "error" in response:
            response["error"] = "; ".join(messages[:2] + response["error"].splitlines()[:1])
        response["refused"] = {lines[number - 1][1]: text for number, text in reversed(response.get("refused", []))}
        return response

    def close(self):
        process, self.process = self.process, None
        if process is not None:
            process.communicate()
        return process and process.returncode
