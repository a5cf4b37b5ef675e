"""An exit code of 0 means that the system works, or that the scenario accepts its harm."""
import unittest
from xml.etree import ElementTree

from harness import ProgramTest

CHARGES = """
system:
  user: { kind: client, arrivals: constant rate=10/s, mix: { put: 100% }, calls: { shop: { timeout: 3s } } }
  shop: { kind: service, workers: 32, calls: { cards: { timeout: 100ms, retry: { max_attempts: 8 } } } }
  cards: { kind: service, workers: 32, effects: true }
faults: [{ during: 3s..3.5s, pause: cards }]
"""
BACKGROUND = """
system:
  user: { kind: client, arrivals: constant rate=50/s, mix: { put: 100% }, calls: { api: { timeout: 1s } } }
  api:
    kind: service
    workers: 16
    calls: { db: { timeout: 1s } }
    handles: { put: { steps: [{ steps: [{ delay: 500ms }, db], wait: false }] } }
  db: { kind: database }
faults: [{ at: 5s, kill: api, for: 100ms }]
"""
FAILOVER = """
system:
  user:
    kind: client
    arrivals: poisson rate=50/s
    mix: { put: 100% }
    calls: { db: { balance: leader, timeout: 200ms } }
  db: { kind: database, count: 3, commit: asynchronous, failover: { after: 1s } }
faults: [{ at: 3s, partition: db-1 <-> db, for: 3s }]
"""
TWO_STORES = """
system:
  user: { kind: client, arrivals: constant rate=20/s, mix: { put: 100% }, calls: { api: { timeout: 1s } } }
  api:
    kind: service
    workers: 16
    calls: { db: { timeout: 200ms }, search: { timeout: 200ms } }
    handles: { put: { steps: [db, search] } }
  db: { kind: service, data: key-value }
  search: { kind: service, data: key-value }
faults: [{ at: 3s, kill: search-1, for: 300ms }]
"""
DEPOSED = """
system:
  etcd: { kind: etcd, count: 3 }
  scheduler:
    kind: scheduled-job
    count: 2
    service_time: 400ms
    election: { lease_duration: 3s, fencing: false }
    calls: { invoices: { timeout: 1s } }
  invoices: { kind: service, data: key-value }
faults: [{ at: 2.2s, pause: leader of scheduler, for: 7s }]
"""
OVERDRAFT = """
system:
  user:
    kind: client
    arrivals: poisson rate=30/s
    mix: { deposit: 40%, withdraw: 60% }
    value: 50
    keys: uniform items=3
    calls: { wallet: { timeout: 2s } }
  wallet: { kind: command-handler, count: 2, data: accounts, expects: nothing, decide_time: 20ms }
  events: { kind: event-store }
"""
REDELIVERY = """
system:
  shop: { kind: publisher, arrivals: constant rate=20/s }
  log: { kind: broker, initial_delay: 100ms }
  mail: { kind: consumer, start_from: earliest, commit_every: 5s, session: 1s, heartbeat: 200ms }
faults: [{ at: 4.5s, kill: mail, for: 100ms }]
"""
NO_MAJORITY = """
system:
  server: { kind: raft, count: 3, election_timeout: 150ms..300ms, heartbeat: 50ms }
faults: [{ at: 4s, crash: server-1, for: 3s }, { at: 4s, crash: server-2, for: 3s }]
"""
SAGA = """
system:
  user: { kind: client, arrivals: constant rate=20/s, mix: { book: 100% }, calls: { agency: { timeout: 2s } } }
  cars: { kind: service, data: key-value }
  hotels: { kind: service, data: key-value, error_rate: 50% }
  agency:
    kind: service
    calls: { cars: { timeout: 200ms }, hotels: { timeout: 200ms } }
    handles: { book: { steps: [{ call: cars, operation: put, undo: delete }, { call: hotels, operation: put }] } }
"""
CALM = """
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { api: { timeout: 200ms } } }
  api: { kind: service }
"""
OUTAGE = CALM + "faults: [{ id: down, during: 2s..4s, outage: api }]\n"
HARMS = {"repeated effects at cards": CHARGES, "lost writes at db": BACKGROUND, "wrong data at search": TWO_STORES,
         "half-done operations at api": TWO_STORES, "stale writes at scheduler": DEPOSED,
         "failed job runs at scheduler": DEPOSED, "violations of valid-aggregates": OVERDRAFT,
         "repeated effects at mail": REDELIVERY, "leader outages at server": NO_MAJORITY,
         "failed requests at user": OUTAGE}


class Verdicts(ProgramTest):
    def scenario(self, body, *expectations, more=""):
        expect = "expect:\n" + "".join(f"  - {one}\n" for one in expectations) if expectations else ""
        return self.write("case.yaml", f"orrery: 1\ntitle: A case\nrun_for: 10s\n{body}{expect}{more}\n")

    def code(self, *arguments):
        return self.orrery("run", *arguments, codes=(0, 1, 2, 4)).returncode

    def assert_everywhere(self, file, verdict):
        """Each way to run the file gives the same verdict."""
        code = {"held": 0, "unchecked": 0, "failed": 1, "undecided": 4}[verdict]
        for options in ([], ["--quiet"], ["--metrics"], ["--seeds", "1..1"], ["--junit", "report.xml"]):
            self.assertEqual(self.code(file, *options), code, options)
        report = ElementTree.parse(self.folder / "report.xml")
        self.assertEqual(report.find(".//failure") is not None, code == 1)
        self.assertEqual(report.find(".//failure") is None and report.find(".//error") is None, code == 0)
        self.write("copy.yaml", (self.folder / file).read_bytes())
        self.assertEqual(self.json_lines("run", file, "copy.yaml")[-1]["files"][0]["outcome"], verdict)
        result = self.json("run", file)
        self.assertEqual((result["verdict"], result["runs"][0]["verdict"]), (verdict, verdict))
        return result

    def test_each_harm_fails_until_the_printed_line_accepts_it(self):
        for name, body in [*HARMS.items(), ("lost writes at db", FAILOVER)]:
            with self.subTest(name):
                failed = self.assert_everywhere(self.scenario(body), "failed")
                line = failed["accept_line"]
                self.assertIn(name, line)
                self.assertEqual(failed["runs"][0]["outcome"]["light"], "red")
                for options in (["--quiet"], ["--seeds", "1..1"]):
                    self.assertIn(f" {line}\n", self.orrery("run", "case.yaml", *options, codes=(1,)).stdout)
                accepted = self.assert_everywhere(self.scenario(body, more=line), "held")["runs"][0]
                self.assertEqual(accepted["fingerprint"], failed["runs"][0]["fingerprint"])
                self.assertEqual(accepted["outcome"]["light"], "red")
                self.assertRegex(self.orrery("run", "case.yaml", "--quiet").stdout, f"Verdict .*accepted .*{name}")

    def test_an_acceptance_covers_only_its_harm_and_group(self):
        for line, code in (("[repeated effects]", 0), ("[repeated effects at shop]", 1), ("[lost writes]", 1)):
            self.assertEqual(self.code(self.scenario(CHARGES, more=f"accept: {line}")), code, line)
        line = self.json("run", "case.yaml")["accept_line"]
        self.assertEqual(line, "accept: [lost writes, repeated effects at cards]")

    def test_a_wrong_acceptance_is_refused_with_its_place(self):
        for item, message in (("double charges", "expected a harm"), ("lost writes at card", "did you mean 'cards'"),
                              ("violations of luck", "no invariant 'luck'")):
            error = self.orrery("run", self.scenario(CHARGES, more=f"accept: [{item}]"), codes=(2,)).stderr
            self.assertIn("case.yaml:10:10", error)
            self.assertIn(message, error)

    def test_a_bound_accepts_damage_only_if_it_holds_and_covers_it(self):
        for bound, code in (("data_duplicated of cards <= 1000", 0), ("double_effects of cards >= 1", 0),
                            ("data_duplicated of cards <= 1", 1), ("double_effects of cards during 0s..1s == 0", 1),
                            ("double_effects of cards during 0s..3.52s >= 1", 1), ("success_rate >= 99%", 1)):
            self.assertEqual(self.code(self.scenario(CHARGES, bound)), code, bound)

    def test_a_service_without_repetitions_meets_a_bound_on_them(self):
        file = self.scenario(CHARGES, "data_duplicated of cards == 0")
        self.assertEqual(self.code(file, "--set", "faults.fault-1.enabled=false"), 0)

    def test_no_damage_fails_exactly_if_the_outcome_counts_damage(self):
        for body in (*HARMS.values(), CALM):
            line = self.json("run", self.scenario(body)).get("accept_line", "")
            run = self.json("run", self.scenario(body, "no damage", more=line))["runs"][0]
            self.assertEqual(run["verdict"], "failed" if run["outcome"]["damaged"] else "held", line)

    def test_a_bound_on_success_accepts_only_the_failures_that_it_covers(self):
        for bounds, code in ((["success_rate >= 70%"], 0), (["success_rate of user during down <= 10%"], 0),
                             (["success_rate during 5s..9s >= 99%"], 1), (["success_rate during 2s..3s <= 10%"], 1),
                             (["success_rate during 2s..3s <= 10%", "success_rate during 2s..3.1s <= 10%"], 1),
                             (["success_rate during 2s..3s <= 10%", "success_rate during 3s..4s <= 10%"], 0)):
            self.assertEqual(self.code(self.scenario(OUTAGE, *bounds)), code, bounds)

    def test_a_few_failures_and_refusals_are_no_outage(self):
        brief = self.json("run", self.scenario(OUTAGE.replace("2s..4s", "2s..2.2s")))["runs"][0]
        self.assertEqual((brief["verdict"], brief["outcome"]["light"]), ("unchecked", "amber"))
        bank = self.json("run", self.scenario(OVERDRAFT.replace(" expects: nothing,", "")))["runs"][0]
        self.assertGreater(bank["outcome"]["declined"], 0.05 * bank["outcome"]["requests"])
        self.assertEqual(bank["verdict"], "held")

    def test_a_saga_that_is_undone_after_a_failure_has_failed(self):
        result = self.json("run", self.scenario(SAGA))
        self.assertEqual((result["runs"][0]["outcome"]["declined"], result["accept_line"]),
                         (0, "accept: [failed requests at user]"))

    def test_a_failed_request_is_too_slow(self):
        slow = CALM.replace("{ kind: service }", "{ kind: service, workers: 1000, service_time: exponential mean=1s }")
        for body, bound, code in ((slow, "p99 latency of user <= 200ms", 1),
                                  (slow, "p99 latency of user <= 200ms for successes", 0),
                                  (slow, "{ metric: latency, stat: p99, at_most: 200ms, for: successes }", 0),
                                  (OUTAGE, "p75 latency of user <= 10ms", 0), (OUTAGE, "p85 latency <= 10ms", 1),
                                  (OUTAGE, "mean latency <= 1s", 1), (OUTAGE, "max latency during 5s..9s <= 10ms", 0),
                                  (OUTAGE, "p99 server_latency of api <= 10ms", 1),
                                  (OUTAGE, "p99 server_latency of api <= 10ms for successes", 0),
                                  (OUTAGE, "success_rate >= 1% for successes", 2),
                                  (OUTAGE, "p99 latency <= 1s for failures", 2)):
            self.assertEqual(self.code(self.scenario(body, bound, more="accept: [failed requests]")), code, bound)

    def test_a_request_belongs_to_the_period_in_which_it_began(self):
        body = CALM.replace("200ms", "3s") + "faults: [{ id: down, during: 2s..4s, crash: api }]\n"
        late = self.scenario(body.replace("2s..4s, crash: api", "2s..8s, partition: user <-> api"),
                             "success_rate during 2s..4s >= 99%", "operations during 2s..4s == 40")
        rate, count = self.json("run", late)["runs"][0]["expectations"]
        self.assertEqual((rate["verdict"], rate["value"], count["verdict"]), ("failed", 0, "held"))

    def test_a_period_is_refused_where_it_cannot_apply(self):
        done = self.orrery("run", self.scenario(REDELIVERY, "lost_messages during 5s..8s == 0"), codes=(2,))
        self.assertIn("'during' cannot be used with 'lost_messages'", done.stderr)

    def test_a_run_without_a_check_is_not_held(self):
        self.assert_everywhere(self.scenario(CALM), "unchecked")
        self.assert_everywhere(self.scenario(CALM, "invariants hold"), "unchecked")
        self.assert_everywhere(self.scenario(CALM, "success_rate >= 99%"), "held")
        self.assertIn("nothing was checked", self.orrery("run", self.scenario(CALM), "--seeds", "1..2").stdout)

    def test_an_untested_fault_leaves_the_run_undecided(self):
        for faults in ("faults: [{ at: 30s, crash: api MORE}]",
                       "nemesis: { of: api, kinds: [crash], during: 1s..9s MORE}"):
            with self.subTest(faults):
                def scenario(more):
                    return self.scenario(CALM, "success_rate >= 99%", more=faults.replace("MORE", more))
                self.assert_everywhere(scenario(""), "undecided")
                self.assertEqual(self.code(scenario(", enabled: false")), 0)
                self.assertRegex(self.orrery("run", scenario(", optional: true")).stdout, "not tested|no fault")

    def test_a_fault_without_an_effect_is_refused_unless_it_is_optional(self):
        for more, code in (("", 2), (", enabled: false", 0), (", optional: true", 0)):
            faults = f"faults: [{{ during: 2s..8s, stall: api {more}}}]"
            self.assertEqual(self.code(self.scenario(CALM, "success_rate >= 99%", more=faults)), code)


if __name__ == "__main__":
    unittest.main()
