"""The picture and the story of random large systems with one paused service, against their call graphs."""
import itertools
import json
import math
import random
import re
from dataclasses import dataclass
from typing import Any
from xml.etree import ElementTree

import suite
from harness import ProgramTest

Edge = tuple[str, str]
Point = tuple[float, float]
HARM_COLOURS = ("#cc79a7", "#e32d14")
NAMES = [f"ts-{area}{subject}-service" for area in ("", "admin-", "inside-", "food-", "travel-")
         for subject in "basic-info order order-other route route-plan payment price seat user auth".split()]


@dataclass
class Operation:
    service: str
    name: str
    is_parallel: bool
    calls: list["Operation"]

    def waits(self, paused: str, takes_all: bool) -> set[Edge]:
        """The calls that wait. A request that began before the pause can have passed the first such step."""
        edges: set[Edge] = set()
        for call in self.calls if self.service != paused else []:
            if (behind := call.waits(paused, takes_all)) or call.service == paused:
                edges |= behind | {(self.service, call.service)}
                if not (self.is_parallel or takes_all):
                    break
        return edges


class RandomSystem:
    """A tree of fifty services, with further operations that add shared services and callbacks."""

    def __init__(self, seed: int) -> None:
        self.draw = draw = random.Random(seed)
        self.names = draw.sample(NAMES, len(NAMES))
        self.operations: list[Operation] = []
        entries = [self.add(self.names[0]) for _ in range(4)]
        for name in self.names[1:] + draw.choices(self.names, k=12):
            caller = draw.choice(self.operations[len(self.operations) // 8:len(self.operations) // 2 + 3])
            caller.calls.append(self.add(name))
        self.clients = [Operation(f"users-{letter}", "", False, [entry]) for letter, entry in zip("abcd", entries)]
        self.paused = draw.choice(self.names[25:])

    def add(self, service: str) -> Operation:
        name = f"GET /api/v{len(self.operations)}/orders/{{id}}/items"
        self.operations.append(Operation(service, name, self.draw.random() < 0.4, []))
        return self.operations[-1]

    def scenario(self, timeout: str) -> dict[str, Any]:
        system: dict[str, Any] = {
            one.service: {"kind": "client", "operation": one.calls[0].name, "arrivals": "constant rate=3/s",
                          "calls": {self.names[0]: {}}} for one in self.clients}
        for one in self.operations:
            group = system.setdefault(one.service, {"kind": "service", "workers": "unlimited", "calls": {},
                                                    "service_time": "lognormal median=3ms sigma=0.8", "handles": {}})
            group["calls"] |= {call.service: {} for call in one.calls}
            steps = [{"call": call.service, "operation": call.name} for call in one.calls]
            group["handles"][one.name] = {"steps": [{"parallel": steps}] if one.is_parallel and steps else steps}
        return {"orrery": 1, "title": "Fifty services", "run_for": "10s", "call_defaults": {"timeout": timeout},
                "system": system, "faults": [{"at": "4s", "pause": self.paused, "for": "5s"}]}

    def waits(self, takes_all: bool) -> set[Edge]:
        return {edge for client in self.clients for edge in client.waits(self.paused, takes_all)}


class Picture:
    """What a reader sees: each card's title and colour, and where the lines begin and end."""

    def __init__(self, svg: str) -> None:
        shapes = list(ElementTree.fromstring(svg))
        self.cards = {title.text or "": card for card, title in zip(shapes, shapes[1:])
                      if card.get("stroke") and float(card.get("height", 0)) > 25 and title.tag.endswith("text")}
        self.lines = [line for line, head in zip(shapes, shapes[1:])
                      if line.tag.endswith("polyline") and head.tag.endswith("polygon")]

    @staticmethod
    def points(line: ElementTree.Element) -> list[Point]:
        return [(float(x), float(y)) for x, y in (pair.split(",") for pair in line.attrib["points"].split())]

    def distance(self, title: str, point: Point) -> float:
        x, y, width, height = (float(self.cards[title].attrib[key]) for key in ("x", "y", "width", "height"))
        return math.hypot(max(x - point[0], 0, point[0] - x - width), max(y - point[1], 0, point[1] - y - height))

    def nearest(self, point: Point) -> str:
        return min(self.cards, key=lambda title: self.distance(title, point))

    def harmed_cards(self) -> set[str]:
        return {title for title, card in self.cards.items() if card.get("stroke") in HARM_COLOURS}

    def harmed_lines(self) -> set[Edge]:
        ways = [self.points(line) for line in self.lines if line.get("stroke") in HARM_COLOURS]
        return {(self.nearest(way[0]), self.nearest(way[-1])) for way in ways}


class FiftyServicesTest(ProgramTest):
    def picture_of(self, scenario: dict[str, Any]) -> Picture:
        (self.folder / "run.db").unlink(missing_ok=True)
        self.orrery("run", self.write("fifty.yaml", json.dumps(scenario)), "--trace", "run.db", codes=(0, 1))
        return Picture(self.orrery("export", "run.db", "--to", "svg", "--at", "8s").stdout)

    @suite.slow
    @suite.swept
    def test_exactly_the_paths_to_a_paused_service_are_harmed(self) -> None:
        for seed, timeout in itertools.product(suite.sample(range(20), 20), ("none", "1s")):
            with self.subTest(seed=seed, timeout=timeout):
                system = RandomSystem(seed)
                picture = self.picture_of(system.scenario(timeout))
                self.assertLessEqual(set(NAMES), set(picture.cards))
                self.assertLessEqual(system.waits(takes_all=False), picture.harmed_lines())
                self.assertLessEqual(picture.harmed_lines(), system.waits(takes_all=True))
                self.assertEqual(picture.harmed_cards(), {caller for caller, _ in picture.harmed_lines()})

    def test_labels_that_differ_only_in_their_middle_stay_distinct(self) -> None:
        labels = ["GET /api/v1/orders/{id}/items", *(f"com.example.shop.internal.{name}.production.eu-west.svc.cluster"
                                                     for name in ("orders", "offers", "basket"))]
        system = {name: {"kind": "service", "label": label} for name, label in zip(NAMES, labels)}
        titles = self.picture_of({"orrery": 1, "title": "Labels", "run_for": "9s", "system": system}).cards
        for part in (labels[0], ".or", ".of", ".b"):
            self.assertEqual(sum(part in title for title in titles), 1, list(titles))

    @suite.slow
    @suite.swept
    def test_the_story_is_about_clients_that_wait(self) -> None:
        seeds, false_alarms = suite.sample(range(100, 200), 20), []
        for seed in seeds:
            system = RandomSystem(seed)
            scenario = system.scenario("none") | {"run_for": "60s"}
            scenario["faults"][0] |= {"at": "20s", "for": "20s"}
            for client in system.clients:
                scenario["system"][client.service]["arrivals"] = f"poisson rate={system.draw.choice((0.5, 1, 3))}/s"
            for name in system.draw.sample(NAMES, 4):
                scenario["system"][name] |= {"service_time": "lognormal median=30ms sigma=1.2", "error_rate": "5%"}
            report = self.orrery("run", self.write("fifty.yaml", json.dumps(scenario)), codes=(1,)).stdout
            with self.subTest(seed=seed):
                waits = system.waits(takes_all=True)
                false_alarms += list(set(re.findall(r"\d s  (users-\w)", report)) - {caller for caller, _ in waits})
                self.assertIn(f"waited for {system.paused} while it was frozen", " ".join(report.split()))
                self.assertLess(len(report.splitlines()), 35)
        # A request far out in the tail cannot be told from a stall while it waits.
        self.assertLessEqual(len(false_alarms), len(seeds) // 10)


if __name__ == "__main__":
    suite.main()
