"""Checks the rules of docs/project/architecture.md on the source text. Each is shown to catch a planted violation."""
import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

# A folder of sim may include itself and the folders before it. Some folders order their own parts in the same way.
# "." stands for the files and parts that are not named.
LAYERS = {
    "base": "text core input output",
    "engine": ". faults",
    "parts": "kit protocol data calls clients server events coordination election consumer database deployment "
             "metrics raft pubsub sharding program",
    "patterns": ".",
    "scenario": ". reference editing",
    "run": "ledger supervisor findings . run_file",
    "view": ". actions comparison page",
    "study": "experiment moves fuzz trials explain weak_points builder",
    "teaching": ". challenge lesson exercise course page class_report",
    "bridges": "export trace_import",
    "screens": ".",
    "apps": "cli web site",
}
# The other code reaches a pattern only through the tables directly in sim/patterns.
MAY_KNOW_PATTERNS = ("sim/patterns/", "sim/parts/raft/", "sim/parts/pubsub/", "sim/parts/sharding/",
                     "sim/view/patterns/", "sim/study/moves/catalogue/", "sim/bridges/export/",
                     "sim/scenario/migration/", "sim/apps/cli/replay/", "gui/patterns/")
# These mean the same in every kind that declares them, so any code may ask whether a group has them.
SHARED_SETTINGS = {"arrivals", "calling", "data", "deduplicate", "disk.fsync", "disk.sync", "effects", "error_rate",
                   "hold_worker", "delivery_timeout", "deployment", "initial_balance", "keys", "like", "metadata_age",
                   "mix", "peer_reset_after", "queue.discipline", "rate", "reset_after", "schema", "service_time",
                   "shares", "workers"}
LIBRARY_HOMES = {r"(simgrid|xbt)/": "sim/engine/", r"Q[A-Zt]": "gui/"}


def read_sources():
    return {str(path.relative_to(ROOT)): path.read_text() for top in ("sim", "gui")
            for path in sorted((ROOT / top).rglob("*")) if path.suffix in (".h", ".cpp")}


def layer_of(path):
    """The position of a path below sim, or None."""
    folder, *rest = path.split("/")
    parts = LAYERS.get(folder, "").split()
    part = rest[0] if len(rest) > 1 and rest[0] in parts else "."
    return (list(LAYERS).index(folder), parts.index(part)) if part in parts else None


def pattern_of(path):
    """The folder below sim/patterns, or None."""
    found = re.match(r"(?:sim/)?patterns/(\w+)/", path)
    return found and found[1]


def include_error(path, header):
    if path.startswith("gui/"):
        if re.match("apps/(?!cli/(common|dispatch|gui)/)", header):
            return "the body of a command"
        if path.startswith(("gui/models/", "gui/presenters/")) and header.startswith("views/"):
            return "a view"
    elif layer_of(header) is None or layer_of(header) > layer_of(path.removeprefix("sim/")):
        return "of a higher layer"
    if pattern_of(path) not in (None, "presets") and header.startswith("patterns/"):
        return "which is outside its pattern" if pattern_of(header) != pattern_of(path) else None
    if pattern_of(header) and not path.startswith(MAY_KNOW_PATTERNS):
        return "although it is generic code"
    return None


def wrong_includes(sources):
    for path, text in sources.items():
        if path.startswith("sim/") and layer_of(path.removeprefix("sim/")) is None:
            yield f"{path} is in no layer"
            continue
        for header in re.findall(r'^#include "(.*)"', text, re.M):
            if error := include_error(path, header):
                yield f"{path} includes {header}, {error}"
        for library, home in LIBRARY_HOMES.items():
            if re.search("^#include <" + library, text, re.M) and not path.startswith(home):
                yield f"{path} includes a library that only {home} may use"


def foreign_namespaces(sources):
    """A namespace with the name of a folder belongs to the layer of that folder. Parts and patterns share theirs."""
    homes, model = {"gui": {"gui"}}, {"parts", "patterns"}
    for path in sources:
        if path.startswith("sim/"):
            layer, *parts = Path(path).parts[1:-1]
            for name in (layer, *parts):
                homes.setdefault(name, set()).update(model if layer in model else {layer})
    for path, text in sources.items():
        layer = path.removeprefix("sim/").split("/")[0]
        # A block without an empty line only declares a type in advance, or specialises a template.
        for name in re.findall(r"^namespace orrery::(\w+)[\w:]* \{\n\n", text, re.M):
            if layer not in homes.get(name, {layer}):
                yield f"{path} opens the namespace of the folder {name}"


def kind_names_in_generic_code(sources):
    """The folder that declares a kind may name it."""
    kinds = {name: Path(path).parent for path, text in sources.items()
             for name in re.findall(r'\.name = "([\w-]+)",\s+\.pattern =', text)}
    for path, text in sources.items():
        if not path.startswith(MAY_KNOW_PATTERNS):
            for name in re.findall(r'(?:(?<!layout_\.)kind(?:->name|\.name)? [!=]= |find_node_kind\()"([\w-]+)"', text):
                if name in kinds and kinds[name] != Path(path).parent:
                    yield f"{path} names the kind {name}: ask for its roles"


def kinds_known_by_settings(sources):
    """A setting that always has a value is present exactly if the kind declares it, so testing for it tests the kind.
    Only the folder that declares it may do so, and only for the values that it was given."""
    homes, optional = {}, set()
    for path, text in sources.items():
        for name, type_, default in re.findall(r'\{\s*"([\w.]+)",\s+ParameterType::(\w+),\s+([^,]+),', text):
            homes.setdefault(name, set()).add(Path(path).parent)
            if type_ == "section" or default == '"none"' and type_ not in ("choice", "name", "text"):
                optional.add(name)
    for path, text in sources.items():
        declares = re.findall(r'(?:\w(?:\.|->)(?:values|own)(?:\.|->)declared\(\)\.|\w(?:\.|->)parameters->)'
                              r'find\("([\w.]+)"\) [!=]= nullptr', text)
        has = [name for owner, name in re.findall(r'(?<![\w.>-])([\w.>-]+)(?:\.|->)has\("([\w.]+)"\)', text)
               if name in homes and not {name, name.split(".")[0]} & optional
               and not re.search("fields|policies|options|arguments|product", owner)
               and not (owner in ("values", "values_") and Path(path).parent in homes[name])]
        for name in declares + has:
            if name not in SHARED_SETTINGS and not path.startswith("sim/study/moves/catalogue/"):
                yield f"{path} recognises a kind by its setting {name}: ask for its roles or links"


def duplicate_types(sources):
    """The linker silently merges the inline members of two types that have the same qualified name."""
    homes = {}
    for path, text in sources.items():
        namespaces = []
        for line in text.splitlines():
            if opened := re.fullmatch(r"namespace ([\w:]*) ?\{", line):
                namespaces.append(opened[1] or path)
            elif line.startswith("}  // namespace") and namespaces:
                namespaces.pop()
            elif defined := re.match(r"(?:class|struct|enum class) (\w+)(?: final)? (?!: [\w:]+;)[:{]", line):
                name = "::".join(namespaces + [defined[1]])
                if homes.setdefault(name, path) != path:
                    yield f"{name} is defined in {homes[name]} and in {path}"


def findings(sources):
    rules = (wrong_includes, foreign_namespaces, kind_names_in_generic_code, kinds_known_by_settings, duplicate_types)
    return [text for rule in rules for text in rule(sources)]


class Layers(unittest.TestCase):
    def test_the_sources_follow_the_rules(self):
        found = findings(read_sources())
        self.assertFalse(found, "\n" + "\n".join(found))

    def test_sim_has_these_folders_and_tests_mirrors_them(self):
        self.assertEqual({path.name for path in (ROOT / "sim").iterdir()}, set(LAYERS))
        self.assertLessEqual(set(LAYERS), {path.name for path in (ROOT / "tests").iterdir()})
        listed = re.search(r"foreach\(folder ([\w ]+)\)\n  orrery_folder", (ROOT / "CMakeLists.txt").read_text())
        self.assertEqual(listed[1].split(), list(LAYERS))

    def test_planted_violations_are_found(self):
        known = {path: (ROOT / path).read_text() for path in
                 ("sim/patterns/services/pattern.cpp", "sim/parts/kit/pattern.h", "sim/patterns/cqrs/relay.cpp")}
        for path, text in [
            ("sim/other/x.cpp", ""),
            ("sim/parts/x.cpp", ""),
            ("sim/base/core/x.cpp", '#include "base/input/table.h"'),
            ("sim/engine/x.cpp", '#include "parts/kit/pattern.h"'),
            ("sim/parts/kit/x.cpp", '#include "patterns/registry.h"'),
            ("sim/parts/data/x.cpp", '#include "parts/calls/caller.h"'),
            ("sim/patterns/cqrs/x.cpp", '#include "patterns/registry.h"'),
            ("sim/patterns/cqrs/x.cpp", '#include "patterns/sharding/shard.h"'),
            ("sim/patterns/cqrs/moves.cpp", '#include "study/moves/move.h"'),
            ("sim/study/moves/catalogue/x.cpp", '#include "study/explain/explain.h"'),
            ("sim/run/x.cpp", '#include "patterns/cqrs/relay.h"'),
            ("sim/run/x.cpp", "#include <simgrid/s4u.hpp>"),
            ("sim/apps/cli/run/x.cpp", "#include <QString>"),
            ("gui/models/x.cpp", '#include "patterns/cqrs/relay.h"'),
            ("gui/models/x.cpp", '#include "views/common/look.h"'),
            ("gui/x.cpp", '#include "apps/cli/run/run_plan.h"'),
            ("sim/view/x.h", "namespace orrery::gui {\n\n"),
            ("sim/run/x.h", "namespace orrery::kit {\n\n"),
            ("sim/run/x.cpp", 'if (node.kind == "client")'),
            ("sim/patterns/cqrs/x.cpp", 'group.values->declared().find("confirms") != nullptr'),
            ("sim/patterns/cqrs/x.cpp", 'carrier->values.has("confirms")'),
            ("sim/patterns/cqrs/x.cpp", 'consumer.has("confirms")'),
            ("sim/parts/server/x.cpp", 'values.has("confirms")'),
            ("sim/bridges/export/x.cpp", 'call.own->declared().find("shadow.copies") != nullptr'),
            ("gui/x.cpp", 'kind.parameters->find("confirms") == nullptr'),
            ("sim/run/x.h", "namespace orrery {\nstruct Pattern {"),
        ]:
            with self.subTest(path=path, text=text):
                self.assertEqual(len(findings(known | {path: text})), 1)


if __name__ == "__main__":
    unittest.main()
