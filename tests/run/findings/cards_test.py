"""What the patterns' cards and sentences say beside dead, paused and cut-off nodes, and with several of a kind."""
import json
import os
import re
import subprocess
import unittest
from pathlib import Path
from xml.etree import ElementTree

import suite
from harness import ProgramTest

KAFKA = """
  source: { kind: publisher, arrivals: constant rate=10/s, publishes_to: kafka/raw, acks: all }
  kraft: { kind: controller }
  kafka: { kind: broker, count: 3, topics: [raw, idle], partitions: 3, replication_factor: 3,
           calls: { kraft: { timeout: 1s } } }
  reader: { kind: consumer, subscribes_to: kafka/raw, commit_every: 9s, start_from: earliest, session: 1s,
            heartbeat: 200ms }
  waiter: { kind: consumer, subscribes_to: kafka/idle }"""


def client(name, target, policies=""):
    return f"""
  {name}: {{ kind: client, arrivals: constant rate=20/s, mix: {{ put: 100% }},
             calls: {{ {target}: {{ timeout: 300ms, {policies} }} }} }}"""


class CardsTest(ProgramTest):
    def scene(self, system, faults, time):
        """The text of each card by its name, and that of all conditions under "said"."""
        file = self.write("system.yaml", f"orrery: 1\ntitle: Cards\nrun_for: 20s\nsystem:{system}\nfaults: [{faults}]")
        trace = self.folder / "run.orrery"
        trace.unlink(missing_ok=True)
        self.orrery("run", file, "--trace", trace, "--until", f"{time + 100}ms", codes=(0, 1, 4))
        scene = json.loads(subprocess.check_output([os.environ["ORRERY_HEADLINES"], trace, str(time)]))
        return {name: "|".join(texts) for name, texts in dict(scene["cards"], said=scene["conditions"]).items()}

    def picture(self, time: int) -> str:
        """All text in the picture of the latest scene's run, including that of the lines and the timeline."""
        file = self.folder / "scene.svg"
        file.unlink(missing_ok=True)
        self.orrery("export", "run.orrery", "--to", "svg", "--at", f"{time}ms", "-o", file)
        return " ".join(" ".join(ElementTree.parse(file).getroot().itertext()).split())

    def test_the_share_of_a_line_is_that_of_its_ended_calls(self) -> None:
        system = """
  user: { kind: client, arrivals: constant rate=8/s, calls: { api: { timeout: 1s } } }
  api: { kind: service, count: 16, service_time: 5s }"""
        self.scene(system, "", 4000)
        self.assertIn("8/s, all fail", self.picture(4000))
        self.assertRegex(self.picture(900), "all are still waiting.*none completed")

    def test_a_standby_neither_serves_nor_is_promised_the_takeover(self) -> None:
        system = client("user", "db", "balance: leader, retry: { max_attempts: 2 }")
        scene = self.scene(system + "\n  db: { kind: database, count: 3 }", "{ at: 1s, crash: db-1 }", 5000)
        self.assertNotIn("take over", str(scene))
        self.assertRegex(self.picture(5000), "all (fail or are )?redirected")

    def test_uncommitted_messages_wait_at_their_publisher_and_are_no_lag(self) -> None:
        scene = self.scene(KAFKA.replace("10/s", "40/s"),
                           "{ at: 6s, crash: kafka-2 }, { at: 7s, pause: waiter, for: 5s }", 8000)
        [(waiting,)] = self.sql("run.orrery", "SELECT count(*) FROM operations WHERE began <= 7.85e9 AND ended IS NULL")
        self.assertIn(f"{waiting}+ unanswered", scene["source-1"])
        self.assertNotRegex(scene["reader-1"], r"lag \d\d")
        self.assertRegex(self.picture(8000), "kafka-2 is down, waiter is paused, and requests wait for an answer.")

    def test_one_breaker_does_not_stand_for_its_group(self) -> None:
        system = client("web", "api", "breaker: {}").replace("client,", "client, count: 2,")
        scene = self.scene(system + "\n  api: { kind: service }", "{ at: 1s, outage: api }", 7000)
        self.assertRegex(scene["said"], r"The breaker of web-\d is open")
        self.assertIn("1 trip", scene["web-2"])
        self.assertIn("2 trips", scene["web"])

    def test_trips_and_reopenings_are_counted_across_restarts(self) -> None:
        system = client("web", "api", "breaker: { wait_open: 1s }") + "\n  api: { kind: service }"
        scene = self.scene(system, "{ at: 1s, outage: api }, { at: 8s, kill: web, for: 1s }", 18000)
        [(count,)] = self.sql("run.orrery", "SELECT count(*) FROM log WHERE name = 'breaker_reopened'")
        self.assertIn(f"2 trips, {count} reopenings", scene["web-1"])

    def test_an_ignored_failure_and_a_retried_call_are_named(self) -> None:
        system = client("user", "api") + """
  api: { kind: service, calls: { fraud: { timeout: 50ms }, db: { timeout: 50ms, retry: { max_attempts: 4 } } },
         handles: { put: { steps: [{ call: fraud, on_failure: ignore }, db] } } }
  fraud: { kind: service }
  db: { kind: service }"""
        self.assertIn("api carries on without fraud", self.scene(system, "{ at: 1s, outage: fraud }", 3000)["said"])
        scene = self.scene(system, "{ at: 1s, outage: db, rate: 30% }", 3000)
        self.assertNotIn("carries on", scene["said"])
        self.assertRegex(scene["api-1"], r"retries \d+/s \(db\)")

    def test_retries_multiply_the_load_by_no_more_than_the_attempts(self) -> None:
        system = client("web", "api", "retry: { max_attempts: 2 }") + "\n  api: { kind: service }"
        faults = "{ at: 1s, pause: api, for: 9s }, { at: 1s, overload: web, factor: 9, for: 1s }"
        scene = self.scene(system, faults, 3000)
        self.assertIn("web makes 2.0 attempts per call to api", scene["said"])

    def test_messages_from_before_a_group_began_are_counted(self) -> None:
        self.assertNotIn("skipped", self.scene(KAFKA, "", 6050)["reader-1"])
        card = self.scene(KAFKA.replace("earliest", "latest"), "", 6050)["reader-1"]
        [(sent,)] = self.sql("run.orrery", "SELECT count(*) FROM operations WHERE began < 6.05e9")
        [(read,)] = self.sql("run.orrery", "SELECT count(*) FROM log WHERE name = 'message_begun' AND seconds < 6.05")
        self.assertIn(f"|{sent - read} skipped at start", card)

    def test_a_group_waits_for_the_session_of_a_killed_member_only(self) -> None:
        system = KAFKA.replace("session: 1s", "session: 9s, count: 2")
        self.assertIn("9 s session that reader-2", self.scene(system, "{ at: 6s, kill: reader-2 }", 8000)["said"])
        self.assertNotIn("session", self.scene(system, "{ at: 6s, stop: reader-2 }", 6050)["said"])

    def test_one_cache_node_restarts_empty(self) -> None:
        system = client("user", "cache").replace("put", "get") + """
  cache: { kind: shared-cache, count: 2, calls: { db: { timeout: 50ms } } }
  db: { kind: service, data: key-value, service_time: 1s }"""
        self.assertIn("cache-1 restarted empty, and all calls to refill it time out",
                      self.scene(system, "{ at: 1s, kill: cache-1, for: 1s }", 4000)["said"])

    def test_a_vote_that_is_not_durable_does_not_count(self) -> None:
        scene = self.scene("\n  peer: { kind: raft, count: 3 }", "{ at: 1ms, stall: peer, for: 5s }", 1000)
        self.assertIn("needs 2 more votes", scene["said"])

    def test_a_fault_is_said_of_the_nodes_that_feel_it(self) -> None:
        system = client("web", "api").replace("client,", "client, count: 2,") + "\n  api: { kind: service, count: 2 }"
        faults = "{ at: 1s, outage: api }, { at: 1s, overload: web-2, factor: 2 }, { at: 2s, crash: api-1 }"
        self.assertRegex(self.scene(system, faults, 3000)["said"], r"The load from web-2 is.*\|api-2 returns errors")

    def test_a_split_brain_needs_two_running_leaders(self) -> None:
        for verb, text in (("pause", "peer-2 leads, but the paused peer-3"), ("isolate", "Split brain")):
            scene = self.scene("\n  peer: { kind: bully, count: 3 }", f"{{ at: 3s, {verb}: peer-3, for: 9s }}", 9000)
            self.assertIn(text, scene["said"])

    def test_a_partition_of_zones_cuts_no_local_calls(self) -> None:
        system = client("user", "db", "consistency: LOCAL_QUORUM").replace("client,", "client, on: east,") + """
  db: { kind: quorum-store, like: cassandra, count: 24, on: [east, west], replication: [east=3, west=3] }
network: { zones: { east: {}, west: {} }, links: [{ between: east <-> west, latency: 9ms, bandwidth: 1Gbit/s }] }"""
        scene = self.scene(system, "{ at: 1s, partition: zone east <-> zone west }", 2500)
        self.assertIn("partitioned (12 and 12)", scene["db"])
        picture = self.picture(2500)
        self.assertIn("consistency LOCAL_QUORUM", picture)
        self.assertNotIn("partly cut", picture)

    def test_the_rollout_shows_the_dated_check_of_the_failing_route(self) -> None:
        system = client("user", "facade") + """
  facade: { kind: facade, calls: { old: { timeout: 1s }, quotes: { timeout: 1s }, claims: { timeout: 1s } } }
  old: { kind: service }
  quotes: { kind: service }
  claims: { kind: service }
  rollout: { kind: migration, plan: "50%, 60%, 70%, primary", max_concurrent: 2, interval: 4s }"""
        scene = self.scene(system, "{ at: 9s, outage: claims }", 11000)
        self.assertIn("check of /claims at 8 s", scene["rollout-1"])
        self.assertIn("of /claims, all fail", self.picture(11000))

    def test_a_standby_keeps_its_role_in_a_canary(self) -> None:
        system = client("user", "facade") + """
  facade: { kind: facade, calls: { old: { timeout: 1s }, db: { timeout: 1s } } }
  old: { kind: service }
  db: { kind: database, count: 2 }
  rollout: { kind: migration, plan: "25%, primary", interval: 4s }"""
        card = self.scene(system, "{ at: 1s, set-route: rollout, route: db, state: canary }", 3000)["db-2"]
        self.assertRegex(card, "^standby")
        self.assertNotIn("canary", card)
        self.assertIn("canary release of db", self.picture(3000))

    def test_an_old_check_says_its_age(self) -> None:
        system = client("user", "facade") + """
  facade: { kind: facade, calls: { old: { timeout: 1s }, claims: { timeout: 1s } } }
  old: { kind: service }
  claims: { kind: service }
  rollout: { kind: migration, plan: "50%, primary", guards: { requests: 5, bad: 1 } }"""
        card = self.scene(system, "{ at: 1ms, outage: claims }", 19000)["rollout-1"]
        self.assertRegex(card, r"/claims checked \d+ s ago: failed")

    def test_lag_includes_messages_whose_results_are_unacknowledged(self) -> None:
        system = KAFKA.replace("commit_every: 9s", "publishes_to: out") + """
  out: { kind: broker, count: 1, replication_factor: 1, calls: { meta: { timeout: 1s } } }
  meta: { kind: controller }"""
        card = self.scene(system, "{ at: 1s, pause: out, for: 15s }", 8050)["reader-1"]
        [(sent,)] = self.sql("run.orrery", "SELECT count(*) FROM operations WHERE began < 8.05e9")
        [(begun,)] = self.sql("run.orrery", "SELECT count(*) FROM log WHERE name = 'message_begun'")
        self.assertGreater(begun, 3)
        self.assertIn(f"lag {sent}", card.split("|"))

    def test_a_stalled_disk_does_not_count_toward_a_commit(self) -> None:
        system = "\n  peer: { kind: raft, count: 5 }"
        scene = self.scene(system, "", 2000)
        down, *rest = [name for name, card in scene.items() if card.startswith("follower")]
        for count, text in ((1, "can still commit with 3 of 5"), (2, "cannot commit: only 2 of 5")):
            stalls = "".join(f", {{ at: 2s, stall: {name}, for: 5s }}" for name in rest[:count])
            self.assertIn(text, self.scene(system, f"{{ at: 2s, crash: {down} }}{stalls}", 2050)["said"])

    def test_a_dead_letter_names_the_instance_that_set_it_aside(self) -> None:
        system = KAFKA.replace("commit_every: 9s", "count: 3, poison_rate: 20%, max_attempts: 1, "
                                                   "dead_letters_to: kafka/idle")
        file = self.write("system.yaml", f"orrery: 1\ntitle: Cards\nrun_for: 8s\nsystem:{system}")
        named = set()
        for seed in range(1, 5):
            result = self.json("run", file, "--seed", seed, "--trace", f"{seed}.orrery")["runs"][0]
            [finding] = [one for one in result["findings"] if one["evidence"] == "data_set_aside"]
            [(node,)] = self.sql(f"{seed}.orrery", "SELECT n.name FROM events e JOIN nodes n ON n.id = e.node "
                                                   f"WHERE e.id = {finding['record']}")
            self.assertIn(f"set aside by {node}", finding["example"])
            named.add(node)
        self.assertGreater(len(named), 1)

    def test_an_expected_invariant_counts_once(self) -> None:
        system = (Path(__file__).parent / "systems" / "rejected-undo.yaml").read_text().split("expect:")[0]
        file = self.write("system.yaml", system + "accept: [failed requests at traveller]\n"
                                                  "expect: [{ invariants: all-or-undone }]")
        # The other check is that of the half-done sagas.
        self.assertIn("failed: 2 of 2", self.orrery("run", file, "--until", "15s", codes=(1,)).stdout)

    def test_an_absent_broker_is_not_in_sync(self):
        self.assertIn("3 of 3 replicas in sync", self.scene(KAFKA, "", 3100)["kafka"])
        for verb in ("crash", "pause", "isolate"):
            scene = self.scene(KAFKA, f"{{ at: 3s, {verb}: kafka-2, for: 5s }}", 3100)
            self.assertIn("2 of 3 replicas reachable", scene["kafka"])
            self.assertNotIn("3 of 3", str(scene))

    def test_a_broker_without_replicas_copies_nothing(self):
        system = KAFKA.replace("partitions: 3, replication_factor: 3", "partitions: 1, replication_factor: 1")
        scene = str(self.scene(system, "", 3000))
        self.assertIn("leads no partition", scene)
        self.assertNotIn("copying", scene)
        crash = "{ at: 3s, crash: kafka-1, for: 1s, disk: lose }"
        self.assertIn("kafka-1 has the only replica of 1 partition", self.scene(system, crash, 3500)["said"])
        self.assertRegex(self.scene(system, crash, 15000)["said"], r"kafka-1 restarted without \d+ messages")

    def test_one_topic_does_not_stand_for_the_broker(self):
        scene = self.scene(KAFKA, "", 3000)
        self.assertRegex(scene["kafka"], r"^2 topics\|topic raw \(1 of 2\).*topic idle \(2 of 2\)")
        self.assertIn("The topic idle has not received", scene["said"])

    def test_duplicates_are_blamed_on_a_crash_only_if_it_is_the_only_fault(self):
        crash = "{ at: 7s, crash: reader, for: 500ms }"
        self.assertIn("duplicates, after a crash", self.scene(KAFKA, crash, 11800)["said"])
        self.assertIn("duplicates, because their offsets",
                      self.scene(KAFKA, crash + ", { at: 4s, pause: kafka, for: 100ms }", 11800)["said"])

    def test_dead_letters_that_a_topic_forwards_are_on_the_line_of_their_subscriber(self):
        system = """
  source: { kind: publisher, arrivals: constant rate=20/s, publishes_to: jobs }
  jobs: { kind: topic }
  worker: { kind: subscriber, subscribes_to: jobs, poison_rate: 50%, max_attempts: 5, dead_letters_to: failed }
  failed: { kind: topic }"""
        self.scene(system, "", 15000)
        self.assertIn("dead letters", self.picture(15000))

    def test_a_rebalance_names_no_member_if_several_have_crashed(self):
        system = KAFKA.replace("commit_every: 9s", "count: 3").replace("session: 1s", "session: 5s")
        said = self.scene(system, "{ at: 8s, kill: reader-1, for: 1s }, { at: 10s, kill: reader-2, for: 1s }", 12000)
        self.assertIn("session that each crashed member left behind", said["said"])

    def test_an_overloaded_primary_shows_its_queue(self):
        system = client("user", "db") + "\n  db: { kind: database, count: 2, workers: 1, service_time: 200ms }"
        self.assertRegex(self.scene(system, "", 6000)["db-1"], r"\d+ waiting")

    def test_a_standby_that_hears_no_primary_is_not_up_to_date(self):
        system = client("user", "db") + "\n  db: { kind: database, count: 2 }"
        self.assertIn("up to date", self.scene(system, "", 3100)["db-2"])
        self.assertNotIn("up to date", self.scene(system, "{ at: 3s, isolate: db-2 }", 3100)["db-2"])

    def test_a_paused_leader_does_not_lead(self):
        scene = self.scene("\n  peer: { kind: bully, count: 3 }", "{ at: 3s, pause: leader of peer, for: 5s }", 3010)
        self.assertIn("no running leader", scene["peer"])
        self.assertIn("still believes that it leads", scene["said"])

    def test_a_replaced_master_is_a_replica_only_once_it_knows(self):
        system = client("user", "router") + """
  router: { kind: shard-router, directory: slots, calls: { redis: { timeout: 250ms } } }
  slots: { kind: shard-directory, shards: redis, placement: slots }
  redis: { kind: shard, count: 6, like: redis, cluster-replicas: 1, cluster-node-timeout: 1000, directory: slots }"""
        fault = "{ at: 1s, isolate: redis-1, for: 5s }"
        self.assertIn("replaced master", self.scene(system, fault, 5900)["redis-1"])
        self.assertIn("replica|its master is", self.scene(system, fault, 11000)["redis-1"])

    def test_one_of_several_callers_is_named(self):
        for policy, text in (("breaker: {}", "The breaker of web on api"),
                             ("retry: { max_attempts: 3 }", "web makes 3.0 attempts")):
            system = client("web", "api", policy) + client("app", "api", policy) + "\n  api: { kind: service }"
            self.assertIn(text, self.scene(system, "{ at: 1s, outage: api }", 5000)["said"])

    def test_the_redirects_of_a_retry_are_not_retries(self):
        system = client("user", "db", "balance: leader, retry: { max_attempts: 2 }")
        scene = self.scene(system + "\n  db: { kind: database, count: 3 }", "{ at: 1s, crash: db-1 }", 5000)
        self.assertRegex(scene["user-1"], "retries (19|20|21)/s")

    def test_a_dead_view_gives_no_fresh_read(self):
        system = """
  user: { kind: client, arrivals: constant rate=0.2/s, keys: uniform items=1, mix: { put: 100% },
          calls: { db: { timeout: 1s } } }
  db: { kind: service, data: key-value }
  page: { kind: read-model, subscribes_to: db }"""
        self.assertIn("a read now is fresh", self.scene(system, "", 7000)["said"])
        self.assertNotIn("a read now", self.scene(system, "{ at: 6900ms, crash: page }", 7000)["said"])

    def test_an_overload_from_the_start_is_no_success(self):
        system = """
  user: { kind: client, arrivals: constant rate=500/s, request_size: 1000B, calls: { api: { timeout: 1min } } }
  api: { kind: service, service_time: 100us }
network: { bandwidth: 1Mbit/s }"""
        self.assertIn("Requests are sent faster than they are answered", self.scene(system, "", 3000)["said"])

    def test_an_event_that_has_been_handled_no_longer_fails(self):
        system = """
  customer: { kind: client, arrivals: poisson rate=15/s, mix: { place: 100% }, value: 40, keys: uniform items=1000000,
              calls: { orders: { timeout: 2s, retry: {} } } }
  orders: { kind: command-handler, count: 3, data: orders, store: eventstore }
  eventstore: { kind: event-store, delivery: { deadline: 5s, ordering: true } }
  fulfilment: { kind: event-handler, count: 2, subscribes_to: eventstore, calls: { orders: { timeout: 1s } } }"""
        scene = self.scene(system, "{ at: 12s, rolling-restart: orders, how: stop, down: 2s, gap: 2s }", 17000)
        self.assertNotRegex(str(scene), "keeps failing|fails, attempt")

    def test_a_stray_late_answer_does_not_mark_a_node(self):
        system = """
  user: { kind: client, arrivals: constant rate=400/s, calls: { api: { timeout: 80ms } } }
  api: { kind: service, count: 2, workers: 200, service_time: exponential mean=20ms }"""
        scene = self.scene(system, "{ at: 1s, slow: api-1, factor: 8 }", 5000)
        self.assertIn("answers arrive too late", scene["api-1"])
        self.assertNotIn("answers arrive too late", scene["api-2"])

    @suite.slow
    def test_the_share_of_a_route_has_the_window_of_the_rates(self):
        system = """
  user: { kind: client, count: 12, arrivals: poisson rate=5/s, calls: { gateway: { timeout: 2s } } }
  gateway: { kind: facade, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  old: { kind: service, workers: 8 }
  new: { kind: service, workers: 8 }
  rollout: { kind: migration, facades: gateway, plan: "50%, primary", interval: 1s, guards: { good: 15 } }"""
        for second in (6, 7, 8):
            self.scene(system, "", 1000 * second)
            calls = dict(self.sql("run.orrery", f"""SELECT "to", count(*) FROM messages
                WHERE name = 'Call' AND "from" = 'gateway-1' AND sent > {second - 1} AND sent <= {second}
                GROUP BY 1"""))
            share = int(re.search(r"(\d+)% of calls", self.picture(1000 * second))[1])
            self.assertAlmostEqual(share, 100 * calls["new-1"] / sum(calls.values()), delta=1)

    def test_a_view_that_ignores_duplicates_has_read_them(self):
        system = client("user", "db") + """
  db: { kind: database }
  relay: { kind: relay, like: debezium, offset.flush.interval.ms: 10000, subscribes_to: db, publishes_to: kafka }
  kafka: { kind: broker, partitions: 6 }
  view: { kind: read-model, subscribes_to: kafka, projection: { idempotent: true } }"""
        scene = self.scene(system, "{ at: 8s, kill: relay, for: 1s }", 15040)
        self.assertIn("published again", scene["relay-1"])
        self.assertNotRegex(self.picture(15040), r"\b([2-9]|\d\d+) unread")

    def test_a_node_shuts_down_in_a_rolling_restart(self):
        system = """
  user: { kind: client, arrivals: constant rate=20/s, calls: { api: { timeout: 9s } } }
  api: { kind: service, count: 2, workers: 100, service_time: 3s }"""
        scene = self.scene(system, "{ at: 5s, rolling-restart: api, how: stop, down: 4s, gap: 1s }", 6000)
        self.assertIn("shutting down", scene["api-1"])
        self.assertNotIn("shutting down", scene["api-2"])

    def picture_of(self, name, time):
        file = Path(__file__).parent / "systems" / f"{name}.yaml"
        self.orrery("run", file, "--trace", "run.orrery", "--until", f"{time + 100}ms", codes=(0, 1, 4))
        return self.picture(time)

    @suite.slow
    def test_the_line_of_a_producer_counts_its_messages_while_it_retries(self):
        picture = self.picture_of("call-records", 26000)
        (sent,), = self.sql("run.orrery", """SELECT sum(json_extract(details, '$.messages')) FROM messages
            WHERE name = 'Produce' AND "to" = 'kafka-3' AND ended > 25 AND ended <= 26""")
        self.assertIn(f"{sent}/s", picture)
        self.assertNotIn("none completed", picture)

    def test_a_line_between_services_counts_all_declined_calls_or_none(self):
        # Half of the calls to checkout are declined. Only the clients count that as a failure.
        self.assertEqual(re.findall(r"(\d+)/s, 8% fail", self.picture_of("ticket-sale", 19000)), ["74"])

    def test_a_job_stays_in_trouble_between_its_missed_runs(self):
        system = client("user", "api") + """
  api: { kind: service }
  etcd: { kind: etcd, count: 3 }
  cron: { kind: scheduled-job, count: 2, every: 3s, election: { coordinator: etcd, like: client-go } }"""
        self.scene(system, "{ at: 4s, pause: leader of cron, for: 15s }", 19000)
        command = [os.environ["ORRERY_HEADLINES"], self.folder / "run.orrery", "10900"]
        header = json.loads(subprocess.check_output(command))
        self.assertNotIn("Requests succeed", header["headline"])
        self.assertIn("cron", header["headline"])


if __name__ == "__main__":
    unittest.main()
