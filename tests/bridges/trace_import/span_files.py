"""Writes spans in each trace format, and reads back what print_recording makes of them. Times are microseconds."""
import base64
import dataclasses
import json
import os
import pathlib
import subprocess
import tempfile
from collections import Counter
from typing import Any, NamedTuple, Optional

EPOCH = 1_700_000_000_000_000
KINDS = ["", "internal", "server", "client", "producer", "consumer"]


@dataclasses.dataclass
class Span:
    id: int
    parent: int
    service: str
    name: str
    kind: str
    start: int
    end: int
    tags: dict[str, Any] = dataclasses.field(default_factory=dict)
    trace: int = 1
    has_failed: bool = False
    link: Optional[tuple[int, int]] = None
    namespace: str = ""  # only in OTLP


def grouped(spans: list[Span], *fields: str) -> list[list[Span]]:
    groups: dict[object, list[Span]] = {}
    for span in spans:
        groups.setdefault(tuple(getattr(span, field) for field in fields), []).append(span)
    return list(groups.values())


def otlp(spans: list[Span], is_old: bool = False) -> Any:
    """The old form is that of a generic protobuf encoder, as in Tempo."""
    def text(number: int, size: int) -> str:
        raw = number.to_bytes(size, "big") if number else b""
        return base64.b64encode(raw).decode() if is_old else raw.hex().upper()

    def attributes(tags: dict[str, Any]) -> Any:
        types = {str: "stringValue", int: "intValue", float: "doubleValue", bool: "boolValue"}
        return [{"key": key, "value": {types[type(value)]: value}} for key, value in tags.items()]

    def one(span: Span) -> Any:
        kind = f"SPAN_KIND_{span.kind.upper() or 'UNSPECIFIED'}" if is_old else KINDS.index(span.kind)
        return {"traceId": text(span.trace, 16), "spanId": text(span.id, 8), "parentSpanId": text(span.parent, 8),
                "name": span.name, "kind": kind, "attributes": attributes(span.tags),
                "startTimeUnixNano": str((EPOCH + span.start) * 1000), "endTimeUnixNano": (EPOCH + span.end) * 1000,
                "links": [{"traceId": text(span.link[0], 16), "spanId": text(span.link[1], 8)}] if span.link else [],
                "status": {"code": "STATUS_CODE_ERROR" if is_old else 2} if span.has_failed else {}}

    def resource(span: Span) -> dict[str, str]:
        return {"service.namespace": span.namespace} if span.namespace else {}

    outer, inner = ("batches", "instrumentationLibrarySpans") if is_old else ("resourceSpans", "scopeSpans")
    return {outer: [{"resource": {"attributes": attributes({"service.name": group[0].service} | resource(group[0]))},
                     inner: [{"spans": [one(span) for span in group]}]}
                    for group in grouped(spans, "service", "namespace")]}


def jaeger(spans: list[Span]) -> Any:
    def one(span: Span, process: int) -> Any:
        tags = {**span.tags, "error": span.has_failed, **({"span.kind": span.kind} if span.kind else {})}
        references = [("FOLLOWS_FROM", span.link or (0, 0)), ("CHILD_OF", (span.trace, span.parent))]
        return {"traceID": f"{span.trace:x}", "spanID": f"{span.id:x}", "operationName": span.name,
                "references": [{"refType": kind, "traceID": f"{trace:x}", "spanID": f"{other:x}"}
                               for kind, (trace, other) in references if other],
                "startTime": EPOCH + span.start, "duration": span.end - span.start, "processID": f"p{process}",
                "tags": [{"key": key, "value": value} for key, value in tags.items()], "warnings": None}

    def whole(trace: list[Span]) -> Any:
        services = list(dict.fromkeys(span.service for span in trace))
        return {"traceID": f"{trace[0].trace:x}", "spans": [one(span, services.index(span.service)) for span in trace],
                "processes": {f"p{i}": {"serviceName": service} for i, service in enumerate(services)}}

    return {"data": [whole(trace) for trace in grouped(spans, "trace")], "errors": None}


def zipkin(spans: list[Span]) -> Any:
    return [{"traceId": f"{span.trace:032x}", "id": f"{span.id:016x}", "name": span.name,
             **({"parentId": f"{span.parent:016x}"} if span.parent else {}),
             **({"kind": span.kind.upper()} if span.kind in KINDS[2:] else {}),
             "timestamp": EPOCH + span.start, "duration": span.end - span.start,
             "localEndpoint": {"serviceName": span.service},
             "tags": {key: str(value) for key, value in span.tags.items()} | ({"error": ""} if span.has_failed else {})}
            for span in spans]


class Call(NamedTuple):
    depth: int
    service: str
    operation: str
    kind: str
    status: str
    times: tuple[int, ...]  # the start and end at the caller, then at the callee


class Recording:
    def __init__(self, *files: Any) -> None:
        """Each file is bytes, or a value for JSON."""
        with tempfile.TemporaryDirectory() as folder:
            names = [f"file{number}" for number in range(len(files))]
            for name, file in zip(names, files):
                pathlib.Path(folder, name).write_bytes(file if isinstance(file, bytes) else json.dumps(file).encode())
            done = subprocess.run([os.environ["PRINT_RECORDING"], *names], cwd=folder, capture_output=True,
                                  encoding="utf-8")
        assert done.returncode in (0, 2), done.stderr
        self.error = done.stderr
        rows = [line.split("\t") for line in done.stdout.splitlines()]
        self.counts = Counter({row[1]: int(row[2]) for row in rows if row[0] == "count"})
        self.counted = Counter({tuple(row[1:4]): int(row[4]) for row in rows if row[0] == "counted"})
        self.periods = [int(row[1]) for row in rows if row[0] == "period"]
        self.weights = [float(row[1]) for row in rows if row[0] == "trace"]
        self.calls = [Call(int(row[1]), row[2], row[3], row[4], row[5], tuple(int(t) // 1000 - EPOCH for t in row[6:]))
                      for row in rows if row[0] == "call"]
        self.outline = [f"{'>' * call.depth}{call.service}: {call.operation}" for call in self.calls]
