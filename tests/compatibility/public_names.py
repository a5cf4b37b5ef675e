"""Collects the public names of the built program, one line each: the category, then the name and its scope.

Run as a script, prints the lines that released/names.txt lacks. Append them when a version is released.
"""
import ast
import json
import re

from harness import RELEASED, WINDOW, ProgramTest


def schema_names(schema, path):
    for value in schema.get("enum", []):
        yield f"metric {value}" if path == "expectation.metric" else f"choice {path} {value}"
    for branch in schema.get("anyOf", []) + ([schema["items"]] if "items" in schema else []):
        yield from schema_names(branch, path)
    for key, child in schema.get("properties", {}).items():
        yield f"setting {path}.{key}"
        yield from schema_names(child, f"{path}.{key}")


def json_names(value, path):
    if isinstance(value, list):
        for item in value:
            yield from json_names(item, path)
    elif isinstance(value, dict):
        for key, child in value.items():
            yield f"json {path}.{key}"
            yield from json_names(child, f"{path}.{key}")


class PublicNames(ProgramTest):
    def listed(self, *arguments):
        return re.findall(r"^  ([a-z][\w/-]*)(?:  |$)", self.orrery(*arguments).stdout, re.MULTILINE)

    def command_names(self):
        yield from (f"topic {name}" for name in self.orrery("complete", "list", "").stdout.split())
        yield from (f"format {name}" for name in self.orrery("complete", "export", "a", "--to", "").stdout.split())
        for command in self.listed("help", "--all"):
            yield f"command {command}"
            text = self.orrery("help", command).stdout
            for flags in re.findall(r"^  (-[-\w,]+)", text, re.MULTILINE):
                yield from (f"flag {command} {flag}" for flag in flags.split(","))
            if command == "gui":
                if WINDOW:
                    text += self.orrery("--help", program=WINDOW).stdout.partition("Examples")[0]
                yield from (f"flag gui {flag}" for flag in re.findall(r"--[a-z-]+", text))
            elif command in ("sweep", "published"):  # ./orrery passes their flags to test programs
                yield from (f"script-flag {command} {flag}" for flag in re.findall(r"--[a-z-]+", text))

    def accepts_flag(self, command, flag):
        arguments, program = (["missing.yaml"], WINDOW) if command == "gui" else ([command], None)
        done = self.orrery(*arguments, flag, codes=(0, 2), program=program)
        return not re.search("unknown option|unexpected argument", done.stderr)

    def language_names(self):
        for file in ("scenario", "experiment"):
            schema = json.loads(self.orrery("schema", file).stdout)
            yield from schema_names(schema, file)
            for name, definition in schema["$defs"].items():
                section, _, owner = name.partition("-")
                spellings = [owner or name]
                if owner and section == "group":
                    spellings = definition["properties"].pop("kind").get("enum", spellings)
                elif owner:
                    spellings += [alias for alias, rule in definition.get("dependentSchemas", {}).items()
                                  if owner in rule["properties"]]
                for spelling in spellings:
                    if owner:
                        yield f"{'kind' if section == 'group' else 'fault'} {spelling}"
                    yield from schema_names(definition, spelling)
        for file in ("lesson", "exercise", "challenge", "course"):
            for name, definition in json.loads(self.orrery("schema", file).stdout)["$defs"].items():
                yield from schema_names(definition, f"{file}:{name}")
        yield from (f"event {name}" for name in self.listed("list", "events"))
        yield from (f"invariant {name}" for name in self.listed("list", "checkers"))

    def scenario_names(self, scenarios):
        for scenario in scenarios:
            yield f"scenario {scenario}"
            for run in self.json("run", scenario, "--until", "0s", "--trace", "start.orrery")["runs"]:
                if run["variant"]:
                    yield f"variant {scenario} {run['variant']}"
                yield from (f"invariant {invariant['name']}" for invariant in run["invariants"])
            for file in self.folder.glob("start*.orrery"):
                yield from (f"group {scenario} {name}" for name, in self.sql(file, 'SELECT "group" FROM nodes'))
                yield from (f"fault-id {scenario} {name}" for name, in self.sql(file, "SELECT id FROM faults"))
                file.unlink()

    def output_names(self):
        scenarios = self.unpack_scenarios("f0f4e28")
        trip = scenarios / "circuit-breaker/first-trip.yaml"
        stored = self.unpack("wrong-balance.v2.orrery")
        yield from json_names(self.json("run", trip, "--trace", "run.orrery"), "run")
        for name in ("experiments/backoff", "event-sourcing/wrong-balance"):
            yield from json_names(self.json("run", scenarios / f"{name}.yaml"), "run")
        yield from json_names(self.json_lines("run", trip, "--seeds", "1..2"), "seeds")
        yield from json_names(self.json_lines("log", "run.orrery", "--all"), "log")
        yield from json_names(self.json("state", "run.orrery"), "state")
        yield from json_names(self.json("replay", stored, 1, "--without", 1), "replay")
        yield from json_names(self.json("why", "run.orrery", 100), "why")
        yield from json_names(self.json("diff", "run.orrery", stored), "diff")
        yield from json_names(self.json("validate", self.write("bad.yaml", "orrery: 1\nx: 1"), codes=(2,)), "validate")
        yield from json_names(self.json("list", "patterns"), "list")
        yield from json_names(self.json("run", "cqrs/write-and-publish"), "run")
        batch = ["batch", scenarios / "experiments/breaker-trip.experiment.yaml", "--seeds", "1..2", "--out", "out"]
        self.orrery(*batch, codes=(0, 1))
        yield from json_names(self.json_lines(*batch), "batch")
        yield from json_names(self.json("rerun", "out"), "rerun")
        self.orrery("export", "run.orrery", "--to", "csv", "-o", "out/export.csv")
        # A violation that the scenario expects would be no finding.
        dual_write = (scenarios / "cqrs/write-and-publish.yaml").read_text().replace("is: violated, ", "")
        fuzz = [self.write("dual-write.yaml", dual_write), "--runs", 20, "--shrink-runs", 2]
        # The keys below `faults` are the kinds that happened to be drawn.
        yield from (name for name in json_names(self.json("fuzz", *fuzz), "fuzz") if ".variants.faults." not in name)
        grade = ["grade", "circuit-breaker", self.write("empty.py", ""), "--no-sandbox", "--out", "out"]
        yield from json_names(self.json(*grade, codes=(1,)), "grades")
        yield from json_names(json.loads((self.folder / "out/results.json").read_text()), "grade")
        for file in self.folder.glob("out/*.csv"):
            yield from (f"csv {file.name} {column}" for column in self.csv(file)[0])
        columns = "SELECT t.name || '.' || c.name FROM sqlite_master t, pragma_table_xinfo(t.name) c"
        yield from (f"sql run-file {name}" for name, in self.sql("run.orrery", columns))
        yield from (f"sql run-file meta:{key}" for key, in self.sql("run.orrery", "SELECT key FROM meta"))
        yield from (f"sql results {name}" for name, in self.sql("out/results.sqlite", columns))
        yield from self.design_names(columns)

    def design_names(self, columns):
        """The output of the commands that find, tune and grade designs."""
        scenarios = self.unpack_scenarios("d752f762")
        retry, challenge = scenarios / "ambassador/first-retry.yaml", scenarios / "challenges/lunch-rush.yaml"
        yield from json_names(self.json("explain", retry, "--set=system.sidecar.calls.backend.retry.max_attempts=1"),
                              "explain")
        yield from json_names(self.json("weak-points", retry), "weak-points")
        yield from json_names(self.json("import", scenarios / "traces/hotrod.jaeger.json.gz"), "import")
        tuning = ["--vary=system.sidecar.calls.backend.timeout=60ms,200ms", "--minimise=mean latency of app",
                  "--target={ metric: success_rate, of: app, at_least: 99% }", "--budget=20", "--out=tuned"]
        yield from json_names(self.json_lines("batch", retry, *tuning), "tuning")
        yield from (f"sql tuning {name}" for name, in self.sql("tuned/results.sqlite", columns)
                    if name.startswith("batch_"))
        yield from json_names(self.json("validate", challenge), "validate-challenge")
        self.orrery("exercise", challenge, "design")
        yield from json_names(self.json("grade", challenge, "design", "--no-shrink", "--out=designs"), "designs")
        for file in ("tuned/tuning.csv", "tuned/finalists.csv", "tuned/search.csv", "tuned/target.csv",
                     "tuned/conditions.csv", "designs/grades.csv"):
            yield from (f"csv {file} {column}" for column in self.csv(file)[0])

    def challenge_names(self):
        for name in self.listed("list", "challenges"):
            yield f"challenge {name}"
            stages = self.orrery("describe", f"challenges/{name}").stdout.partition("\nStages")[2]
            yield from (f"challenge-points {name} {stage} {points}"
                        for stage, points in re.findall(r"(?ms)^  (\S+) .*?\((\d+)\s+points", stages))

    def course_names(self):
        yield from (f"lesson {name}" for name in self.listed("list", "lessons"))
        for name in self.listed("list", "exercises"):
            yield f"exercise {name}"
            self.orrery("exercise", name, name)
            yield from (f"stage {name} {file.stem}" for file in (self.folder / name).glob("*.yaml")
                        if file.stem != "exercise")
            stages = (self.folder / name / "exercise.yaml").read_text()
            yield from (f"points {name} {stage} {points}"
                        for stage, points in re.findall(r"\bid: ([\w-]+),.*\bpoints: (\d+)", stages))
            library = (self.folder / name / "orrery.py").read_text()
        for owner in ast.parse(library).body:
            members = owner.body if isinstance(owner, ast.ClassDef) else []
            names = [getattr(owner, "name", "_")]
            names += [f"{owner.name}.{member.name}" for member in members if isinstance(member, ast.FunctionDef)]
            yield from (f"python {name}" for name in names if not re.search(r"\b_", name))

    def all_names(self):
        return {*self.command_names(), *self.language_names(), *self.output_names(), *self.course_names(),
                *self.challenge_names(), *self.scenario_names(self.listed("list", "scenarios")),
                *(f"experiment {name}" for name in self.listed("list", "experiments"))}


def released_names():
    return (RELEASED / "names.txt").read_text().splitlines()


if __name__ == "__main__":
    collector = PublicNames()
    collector.setUp()
    for line in sorted(collector.all_names() - set(released_names())):
        print(line)
    collector.doCleanups()
