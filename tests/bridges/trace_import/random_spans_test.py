"""Random trees of calls become messy spans in a random mix of formats. Reading must give the trees back."""
import dataclasses
import gzip
import json
import random
import unittest
import uuid
from collections import Counter
from collections.abc import Callable
from typing import Any

import suite
from span_files import Call, Recording, Span, grouped, jaeger, otlp, zipkin

TRANSIT = 200
SERVICES = 6
FORMS: list[Callable[[list[Span]], Any]] = [
    otlp, lambda spans: otlp(spans, is_old=True), lambda spans: {"result": otlp(spans)},
    lambda spans: {"data": [otlp(spans)]}, jaeger, lambda spans: jaeger(spans)["data"],
    zipkin, lambda spans: [zipkin(trace) for trace in grouped(spans, "trace")]]


class System:
    """Holds the true calls, their spans, and the count of each kind of mess."""

    def __init__(self, draw: random.Random) -> None:
        self.draw = draw
        self.skews = [0] + [draw.choice([0, draw.randint(-900, 900) * 10_000]) for _ in range(SERVICES)]
        self.calls: list[Call] = []
        self.spans: list[Span] = []
        self.counts: Counter[str] = Counter()
        self.now = 0
        for _ in range(draw.randint(5, 25)):
            self.trace = draw.getrandbits(draw.choice([64, 128]))
            self.request()
        self.spans += [span for span in self.spans if self.happens("duplicates")]
        draw.shuffle(self.spans)

    def happens(self, mess: str) -> bool:
        does = self.draw.random() < 0.15
        self.counts[mess] += does
        return does

    def open(self, service: int, name: str, kind: str, parent: int, **tags: object) -> Span:
        start = self.now + self.skews[service]
        self.spans.append(Span(self.draw.getrandbits(64), parent, f"größen{service}", name, kind, start, start,
                               {key.replace("_", "."): value for key, value in tags.items()}, self.trace))
        return self.spans[-1]

    def close(self, service: int, spans: list[Span], has_failed: bool = False) -> None:
        for span in spans:
            span.end, span.has_failed = self.now + self.skews[service], has_failed

    def request(self) -> None:
        self.now += self.draw.randint(1000, 900_000)
        self.serve(0, 0, 0, self.draw.random() < 0.2)
        self.trace += 1
        if self.happens("health_checks"):
            self.open(self.draw.randrange(SERVICES), "GET", "server", 0, url_path="/healthz")
        if self.happens("orphans"):
            self.open(0, "render", "internal", 7).trace += 1

    def serve(self, service: int, parent: int, depth: int, has_failed: bool) -> Span | None:
        """Returns the only child of `parent`, or None if there are two."""
        place, start = len(self.calls), self.now
        thing = self.draw.choice(["carts", "orders", "größen"])
        secret = self.draw.choice([self.draw.randrange(10**6), uuid.UUID(int=self.draw.getrandbits(128)),
                                   "ann@example.org", f"{self.draw.getrandbits(96):024x}", "192.0.2.7"])
        path = f"/{thing}/{secret}?key=x"
        key, value = self.draw.choice([("http_route", f"/{thing}/{{id}}"), ("http_target", path),
                                       ("url_full", "https://shop.example" + path), ("note", "")])
        spans = [self.open(service, "GET", "server", parent)] if self.happens("doubled") else []
        is_sibling = depth > 0 and bool(spans) and self.draw.random() < 0.5  # each layer reads the request's headers
        spans.append(self.open(service, "GET" if value else "GET " + path, "server",
                               spans[0].id if spans and not is_sibling else parent, **{key: value}))
        if self.happens("internal"):
            spans.append(self.open(service, "work", "internal", spans[-1].id))
        for _ in range(self.draw.randint(0, 3)):
            self.now += self.draw.randint(1, 5000)
            is_traced = service + 1 < SERVICES and self.draw.random() < 0.6
            (self.call if is_traced else self.call_untraced)(service, spans[-1].id, depth + 1)
        self.now += self.draw.randint(1, 5000)
        self.close(service, spans, has_failed)
        transit = TRANSIT if depth else 0
        self.calls.insert(place, Call(depth, f"größen{service}", f"GET /{thing}/{{id}}", "service",
                                      "error" if has_failed else "ok",
                                      (start - transit, self.now + transit, start, self.now)))
        return None if is_sibling else spans[0]

    def call(self, service: int, parent: int, depth: int) -> None:
        callee = self.draw.randrange(service + 1, SERVICES)
        self.counts["skewed"] += self.skews[service] != self.skews[callee]
        spans = [self.open(service, "GET", "client", parent)]
        if self.happens("doubled"):
            spans.append(self.open(service, "HTTP GET", "client", spans[0].id))
        self.now += TRANSIT
        has_failed = self.skews[service] == self.skews[callee] and self.draw.random() < 0.2
        sender = self.draw.choice(spans)  # either layer can write the headers
        server = self.serve(callee, sender.id, depth, has_failed)
        self.now += TRANSIT
        self.close(service, spans, has_failed)
        if server is None or sender is not spans[-1]:
            return
        if len(spans) == 1 and self.happens("missing_kinds"):
            spans[0].kind = ""
        elif self.draw.random() < 0.2:
            spans[-1].id, server.parent = server.id, spans[-1].parent  # Zipkin's shared id

    def call_untraced(self, service: int, parent: int, depth: int) -> None:
        start = self.now
        if self.happens("unanswered"):
            span = self.open(service, "POST", "client", parent, http_url="http://ann:secret@dead:80/pay/17")
            truth = ("dead", "POST /pay/{id}", "service", "error")
        elif self.draw.random() < 0.5:
            span = self.open(service, "query", "client", parent, db_system="mysql",
                             db_statement="select a from stock where owner = 'ann'")
            truth = ("mysql", "SELECT stock", "database", "ok")
        else:
            span = self.open(service, "send", "producer", parent, messaging_destination_name="news")
            truth = ("news", "send", "topic", "ok")
        self.now += self.draw.randint(1, 5000)
        self.close(service, [span], truth[3] == "error")
        self.calls.append(Call(depth, *truth, (start, self.now) * 2))


def true_counts(calls: list[Call]) -> Counter[tuple[str, ...]]:
    """By caller, service and operation."""
    counts: Counter[tuple[str, ...]] = Counter()
    path = [""]
    for call in calls:
        path[call.depth + 1:] = [call.service]
        counts[path[call.depth], call.service, "" if call.kind == "topic" else call.operation] += 1
    return counts


def shuffled_keys(value: Any, draw: random.Random) -> Any:
    if isinstance(value, dict):
        return {key: shuffled_keys(value[key], draw) for key in draw.sample(list(value), len(value))}
    return [shuffled_keys(item, draw) for item in value] if isinstance(value, list) else value


def random_file(spans: list[Span], draw: random.Random) -> bytes:
    form, lines = draw.choice(FORMS), draw.randint(1, 4)
    text = draw.choice(["\n", "\r\n", ""]).join(
        json.dumps(shuffled_keys(form(spans[line::lines]), draw), indent=draw.choice([None, None, 1]),
                   ensure_ascii=draw.random() < 0.5) for line in range(lines))
    data = text.encode(draw.choice(["utf-8", "utf-8", "utf-8-sig", "utf-16"]))
    seam = draw.randrange(len(data))
    return draw.choice([data, gzip.compress(data[:seam], 1) + gzip.compress(data[seam:], 1)])


class RandomSpans(unittest.TestCase):
    @suite.swept
    def test_the_trees_and_the_counts_come_back(self) -> None:
        for seed in suite.sample(range(300), 20):
            with self.subTest(seed=seed):
                draw = random.Random(seed)
                system, files = System(draw), draw.randint(1, 4)
                found = Recording(*(random_file(system.spans[file::files], draw) for file in range(files)))
                self.assertEqual(found.calls, system.calls, found.error)
                self.assertEqual({mess: found.counts[mess] for mess in system.counts}, dict(system.counts))
                self.assertEqual(found.counted, true_counts(system.calls))
                left_out = sum(system.counts[mess] for mess in ("duplicates", "orphans", "health_checks"))
                self.assertEqual(found.counts["used"], len(system.spans) - left_out)

    @suite.swept
    def test_scrambled_spans_give_the_same_result_in_any_order(self) -> None:
        for seed in suite.sample(range(300), 20):
            with self.subTest(seed=seed):
                draw = random.Random(seed)
                spans = System(draw).spans
                for i in draw.choices(range(len(spans)), k=len(spans) // 2):
                    field = draw.choice(["id", "parent", "service", "name", "kind", "start", "end", "tags"])
                    other = draw.choice([span for span in spans if span.trace == spans[i].trace])
                    spans[i] = dataclasses.replace(spans[i], **{field: getattr(other, field)})
                    if draw.random() < 0.1:
                        spans[i].kind, spans[i].link = "consumer", (other.trace, other.id)
                first, second = (Recording(otlp(draw.sample(spans, len(spans)))) for _ in range(2))
                self.assertEqual(first.counts["spans"], len(spans))
                self.assertTrue(vars(first) == vars(second))


if __name__ == "__main__":
    suite.main()
