"""One seed's scenario: a system, its settings and its faults, redrawn in part until validation accepts it."""
import re
from copy import deepcopy
from random import Random

from replies import COORDINATORS, missing_replies
from restarts import early_messages, interrupted_command, start_up_crashes
from settings import draw_settings
from systems import System

# Faults stop after 7 s, and the system has the rest of the run to recover.
FAULTS_MS, RUN_FOR = (1000, 7000), "18s"
FAULT_SETS = [["crash", "kill", "stop", "pause", "slow", "stall", "skew", "drift", "isolate", "bridge", "partition",
               "loss", "delay", "duplicate", "reorder", "bandwidth"],
              ["crash"], ["crash", "kill", "stop"], ["crash", "stall", "pause"],
              ["delay", "loss", "duplicate", "reorder", "isolate"], ["crash", "pause", "isolate", "partition"]]
FAULT_MODES = ["nemesis", "nemesis", "nemesis", "start-up", "early messages"]
INTERRUPTED_SHARE = 0.25  # of the seeds; the others draw one of FAULT_MODES
COMMAND_GAP_MS = 500
COMPOSED_DRAWS = 3  # refused compositions, after which the kind gets its plainest partners
REPAIRS = 6  # of one group, after which it loses all drawn settings
MAX_ROUNDS = 200
PATIENT_RUN_FOR = "240s"  # outlasts an open breaker and the session of a consumer
STEADY_RATE = 4  # operations or events per second


class Configuration:
    def __init__(self, registry, seed):
        self.registry, self.seed, self.random = registry, seed, Random(seed)
        self.kind = registry.kinds[seed % len(registry.kinds)]
        self.is_composed = self.random.random() < 0.5
        self.interrupts_commands = Random(f"commands {seed}").random() < INTERRUPTED_SHARE
        self.draws = 0
        self.draw()

    def settle(self, runner, run=True):
        """Makes the scenario valid, and returns the runner's response to it."""
        for _ in range(MAX_ROUNDS):
            response = runner.ask(self.scenario, self.seed if run else None)
            if not response["refused"]:
                return response
            self.repair(response["refused"])
        raise RuntimeError(f"seed {self.seed} gives no valid system around kind {self.kind}: {response['refused']}. "
                           "If the kind needs companions, add them in tests/hostile/sweep/systems.py")

    def draw(self):
        random = self.random
        self.draws += 1
        is_composed = self.is_composed and self.draws <= COMPOSED_DRAWS
        self.structure = System(self.registry, random, is_composed).around(self.kind)
        self.repairs = dict.fromkeys(self.structure, 0)
        self.density = random.choice([0.03, 0.1, 0.2, 0.35])
        self.scenario = {
            "orrery": 1, "title": f"Random configuration {self.seed}", "run_for": RUN_FOR, "x-generated": True,
            "network": {"preset": "lan", "stream": {"reset_after": "2s"}},
            "system": {name: self.draw_group(name) for name in self.structure}}
        self.scenario.update(self.draw_faults(), expect=[{"invariants": "all"}])
        if self.faults != "start-up":
            self.add_missing_replies(Random(f"replies {self.seed}"))

    def add_missing_replies(self, random: Random) -> None:
        """Sometimes they replace the other faults, so that no rule about a crash can explain a violation."""
        database = self.structure.get("database", {})
        if database.get("count", 1) > 1 and random.random() < 0.5:
            self.add_configuration_store()
        has_coordinator = any(group["kind"] in COORDINATORS for group in self.structure.values())
        if not has_coordinator and random.random() < 0.5:
            return
        faults = missing_replies(random, self.structure, FAULTS_MS)
        if faults and has_coordinator and random.random() < 0.3:
            self.faults = "missing replies"
            self.scenario.pop("nemesis", None)
            self.scenario["faults"] = self.draw_commands()
        self.scenario["faults"] += faults

    def add_configuration_store(self) -> None:
        """Moves the database's leader key into an etcd group, whose replies can be lost."""
        self.repairs["arbiter"] = 0
        for groups in (self.structure, self.scenario["system"]):
            groups["arbiter"] = {"kind": "etcd", "count": 1}
            groups["database"].setdefault("failover", {}).update(arbiter="store", store="arbiter")

    def draw_faults(self):
        random, groups = self.random, self.structure
        main = next(name for name, group in groups.items() if group["kind"] == self.kind)
        if self.interrupts_commands and (faults := self.draw_interrupted_commands()):
            self.faults = "interrupted commands"
            return {"faults": faults}
        self.faults = Random(f"faults {self.seed}").choice(FAULT_MODES)
        if self.faults == "start-up":
            return {"faults": start_up_crashes(random, groups, main)}
        if self.faults == "nemesis":
            return {"faults": self.draw_commands(), "nemesis": self.draw_nemesis()}
        restarts = [fault for second_ms in range(*FAULTS_MS, 1000)
                    for fault in early_messages(random, groups, main, second_ms + random.randrange(1000))]
        return {"faults": self.draw_commands() + restarts}

    def stalled_groups(self, runner, run):
        """After a crash during start-up: the groups that have stopped, but work steadily in a run without it."""
        if self.faults != "start-up" or "error" in run:
            return []

        def missing(scenario, rates):
            usual = runner.ask({**scenario, "faults": []}, self.seed).get("rates", {})
            return [name for name, rate in usual.items() if rate >= STEADY_RATE and name not in rates]

        longer = {**self.scenario, "run_for": PATIENT_RUN_FOR}
        return missing(self.scenario, run["rates"]) and missing(longer, runner.ask(longer, self.seed).get("rates", {}))

    def draw_group(self, name):
        structure, density = deepcopy(self.structure[name]), self.density
        group = draw_settings(self.random, self.registry.schema(structure["kind"]), density, structure)
        if "calls" in group:
            group["calls"] = {target: draw_settings(self.random, self.registry.definitions["call"], density / 2, given)
                              for target, given in group["calls"].items()}
        return group

    def offered_commands(self) -> list[tuple[str, str]]:
        return [(name, verb) for name, group in self.structure.items()
                for verb in self.registry.commands[group["kind"]]]

    def draw_interrupted_commands(self) -> list[dict]:
        """A few verbs are repeated, because what a crash leaves behind may harm only the next command."""
        random, offers, faults = self.random, self.offered_commands(), []
        offers = random.sample(offers, min(len(offers), 3))
        for at_ms in range(*FAULTS_MS, COMMAND_GAP_MS)[:random.choice([2, 4, 12]) if offers else 0]:
            name, verb = random.choice(offers)
            command = self.registry.command(random, verb, self.structure, name)
            faults += interrupted_command(random, self.structure, command, at_ms + random.randrange(100))
        return faults

    def draw_commands(self):
        random, commands, offers = self.random, [], self.offered_commands()
        for _ in range(random.choice([0, 0, 1, 2, 4]) if offers else 0):
            name, verb = random.choice(offers)
            commands.append(self.registry.command(random, verb, self.structure, name))
        for name, group in self.scenario["system"].items():
            if "config" in group:
                change = {f"calls.{next(iter(group['calls']))}.timeout": "200ms"}
                commands.append({"publish-config": group["config"]["from"], "key": name, "set": change})
            if breakers := [target for target, policies in group.get("calls", {}).items() if "breaker" in policies]:
                if random.random() < 0.3:
                    commands.append({**self.registry.command(random, "set-breaker", self.structure, name),
                                     "call": breakers[0]})
        return [{"at": f"{random.randint(*FAULTS_MS)}ms", **command} for command in commands]

    def draw_nemesis(self):
        random, names = self.random, list(self.structure)
        targets = random.sample(names, random.randint(1, len(names)))
        smallest = min(self.structure[name].get("count", 1) for name in targets)
        nemesis = {"profile": random.choice(["rough", "hostile"]), "during": "{}ms..{}ms".format(*FAULTS_MS),
                   "of": targets, "kinds": random.choice(FAULT_SETS),
                   "down": random.randint(1, smallest), "rate": f"{random.randint(20, 150)}/min",
                   "lasts": random.choice(["100ms..4s", "50ms..600ms"])}
        if random.random() < 0.08:
            nemesis["disk"] = "lose"
        return nemesis

    def repair(self, errors):
        """Changes what validation has refused."""
        groups = [(name, text) for (key, name), text in errors.items() if key == "system"]
        if not all(self.repair_group(name, text) for name, text in groups):
            self.draw()
        elif not groups:
            self.scenario["faults"] = [fault for index, fault in enumerate(self.scenario["faults"])
                                       if ("faults", index) not in errors]
            if ("nemesis", None) in errors:
                self.scenario["nemesis"] = self.draw_nemesis()

    def repair_group(self, name, error):
        """Grants what a drawn setting requires, or drops the setting. False: the structure is at fault."""
        if name is None:
            return False
        group, structure = self.scenario["system"][name], self.structure[name]
        if supported := re.search(r"mix: .* supports (.*), found", error):
            kept = [operation for operation in group.get("mix", []) if operation in re.split(r",? ", supported[1])]
            group["mix"] = {kept[0]: "50%", kept[1]: "50%"} if len(kept) > 1 else dict.fromkeys(kept, "100%")
            return bool(kept)
        wanted = re.search(r"(?:requires?|needs) (\w+): ([\w-]+)", error)
        if wanted and wanted[1] in self.registry.settings(group["kind"]) and wanted[1] not in group:
            if self.random.random() < 0.7:
                group[wanted[1]] = wanted[2]
                return True
        drawn = list(drawn_settings(group, structure))
        self.repairs[name] += 1
        for word in re.findall(r"\w+", re.sub(r"^(group|the call) .*?: ", "", error)):
            named = [(section, key) for section, key in drawn if key == word]
            if named:
                for section, key in named:
                    del section[key]
                if self.repairs[name] < REPAIRS:
                    return True
                break
        self.scenario["system"][name] = deepcopy(structure)
        return bool(drawn)


def drawn_settings(section, structure):
    """(section, key) of every setting that the structure does not give."""
    for key, value in section.items():
        if key not in structure:
            yield section, key
        if isinstance(value, dict) and key != "mix":
            yield from drawn_settings(value, structure.get(key, {}))
