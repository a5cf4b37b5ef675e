"""The ledger's report and its effect on the verdict, through the whole command."""
import json
import re
from pathlib import Path

import suite
from harness import ProgramTest

DESIGNS = Path(__file__).resolve().parent / "designs"
OUTCOMES = ("kept", "pending", "set_aside", "lost", "unknown")
USER = "{ kind: client, arrivals: constant rate=20/s, keys: increasing, mix: { put: 100%% }, calls: { %s } }"
SHOP = "{ kind: publisher, publishes_to: bus, arrivals: constant rate=20/s }"


class LedgerTest(ProgramTest):
    def scenario(self, system, faults=(), expect=("{ invariants: all }",), length="6s", accept=""):
        lines = ["orrery: 1", "title: Test", f"run_for: {length}", "system:"]
        lines += [f"  {name}: {group}" for name, group in system.items()]
        lines += [f"faults: [{', '.join(faults)}]", f"expect: [{', '.join(expect)}]"]
        lines += [f"accept: [{accept}]"] if accept else []
        return self.write("test.yaml", "\n".join(lines) + "\n")

    def design(self, name, *expect):
        """A copy with other expectations."""
        text = (DESIGNS / f"{name}.yaml").read_text().split("expect:")[0]
        return self.write("test.yaml", f"{text}expect: [{', '.join(expect)}]\n")

    def accounts(self, file, code, *options):
        self.result = self.json("run", file, *options, codes=(code,))["runs"][0]
        accounts = {account["group"]: account for account in self.result["data"]["accounts"]}
        for account in accounts.values():
            self.assertEqual(account["acknowledged"], sum(account[outcome] for outcome in OUTCOMES))
        return accounts

    def metric(self, name, group):
        return next(one["figure"] for one in self.result["metrics"] if (one["name"], one.get("of")) == (name, group))

    @suite.slow
    def test_each_flawed_design_fails_and_names_its_setting(self):
        for name, variant, group, lost, setting, metric in (
                ("failover", "", "db", 24, "commit: asynchronous", "commits_lost"),
                ("second-store", "", "db", 28, "commit: asynchronous", "commits_lost"),
                ("erased-disk", "", "db", 149, "disk: lose", ""),
                ("periodic-sync", "", "db", 6, "commitlog_sync: periodic", ""),
                ("consumer", "broker-crash", "sink", 53, "flush: 5s", "lost_messages"),
                ("consumer", "discarded", "sink", 90, "max_attempts: 2", "lost_messages"),
                ("retention", "", "sink", 344, "retention: 3s", "lost_messages"),
                ("dual-write", "", "mailer", 30, "dual write", ""),
                ("left-behind", "", "old", 43, "captures", "")):
            with self.subTest(name=name, variant=variant):
                options = ("--variant", variant) if variant else ()
                account = self.accounts(DESIGNS / f"{name}.yaml", 1, *options)[group]
                self.assertEqual(account["lost"] + account["lost_unacknowledged"], lost)
                self.assertIn(setting, account["first_loss"]["setting"])
                for agreeing in filter(None, ("data_lost", metric)):
                    self.assertEqual(self.metric(agreeing, group), lost)

    def test_a_repeated_effect_fails_unless_it_is_expected(self):
        file = DESIGNS / "charged-twice.yaml"
        self.assertEqual(self.accounts(file, 1)["pay"]["duplicated"], self.metric("double_effects", "pay"))
        self.assertGreater(self.accounts(file, 1, "--set", "system.pay.idempotent=false")["pay"]["duplicated"], 0)
        self.assertIn("no-duplicate-writes", [one["name"] for one in self.result["invariants"] if one["violations"]])
        self.accounts(self.design("charged-twice", "{ invariants: no-duplicate-writes, is: violated }"), 0)
        bound = "{ metric: double_effects, of: pay, at_least: 1 }"
        self.accounts(self.design("charged-twice", "{ invariants: all }", bound), 0)

    @suite.slow
    def test_the_verdict_follows_what_the_scenario_expects(self):
        every = "{ invariants: all }"
        for code, words, *expect in (
                (1, "failed", "{ invariants: no-lost-writes }"),
                (1, "failed", every, "{ metric: commits_lost, of: db, at_most: 5 }"),
                (0, "accepted lost writes at db", every, "{ invariants: no-lost-writes, is: violated }"),
                (0, "accepted lost writes at db", every, "{ metric: commits_lost, of: db, at_most: 30 }"),
                (0, "accepted lost writes at db", every, "{ metric: data_lost, of: db, is: 24 }"),
                (1, "failed", "{ metric: success_rate, of: user, at_least: 1% }")):
            with self.subTest(expect=expect):
                text = self.orrery("run", self.design("failover", *expect), "--quiet", codes=(code,)).stdout
                self.assertIn(words, text[text.index("Verdict"):])
                self.assertIn("275 kept by db, 24 lost", text)

    def test_a_bound_excuses_only_its_own_group(self):
        file = self.design("second-store", "{ invariants: all }", "{ metric: data_lost, of: db, at_least: 1 }")
        self.accounts(file, 0)
        self.accounts(file, 1, "--set", "faults.wipe={ at: 8s, crash: main, disk: lose, for: 1s }")

    def test_chosen_at_most_once_is_damage_but_violates_no_invariant(self):
        mailer = "{ kind: consumer, subscribes_to: bus, start_from: earliest, commit: before, service_time: 200ms }"
        file = self.scenario({"shop": SHOP, "bus": "{ kind: broker, initial_delay: 0ms }", "mailer": mailer},
                             ["{ at: 3s, kill: mailer }"])
        self.assertTrue(self.accounts(file, 1)["mailer"]["first_loss"]["at_most_once"])
        self.assertNotIn("violated", [one["state"] for one in self.result["invariants"]])

    def test_correct_designs_hold(self):
        accounts = self.accounts(self.design("two-stores", "{ invariants: all }"), 0)
        self.assertEqual(accounts["search"]["kept"], accounts["orders"]["acknowledged"])
        self.accounts(DESIGNS / "two-stores.yaml", 0)
        self.accounts(DESIGNS / "failover.yaml", 0, "--set", "system.db.commit=synchronous")

    def test_messages_from_before_the_subscription_are_set_aside(self):
        file = self.scenario({"shop": SHOP, "bus": "{ kind: broker }",
                              "mailer": "{ kind: consumer, subscribes_to: bus }"})
        mailer = self.accounts(file, 0)["mailer"]
        self.assertEqual(mailer["lost"], 0)
        self.assertGreater(mailer["set_aside"], 50)

    @suite.slow
    def test_the_disk_of_a_node_that_is_down_is_pending_unless_it_will_be_erased(self):
        for kind in ("service, data: key-value", "database", "raft", "quorum-store, count: 3"):
            for disk, code, outcome in (("keep", 0, "pending"), ("lose", 1, "lost")):
                with self.subTest(kind=kind, disk=disk):
                    system = {"user": USER % "db: { timeout: 1s, retry: {} }", "db": f"{{ kind: {kind} }}"}
                    outages = "failed requests at user" + (", leader outages at db" if kind == "raft" else "")
                    file = self.scenario(system, [f"{{ at: 3s, crash: db, disk: {disk} }}"], accept=outages)
                    db = self.accounts(file, code)["db"]
                    self.assertEqual(db[outcome], db["acknowledged"])
                    self.assertGreater(db[outcome], 40)

    def test_a_write_that_a_fallback_acknowledges_is_lost_downstream_too(self):
        system = {"user": USER % "db: { timeout: 100ms, fallback: {} }", "db": "{ kind: database }",
                  "relay": "{ kind: relay, subscribes_to: db, publishes_to: bus }", "bus": "{ kind: topic }",
                  "mailer": "{ kind: subscriber, subscribes_to: bus }"}
        accounts = self.accounts(self.scenario(system, ["{ at: 2010ms, kill: db, for: 1s }"]), 1)
        self.assertEqual([accounts[group]["lost"] for group in ("db", "relay", "mailer")], [20] * 3)

    def test_a_commit_is_owed_to_a_store_that_is_called_after_it(self):
        shop = "{ kind: service, data: key-value, workers: 8, calls: { mail: { timeout: 100ms, when: after-commit } } }"
        system = {"user": USER % "shop: { timeout: 1s }", "shop": shop, "mail": "{ kind: database }"}
        self.accounts(self.scenario(system), 0)
        mail = self.accounts(self.scenario(system, ["{ at: 2030ms, kill: mail, for: 1s }"]), 1)["mail"]
        self.assertEqual((mail["lost"], mail["lost_unacknowledged"]), (0, 20))

    def test_the_copy_of_a_former_owner_does_not_count(self):
        system = {"user": USER.replace("increasing", "uniform items=50") % "router: { timeout: 1s }",
                  "router": "{ kind: shard-router, directory: map, calls: { shard: { timeout: 200ms } } }",
                  "shard": "{ kind: shard, directory: map, count: 2 }",
                  "map": "{ kind: shard-directory, shards: shard, chunks: 12, items: 50, members: 1 }"}
        faults = ["{ at: 2s, stop: user }", "{ at: 2500ms, add-shard: shard-2 }"]
        self.assertEqual(self.accounts(self.scenario(system, faults, length="9s"), 0)["shard"]["lost"], 0)
        faults.append("{ at: 7s, crash: shard-2, disk: lose, for: 1s }")
        shard = self.accounts(self.scenario(system, faults, length="9s"), 1)["shard"]
        self.assertGreater(shard["lost"], 5)
        self.assertIn("erased by shard-2", shard["first_loss"]["text"])

    def test_a_store_behind_a_facade_needs_no_write_that_is_overwritten_or_repaired(self):
        sides = "calls: { old: { timeout: 250ms }, new: { timeout: 250ms } }"
        store = "{ kind: service, data: key-value, workers: 8 }"
        faults = ["{ at: 2s, outage: new, for: 1s }", "{ at: 8s, set-route: migration, route: new, state: primary }"]
        for operation, repair, code in (("put", "newer", 0), ("add", "newer", 0), ("add", "nothing", 1)):
            with self.subTest(operation=operation, repair=repair):
                user = USER.replace("increasing", "uniform items=20").replace("put", operation)
                system = {"user": user % "facade: { timeout: 300ms }", "old": store, "new": store,
                          "facade": f"{{ kind: facade, dual_writes: in-background, {sides} }}",
                          "migration": "{ kind: migration, plan: shadow, "
                                       "guards: { good: 1, requests: 5, errors: 50% } }",
                          "mender": f"{{ kind: reconciler, entities: 21, repair: {repair}, {sides} }}"}
                old = self.accounts(self.scenario(system, faults, length="9s"), code)["old"]
                self.assertEqual(old["lost"] > 0, code == 1)

    def test_a_view_that_cannot_read_again_loses_its_data_with_its_disk(self):
        for broker, code in (("topic", 1), ("broker", 0)):
            system = {"shop": SHOP, "bus": f"{{ kind: {broker} }}", "page": "{ kind: read-model, subscribes_to: bus }"}
            file = self.scenario(system, ["{ at: 3s, crash: page, disk: lose, for: 100ms }"],
                                 ["{ invariants: no-lost-writes }"])
            page = self.accounts(file, code)["page"]
            self.assertEqual((page["lost"] > 50, page["duplicated"]), (code == 1, 0))

    def test_the_run_file_has_the_report_and_the_causes_of_the_first_loss(self):
        text = self.orrery("run", DESIGNS / "failover.yaml", "--trace", "run.orrery", codes=(1,)).stdout
        stored = json.loads(self.sql("run.orrery", "SELECT value FROM meta WHERE key = 'result'")[0][0])
        self.assertEqual(stored["data"], self.json("run", DESIGNS / "failover.yaml")["runs"][0]["data"])
        record = re.search(r"orrery\s+why\s+RUN\s+(\d+)", text)[1]
        self.assertIn("primary", self.orrery("why", "run.orrery", record).stdout)

    def test_a_batch_measures_the_counts_and_names_the_setting(self):
        self.orrery("batch", DESIGNS / "failover.yaml", "--seeds", "1..2", "--measure", "data_lost of db",
                    "--out", "batch", codes=(0, 1))
        file = next(self.folder.glob("batch/*.sqlite"))
        self.assertEqual(self.sql(file, "SELECT figure FROM results WHERE seed = 1"), [(24,)])
        self.assertIn("commit: asynchronous", self.sql(file, "SELECT why FROM runs WHERE seed = 1")[0][0])

    @suite.long
    def test_the_fuzzer_finds_a_loss_that_nobody_reads_and_its_example_fails(self):
        system = {"user": USER % "db: { timeout: 300ms, balance: leader, retry: {} }",
                  "db": "{ kind: database, count: 3, failover: { after: 1s } }"}
        text = self.orrery("fuzz", self.scenario(system, expect=()), "--runs", "100", "--out", "found",
                           codes=(1,)).stdout
        self.assertIn("no-lost-writes", text)
        for example in self.folder.glob("found/*no-lost-writes*.yaml"):
            return self.assertGreater(self.accounts(example, 1)["db"]["lost"], 0)
        self.fail(text)


if __name__ == "__main__":
    suite.main()
