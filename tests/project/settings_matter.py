"""Each setting of each kind changes the fingerprint of some run, and `validate` warns where another makes it idle.

The settings come from the schema. setting_witnesses.txt has a run for each: the kind, the setting, a scenario, its
variant or `-`, a group, the changed value, and overrides for both runs. The group is given that kind. A setting that
must fit the rest of the system has a value that is `refused:` instead. `--search` adds the rows that it can find.
All kinds share the section `deployment`, so its settings have one row each, with the kind `any`.
Faults and the settings of the network are in tests/engine/network/faults_matter.py.
"""
import functools
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

import suite
from harness import ProgramTest

ROOT = Path(__file__).resolve().parents[2]
TABLE = Path(__file__).with_name("setting_witnesses.txt")
IS_SEARCH = sys.argv[1:] == ["--search"]
REFUSED = "refused: "
# A kind has these from a table that it shares, and refuses them.
NEVER_USED = {("controller", "bytes_per_key"): "scenarios/publish-subscribe/fail-over.yaml",
              ("replica-shard", "catch_up_rounds"): "scenarios/sharding/replica-sets.yaml"}
GENERAL = {"kind", "label", "count", "on", "beside", "per_host", "calls", "handles", "deployment", "left_out"}
# The descriptions of other names for a setting, and of a product's settings that are not modelled.
NO_SETTINGS = ("Alias of", "Not modelled")
ANY_KIND, DEPLOYMENT_SCENARIO = "any", "tests/run/supervisor/data/every-setting.yaml"
QUANTITY = re.compile(r"(\d+(?:\.\d+)?)(ns|us|ms|s|min|h|B|KiB|MiB|/s|%|)(?![\w.])|(\d+)(ms|s)(?=\.\.)")


def orrery(*arguments):
    """The search passes over slow runs, which would make the test slow."""
    try:
        return subprocess.run([os.environ["ORRERY_PROGRAM"], *arguments], cwd=ROOT, capture_output=True, text=True,
                              timeout=1 if IS_SEARCH else None, check=False).stdout
    except subprocess.TimeoutExpired:
        return ""


def leaves(schema, path=""):
    inner = schema.get("anyOf", [schema])[0]
    if "properties" not in inner or path == "mix.":
        yield path[:-1], schema
        return
    for key, part in inner["properties"].items():
        if not part.get("description", "").startswith(NO_SETTINGS) and (path or key not in GENERAL):
            yield from leaves(part, f"{path}{key}.")


@functools.cache
def settings():
    """A program's settings are tested with its protocol, because it runs only with a program file."""
    definitions = json.loads(orrery("schema"))["$defs"]
    shared = {(ANY_KIND, path): schema for path, schema in leaves(definitions["deployment"], "deployment.")}
    return {(name.removeprefix("group-"), path): schema
            for name, kind in definitions.items()
            if name.startswith("group-") and name != "group-program" for path, schema in leaves(kind)} | shared


@functools.cache
def fingerprint(scenario, variant, overrides):
    options = [word for one in overrides for word in ("--set", one)] + ["--variant", variant] * (variant != "-")
    return "".join(re.findall(r'"fingerprint": *"(\w+)"', orrery("run", scenario, "--json", *options))[:1])


def changes_run(kind, path, scenario, variant, group, value, *overrides):
    if kind != ANY_KIND:
        overrides = (*overrides, f"system.{group}.kind={kind}")
    before = fingerprint(scenario, variant, overrides)
    after = fingerprint(scenario, variant, (*overrides, f"system.{group}.{path}={value.removeprefix(REFUSED)}"))
    return bool(before) and before != after and bool(after) != value.startswith(REFUSED)


def witnesses():
    rows = (line.split(" | ") for line in TABLE.read_text().splitlines())
    return {(kind, path): rest for kind, path, *rest in rows}


def scale(factor, found):
    return f"{max(1, round(float(found[1] or found[3]) * factor))}{found[2] or found[4] or ''}"


def other_values(schema):
    inner = schema.get("anyOf", [schema])[0]
    if "enum" in inner or inner.get("type") == "boolean":
        return [str(word) for word in inner.get("enum", ["true", "false"])]
    default = str(schema.get("default", "none"))
    scaled = [QUANTITY.sub(functools.partial(scale, factor), default) for factor in (0.3, 3)]
    by_type = [value for unit, values in (("/s", ["77/s"]), ("ns|", ["1ms", "300ms"]), ("iB", ["64B", "1MiB"]),
                                          ("%", ["90%"])) if unit in inner.get("pattern", "") for value in values]
    return [value for value in scaled if value != default] + (by_type or ["1", "2"] * (inner.get("type") != "string"))


def places_by_kind():
    """Groups of the shipped and the regression scenarios, those of the shortest runs first."""
    places = {ANY_KIND: [(0, DEPLOYMENT_SCENARIO, "-", group, "") for group in ("web", "proxy")]}
    for file in sorted([*ROOT.glob("scenarios/*/*.yaml"), *ROOT.glob("tests/patterns/*/cases/*.yaml")]):
        text, name = file.read_text(), str(file.relative_to(ROOT))
        if "\nsystem:" not in text or file.parent.name in ("lessons", "experiments"):
            continue
        variant = (re.findall(r"^variants:\n.*?id: ([\w-]+)", text, re.M | re.S) or ["-"])[0]
        began = time.monotonic()
        fingerprint(name, variant, ())
        took = time.monotonic() - began
        for group, kind, rest in re.findall(r"^  ([\w-]+):\s+\{? ?kind: ([\w-]+)(.*(?:\n    .*)*)", text, re.M):
            places.setdefault(kind, []).append((took, name, variant, group, rest + text[text.find("\nvariants:"):]))
    return {kind: sorted(found) for kind, found in places.items()}


def find_witness(kind, path, places, known):
    """Tries the rows of other kinds, then the groups that mention the setting, then the quickest others."""
    for (other, its_path), (scenario, variant, group, value, *overrides) in known.items():
        row = [scenario, variant, group, value, *overrides]
        if its_path == path and other != kind and changes_run(kind, path, *row):
            return row
    own = [place for place in places.get(kind, []) if place[0] < 0.25]
    for _, scenario, variant, group, _ in [one for one in own if f"{path.split('.')[-1]}:" in one[4]][:4] + own[:8]:
        for value in other_values(settings()[kind, path]):
            if changes_run(kind, path, scenario, variant, group, value):
                return [scenario, variant, group, value]
    return None


def search():
    known, places = witnesses(), places_by_kind()
    for kind, path in settings():
        if (kind, path) not in known | NEVER_USED and (row := find_witness(kind, path, places, known)):
            known[kind, path] = row
            TABLE.write_text("".join(" | ".join([*key, *rest]) + "\n" for key, rest in sorted(known.items())))
    print("Write a row by hand for:", *(".".join(key) for key in settings() if key not in known | NEVER_USED))


class SettingsMatter(ProgramTest):
    @suite.slow
    @suite.sampled
    def test_each_setting_changes_some_run(self):
        known = witnesses()
        self.assertEqual(set(known), set(settings()) - set(NEVER_USED))
        self.assertEqual([key for key, row in suite.sweep(known.items(), 80) if not changes_run(*key, *row)], [])

    def test_a_setting_that_its_kind_never_uses_is_refused(self):
        for (kind, path), scenario in NEVER_USED.items():
            text = re.sub(rf"kind: {kind}\b(,?)", lambda found, path=path: (
                f"{found[0]} {path}: 5B," if found[1] else f"{found[0]}\n    {path}: 5"), (ROOT / scenario).read_text())
            self.assertIn(f"'{path}' has no effect in a {kind}",
                          self.orrery("validate", self.write("a.yaml", text), codes=(2,)).stderr)

    @suite.long
    def test_an_idle_setting_is_refused_unless_a_variant_uses_it(self):
        head = ("orrery: 1\ntitle: Idle\nrun_for: 1s\nsystem:\n  user: { kind: client, mix: { put: 100% }, "
                "calls: { server: { timeout: 1s } } }\n  server: ")
        for group, needs, cure in (
                ("kind: service, queue: { target: 9ms }", "'queue.discipline: codel'", "queue.discipline: codel"),
                ("kind: service, idempotency_ttl: 1s", "'idempotent'", "idempotent: true"),
                ("kind: service, feed: { delay: 1s }", "'data'", "data: key-value"),
                ("kind: raft, snapshot_retry: 1s", "'snapshot_after'", "snapshot_after: 10"),
                ("kind: database, failover: { after: 1s }", "a count above 1", "count: 2")):
            with self.subTest(group=group):
                text = f"{head}{{ {group} }}\n"
                self.assertRegex(self.orrery("validate", self.write("a.yaml", text), codes=(2,)).stderr,
                                 rf"a\.yaml:6:\d+: error: '[\w.]+' has no effect without {needs}")
                text += f"variants: [{{ id: one }}, {{ id: other, set: {{ system.server.{cure} }} }}]\n"
                self.assertNotIn("warning", self.orrery("validate", self.write("a.yaml", text)).stderr)


if __name__ == "__main__":
    search() if IS_SEARCH else suite.main()
