"""Checks the rules of docs/project/architecture.md on the source text. Each is shown to catch a planted violation."""
import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

# A layer may include itself and the layers before it.
LAYERS = """text core input faults kit services/protocol services/data services/calls services/clients services/server
    services/events services/coordination services/election services/database services/deployment services/metrics
    program patterns scenario engine ledger supervisor
    findings run reference run_file commands/common output commands/dispatch commands/first
    presentation editing experiment analysis/moves analysis/fuzz analysis/trials analysis/explain analysis/weak_points
    builder teaching/challenge teaching/lesson teaching/exercise teaching/course export teaching/class_report import
    screens web site commands""".split()
# What the program `orrery` has of the commands: the table, every declaration, and the bodies of these folders.
FIRST = re.compile(r"commands/((describe|help|inspect|run|script|validate)/|(table|command_line|main)\."
                   r"|\w+/command_\w+\.h|documents/documents\.h)")
# The program `orrery` links these files of higher folders, so they belong to the layer commands/common.
CATALOGS = re.compile(r"(teaching(/\w+)?|experiment|analysis/fuzz|export|import)/catalog\.|experiment/seeds\.")
# A move is declared beside its pattern and may know its kinds and settings, but it belongs to the layer moves.
MOVES = re.compile(r"(sim/)?(patterns|services)/\w+/(\w+_)?moves\.cpp")
# What generic code may include of the patterns.
PATTERN_INTERFACE = {"patterns/registry.h", "patterns/risks.h", "patterns/presets.h", "patterns/unset_values.h",
                     "patterns/size_limits.h"}
# The patterns themselves, their tables, and the exporters and commands that exist for one pattern.
MAY_KNOW_PATTERNS = ("sim/patterns/", "sim/bridges/export/", "sim/apps/cli/replay/command_replay.cpp", "gui/patterns/",
                     "sim/view/patterns/", "gui/views/panels/panels.cpp")
# These mean the same in every kind that declares them, so any code may ask whether a group has them.
SHARED_SETTINGS = {"arrivals", "calling", "data", "deduplicate", "disk.fsync", "disk.sync", "effects", "error_rate",
                   "hold_worker", "deployment", "initial_balance", "keys", "like", "mix", "peer_reset_after",
                   "queue.discipline", "rate", "reset_after",
                   "service_time", "workers"}
LIBRARY_HOMES = {r"(simgrid|xbt)/": "sim/engine/", r"Q[A-Zt]": "gui/"}


def read_sources():
    return {str(path.relative_to(ROOT)): path.read_text() for top in ("sim", "gui")
            for path in sorted((ROOT / top).rglob("*")) if path.suffix in (".h", ".cpp")}


def layer_of(path):
    if CATALOGS.match(path):
        return LAYERS.index("commands/common")
    if FIRST.match(path):
        return LAYERS.index("commands/first")
    if MOVES.match(path):
        return LAYERS.index("analysis/moves")
    return next((i for i, layer in enumerate(LAYERS) if path.startswith(layer + "/")), len(LAYERS))


def wrong_includes(sources):
    for path, text in sources.items():
        layer = layer_of(path.removeprefix("sim/"))
        if path.startswith("sim/") and layer == len(LAYERS):
            yield f"{path} is in no layer"
        for header in re.findall(r'^#include "(.*)"', text, re.M):
            if (layer_of(header) > layer
                    or path.startswith("sim/engine/") and not header.startswith(("text/", "core/", "input/", "engine/"))
                    or path.startswith("gui/") and re.match("commands/(?!common/|dispatch/|gui/)", header)
                    or path.startswith(("gui/models/", "gui/presenters/")) and header.startswith("views/")
                    or re.match(r"sim/patterns/\w+/", path) and header in PATTERN_INTERFACE and not MOVES.match(path)):
                yield f"{path} includes {header}, of a higher layer"
            elif header.startswith("patterns/") and header not in PATTERN_INTERFACE:
                if not path.startswith(MAY_KNOW_PATTERNS):
                    yield f"{path} is generic code, but includes {header}"
        for library, home in LIBRARY_HOMES.items():
            if re.search("^#include <" + library, text, re.M) and not path.startswith(home):
                yield f"{path} includes a library that only {home} may use"


def kind_names_in_generic_code(sources):
    """The folder that declares a kind may name it."""
    kinds = {name: Path(path).parent for path, text in sources.items()
             for name in re.findall(r'\.name = "([\w-]+)",\s+\.pattern =', text)}
    for path, text in sources.items():
        if not path.startswith(MAY_KNOW_PATTERNS) and not MOVES.match(path):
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
            if name not in SHARED_SETTINGS and not MOVES.match(path):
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
            elif defined := re.match(r"(?:class|struct|enum class) (\w+)(?: final)? [:{]", line):
                name = "::".join(namespaces + [defined[1]])
                if homes.setdefault(name, path) != path:
                    yield f"{name} is defined in {homes[name]} and in {path}"


def findings(sources):
    rules = (wrong_includes, kind_names_in_generic_code, kinds_known_by_settings, duplicate_types)
    return [text for rule in rules for text in rule(sources)]


class Layers(unittest.TestCase):
    def test_the_sources_follow_the_rules(self):
        found = findings(read_sources())
        self.assertFalse(found, "\n" + "\n".join(found))

    def test_planted_violations_are_found(self):
        known = {path: (ROOT / path).read_text() for path in
                 ("sim/patterns/services/pattern.cpp", "sim/parts/kit/pattern.h", "sim/patterns/cqrs/relay.cpp")}
        for path, text in [
            ("sim/parts/kit/x.cpp", '#include "patterns/registry.h"'),
            ("sim/patterns/cqrs/x.cpp", '#include "patterns/registry.h"'),
            ("sim/parts/data/x.cpp", '#include "parts/calls/caller.h"'),
            ("sim/parts/x.cpp", ""),
            ("sim/parts/calls/x.cpp", '#include "study/moves/move.h"'),
            ("sim/study/moves/catalogue/calls_moves.cpp", '#include "study/explain/explain.h"'),
            ("sim/run/x.cpp", '#include "patterns/cqrs/relay.h"'),
            ("gui/models/x.cpp", '#include "patterns/key_space.h"'),
            ("sim/run/x.cpp", "#include <simgrid/s4u.hpp>"),
            ("sim/apps/cli/run/x.cpp", '#include "study/experiment/planning/plan.h"'),
            ("sim/teaching/lesson/catalog.cpp", '#include "teaching/lesson/format.h"'),
            ("sim/apps/cli/run/x.cpp", "#include <QString>"),
            ("gui/x.cpp", '#include "apps/cli/run/run_plan.h"'),
            ("gui/views/x.cpp", '#include "commands/export/commands.h"'),
            ("sim/base/core/x.cpp", '#include "base/input/table.h"'),
            ("sim/parts/program/x.cpp", '#include "parts/raft/raft.h"'),
            ("sim/run/x.cpp", 'if (node.kind == "kv-client")'),
            ("sim/patterns/cqrs/x.cpp", 'group.values->declared().find("shares") != nullptr'),
            ("sim/patterns/cqrs/x.cpp", 'carrier->values.has("shares")'),
            ("sim/patterns/cqrs/x.cpp", 'consumer.has("shares")'),
            ("sim/parts/server/x.cpp", 'values.has("shares")'),
            ("sim/bridges/export/x.cpp", 'call.own->declared().find("shadow.copies") != nullptr'),
            ("gui/x.cpp", 'kind.parameters->find("shares") == nullptr'),
            ("sim/run/x.h", "namespace orrery {\nstruct Pattern {"),
        ]:
            with self.subTest(path=path, text=text):
                self.assertEqual(len(findings(known | {path: text})), 1)


if __name__ == "__main__":
    unittest.main()
