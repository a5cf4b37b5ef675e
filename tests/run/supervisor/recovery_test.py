"""Supervises every group of a shipped scenario under random faults. Afterwards, all instances must be ready again.

ORRERY_SEEDS=A..B chooses the draws.
"""
import itertools
import json
import os
import random
import unittest
from pathlib import Path

import suite
from harness import ProgramTest
from random_deployment import Settings, random_deployment

import yaml

SCENARIOS = Path(__file__).resolve().parents[3] / "scenarios"
POD = Path(__file__).resolve().parent / "data/large-pod.yaml"
FIRST, LAST = map(int, os.environ.get("ORRERY_SEEDS", "1..5").split(".."))
FOLDERS = ("ambassador", "cqrs", "event-sourcing", "leader-election", "publish-subscribe", "sharding", "strangler-fig")


def random_fault(draw: random.Random, group: str) -> Settings:
    """Times are coarse, so that faults coincide with each other and with the supervisor's steps."""
    verb = draw.choice(["kill", "stop", "crash", "pause", "isolate", "restart", "rolling-update"])
    fault: Settings = {"at": f"{draw.randint(0, 10) * 500}ms", verb: group}
    if verb == "rolling-update":
        return fault
    if verb in ("crash", "pause", "isolate") or (verb != "restart" and draw.random() < 0.5):
        fault["for"] = f"{draw.randint(1, 10) * 500}ms"
    if verb == "stop":
        fault["grace"] = "1s"
    return fault | {verb: draw.choice([group, f"{group}-1", f"any {group}"]), "optional": True}


def supervised_scenario(draw: random.Random, file: Path, kinds: set[str]) -> Settings:
    shipped = yaml.load(file.read_text(), yaml.BaseLoader)
    groups = {name: group for name, group in shipped["system"].items() if group["kind"] in kinds}
    for group in groups.values():
        group["deployment"] = section = random_deployment(draw)
        for probe in {"liveness_probe", "readiness_probe"} & set(section):
            section[probe]["queued"] = False  # some scenarios are always overloaded
        if group.get("beside") in groups:
            group["deployment"] = draw.choice([section, section | {"sidecar": "native"}, {"same_process": True}])
    return {"orrery": 1, "title": file.stem, "run_for": "40s", "network": shipped.get("network"),
            "system": shipped["system"],
            "faults": [random_fault(draw, draw.choice(list(groups))) for _ in range(draw.randint(2, 7))],
            "expect": [{"metric": "min_ready_instances", "of": name, "during": "38s..40s",
                        "at_least": group.get("count", 1)} for name, group in groups.items()]}


class RecoveryTest(ProgramTest):
    @suite.slow
    def test_every_instance_is_ready_after_the_faults(self) -> None:
        kinds = {name.removeprefix("group-") for name, kind in json.loads(self.orrery("schema").stdout)["$defs"].items()
                 if "deployment" in kind.get("properties", {})}
        # A poison event causes a crash loop that never ends.
        files = [file for folder in FOLDERS for file in sorted((SCENARIOS / folder).glob("*.yaml"))
                 if "poison" not in file.read_text()]
        for seed, choices in itertools.product(range(FIRST, LAST + 1), (files, [POD])):
            draw = random.Random(seed)
            file = draw.choice(choices)
            text = json.dumps(supervised_scenario(draw, file, kinds))
            with self.subTest(seed=seed, file=file.stem):
                run = self.json("run", self.write("test.yaml", text), "--seed", seed)["runs"][0]
                self.assertEqual([one["claim"] for one in run["expectations"] if one["verdict"] != "held"], [], text)


if __name__ == "__main__":
    unittest.main()
