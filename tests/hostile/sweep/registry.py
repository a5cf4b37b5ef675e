"""What the program says about its node kinds: settings from the schema, roles and admin commands from validation."""
import json
import subprocess
from random import Random

from settings import draw_value, unwrapped
from systems import System

# It runs a user's program, and the sweep has none.
EXCLUDED = {"program"}
# Commands that need settings of another group as their argument.
UNSUPPORTED = {"configure", "publish-config"}
FAULT_TIMING = {"at", "after", "on", "every", "id", "optional", "set"}


def scenario_of(groups, faults=()):
    return {"orrery": 1, "title": "Probe", "run_for": "20s", "system": groups, "faults": list(faults)}


def with_links_required(schema):
    """A link can be omitted only while one group fits it, so the drawn systems name every link that has no default."""
    for key, setting in schema.get("properties", {}).items():
        is_link = isinstance(setting, dict) and "(/.+)?" in setting.get("pattern", "") and "default" not in setting
        if is_link and key not in schema.setdefault("required", []):
            schema["required"].append(key)
    return schema


class Registry:
    def __init__(self, program, runner):
        schema = subprocess.check_output([program, "schema"])
        self.definitions = json.loads(schema, object_hook=with_links_required)["$defs"]
        self.definitions["call"]["required"] = ["timeout"]  # the drawn scenarios have no call_defaults
        self.kinds = [kind for kind in self.named("group-") if kind not in EXCLUDED]
        # A fault can last for a time; an admin command cannot.
        verbs = [verb for verb in self.named("fault-") if "for" not in self.definitions["fault-" + verb]["properties"]
                 and verb not in UNSUPPORTED | {"start", "restart", "heal"}]
        self.roles = {"server": [], "source": [], "broker": [], "leader": [], "scalable": []}
        self.commands = {}
        self.probe(runner, verbs)

    def named(self, prefix):
        return [name[len(prefix):] for name in self.definitions if name.startswith(prefix)]

    def schema(self, kind):
        return self.definitions["group-" + kind]

    def settings(self, kind):
        return self.schema(kind)["properties"]

    def required(self, kind):
        return self.schema(kind).get("required", [])

    def command(self, random, verb, groups, name):
        """An admin command for a node of the group, with random options. Required names refer to what it calls."""
        def instance(group):
            return f"{group}-{random.randint(1, groups[group].get('count', 1))}"

        callee = [*groups[groups[name].get("facades", name)].get("calls", [name])][-1]
        command, schema = {verb: instance(name)}, self.definitions["fault-" + verb]
        for key, option in schema["properties"].items():
            is_required = key in schema.get("required", [])
            if key != verb and key not in FAULT_TIMING and (is_required or random.random() < 0.5):
                value = draw_value(random, unwrapped(option))
                if value is not None:
                    command[key] = value
                elif is_required:
                    command[key] = instance(callee) if key == "endpoint" else callee
        return command

    def probe(self, runner, verbs):
        """Offers each role and each admin command to each kind, and keeps what validation accepts."""
        probes = []
        for kind in self.kinds:
            system = System(self, Random(kind), is_composed=False)
            name = system.add(kind)
            groups = system.finish()
            users = {"server": {"kind": "ambassador", "calls": {name: {"timeout": "1s"}}},
                     "source": {"kind": "read-model", "subscribes_to": name},
                     "broker": {"kind": "publisher", "publishes_to": name}}
            probes += [(self.roles[role], kind, scenario_of({**groups, "probe": user}), ("system", "probe"))
                       for role, user in users.items()]
            probes.append((self.roles["scalable"], kind, scenario_of({**groups, name: {**groups[name], "count": 2}}),
                           ("system", name)))
            faults = [{"at": "1s", **self.command(Random(verb), verb, groups, name)} for verb in verbs]
            commanded = scenario_of(groups, faults + [{"at": "1s", "crash": "leader of " + name}])
            self.commands[kind] = []
            probes += [(self.commands[kind], verb, commanded, ("faults", index)) for index, verb in enumerate(verbs)]
            probes.append((self.roles["leader"], kind, commanded, ("faults", len(verbs))))
        scenarios = {id(scenario): scenario for _, _, scenario, _ in probes}
        errors = {key: runner.ask(scenario)["refused"] for key, scenario in scenarios.items()}
        for accepted, item, scenario, place in probes:
            if place not in errors[id(scenario)]:
                accepted.append(item)
