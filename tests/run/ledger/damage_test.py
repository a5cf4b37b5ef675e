"""Half-done, multiplied and circulating writes, and the place and time of a loss, through the whole command."""
import json
import os
import random
from collections import Counter
from pathlib import Path

import suite
from harness import ProgramTest
from random_deployment import with_deployments

DESIGNS = Path(__file__).resolve().parent / "designs"
FIRST, LAST = map(int, os.environ.get("ORRERY_SEEDS", "1..20").split(".."))
DAMAGES = ("data_half_done", "data_multiplied", "data_circulating")
PATIENT = {"timeout": "1s"}
TARGETS = ({"kind": "database"}, {"kind": "service", "data": "key-value"}, {"kind": "service", "effects": True},
           {"kind": "topic"})


def random_call(draw):
    return {"timeout": draw.choice(["100ms", "300ms"]), **draw.choice([{}, {"retry": {"max_attempts": 2}}])}


def random_system(draw):
    """Each write has its own key, and is meant to reach every target once. The system settles before the end."""
    targets = {f"target-{letter}": draw.choice(TARGETS) for letter in "abcd"[:draw.randint(2, 4)]}
    front = {"calls": {name: random_call(draw) for name in targets}}
    steps = draw.choice([None, list(targets), [{"parallel": list(targets)}]])
    if steps:
        front["handles"] = {"put": {"steps": steps}}
    system = {"user": {"kind": "client", "arrivals": "poisson rate=20/s", "mix": {"put": "100%"}, "keys": "increasing"},
              "front": front, **targets}
    if draw.random() < 0.6:
        front.update(kind="service", workers=50, count=draw.randint(1, 2))
        system["user"]["calls"] = {"front": random_call(draw)}
    else:
        front.update(kind="subscriber", subscribes_to="inbox", max_attempts=draw.randint(1, 3), ack_deadline="1s")
        system["inbox"] = {"kind": "topic"}
        system["user"]["calls"] = {"inbox": PATIENT}
    for name, target in targets.items():
        if target["kind"] == "topic":
            system[f"{name}-reader"] = {"kind": "subscriber", "subscribes_to": name, "calls": {"sink": PATIENT}}
            system["sink"] = {"kind": "service", "workers": 50}
    faults = [{"at": "200ms", "start": "user"}, {"at": "3s", "stop": "user"}]
    for _ in range(draw.randint(0, 3)):
        name = draw.choice(list(targets))
        fault = draw.choice([{"outage": name}, {"pause": name}, {"partition": f"front <-> {name}"},
                             {"delay": f"{name} -> front", "by": "400ms"}, {"crash": "front-1", "optional": True}])
        faults.append({"at": f"{draw.randint(300, 2500)}ms", "for": f"{draw.randint(100, 1500)}ms", **fault})
    return {"orrery": 1, "title": "Random", "run_for": "30s", "system": system, "faults": faults}, list(targets)


class DamageTest(ProgramTest):
    def run_design(self, name, *options, expect="{ invariants: all }", codes=(0,)):
        text = (DESIGNS / f"{name}.yaml").read_text().split("expect:")[0]
        file = self.write("test.yaml", f"{text}expect: [{expect}]\n")
        self.result = self.json("run", file, *options, codes=codes)["runs"][0]
        self.accounts = {account["group"]: account for account in self.result["data"]["accounts"]}
        return self.findings(*DAMAGES)

    def run_scenario(self, scenario):
        (self.folder / "run.orrery").unlink(missing_ok=True)
        file = self.write("test.yaml", json.dumps(scenario))
        self.result = self.json("run", file, "--trace", "run.orrery")["runs"][0]

    def findings(self, *metrics):
        return [(one["evidence"], one["subject"], one["amount"]) for one in self.result["findings"]
                if one["evidence"] in metrics and not one["minor"]]

    def total(self, key):
        return sum(account[key] for account in self.result["data"]["accounts"])

    @suite.slow
    def test_damage_is_a_finding_and_fails_unless_a_bound_allows_it(self):
        for name, metric, group, other, count in (("event-without-commit", DAMAGES[0], "shop", "orders", 40),
                                                  ("each-instance-credits", DAMAGES[1], "accounts", "worker", 200),
                                                  ("endless-echo", DAMAGES[2], "to-west", "east", 20),
                                                  ("topic-loop", DAMAGES[2], "to-west", "east", 10),
                                                  ("broker-loop", DAMAGES[2], "to-west", "to-east and to-west", 10)):
            with self.subTest(name):
                groups = [group] if name == "topic-loop" else [group, other, f"{group} and {other}"]
                bounds = ", ".join(f"{{ metric: {metric}, of: {one}, is: {count} }}" for one in groups)
                self.assertEqual(self.run_design(name, codes=(1,)), [(metric, group, count)])
                self.run_design(name, expect=bounds)
                self.run_design(name, expect=f"{{ metric: {metric}, is: 0 }}", codes=(1,))

    @suite.slow
    def test_the_repaired_designs_have_no_damage(self):
        ending = "{ put: { steps: [{ call: east, chance: 70% }] } }"
        for name, setting, *options in (("event-without-commit", "faults.fault-1.enabled=false"),
                                        ("event-without-commit", "system.shop.handles.place.steps=[orders, news]"),
                                        ("each-instance-credits", "system.worker.subscription=shared"),
                                        ("endless-echo", f"system.to-east.handles={ending}"),
                                        ("endless-echo", f"system.to-east.handles={ending}",
                                         "--set", "faults.fault-1.enabled=false")):
            with self.subTest(setting):
                bounds = ", ".join(f"{{ metric: {metric}, is: 0 }}" for metric in DAMAGES)
                self.assertEqual(self.run_design(name, "--set", setting, *options, expect=bounds), [])

    def test_a_late_consumer_loses_truncated_messages_but_not_expired_ones(self):
        self.run_design("late-consumer", "--trace", "run.orrery", codes=(1,))
        [(arrived,)] = self.sql("run.orrery", "SELECT count(*) FROM log WHERE name = 'effect_applied'")
        mailer = self.accounts["mailer"]
        self.assertEqual((mailer["lost"], mailer["set_aside"]), (mailer["acknowledged"] - arrived, 0))
        self.run_design("late-consumer", "--set", "system.mailer.start_from=latest")
        self.run_design("late-consumer", "--set", "faults.fault-1.enabled=false", "--set", "system.broker.retention=2s")
        self.assertGreater(self.accounts["mailer"]["set_aside"], 0)

    def test_a_report_names_the_store_that_lacks_the_writes(self):
        bounds = ", ".join(f"{{ metric: data_lost, of: {one}, is: 40 }}" for one in ("old", "new", "old and new"))
        self.run_design("missed-by-new-store", expect=bounds)
        self.assertEqual(self.findings("data_lost"), [("data_lost", "new", 40)])
        text = " ".join(self.orrery("run", DESIGNS / "missed-by-new-store.yaml", codes=(1,)).stdout.split())
        self.assertIn("new lost 40 writes", text)
        self.assertIn("159 kept by old, 40 more that new lacks", text)

    def test_a_loss_is_not_dated_before_its_write(self):
        self.run_design("deposed-leader", "--trace", "run.orrery", codes=(1,))
        loss = self.accounts["mailer"]["first_loss"]
        [(acknowledged,)] = self.sql("run.orrery",
                                     f"SELECT began + took FROM operations WHERE number = {loss['operation']}")
        [(doomed,)] = self.sql("run.orrery", f"SELECT time FROM events WHERE id = {loss['record']}")
        self.assertLess(doomed, acknowledged)
        self.assertEqual(loss["time_ns"], acknowledged)

    def test_a_fallback_explains_the_loss_of_a_write_that_was_not_yet_durable(self):
        user = {"kind": "client", "mix": {"put": "100%"}, "calls": {"db": {**PATIENT, "fallback": {}}}}
        db = {"kind": "service", "data": "key-value", "disk": {"sync": "300ms"}}
        self.run_scenario({"orrery": 1, "title": "Fallback", "run_for": "4s", "system": {"user": user, "db": db},
                           "faults": [{"at": "1s", "crash": "db", "for": "1s"}]})
        [erased] = [loss for loss in self.result["data"]["accounts"][0]["losses"] if "erased" in loss["text"]]
        self.assertIn("fallback", erased["setting"])

    def test_a_forwarded_message_counts_as_an_effect_without_its_confirmation(self):
        system = {"user": {"kind": "publisher", "publishes_to": "inbox", "arrivals": "constant rate=10/s"},
                  "inbox": {"kind": "topic"}, "news": {"kind": "topic"}, "db": {"kind": "database"},
                  "front": {"kind": "subscriber", "subscribes_to": "inbox", "max_attempts": 1,
                            "calls": {"db": PATIENT, "news": {"timeout": "50ms"}}},
                  "reader": {"kind": "subscriber", "subscribes_to": "news"}}
        for fault, count in (("pause", 0), ("outage", 10)):
            self.run_scenario({"orrery": 1, "title": "Forwarding", "run_for": "4s", "system": system,
                               "faults": [{"during": "1s..2s", fault: "news"}]})
            self.assertEqual(self.total("half_done"), count)

    def test_both_totals_of_acknowledged_writes(self):
        self.run_design("each-instance-credits", codes=(1,))
        self.assertEqual([self.result["data"][key] for key in ("acknowledged", "acknowledged_by_accounts")], [100, 400])

    def keys_at(self, target):
        """The second method: the keys that have arrived, from the events of the run file alone."""
        return [key for (key,) in self.sql("run.orrery", f"""SELECT key FROM operations JOIN log
            ON number = iif(log.name = 'event_stored', b, a)
            WHERE log.node = '{target}-1' AND log.name IN ('write_committed', 'event_stored', 'effect_applied')
            OR log.node = '{target}-reader-1' AND log.name = 'message_done'""")]

    @suite.slow
    @suite.swept
    def test_half_done_operations_of_random_systems_agree_with_the_run_file(self):
        damaged = 0
        for seed in suite.sample(range(FIRST, LAST + 1), 5):
            with self.subTest(seed=seed):
                scenario, targets = random_system(random.Random(seed))
                if seed % 3 == 0:
                    scenario = with_deployments(scenario, ["front"], seed)
                    scenario["faults"].append({"at": "1s", "rolling-update": "front"})
                self.run_scenario(scenario)
                reached = Counter(key for target in targets for key in set(self.keys_at(target)))
                partial = sum(count < len(targets) for count in reached.values())
                self.assertEqual([self.total(key) for key in ("half_done", "multiplied", "circulating")],
                                 [partial, 0, 0], json.dumps(scenario))
                damaged += partial > 0
                self.result = self.json("run", "test.yaml", "--until", "2s")["runs"][0]
                self.assertLessEqual(self.total("half_done"), partial, json.dumps(scenario))
        self.assertGreater(damaged, 0)

    @suite.slow
    @suite.swept
    def test_multiplied_effects_of_random_systems_agree_with_the_run_file(self):
        for seed in suite.sample(range(FIRST, LAST + 1), 10):
            draw = random.Random(seed)
            system = {"user": {"kind": "client", "arrivals": "poisson rate=20/s", "mix": {"put": "100%"},
                               "keys": "increasing", "calls": {"news": PATIENT}},
                      "news": {"kind": "topic"}, "api": {"kind": "service", "calls": {"db": PATIENT}},
                      "db": draw.choice(TARGETS[:2])}
            for name in ("first", "second")[:draw.randint(1, 2)]:
                system[name] = {"kind": "subscriber", "subscribes_to": "news", "count": draw.randint(1, 3),
                                "subscription": draw.choice(["own", "shared"]), "ack_deadline": "1s",
                                "calls": {draw.choice(["api", "db"]): {**random_call(draw), "operation": "add"}}}
            fault = draw.choice([{"crash": "first-1"}, {"pause": "db"}, {"outage": "db"}])
            faults = [{"at": f"{draw.randint(300, 1500)}ms", "for": "500ms", **fault}, {"at": "2s", "stop": "user"}]
            with self.subTest(seed=seed):
                self.run_scenario({"orrery": 1, "title": "Random", "run_for": "6s", "system": system, "faults": faults})
                keys = self.keys_at("db")
                self.assertTrue(keys)
                self.assertEqual(self.total("multiplied"), len(keys) - len(set(keys)), json.dumps(system))


if __name__ == "__main__":
    suite.main()
