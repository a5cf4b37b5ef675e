"""Each kind of mess in a trace file, in a small example. random_spans_test.py mixes the common ones."""
import dataclasses
import gzip
import itertools
import json
import pathlib
import unittest
from typing import Any

from span_files import Recording, Span, jaeger, otlp, zipkin

SECOND = 1_000_000
WEB = Span(1, 0, "web", "GET /cart", "server", 0, 9000)
CALL = Span(2, 1, "web", "GET", "client", 1000, 8000, {"server.address": "cart.shop.svc.cluster.local"})
CART = Span(3, 2, "cart", "List", "server", 2000, 7000)
QUERY = Span(4, 3, "cart", "GET cart:ann", "client", 3000, 4000, {"db.system.name": "redis"})
WHOLE = [WEB, CALL, CART, QUERY]
OUTLINE = ["web: GET /cart", ">cart: List", ">>redis: GET"]
WORDS = ["".join(letters) for letters in itertools.product("klmnprst", "aiou", "klmnprs")]
changed = dataclasses.replace


def moved(span: Span, by: int) -> Span:
    return changed(span, start=span.start + by, end=span.end + by)


def series(traces: list[list[Span]], start: int = 0, gap: int = SECOND) -> list[Span]:
    return [changed(moved(span, start + i * gap), trace=span.trace + start + i * gap)
            for i, trace in enumerate(traces) for span in trace]


def read(*traces: list[Span]) -> Recording:
    return Recording(otlp(series(list(traces))))


def encoded(value: Any) -> bytes:
    return json.dumps(value).encode()


class Files(unittest.TestCase):
    def test_other_envelopes(self) -> None:
        snake = "".join("_" + c.lower() if c.isupper() and before.islower() else c
                        for before, c in zip(" " + json.dumps(otlp(WHOLE)), json.dumps(otlp(WHOLE))))
        for file in (jaeger(WHOLE)["data"][0], snake.encode(), {"trace": otlp(WHOLE)}, [otlp(WHOLE)],
                     b"\n".join(map(encoded, zipkin(WHOLE))), json.loads(encoded(otlp(WHOLE)), parse_int=float)):
            found = Recording(file)
            self.assertEqual((found.outline, found.counts["missing_kinds"]), (OUTLINE, 0))

    def test_a_cut_file_keeps_its_whole_traces(self) -> None:
        spans = series([WHOLE] * 20)
        lines = b"\n".join(encoded(otlp(spans[i:i + 4])) for i in range(0, 80, 4))
        for data in (lines, encoded(jaeger(spans)), encoded(zipkin(spans))):
            for cut in (data[:-300], data[:-300] + b"\r\n", data[:-300] + bytes(99), gzip.compress(data)[:-30]):
                found = Recording(cut)
                self.assertEqual((found.outline[:45], found.counts["cut_files"]), (OUTLINE * 15, 1), found.error)
        self.assertEqual(Recording(encoded(jaeger(spans))[:-50]).counts["cut_spans"], 4)

    def test_errors_say_where_and_what_to_do(self) -> None:
        line = encoded(otlp(WHOLE)) + b"\n"
        for file, message in [
                (line * 99 + b'{"a": ann}\n' + line, "file0:100:7: this is not valid JSON"),
                (line[:30] + b"\n" + line, "not valid JSON"), (line[:30], "file0:1:30: the file is cut off"),
                (b"\n  system: {}", "file0:2:3: this is not a JSON object"), ({"name": 1}, "holds no spans"),
                (b"", "holds no spans"), (b"[" * 9999, "too deeply nested"), (b"\x28\xb5\x2f\xfd\0", "zstd -d"),
                (b"\n\xc3\x01\n\x1c", "protobuf"), (gzip.compress(line)[:-8] + b"x" * 8, "gzip file is damaged"),
                ([{"traceId": "1", "id": "1", "binaryAnnotations": []}], "version 1 of Zipkin"),
                ([{"traceId": "1", "id": "1", "timestamp": "noon"}], "file0:1:49: the span that ends here has a start"),
                (otlp([changed(WEB, name="/healthz")]), "no request remains after leaving out 1 span of health")]:
            self.assertIn(message, Recording(file).error)

    def test_unusable_parts_are_counted(self) -> None:
        found = Recording(encoded(otlp([*WHOLE, changed(WEB, id=9, end=-1)])) + b'\n{"resourceMetrics": []}', b"[]")
        self.assertEqual(found.counts, {"spans": 5, "used": 4, "invalid_spans": 1, "other_values": 1, "empty_files": 1})

    def test_periods(self) -> None:
        def file(start: int, count: int, gap: int = SECOND) -> Any:
            return zipkin(series([[WEB]] * count, start * SECOND, gap))

        self.assertEqual(Recording(file(0, 30), file(32, 40)).periods, [70])
        self.assertEqual(Recording(file(32, 40, SECOND // 3), file(0, 30)).periods, [40, 30])
        self.assertEqual(Recording(file(0, 1) + file(9000, 40)).periods, [40, 1])
        self.assertEqual(Recording(*(file(5 * i, 1) for i in range(1500))).periods, [1500])


class Structure(unittest.TestCase):
    def test_sampling(self) -> None:
        tags: list[dict[str, Any]] = [
            {"sampler.type": "probabilistic", "sampler.param": 0.1}, {"w3c.tracestate": "a=b, ot=rv:1;th:c"},
            {"w3c.tracestate": "ot=p:3"}, {"SampleRate": 20}, {"sampler.type": "ratelimiting", "sampler.param": 0.5}]
        found = read(*([changed(WEB, tags=each)] for each in tags))
        self.assertEqual(found.weights, [10, 4, 8, 20, 1])
        self.assertEqual((found.counts["sampled"], found.counts["rate_limited"]), (4, 1))

    def test_a_trace_survives_the_loss_of_an_inner_span(self) -> None:
        found = read(WHOLE, [WEB, CART, QUERY], [WEB, CALL, QUERY])
        self.assertEqual((found.outline, found.counts["reattached"]), (OUTLINE * 3, 2))

    def test_orphans_are_entry_points_only_at_the_edge(self) -> None:
        found = read(*[[changed(WEB, parent=77), CALL, CART, QUERY]] * 3, [CART, QUERY], [CALL, CART])
        self.assertEqual((found.outline, found.counts["orphans"], found.counts["orphan_entries"]), (OUTLINE * 3, 4, 3))

    def test_lost_context_is_joined_by_time(self) -> None:
        found = read([WEB, CALL, changed(CART, trace=2, parent=0), changed(QUERY, trace=2)])
        self.assertEqual((found.outline, found.counts["lost_context"]), (OUTLINE, 1))

    def test_spans_without_kinds(self) -> None:
        self.assertEqual(read([changed(span, kind="") for span in WHOLE]).calls, read(WHOLE).calls)

    def test_zipkin_fragments_and_unfinished_spans(self) -> None:
        spans = zipkin(WHOLE)
        spans.append({"traceId": spans[0]["traceId"], "id": spans[0]["id"], "name": spans[0].pop("name")})
        del spans[1]["duration"]
        found = Recording(spans)
        self.assertEqual((found.outline, found.counts["duplicates"], found.counts["unfinished"]), (OUTLINE, 1, 1))

    def test_attempts_within_one_client_span_stay_apart(self) -> None:
        first = changed(CALL, id=5, parent=2, end=1500, tags={**CALL.tags, "error.type": "SocketTimeoutException"})
        found = read([WEB, CALL, first, changed(CALL, id=6, parent=2, start=1600), changed(CART, parent=6)])
        self.assertEqual([call[1:5:3] for call in found.calls[1:]], [("cart", "timeout"), ("cart", "ok")])

    def test_opening_a_connection_is_no_call(self) -> None:
        self.assertEqual(read([*WHOLE, Span(5, 1, "web", "dns.lookup", "client", 10, 20)]).outline, OUTLINE)

    def test_a_dead_service_stays(self) -> None:
        live = changed(CALL, tags={"server.address": "192.0.2.1"})
        for tags, name in [({"rpc.service": "shop.Pay", "rpc.method": "Charge"}, "Pay"), ({"peer.service": "x"}, "x"),
                           ({"server.address": "192.0.2.2"}, "peer of web")]:
            found = read([WEB, live, CART], [WEB, changed(CALL, tags=tags, has_failed=True)])
            self.assertEqual((found.calls[-1].service, found.calls[-1].status), (name, "error"))

    def test_hotrod_marks_no_refused_call_as_an_error(self) -> None:
        found = Recording((pathlib.Path(__file__).parent / "hotrod/kill-route.jaeger.json.gz").read_bytes())
        routes = [call.status for call in found.calls if call.service == "route"]
        self.assertEqual((len(routes), routes.count("error")), (1250, 257))

    def test_a_link_leads_from_a_consumer_to_its_message(self) -> None:
        topic = {"messaging.destination.name": "mail"}
        receive = Span(1, 0, "mail", "poll", "client", 0, 20_000, {**topic, "messaging.operation": "receive"}, 2)
        spans = [WEB, Span(2, 1, "web", "send", "producer", 10, 20, topic), receive,
                 Span(2, 1, "mail", "process", "consumer", 20_000, 30_000, topic, 2, link=(1, 2))]
        for form in (otlp, jaeger):
            found = Recording(form(spans))
            self.assertEqual(found.outline, ["web: GET /cart", ">topic mail: send", ">>mail: process"])
            self.assertEqual((found.calls[2].times[2:], found.counts["polls"]), ((20_000, 30_000), 1))

    def test_skew_keeps_the_gaps_and_late_answers(self) -> None:
        traces = [[WEB, CALL, moved(CART, wait)] for wait in (-900, 0, 900)]
        traces.append([WEB, changed(CALL, has_failed=True), moved(CART, 4 * SECOND)])
        truth = read(*traces)
        self.assertEqual(truth.counts["skewed"], 0)
        for skew in (-5 * SECOND, 5 * SECOND):
            self.assertEqual(read(*([web, call, moved(cart, skew)] for web, call, cart in traces)).calls, truth.calls)

    def test_background_requests(self) -> None:
        kept = ["GET /patients/{id}/health", "GET /orders/ready", "GET /status", "GET /stream", "check health"]
        probes = ["HTTP GET /health/live", "grpc.health.v1.Health/Check", "GET /ping", "GET /metrics"]
        found = read(*([changed(WEB, name=name)] for name in kept + probes),
                     [changed(WEB, tags={"user_agent.original": "kube-probe/1.29"}), CALL, CART],
                     [changed(WEB, name="GET /events", end=600 * SECOND)], [changed(QUERY, parent=0, name="PING")])
        self.assertEqual([call.operation for call in found.calls], kept)
        self.assertEqual([found.counts[key] for key in ("health_checks", "telemetry", "streams")], [7, 1, 1])

    def test_loops_and_depth(self) -> None:
        chain = [Span(i + 1, i, f"s{i % 2}", "step", "server", 0, 9) for i in range(5000)]
        found = read(chain, [changed(WEB, parent=3), CALL, CART, QUERY], [changed(WEB, parent=1)])
        self.assertEqual(found.counts, {"spans": 5005, "used": 65, "too_deep": 4936, "parent_loops": 4,
                                        "inner_entries": 1})


class Names(unittest.TestCase):
    def operations(self, paths: list[str]) -> set[str]:
        found = read(*([changed(WEB, name="/*", tags={"url.path": path})] for path in paths))
        return {call.operation for call in found.calls}

    def test_words_that_are_ids(self) -> None:
        unknown = ["zq" + word for word in WORDS[:31]]
        self.assertEqual(self.operations([f"/blogs/{word}/feed" for word in unknown * 5]), {"/blogs/{id}/feed"})
        self.assertEqual(self.operations([f"/{word}" for word in unknown] + ["/cart"] * 9), {"/{id}", "/cart"})
        self.assertEqual(self.operations(["/users/ann", "/users/login"] * 9), {"/users/{id}", "/users/login"})
        self.assertEqual(set(read(*([changed(WEB, name="greet " + word)] for word in WORDS)).outline),
                         {"web: greet {id}"})

    def test_a_large_api_keeps_its_operations(self) -> None:
        paths = [f"/api/v1/{verb}-{noun}" for verb in "add cancel count find list update".split()
                 for noun in "carts coupons invoices items offers orders payments refunds reviews tickets".split()]
        self.assertEqual(self.operations(paths), set(paths))

    def test_a_span_named_after_its_service_takes_its_path(self) -> None:
        found = read(*([changed(WEB, name="web", tags={"http.target": path})] for path in ("/cart", "/healthz")))
        self.assertEqual(found.outline, ["web: /cart"])

    def test_a_proxy_takes_the_name_of_what_it_forwards(self) -> None:
        self.assertEqual(read([changed(WEB, name="ingress"), CALL, CART]).outline, ["web: List", ">cart: List"])


if __name__ == "__main__":
    unittest.main()
