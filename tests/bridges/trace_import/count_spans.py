"""Checks a draft against a separate count of its recording's spans. It shares no code with the import.

    count_spans.py PROGRAM FILE...

It counts the calls between each pair of services, and compares their rates with those in the run of the draft. A span
whose parent is in another service is one call, and a span without a parent is one request from outside. A client or
producer span that is not yet counted, and has no other service and no further client below it, is a call to
something without spans.

A pair agrees if the rates are within 15%, or within three standard deviations of the count. A pair that does not is
"named" if the report marks, guesses or drops a call of the same pair, and otherwise "WRONG". The exit code is 1 if any
pair is wrong. The files must be JSON or JSON Lines of OTLP, Jaeger or Zipkin.
"""
import gzip
import json
import math
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

OUTSIDE, UNTRACED = "(outside)", "(no spans)"
OTLP_KINDS = {2: "server", 3: "client", 4: "producer", 5: "consumer"}
TOLERANCE = 0.15
Pair = tuple[str, str]  # the caller and the callee


class Span(NamedTuple):
    trace: str
    id: str
    parent: str
    service: str
    kind: str
    start: float  # in seconds


def otlp_spans(resource: Any) -> Iterator[Span]:
    attributes = resource.get("resource", {}).get("attributes", [])
    service = next((one["value"]["stringValue"] for one in attributes if one["key"] == "service.name"), "")
    for scope in resource.get("scopeSpans") or resource.get("instrumentationLibrarySpans") or []:
        for span in scope.get("spans", []):
            kind = OTLP_KINDS.get(span.get("kind"), str(span.get("kind")).removeprefix("SPAN_KIND_").lower())
            yield Span(span["traceId"], span["spanId"], span.get("parentSpanId", ""), service, kind,
                       int(span["startTimeUnixNano"]) / 1e9)


def jaeger_spans(trace: Any) -> Iterator[Span]:
    for span in trace["spans"]:
        parents = [one["spanID"] for one in span.get("references") or [] if one["traceID"] == span["traceID"]]
        kind = next((tag["value"] for tag in span.get("tags") or [] if tag["key"] == "span.kind"), "")
        yield Span(span["traceID"], span["spanID"], parents[0] if parents else "",
                   trace["processes"][span["processID"]]["serviceName"], kind, span["startTime"] / 1e6)


def spans_in(value: Any) -> Iterator[Span]:
    if isinstance(value, list):
        for item in value:
            yield from spans_in(item)
    elif not isinstance(value, dict):
        return
    elif "processes" in value:
        yield from jaeger_spans(value)
    elif "resource" in value:
        yield from otlp_spans(value)
    elif "localEndpoint" in value:
        # A server span that shares the id of its client span is that span's child.
        own, parent = (value["id"] + "+", value["id"]) if value.get("shared") else (value["id"], value.get("parentId"))
        yield Span(value["traceId"], own, parent or "", value["localEndpoint"].get("serviceName", ""),
                   value.get("kind", "").lower(), value.get("timestamp", 0) / 1e6)
    else:
        yield from spans_in(list(value.values()))


def read_spans(path: Path) -> list[Span]:
    data = path.read_bytes()
    text = (gzip.decompress(data) if path.suffix == ".gz" else data).lstrip(b"\0").decode("utf-8-sig")
    try:
        return list(spans_in(json.loads(text)))
    except json.JSONDecodeError:
        return list(spans_in([json.loads(line) for line in text.splitlines() if line.strip()]))


def count_pairs(spans: list[Span]) -> tuple[Counter[Pair], list[float]]:
    """Returns the calls, and the starts of the requests from outside."""
    by_id = {(span.trace, span.id): span for span in spans}
    parents = {span: by_id.get((span.trace, span.parent + "+")) if span.id != span.parent + "+" else None
               for span in by_id.values()}
    parents = {span: shared or by_id.get((span.trace, span.parent)) for span, shared in parents.items()}
    pairs: Counter[Pair] = Counter()
    starts, continued = [], set()
    for span, parent in parents.items():
        if parent is None and span.parent and span.kind in ("client", "producer"):
            continue  # the request that made this call is missing
        if parent is None:
            starts.append(span.start)
        if parent is None or parent.service != span.service or (parent.kind, span.kind) == ("client", "server"):
            pairs[parent.service if parent else OUTSIDE, span.service] += 1
        elif span.kind not in ("client", "producer"):
            continue
        while parent is not None and parent not in continued and parent.kind not in ("server", "consumer"):
            continued.add(parent)
            parent = parents[parent]
    pairs.update((span.service, UNTRACED) for span in parents
                 if span.kind in ("client", "producer") and span not in continued
                 and (parents[span] or span).service == span.service)
    return pairs, starts


def simulated_rates(calls: list[Any], services: set[str]) -> dict[Pair, float]:
    """A message and its delivery are one call from the producer to the consumer."""
    producers = {call["service"]: call["caller"] or OUTSIDE for call in calls if call["operation"] is None}
    consumed = {call["caller"] for call in calls}
    rates: dict[Pair, float] = {}
    for call in calls:
        if call["operation"] is None and call["service"] in consumed:
            continue
        pair = (producers.get(call["caller"], call["caller"] or OUTSIDE),
                call["service"] if call["service"] in services else UNTRACED)
        rates[pair] = rates.get(pair, 0) + call["simulated_rate"]
    return rates


def named_pairs(structure: Any, services: set[str]) -> set[Pair]:
    notes = [(note["key"], note["call"]) for note in structure["guessed"] + structure["dropped"]]
    notes += [("differs", call["cells"][0]) for call in structure["calls"] if call["verdict"] == "differs"]
    pairs = set()
    for key, name in notes:
        caller, _, callee = name.partition(": ")[0].rpartition(" → ")
        if key != "internal":
            pairs.add((caller if caller in services else OUTSIDE, callee if callee in services else UNTRACED))
        if key == "unanswered":
            pairs.add((caller, UNTRACED))
    return pairs


def compare(spans: list[Span], report: Any) -> dict[Pair, tuple[int, float, str]]:
    """Gives each pair its count, the calls that the draft makes in the same time, and a verdict."""
    pairs, starts = count_pairs(spans)
    services = {span.service for span in spans}
    rates = simulated_rates(report["structure"]["calls"], services)
    seconds = max(starts) - min(starts)
    if "separate periods" in report["summary"] or len(starts) < 10:
        seconds = len(starts) / sum(rate for pair, rate in rates.items() if pair[0] == OUTSIDE)
    named = named_pairs(report["structure"], services)
    rows = {}
    for pair in sorted(pairs.keys() | rates.keys()):
        count, drafted = pairs[pair], rates.get(pair, 0) * seconds
        agrees = abs(drafted - count) <= max(TOLERANCE * count, 3 * math.sqrt(count))
        rows[pair] = count, drafted, "agrees" if agrees else "named" if pair in named else "WRONG"
    return rows


def main(program: str, *files: str) -> int:
    done = subprocess.run([program, "import", "--json", *files], stdout=subprocess.PIPE, check=True)
    report = json.loads(done.stdout)
    rows = compare([span for file in files for span in read_spans(Path(file))], report)
    print(report["summary"], report["structure"]["text"], sep="\n")
    for (caller, callee), (count, drafted, verdict) in rows.items():
        print(f"{verdict:7} {count:7} counted {drafted:9.1f} drafted  {caller} → {callee}")
    verdicts = Counter(verdict for _, _, verdict in rows.values())
    print(f"Of {len(rows)} pairs, {verdicts['agrees']} agree, {verdicts['named']} are named, and {verdicts['WRONG']} "
          "are wrong.")
    return 1 if verdicts["WRONG"] else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
