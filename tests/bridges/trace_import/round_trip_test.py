"""Random service graphs survive `export --to otlp` and `import`.

The traces of a graph, and those of its draft, are both judged by what random_graphs.py derives from the graph's text.
Latency has no closed form, so the draft is compared with runs of the graph.
ORRERY_GRAPHS=FIRST..LAST chooses the seeds.
"""
import gc
import math
import os
import statistics
from collections import Counter, defaultdict
from collections.abc import Iterator
from typing import Any

import suite
import yaml
from harness import VERDICTS, ProgramTest
from otlp_spans import CONSUMER, PRODUCER, SERVER, Span, read_spans
from random_graphs import EVENT, Graph, Operation, relations_in

REQUESTS = 600  # in a recording
REQUESTS_FOR_LATENCY = 6000
ENOUGH = 30  # requests of an operation, to judge it
# The share of the checks that must hold; otherwise 98%. A recording shows a limit only if enough requests have met it.
REQUIRED = {"export": 1, "workers": 0.4, "retries": 0.75, "attempts": 0.5, "p50 of operations": 0.95, "p50": 0.9,
            "p99": 0.8, "p50 at double load": 0.75, "p99 at double load": 0.6}

Requests = dict[Operation, list[Span]]
Check = tuple[str, bool, Any]  # subject, whether it holds, details


def operation_of(span: Span) -> Operation:
    """Of a request or a call. A draft has other names for queries and messages."""
    service = span.attributes.get("service.peer.name", span.service).removesuffix(".shop")
    if span.kind == PRODUCER or service == "mailer":
        return service, EVENT
    return service, span.name.split()[0].lower() if service == "db" else span.name


def is_near(found: float, true: float, deviation: float, count: int) -> bool:
    """Within four standard errors of two samples, since a draft is made from one and measured by another."""
    return abs(found - true) <= 4 * deviation * math.sqrt(2 / count) + 2 / count


def is_related(kind: str, first: list[Span], second: list[Span]) -> bool:
    if kind == "before":
        return not first or not second or max(call.end for call in first) <= second[0].start
    if kind == "overlaps":
        return bool(first and second) and first[0].start < second[0].end and second[0].start < first[0].end
    return not (first and second)


def check_operation(graph: Graph, operation: Operation, spans: list[Span]) -> Iterator[Check]:
    true = graph.effects[operation]
    success = statistics.fmean(not span.failed for span in spans)
    deviation = math.sqrt(true.success * abs(1 - true.success))
    yield "errors", is_near(success, true.success, deviation, len(spans)), (operation, success, true.success)
    requests: list[Requests] = [defaultdict(list) for _ in spans]
    for span, calls in zip(spans, requests):
        for call in span.children:
            calls[operation_of(call)].append(call)
    for callee in sorted(set(true.attempts).union(*requests)):
        counts, expected = [len(calls[callee]) for calls in requests], true.attempts.get(callee, 0)
        mean, fraction = statistics.fmean(counts), expected % 1
        deviation = max(statistics.pstdev(counts), math.sqrt(fraction * (1 - fraction)))
        holds = expected > 0 and is_near(mean, expected, deviation, len(spans))
        yield "calls", holds, (operation, callee, mean, expected)
    for kind, a, b in relations_in(graph.handlers[operation]):
        wrong = sum(not is_related(kind, calls[a], calls[b]) for calls in requests if calls[a] or calls[b])
        yield "order", wrong <= 0.01 * len(spans), (operation, a, kind, b, wrong)


def check_structure(graph: Graph, requests: Requests) -> Iterator[Check]:
    for operation in sorted({*graph.handlers, *requests}):
        yield "operations", operation in graph.handlers and operation in requests, operation
        if operation in graph.handlers and len(requests.get(operation, [])) >= ENOUGH:
            yield from check_operation(graph, operation, requests[operation])
    for entry, share in zip(graph.entries, graph.shares):
        rate = len(requests.get(entry, [])) / REQUESTS
        yield "rates", is_near(rate, share, math.sqrt(share), REQUESTS), (entry, rate, share)


def check_settings(graph: Graph, draft: dict[str, Any]) -> Iterator[Check]:
    names = {group.get("label", name).removesuffix(".shop"): name for name, group in draft.items()}
    for service in graph.services():
        true, found = graph.system[service], draft.get(names.get(service, ""), {})
        yield "services", bool(found) and found.get("count", 1) == true["count"], service
        subject = "workers" if service == graph.limited else "no false workers"
        yield subject, found.get("workers") == true["workers"], (service, found.get("workers"), true["workers"])
        for callee, policies in true.get("calls", {}).items():
            attempts = [one.get("retry", {}).get("max_attempts", 1)
                        for one in (found.get("calls", {}).get(names.get(callee), {}), policies)]
            details = service, callee, attempts
            yield "retries" if policies else "no false retries", (attempts[0] > 1) == bool(policies), details
            if policies:
                yield "attempts", attempts[0] == attempts[1], details


def check_latency(subject: str, found: float, true: float, details: Any = "") -> Check:
    return subject, abs(found - true) <= 0.2 * true, (details, found, true)


class RoundTrip(ProgramTest):
    def record(self, scenario: str, graph: Graph, seed: int) -> Requests:
        ms = round(1000 * REQUESTS / graph.rate)
        self.orrery("export", scenario, "--to=otlp", f"--seed={seed}", f"--set=run_for={ms + 5000}ms",
                    f"--until={ms}ms", "-o", f"{scenario}.jsonl")
        requests: Requests = {}
        for span in read_spans((self.folder / f"{scenario}.jsonl").read_text()):
            if span.kind in (SERVER, CONSUMER) and span.service != "users":
                requests.setdefault(operation_of(span), []).append(span)
        return requests

    def latencies(self, scenario: str, rate: float) -> list[float]:
        """The clients' p50 and p99 by the run's own metrics, in ms."""
        system = yaml.safe_load((self.folder / scenario).read_text())["system"]
        client, = (name for name, group in system.items() if group["kind"] == "client")
        lines = self.json_lines("batch", scenario, "--seeds=3", "--jobs=1", "-o", f"{scenario}.{rate}",
                                f"--set=system.{client}.arrivals=poisson rate={rate}/s",
                                f"--set=run_for={math.ceil(REQUESTS_FOR_LATENCY / rate)}s",
                                *(f"--measure={figure} latency of {client}" for figure in ("p50", "p99")))
        return [(figure or math.inf) / 1e6 for figure in lines[1]["figures"]]

    def round_trip(self, seed: int) -> Iterator[Check]:
        graph, draft = Graph(seed), f"{seed}.draft.yaml"
        original = self.write(f"{seed}.yaml", yaml.safe_dump(graph.scenario(), sort_keys=False))
        recorded = self.record(original, graph, seed)
        for subject, holds, details in check_structure(graph, recorded):
            yield "export", holds, (subject, details)
        self.orrery("import", f"{original}.jsonl", "-o", draft, codes=VERDICTS)
        simulated = self.record(draft, graph, seed + 1)
        yield from check_structure(graph, simulated)
        yield from check_settings(graph, yaml.safe_load((self.folder / draft).read_text())["system"])
        for operation in sorted(recorded.keys() & simulated.keys()):
            found, true = (statistics.median(span.ms for span in one[operation]) for one in (simulated, recorded))
            if len(recorded[operation]) >= ENOUGH:
                yield check_latency("p50 of operations", found, true, operation)
        for factor, suffix in [(1, ""), (2, " at double load")]:
            figures = zip(("p50", "p99"), *(self.latencies(one, factor * graph.rate) for one in (draft, original)))
            yield from (check_latency(figure + suffix, found, true) for figure, found, true in figures)

    @suite.slow
    @suite.swept
    def test_random_graphs(self) -> None:
        first, last = map(int, os.environ.get("ORRERY_GRAPHS", "7001..7030").split(".."))
        held: Counter[str] = Counter()
        checked: Counter[str] = Counter()
        for seed in suite.sample(range(first, last + 1), 30, turn=10):
            for subject, holds, details in self.round_trip(seed):
                checked[subject] += 1
                held[subject] += holds
                if not holds:
                    print(f"seed {seed}: {subject}: {details}", flush=True)
        print("\n".join(f"{subject}: {held[subject]} of {count}" for subject, count in checked.items()))
        self.assertEqual([one for one, count in checked.items() if held[one] < REQUIRED.get(one, 0.98) * count], [])


if __name__ == "__main__":
    gc.set_threshold(100_000)  # the default makes reading spans slow
    suite.main()
