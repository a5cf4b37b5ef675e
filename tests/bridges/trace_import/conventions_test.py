"""Spans mean what OpenTelemetry's semantic conventions 1.44 say. Each test reads a few traces."""
import dataclasses
import unittest
from collections import Counter

from messy_spans_test import read, series
from span_files import Recording, Span, jaeger, otlp, zipkin

changed = dataclasses.replace
WEB = Span(1, 0, "web", "GET /cart", "server", 0, 30_000)
RPC = {"rpc.system.name": "grpc", "rpc.method": "shop.Cart/Get"}
CALL = Span(2, 1, "web", "shop.Cart/Get", "client", 2000, 13_000, RPC | {"server.address": "cart"})
CART = Span(3, 2, "cart", "shop.Cart/Get", "server", 2500, 12_500, RPC)
ONE_CALL = ["web: GET /cart", ">cart: shop.Cart/Get"]


def client(number, name, tags, parent=1):
    """Clients with different numbers follow each other."""
    return Span(number, parent, "web", name, "client", 2000 * number, 2000 * number + 1500, tags)


def message(number, parent, service, kind, operation, start, **others):
    tags = {"messaging.system": "kafka", "messaging.destination.name": "orders", "messaging.operation.type": operation}
    return Span(number, parent, service, operation, kind, start, start + 900, tags, **others)


class Case(unittest.TestCase):
    def check(self, found, outline):
        """The count before cleaning must also give one call for each line."""
        self.assertEqual(found.outline, outline)
        self.assertEqual(found.counted.total(), len(outline))

    def callees(self, *spans):
        return [call.service for call in read([WEB, *spans]).calls[1:]]


class OneClientSpanIsOneCall(Case):
    def test_two_layers_of_the_server(self):
        layer = Span(4, 2, "cart", "POST", "server", 2400, 12_600, {"http.request.method": "POST"})
        for parent in (2, 4):
            for form in (otlp, jaeger, zipkin):
                self.check(Recording(form([WEB, CALL, layer, changed(CART, parent=parent)])), ONE_CALL)

    def test_two_layers_of_the_client(self):
        layer = Span(4, 2, "web", "POST", "client", 2100, 12_900, {"url.full": "http://cart/shop.Cart/Get"})
        for parent in (2, 4):
            for skew in (0, 5_000_000):
                cart = changed(CART, parent=parent, start=CART.start + skew, end=CART.end + skew)
                self.check(read([WEB, CALL, layer, cart]), ONE_CALL)

    def test_requests_that_follow_each_other_are_attempts(self):
        found = read([WEB, CALL, changed(CART, end=4000), changed(CART, id=4, start=6000)])
        self.check(found, ONE_CALL + ONE_CALL[1:])
        self.assertEqual(found.counts["shared_clients"], 2)

    def test_queries_within_the_span_of_a_library(self):
        database = {"db.system.name": "postgresql", "server.address": "orders-db"}
        queries = [client(i, "SELECT orders", database, parent=2) for i in (3, 4, 5)]
        self.check(read([WEB, changed(CALL, name="Orders.load", tags=database), *queries]),
                   ["web: GET /cart"] + [">orders-db: SELECT orders"] * 3)

    def test_the_transport_of_a_query_is_no_further_call(self):
        attempts = [client(i, "POST", {"server.address": "search"}, parent=2) for i in (3, 4)]
        found = read([WEB, changed(CALL, name="find", tags={"db.system.name": "elasticsearch"}), *attempts])
        self.assertEqual((len(found.calls), found.counted.total(), found.counts["merged_requests"]), (2, 2, 1))

    def test_lost_context_behind_another_host_name(self):
        call, cart = changed(CALL, tags=RPC | {"server.address": "cart-internal"}), changed(CART, trace=2, parent=0)
        self.check(read([WEB, call, cart]), ONE_CALL)
        address = {"server.address": "cart-internal"}
        self.check(read([WEB, changed(CALL, name="POST", tags=address | {"server.port": 80}),
                         changed(cart, tags=RPC | address)]), ONE_CALL)

    def test_lost_context_behind_an_ip_address(self):
        call = changed(CALL, name="GET", tags={"url.full": "http://192.0.2.1/items/17"})
        cart = changed(CART, trace=2, parent=0, name="GET /items/:item", tags={})
        self.check(read([WEB, call, cart]), ["web: GET /cart", ">cart: GET /items/:item"])

    def test_a_request_that_overlaps_by_chance_gives_no_other_name(self):
        call = changed(CALL, tags=RPC | {"server.address": "partner"})
        found = read([WEB, call, changed(CART, trace=2, parent=0)], [WEB, call], [WEB, call])
        self.assertEqual(found.counted["web", "partner", "shop.Cart/Get"], 3)
        self.assertEqual(found.counts["inner_entries"], 1)


class Identity(Case):
    def test_an_operation_includes_its_http_method(self):
        requests = [[changed(WEB, name="/cart", tags={"http.request.method": method})] for method in ("GET", "POST")]
        self.check(read(*requests), ["web: GET /cart", "web: POST /cart"])
        self.check(read(requests[0]), ["web: /cart"])

    def test_the_method_can_be_in_another_layer(self):
        inner = changed(WEB, id=2, parent=1, name="CartHandler")
        found = read(*([changed(WEB, name=method, tags={"http.method": method}), inner] for method in ("GET", "PUT")))
        self.check(found, ["web: GET CartHandler", "web: PUT CartHandler"])

    def test_an_operation_includes_its_rpc_method(self):
        found = read(*([changed(WEB, name="grpc", tags={"rpc.method": method})]
                       for method in ("shop.Cart/Get", "shop.Cart/Add", "_OTHER")))
        self.check(found, ["web: shop.Cart/Get", "web: shop.Cart/Add", "web: grpc"])

    def test_a_service_includes_its_namespace(self):
        shop = [changed(span, service="api", namespace="shop") for span in (WEB, CALL)]
        self.check(read([*shop, changed(CART, service="api", namespace="billing")]),
                   ["api.shop: GET /cart", ">api.billing: shop.Cart/Get"])
        self.check(read([*shop, changed(CART, namespace="billing")]), ["api: GET /cart", ">cart: shop.Cart/Get"])

    def test_a_peer_includes_its_namespace(self):
        calls = [client(i, "GET", {"service.peer.name": "api", "service.peer.namespace": name})
                 for i, name in ((2, "shop"), (3, "billing"))]
        self.assertEqual(self.callees(*calls), ["api.shop", "api.billing"])

    def test_a_database_includes_its_address(self):
        def databases(*addresses):
            tags = {"db.system.name": "mysql", "db.namespace": "shop"}
            return self.callees(*(client(i, "SELECT", tags | one) for i, one in enumerate(addresses, 2)))

        host = "server.address"
        self.assertEqual(databases({host: "orders-db"}, {host: "users-db"}),
                         ["mysql shop at orders-db", "mysql shop at users-db"])
        for pair in ([{host: "192.0.2.2"}, {host: "192.0.2.1"}],
                     [{host: "db", "server.port": port} for port in (1, 2)]):
            self.assertEqual(databases(*pair), ["mysql shop (1)", "mysql shop (2)"])
        for same in ([{host: "db"}, {host: "db", "server.port": 3306}],
                     [{"network.peer.address": f"192.0.2.{i}"} for i in (1, 2)],
                     [{host: f"192.0.2.{i}"} for i in range(11)]):
            self.assertEqual(set(databases(*same)), {"mysql shop"})

    def test_hosts_that_get_one_placeholder_are_counted(self):
        hosts = [f"zq{first}{second}" for first in "abcdefgh" for second in "xyzw"]
        found = read([WEB, *(client(i, "GET", {"server.address": host}) for i, host in enumerate(hosts, 2))])
        self.assertEqual((found.counted["web", "{id}", "GET"], found.counts["merged_addresses"]), (32, 32))

    def test_databases_whose_hosts_get_one_placeholder_stay_apart(self):
        found = read([WEB, *(client(i, "SELECT", {"db.system.name": "mysql", "server.address": host})
                             for i, host in ((2, "db-10001"), (3, "db-10002")))])
        self.assertEqual(([call.service for call in found.calls[1:]], found.counts["merged_addresses"]),
                         (["db-{id} (1)", "db-{id} (2)"], 0))

    def test_a_grpc_target_names_its_server(self):
        for target in ("zk://zookeeper:2181/stock", "dns:///stock:50051", "dns://192.0.2.1/stock:80", "dns:stock:80",
                       "xds:///stock", "stock:50051"):
            self.assertEqual(self.callees(client(2, "Get", {"server.address": target})), ["stock"], target)
        nameless = ("ipv4:192.0.2.1:80,192.0.2.2:80", "/run/stock.sock", "unix:///run/other.sock")
        calls = [client(i, "Get", {"server.address": one}) for i, one in enumerate(nameless, 2)]
        self.assertEqual(self.callees(*calls), [f"peer of web ({i})" for i in (1, 2, 3)])

    def test_another_address_is_another_service(self):
        calls = [client(i, "rpc.call", {"server.address": f"192.0.2.{i}"}) for i in (2, 4, 5)]
        self.assertEqual(self.callees(*calls, changed(CART, start=4100, end=5000)),
                         ["cart", "peer of web (1)", "peer of web (2)"])


class Outcomes(unittest.TestCase):
    def test_the_status_codes_of_a_client(self):
        for key, statuses in {
            "http.response.status_code": {200: "ok", 404: "ok", 409: "ok", 408: "error", 429: "error", 503: "error"},
            "rpc.status_code": {"OK": "ok", "NOT_FOUND": "ok", "RESOURCE_EXHAUSTED": "error", "CANCELLED": "error",
                                "UNAVAILABLE": "error", "DEADLINE_EXCEEDED": "timeout"},
            "rpc.grpc.status_code": {0: "ok", 5: "ok", 8: "error", 4: "timeout"},
        }.items():
            found = read(*([WEB, changed(CALL, tags=CALL.tags | {key: code})] for code in statuses))
            self.assertEqual([call.status for call in found.calls[1::2]], list(statuses.values()), key)

    def test_the_server_decides_whether_its_404_is_a_failure(self):
        code = {"http.response.status_code": 404}
        call = changed(CALL, tags=code | {"error.type": "404"}, has_failed=True)
        found = read(*([WEB, call, changed(CART, tags=code, has_failed=has_failed)] for has_failed in (False, True)))
        self.assertEqual(([call.status for call in found.calls[1::2]], found.counts["client_errors"]),
                         (["ok", "error"], 1))


class Messages(Case):
    SEND = message(2, 1, "web", "producer", "send", 2000)
    PROCESS = message(1, 0, "mailer", "consumer", "process", 20_000, trace=2, link=(1, 2))
    OUTLINE = ["web: GET /cart", ">orders: send", ">>mailer: process"]

    def test_create_and_send_are_one_message(self):
        create = message(2, 1, "web", "producer", "create", 2000)
        for trace, parent in ((1, 1), (1, 2), (3, 0)):
            send = message(3, parent, "web", "client", "send", 4000, trace=trace, link=(1, 2), has_failed=True)
            found = read([WEB, create, send, self.PROCESS])
            self.check(found, ["web: GET /cart", ">orders: create", ">>mailer: process"])
            self.assertEqual(found.calls[1].status, "error")

    def test_settling_is_no_request(self):
        for place in ({"trace": 3, "link": (1, 2)}, {"trace": 3}, {"parent": 2}, {"trace": 2, "parent": 1}):
            settle = changed(message(9, 0, "mailer", "client", "settle", 20_500), **place)
            self.check(read([WEB, self.SEND, self.PROCESS, settle]), self.OUTLINE)
        named = Span(9, 0, "mailer", "ack orders", "client", 21_000, 21_100, {"messaging.operation.name": "ack"}, 3)
        self.assertEqual(read([WEB, self.SEND, self.PROCESS, named]).counts["settlements"], 1)

    def test_each_process_span_of_a_receipt_is_a_delivery(self):
        batch = [message(i, 2, "mailer", "consumer", "process", 1000 * i) for i in (3, 4, 5)]
        found = read([message(2, 0, "mailer", "client", "receive", 0), *batch])
        self.check(found, ["orders: message", ">mailer: process"] * 3)
        self.assertEqual(found.counted["orders", "mailer", "process"], 3)

    def test_a_poll_loop_is_not_the_consumer(self):
        found = read([Span(1, 0, "mailer", "loop", "internal", 0, 9000),
                      message(2, 1, "mailer", "client", "receive", 10),
                      message(3, 2, "mailer", "consumer", "process", 1000)])
        self.assertEqual(found.counted, Counter([("", "mailer", "loop"), ("mailer", "orders", ""),
                                                 ("orders", "mailer", "process")]))

    def test_a_batch_is_named(self):
        counted = changed(self.PROCESS, tags=self.PROCESS.tags | {"messaging.batch.message_count": 5})
        self.assertEqual(read([WEB, self.SEND, counted]).counts["batches"], 1)
        document = otlp(series([[self.PROCESS]]))
        self.assertEqual(Recording(document).counts["batches"], 0)
        links = document["resourceSpans"][0]["scopeSpans"][0]["spans"][0]["links"]
        links.append(links[0] | {"spanId": "0000000000000007"})
        self.assertEqual(Recording(document).counts["batches"], 1)


if __name__ == "__main__":
    unittest.main()
