"""The pictured instances of random deployments, against a replay of their events."""
import dataclasses
import json
import math
import random
import re
from typing import Any
from xml.etree import ElementTree

import suite
from harness import ProgramTest

PHASES = {"instance_vacant": "no instance", "instance_created": "being created", "instance_starting": "starting",
          "instance_ready": "ready", "instance_not_ready": "not ready", "restart_delayed": "crash loop",
          "instance_terminating": "being removed"}
SECONDS = 30


@dataclasses.dataclass
class Instance:
    phase: str = ""
    process: str = "ended"  # or "booting" or "running"
    revision: int = 1
    restarts: int = 0
    due: int = 0

    def state(self) -> str:
        if self.phase not in ("ready", "not ready", "starting") or self.process == "running":
            return self.phase
        return "starting" if self.process == "booting" else "down"


def random_scenario(draw: random.Random) -> dict[str, Any]:
    count = draw.choice([1, 2, 2, 3, 4, 6, 16])
    optional = {
        "readiness_probe": {"period": "1s", "failure_threshold": 1},
        "liveness_probe": {"period": "2s", "failure_threshold": 2},
        "memory": {"base": "50Mi", "leak": f"{draw.randint(1, 6)}Mi"},
        "autoscale": {"min": 1, "max": count + 3, "workers": "30%", "period": "3s",
                      "scale_down": {"stabilization": "5s"}},
    }
    deployment: dict[str, Any] = {key: value for key, value in optional.items() if draw.random() < 0.6}
    deployment |= {key: f"{draw.randint(0, 3)}s" for key in ("provision_time", "start_time", "pre_stop")}
    deployment["resources"] = {"limits": {"cpu": draw.choice(["600m", "2"]), "memory": "100Mi"}}
    system: dict[str, Any] = {
        "user": {"kind": "client", "arrivals": "poisson rate=8/s", "calls": {"web": {"timeout": "1s"}}},
        "web": {"kind": "service", "count": count, "workers": 1, "service_time": "100ms", "deployment": deployment},
    }
    if draw.random() < 0.3:
        system["agent"] = {"kind": "service", "beside": "web", "deployment": {"start_time": "2s"}}
    faults: list[dict[str, Any]] = [{"rolling-update": "web"}, {"overload": "user", "factor": 4, "for": "8s"},
                                    {"id": "kill", "kill": "any web", "for": "4s"}]
    return {"orrery": 1, "title": "Random", "run_for": f"{SECONDS}s", "system": system,
            "faults": [fault | {"at": f"{draw.randint(1, 15)}s"} for fault in draw.sample(faults, 2)]}


def replay(events: list[dict[str, Any]], wanted: int) -> tuple[dict[str, Instance], int]:
    instances: dict[str, Instance] = {}
    for event in events:
        name = event["name"] if event["kind"] == "event" else event["kind"]
        if name == "instance_created":
            instances[event["node"]] = Instance(revision=event["a"])
        one = instances.setdefault(event["node"], Instance())
        if name == "instance_starting":
            one.restarts += one.phase != "being created"
            one.process = "booting"
        elif name in ("started", "restarted", "crashed"):
            one.process = "ended" if name == "crashed" else "running"
        elif name == "restart_delayed":
            one.due = event["time_ns"] + event["a"] * 10**6
        elif name in ("scaled_up", "scaled_down"):
            wanted += event["b"] - event["a"]
        one.phase = PHASES.get(name, one.phase)
    return instances, wanted


class InstancesTest(ProgramTest):
    def check_card(self, card: str, one: Instance, now: int, has_rolled: bool, may_be_held: bool) -> None:
        title, state = card.split(";")[0].split(": ", 1)
        if state == "down" and may_be_held and one.process != "running" and one.phase != "no instance":
            return
        self.assertEqual("ready" if state in ("throttled", "low on memory") else state, one.state())
        if state == "no instance":
            return
        self.assertEqual(title.split(", ")[1:], [f"rev {one.revision}"] * has_rolled)
        self.assertEqual("counts as ready" in card, one.phase == "ready" and one.process != "running")
        if one.phase == "crash loop":
            self.assertIn(f"restart {one.restarts + 1} in {math.ceil((one.due - now) / 1e9)} s", card)
        else:
            self.assertEqual(re.findall(r"(\d+) restart", card), [str(one.restarts)] * (one.restarts > 0))

    def check_moment(self, scenario: dict[str, Any], events: list[dict[str, Any]], now: int) -> None:
        svg = self.orrery("export", "run.orrery", "--to", "svg", "--at", f"{now}ns").stdout
        text = ElementTree.fromstring(svg).findtext("{http://www.w3.org/2000/svg}desc", "")
        past = [event for event in events if event["time_ns"] <= now]
        instances, wanted = replay(past, scenario["system"]["web"]["count"])
        used = {event["node"] for event in events if event["name"] in ("instance_ready", "instance_created")}
        cards = {found[1]: found[0] for found in re.finditer(r"(?<=\. )(web-\d+)(, rev \d+)?: .*?(?=\. )", text)}
        with self.subTest(now=now, text=text):
            ready = sum(one.phase == "ready" for one in instances.values())
            if len(used) > 1:
                self.assertIn(f"{ready} ready, {wanted} wanted" if ready > wanted else f"{ready} of {wanted} ready",
                              text)
            if not cards:
                for state in ("being created", "being removed", "crash loop"):
                    count = sum(one.phase == state for one in instances.values())
                    self.assertEqual(re.findall(rf"; (\d+) (?:in a )?{state}", text.split(". agent")[0]),
                                     [str(count)] * (count > 0))
                return
            self.assertEqual(set(cards), used)
            held = {event["peer"] for event in past if event["name"] == "kill" and now - event["time_ns"] < 4e9}
            for node, card in cards.items():
                self.check_card(card, instances[node], now, any(event["name"] == "rollout_began" for event in past),
                                node in held)

    def check_system(self, seed: int) -> None:
        draw = random.Random(seed)
        scenario = random_scenario(draw)
        arguments = ("run", self.write("random.yaml", json.dumps(scenario)), "--trace", "run.orrery")
        # A kill is refused if no process runs at its time.
        if self.orrery(*arguments, codes=(0, 1, 2, 4)).returncode == 2:
            scenario["faults"] = [fault for fault in scenario["faults"] if "kill" not in fault]
            self.write("random.yaml", json.dumps(scenario))
            self.orrery(*arguments, codes=(0, 1, 4))
        lines = self.orrery("export", "run.orrery", "--to", "jsonl").stdout.splitlines()
        events = [event for event in map(json.loads, lines)
                  if event["node"].startswith("web-") or event["kind"] == "fault_began"]
        for _ in range(4):
            self.check_moment(scenario, events, draw.randrange(SECONDS * 10**9))

    @suite.slow
    @suite.swept
    def test_the_scene_agrees_with_the_events(self) -> None:
        for seed in suite.sample(range(60), 15):
            with self.subTest(seed=seed):
                self.check_system(seed)


if __name__ == "__main__":
    suite.main()
