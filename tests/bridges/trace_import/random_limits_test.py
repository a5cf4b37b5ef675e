"""Compares the limits in drafts with those of the random systems that made the traces."""
import collections
import json
import pathlib
import random
import re
import tempfile
from typing import Any, Iterable, Iterator

import suite
from harness import ProgramTest
from queue_simulator import Service, Simulation, random_system

import yaml

Values = dict[tuple[str, str], float]  # by subject and service
Scores = collections.Counter[tuple[str, str]]  # by subject and verdict

RECORDINGS = ["normal", "incident", "overload", "sampled overload", "undeclared sampling"]
# A limit or policy is visible if it acted on this many calls.
VISIBLE_MIN = {"workers": 30, "pool": 30, "timeout": 10, "retry": 10, "optional": 10, "incident": 10}


def record(seed: int, recording: str, folder: pathlib.Path) -> tuple[list[Service], Simulation]:
    rng = random.Random(f"{recording} {seed}")
    rate = 10 * 10 ** rng.random()
    services = random_system(rng, rate, (0.9, 1.6) if "overload" in recording else (0.4, 0.9))
    if recording == "incident":
        rng.choice(services[1:]).incident = rng.choice(["down", "pause", "errors"])
    sampling = 0.3 if "sampl" in recording else 1
    if recording == "sampled overload":
        calm = Simulation(services[0], rng, rate / 6, 500)
        (folder / "a.json").write_text(json.dumps(calm.jaeger(sampling)))
    run = Simulation(services[0], rng, rate, 500, epoch=10_000)
    (folder / "b.json").write_text(json.dumps(run.jaeger(sampling, recording != "undeclared sampling")))
    return services, run


def verdicts(service: Service, run: Simulation, found: Values, is_sampled: bool) -> Iterator[tuple[str, str]]:
    truths = {"workers": service.workers, "pool": service.pool, "timeout": service.timeout,
              "retry": service.attempts > 1, "optional": service.is_optional, "incident": service.incident != "none"}
    for subject, truth in truths.items():
        if service.name == "front" and subject not in ("workers", "incident"):
            continue  # no service calls it
        value = found.get((subject, service.name))
        if not truth:
            yield subject, "false" if value else "absent"
        elif value and abs(value - truth) > (0.2 if is_sampled and subject == "workers" else 0.05) * truth:
            yield subject, "inexact"
        elif run.counts[subject, service.name] >= VISIBLE_MIN[subject]:
            yield subject, "found" if value else "missed"
    if ("attempts", service.name) in found:
        yield "attempts", "found" if found["attempts", service.name] == service.attempts else "inexact"
    if ("backoff", service.name) in found:
        is_close = abs(found["backoff", service.name] - service.backoff) <= 0.3 * service.backoff
        yield "backoff", "found" if is_close else "inexact"


def seconds(text: str) -> float:
    number = text.rstrip("nums")
    return float(number) * {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1}[text[len(number):]]


def ignored_calls(node: Any) -> Iterator[str]:
    if isinstance(node, dict):
        if node.get("on_failure") == "ignore" and "call" in node:
            yield node["call"]
        node = list(node.values())
    if isinstance(node, list):
        for part in node:
            yield from ignored_calls(part)


def drafted_values(report: dict[str, Any]) -> Values:
    text = re.sub(r"max_attempts: \d+(?=.*# assumed)", "max_attempts: 0", report["scenario"])
    system = yaml.safe_load(text)["system"]
    found: Values = {("optional", name): 1 for name in ignored_calls(system)}
    for name in re.findall(r"calls? to (\w+) failed or hung", json.dumps(report["notes"])):
        found["incident", name] = 1
    for name, group in system.items():
        if isinstance(group.get("workers"), int):
            found["workers", name] = group["workers"]
        for callee, call in group.get("calls", {}).items():
            if "timeout" in call:
                found["timeout", callee] = seconds(call["timeout"])
            if "bulkhead" in call:
                found["pool", callee] = call["bulkhead"]["max_concurrent"]
            if "retry" in call:
                found["retry", callee] = 1
                found["backoff", callee] = seconds(call["retry"]["backoff"].split("..")[0])
                if call["retry"]["max_attempts"]:
                    found["attempts", callee] = call["retry"]["max_attempts"]
    return found


class RandomLimits(ProgramTest):
    def score(self, recording: str, seeds: Iterable[int]) -> Scores:
        scores: Scores = collections.Counter()
        for seed in seeds:
            with tempfile.TemporaryDirectory() as folder:
                services, run = record(seed, recording, pathlib.Path(folder))
                found = drafted_values(self.json("import", folder, "--keep-names", codes=(0,)))
            for service in services:
                scores.update(verdicts(service, run, found, "sampl" in recording))
        print(recording, dict(sorted(scores.items())))
        return scores

    def check(self, scores: Scores, found_min: float) -> None:
        total = collections.Counter(verdict for subject, verdict in scores.elements()
                                    if subject in ("workers", "pool", "timeout", "retry"))
        self.assertGreater(total["found"], found_min * (total["found"] + total["missed"] + total["inexact"]))
        self.assertLess(total["false"], 0.02 * total["absent"])

    @suite.slow
    @suite.swept
    def test_limits_are_found_and_not_invented(self) -> None:
        for recording in suite.sample(RECORDINGS, len(RECORDINGS)):
            with self.subTest(recording):
                scores = self.score(recording, suite.sample(range(1000, 1030), 15))
                self.check(scores, 0.3 if "sampl" in recording else 0.7)


if __name__ == "__main__":
    suite.main()
