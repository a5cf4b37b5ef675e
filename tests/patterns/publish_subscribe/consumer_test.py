"""What the kinds of consumer have in common, whatever their source."""
import json
from typing import Any

import suite
from harness import ProgramTest

Json = dict[str, Any]
SOURCES = {"broker": {"initial_delay": "0ms"}, "topic": {}, "mqtt-broker": {}, "service": {"data": "key-value"}}
STARTS = {"consumer": {"start_from": "earliest"}, "subscriber": {}, "event-handler": {}}
OUTAGE = {"at": "1s", "crash": "archive", "for": "1s"}


class ConsumerTest(ProgramTest):
    def scenario(self, kind: str, source: str, settings: Json, faults: list[Json]) -> Any:
        system = {"shop": {"kind": "client", "mix": {"put": "100%"}, "keys": "increasing",
                           "arrivals": "constant rate=10/s", "calls": {"source": {"timeout": "1s"}}},
                  "source": {"kind": source, **SOURCES[source]},
                  "copier": {"kind": kind, "subscribes_to": "source", **STARTS[kind], **settings,
                             "calls": {"archive": {"timeout": "50ms"}}},
                  "failed": {"kind": "topic"},
                  "archive": {"kind": "service", "data": "key-value", "deduplicate": True, "service_time": "1ms"}}
        return self.write("test.yaml", json.dumps({"orrery": 2, "title": "A test", "run_for": "4050ms",
                                                   "system": system, "faults": faults}))

    def account(self, kind: str, source: str, settings: Json, faults: list[Json]) -> Json:
        run = self.json("run", self.scenario(kind, source, settings, faults))["runs"][0]
        return next(account for account in run["data"]["accounts"] if account["group"] == "copier")

    @suite.sampled
    def test_only_poison_becomes_a_dead_letter_during_an_outage(self) -> None:
        for kind, source in suite.sample([(kind, source) for kind in STARTS for source in SOURCES], 5):
            with self.subTest(kind=kind, source=source):
                poison = {"poison_rate": "10%"} | ({} if kind == "event-handler" else {"dead_letters_to": "failed"})
                settings = {**poison, "retry_backoff": "20ms..50ms"}
                calm = self.account(kind, source, {**settings, "max_attempts": 2}, [])
                self.assertGreater(calm["set_aside"], 0)
                limited = self.account(kind, source, {**settings, "max_attempts": 2}, [OUTAGE])
                self.assertGreater(limited["set_aside"], calm["set_aside"] + 3)
                patient = self.account(kind, source, {**settings, "on_poison": "dead-letter"}, [OUTAGE])
                self.assertEqual([patient[part] for part in ("kept", "set_aside", "lost")],
                                 [calm["kept"], calm["set_aside"], 0])

    def test_a_setting_of_the_own_broker_is_refused_with_another_source(self) -> None:
        for kind, setting, own in (("consumer", {"assignor": "sticky"}, "broker"),
                                   ("subscriber", {"workers": 4}, "topic")):
            refusal = self.orrery("validate", self.scenario(kind, "service", setting, []), codes=(2,)).stderr
            self.assertIn(f"{next(iter(setting))} applies only to a source of kind {own}", refusal)

    def test_a_consumer_of_a_store_publishes_its_results(self) -> None:
        file = self.scenario("consumer", "service", {"publishes_to": "failed"}, [])
        run = self.json("run", file, "--set", "system.reader={ kind: subscriber, create_subscription: at-start }")
        kept = {account["group"]: account["kept"] for account in run["runs"][0]["data"]["accounts"]}
        self.assertGreater(kept["source"], 35)
        self.assertEqual(kept["reader"], kept["source"])

    def test_a_change_of_source_in_format_1_is_migrated(self) -> None:
        file = self.write("old.yaml", """orrery: 1
title: A test
run_for: 1s
system:
  shop: { kind: service, data: key-value }
  news: { kind: broker }
  mailer: { kind: event-handler, follows: shop, poison: 1, on_poison: park }
  page: { kind: read-model, follows: shop, projection: { poison: 1, on_poison: stop, checkpoint: after-view } }
variants:
  - { id: broker, title: Broker, set: { system.page.subscribes_to: news, system.page.follows: none } }
""")
        self.orrery("validate", file)


if __name__ == "__main__":
    suite.main()
