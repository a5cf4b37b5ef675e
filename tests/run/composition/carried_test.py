"""The call policy `carries`: what the nodes send, how the ledger and the invariants judge it, and what is refused."""
import unittest

from harness import ProgramTest

Groups = dict[str, str]
STORE = "{ kind: service, data: key-value, workers: 8, service_time: 1ms }"
PLAIN = "{ kind: service, workers: 8, service_time: 1ms }"
VIEW = {"db": STORE,
        "view": "{ kind: read-model, subscribes_to: db, service_time: 1ms, projection: { service_time: 25ms } }"}
SPLIT = "db: { carries: writes }, view: { carries: reads }"


def user(calls: str = "api: {}", mix: str = "get: 50%, put: 50%") -> str:
    return ("{ kind: client, arrivals: constant rate=50/s, keys: uniform items=4, value: 1, "
            f"mix: {{ {mix} }}, calls: {{ {calls} }} }}")


def caller(calls: str, kind: str = "service, workers: 8, service_time: 1ms") -> str:
    return f"{{ kind: {kind}, calls: {{ {calls} }} }}"


class CarriedTest(ProgramTest):
    def scenario(self, system: Groups, rest: str = "", version: int = 2) -> str:
        groups = "".join(f"  {name}: {group}\n" for name, group in system.items())
        head = f"orrery: {version}\ntitle: Test\nrun_for: 4s\ncall_defaults: {{ timeout: 500ms }}\n"
        return self.write("test.yaml", f"{head}system:\n{groups}{rest}\n")

    def simulate(self, system: Groups, rest: str = "", code: int = 0) -> None:
        (self.folder / "run.orrery").unlink(missing_ok=True)
        run = self.json("run", self.scenario(system, rest), "--trace", "run.orrery", codes=(code,))["runs"][0]
        self.held = {one["name"] for one in run["invariants"] if one["state"] == "held"}
        self.accounts = {account["group"]: account for account in run.get("data", {}).get("accounts", [])}

    def received(self, group: str) -> set[str]:
        rows = self.sql("run.orrery", "SELECT DISTINCT callee, name FROM calls")
        return {operation for callee, operation in rows if callee.rpartition("-")[0] == group}

    def losses(self) -> dict[str, int]:
        lost = {group: one["lost"] + one["lost_unacknowledged"] for group, one in self.accounts.items()}
        return {group: count for group, count in lost.items() if count > 0}

    def remarks(self, system: Groups, code: int = 2, rest: str = "", version: int = 2) -> str:
        done = self.orrery("validate", self.scenario(system, rest, version), codes=(code,))
        return " ".join((done.stdout + done.stderr).split())

    def test_each_kind_of_caller_splits_reads_from_writes(self) -> None:
        for system in ({"user": user(SPLIT)},
                       {"user": user("db: {}, view: { carries: get }")},
                       {"user": user(), "api": caller(SPLIT)},
                       {"user": user(), "api": caller(SPLIT, "service, workers: 8, calling: fan-out")},
                       {"user": user(), "api": caller("db: {}, view: { carries: reads }", "service, calling: by-key")},
                       {"user": user("db: {}, api: { carries: reads }"),
                        "api": caller("view: { carries: reads }", "ambassador")}):
            with self.subTest(system=system):
                self.simulate(system | VIEW, "expect: [success_rate of user >= 100%, stale_reads of user >= 1%]")
                self.assertEqual((self.received("db"), self.received("view")), ({"put"}, {"get"}))
                self.assertIn("no-lost-writes", self.held)
                self.assertNotIn("linearizability", self.held)
                self.assertGreater(self.accounts["view"]["kept"], 50)

    def test_a_store_is_judged_only_by_clients_that_get_all_their_results_from_it(self) -> None:
        split = user("commands: { carries: writes }, queries: { carries: reads }")
        system = {"user": split, "commands": caller("db: {}"), "db": STORE}
        self.simulate(system | {"queries": caller("db: {}")})
        self.assertIn("linearizability", self.held)
        for queries in (STORE, PLAIN):
            self.simulate(system | {"queries": queries})
            self.assertNotIn("linearizability", self.held)

    def test_named_operations_reach_only_the_stores_that_support_them(self) -> None:
        calls = "bank: { carries: deposit }, db: { carries: [get, put] }, audit: {}"
        self.simulate({"user": user(mix="get: 30%, put: 30%, deposit: 40%"), "api": caller(calls), "db": STORE,
                       "bank": "{ kind: service, data: accounts }", "audit": PLAIN})
        self.assertEqual([self.received(group) for group in ("bank", "db", "audit")],
                         [{"deposit"}, {"get", "put"}, {"get", "put", "deposit"}])
        self.assertGreater(min(self.accounts[group]["kept"] for group in ("bank", "db")), 30)

    def test_the_ledger_owes_a_consumer_only_the_writes_that_are_published(self) -> None:
        system = {"user": user(mix="put: 50%, add: 50%"),
                  "api": caller("bus: { carries: add }, copy: { carries: add, when: after-commit }",
                                "service, data: key-value, workers: 50"),
                  "bus": "{ kind: broker, initial_delay: 0ms }", "copy": STORE,
                  "mailer": "{ kind: consumer, start_from: earliest }"}
        self.simulate(system)
        self.assertEqual(self.received("copy"), {"add"})
        self.assertLess(self.accounts["mailer"]["acknowledged"], 0.7 * self.accounts["api"]["acknowledged"])
        faults = "faults: [{ at: 1s, partition: api -> bus, for: 1s }, { at: 1900ms, kill: api, for: 1s }]"
        self.simulate(system, faults, 1)
        unanswered = self.sql("run.orrery", "SELECT count(*) FROM calls WHERE callee = 'bus-1' AND arrived IS NULL")
        self.assertEqual(self.losses(), {"mailer": unanswered[0][0], "copy": unanswered[0][0]})

    def test_a_consumer_makes_a_call_only_for_its_events(self) -> None:
        system = {"user": user("bank: {}", "deposit: 70%, withdraw: 30%"), "bank": "{ kind: service, data: accounts }",
                  "reader": caller("alerts: { carries: EVENT }, log: {}", "event-handler, subscribes_to: bank"),
                  "alerts": "{ kind: service, effects: true }", "log": "{ kind: service, effects: true }"}
        self.assertIn("there is no event 'EVENT'", self.remarks(system))
        system["reader"] = system["reader"].replace("EVENT", "withdrawn")
        self.simulate(system, "accept: [failed requests at user]")
        self.assertEqual((self.received("alerts"), self.received("log")), ({"withdrawn"}, {"deposited", "withdrawn"}))

    def test_a_facade_moves_the_operations_of_its_routes(self) -> None:
        system = {"user": user(mix="search: 40%, checkout: 30%, profile: 30%").replace("items=4", "items=1000"),
                  "api": caller("old: {}, finder: { carries: search }, till: { carries: checkout }", "facade"),
                  "migration": "{ kind: migration, plan: '50%, retired', interval: 200ms, "
                               "guards: { good: 2, requests: 2 } }",
                  "old": PLAIN, "finder": PLAIN, "till": PLAIN}
        self.simulate(system)
        self.assertEqual([self.received(group) for group in ("finder", "till")], [{"search"}, {"checkout"}])
        late = self.sql("run.orrery", "SELECT DISTINCT name FROM calls WHERE callee = 'old-1' AND sent > 3.5")
        self.assertEqual(late, [("profile",)])
        self.assertLessEqual({"sticky-canary", "retired-is-silent"}, self.held)

    def test_a_facade_moves_the_reads_to_a_read_model(self) -> None:
        self.simulate({"user": user(), "api": caller("db: {}, view: { carries: reads }", "facade"),
                       "migration": "{ kind: migration, plan: primary, interval: 200ms }"} | VIEW)
        self.assertEqual((self.received("db"), self.received("view")), ({"get", "put"}, {"get"}))
        self.assertGreater(self.accounts["db"]["kept"], 50)

    def test_wiring_that_cannot_work_is_refused_with_the_fix(self) -> None:
        routes = "old: {}, new: { carries: put }"
        for groups, text in (
                ({"api": caller("db: {}, view: {}")}, "'put' reaches the read model 'view', which serves only get: "
                                                      "give the call `carries: reads`"),
                ({"user": user("view: {}")}, "send only get in `mix`"),
                ({"user": user(mix="count: 100%"), "api": caller("view: { carries: reads }")}, "`carries: get`"),
                ({"api": caller("view: {}", "ambassador")}, "the call that leads to 'api' `carries: reads`"),
                ({"api": caller("view: {}", "service, handles: { other: { steps: [view] } }")}, "on the step"),
                ({"reader": caller("view: {}", "event-handler, subscribes_to: db")},
                 "set `operation: get` on the call"),
                ({"user": user("view: { carries: reads }")}, "none of its calls carries 'put'"),
                ({"api": caller("db: { carries: reads }", "ambassador")}, "none of its calls carries 'put'"),
                ({"api": caller("db: { carries: put }", "service, handles: { other: { steps: [db] } }")}, "`handles`"),
                ({"api": caller(SPLIT, "query-router, primary: db")}, "decides itself what each call carries"),
                ({"api": caller("db: { carries: reads, when: after-commit }")}, "follows the commit"),
                ({"api": caller("db: { carries: 'get,' }")}, "expected reads, writes or the names of operations"),
                ({"api": caller("old: { carries: get }, new: { carries: put }", "facade")}, "remove its 'carries'"),
                ({"api": caller(routes + ", db: {}", "facade")}, "give the call to 'db' `carries` too"),
                ({"api": caller(routes + ", db: { carries: writes }", "facade")}, "share an operation"),
                ({"api": caller(routes, "facade, dual_writes: waited-for")}, "dual_writes moves the data"),
                ({"api": caller(routes, "facade")}, "nothing copies its data from 'old'"),
                ({"api": caller("old: {}, new: {}", "facade, routes: { put: new }")}, "give a call `carries`"),
                ({"api": caller("old: {}, new: {}", "facade, handles: { put: {} }")}, "give a call `carries`")):
            with self.subTest(text=text):
                system = {"user": user(), "api": PLAIN, "old": STORE, "new": STORE} | VIEW | groups
                self.assertIn(text, self.remarks(system))

    def test_an_error_offers_no_key_that_the_kind_refuses(self) -> None:
        for kind, is_offered in (("facade", False), ("service", True)):
            text = self.remarks({"api": caller("a: {}, b: {}", f"{kind}, zzzzzz: 1"), "a": PLAIN, "b": PLAIN})
            self.assertEqual("handles" in text, is_offered)

    def test_a_file_of_format_1_with_writes_to_a_read_model_still_opens(self) -> None:
        text = self.remarks({"user": user(), "api": caller("db: {}, view: {}")} | VIEW, 0, version=1)
        self.assertRegex(text, "warning: .*`carries: reads`")

    def test_what_is_never_carried_gets_a_warning(self) -> None:
        system = {"user": user(), "api": caller("db: { carries: [get, putt] }"), "db": STORE}
        self.assertIn("never carries 'putt': the operations of 'api' are get or put", self.remarks(system, 0))
        system = {"user": user("db: {}, view: { carries: reads }", "get: 100%")} | VIEW
        self.assertIn("no request takes the call to 'db'", self.remarks(system, 0))
        self.assertNotIn("warning", self.remarks(system | {"user": user(SPLIT)}, 0))

    def test_carries_cannot_change_during_a_run(self) -> None:
        fault = "faults: [{ at: 1s, configure: user, set: { calls.db.carries: reads } }]"
        self.assertIn("no policy 'carries' that can be set", self.remarks({"user": user(SPLIT)} | VIEW, 2, fault))

    def test_the_picture_says_what_a_line_carries(self) -> None:
        self.simulate({"user": user(), "api": caller(SPLIT)} | VIEW)
        picture = self.orrery("export", "run.orrery", "--to", "svg", "--at", "3s").stdout
        for label in ("reads", "writes"):
            self.assertRegex(picture, rf"{label}: [\d.]+/s")


if __name__ == "__main__":
    unittest.main()
