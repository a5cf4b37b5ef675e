"""The report compares a run of the draft with the count of the spans, and names what was guessed or dropped."""
import dataclasses
import itertools
import json
import unittest
from pathlib import Path

import count_spans
from conventions_test import CALL, CART, RPC, WEB, Messages, client
from harness import ProgramTest
from messy_spans_test import series
from span_files import otlp

changed = dataclasses.replace
HOTROD = Path(__file__).parent / "hotrod"


class Structure(ProgramTest):
    def record(self, traces):
        """Ten traces a second."""
        return self.write("t.json", json.dumps(otlp(series(traces, gap=100_000))))

    def report(self, traces):
        return self.json("import", self.record(traces), codes=(0,))

    def notes(self, report, heading):
        return "\n".join(item for note in report["notes"] if note["heading"] == heading for item in note["items"])

    def check_rates(self, report, expected):
        calls = report["structure"]["calls"]
        self.assertEqual([call["cells"][0] for call in calls], list(expected))
        for call, rate in zip(calls, expected.values(), strict=True):
            self.assertAlmostEqual(call["recorded_rate"] / rate, 1, delta=0.02)
            self.assertAlmostEqual(call["simulated_rate"] / rate, 1, delta=0.1)
            self.assertEqual(call["verdict"], "agrees")

    def test_the_rates_are_those_of_the_spans_and_of_the_metrics(self):
        query = client(9, "SELECT orders", {"db.system.name": "mysql"})
        report = self.report([[WEB, CALL, CART, query], [WEB, CALL, CART]] * 30)
        self.check_rates(report, {"(entry) → web: GET /cart": 10, "web → cart: shop.Cart/Get": 10,
                                  "web → mysql: SELECT orders": 5})
        self.assertEqual((report["structure"]["guessed"], report["structure"]["dropped"]), ([], []))
        calls = report["structure"]["calls"]
        run = self.json("run", self.write("draft.yaml", report["scenario"]), "--set=run_for=200s",
                        *(f"--measure=arrival_rate of {call['service']}" for call in calls))
        for call, measure in zip(calls, run["runs"][0]["measures"], strict=True):
            self.assertAlmostEqual(call["simulated_rate"] / measure["value"], 1, delta=0.02)

    def test_messages_count_at_the_topic_and_at_each_consumer(self):
        delivered = [WEB, Messages.SEND, changed(Messages.PROCESS, trace=1, id=3, parent=2, link=None)]
        rates = {"(entry) → web: GET /cart": 10, "orders → mailer: process": 10, "web → orders": 10}
        self.check_rates(self.report([delivered] * 40), rates)
        self.check_rates(self.report([delivered, delivered[:2]] * 20), rates | {"orders → mailer: process": 5})

    def test_sampled_traces_are_weighted_and_few_traces_get_the_assumed_load(self):
        for traces, rate in (([[changed(WEB, tags={"SampleRate": 4}), CALL, CART]] * 40, 40), ([[WEB, CALL, CART]], 1)):
            self.check_rates(self.report(traces), {"(entry) → web: GET /cart": rate, "web → cart: shop.Cart/Get": rate})

    def test_lost_context_gives_no_further_load_and_is_named(self):
        lost = [WEB, changed(CALL, tags=RPC | {"server.address": "cart-internal"}), changed(CART, trace=2, parent=0)]
        report = self.report([lost] * 40)
        self.check_rates(report, {"(entry) → web: GET /cart": 10, "web → cart: shop.Cart/Get": 10})
        self.assertEqual(report["structure"]["guessed"],
                         [{"key": "lost_context", "call": "web → cart: shop.Cart/Get", "count": 40}])
        self.assertIn("joined by time: web → cart: shop.Cart/Get (40)", self.notes(report, "Guessed"))
        self.assertIn("The import made 40 guesses", report["structure"]["text"])

    def test_a_route_that_looks_like_a_probe_is_named(self):
        report = self.report([[WEB], [changed(WEB, name="GET /pets/health")]] * 20)
        self.assertEqual(self.notes(report, "Left out"), "20 spans of health checks: web: GET /pets/health (20)")

    def test_json_lists_what_the_text_has_no_room_for(self):
        hosts = "ads audit billing cart mail map news orders search stock tax users".split()
        report = self.report([[WEB, *(client(i, "GET", {"server.address": one}) for i, one in enumerate(hosts, 2))]])
        self.assertIn("; and 2 more, which --json lists", self.notes(report, "Guessed"))
        self.assertEqual([one["call"] for one in report["structure"]["guessed"]],
                         [f"web → {one}: GET" for one in hosts])

    def test_a_draft_that_lacks_calls_says_so_first(self):
        """The orphans are a third of the requests to cart. A single one does not matter."""
        whole = [WEB, CALL, CART]
        lines = self.orrery("import", self.record([whole, whole, [CART]] * 20), codes=(0,)).stdout.splitlines()
        self.assertRegex(lines[0], r"^✗ The draft's rates differ from the spans for 1 of 3 calls, most for \(missing c")
        self.assertTrue(self.orrery("import", self.record([whole] * 20 + [[CART], whole])).stdout.startswith("Read"))

    def test_no_name_of_a_user_reaches_the_report(self):
        users = ["".join(parts) for parts in itertools.product("al bo cy da el fe gi ha io ju".split(),
                                                               "mira nosh rek sila tov wen xa zeno".split())]

        def trace(user):
            return [changed(WEB, name="GET", tags={"url.path": f"/{user}/repos"}),
                    client(2, "GET", {"url.full": f"http://{user}.pages.example/api/v1/{user}/health"}),
                    client(3, f"sync.{user}", {"server.address": f"{user}.pages.example"}),
                    client(4, "send", {"messaging.operation": "send", "messaging.destination.name": f"inbox.{user}"}),
                    client(5, "SELECT", {"db.system": "mysql", "db.name": "shop", "server.address": f"db.{user}"})]

        for count in (3, 80):
            report = json.dumps(self.report([trace(user) for user in users[:count]] * 5)).lower()
            self.assertEqual([user for user in users if user in report], [])

    def test_a_separate_count_agrees_and_an_incident_is_named(self):
        for name, verdict, pairs in (("serial", "agrees", {"agrees"}),
                                     ("pause-driver", "differs", {"agrees", "named"})):
            path = HOTROD / f"{name}.jaeger.json.gz"
            report = self.json("import", str(path), codes=(0,))
            rows = count_spans.compare(count_spans.read_spans(path), report)
            self.assertEqual(report["structure"]["verdict"], verdict)
            self.assertEqual({row[2] for row in rows.values()}, pairs)
        self.assertRegex(report["fit"], "^The draft's rates differ .* The spans include an incident")
        report["structure"]["calls"][0]["simulated_rate"] *= 3
        self.assertEqual(count_spans.compare(count_spans.read_spans(path), report)["(outside)", "frontend"][2], "WRONG")


if __name__ == "__main__":
    unittest.main(defaultTest="Structure")
