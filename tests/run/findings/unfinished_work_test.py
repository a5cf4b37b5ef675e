"""Accepted work gets finished: the metric unfinished_age, its findings, and harm that exists from the start."""
import random

import suite
from harness import ProgramTest

QUEUE = """
  app: { kind: publisher, publishes_to: jobs, arrivals: constant rate=10/s }
  jobs: { kind: topic }
  worker: { kind: subscriber, count: 3, subscribes_to: jobs, workers: 8, max_in_flight: 8, service_time: 1s,
            ack_deadline: 30min }
"""
LOG = """
  shop: { kind: publisher, publishes_to: orders, arrivals: constant rate=2/s }
  orders: { kind: broker, partitions: 1 }
  billing: { kind: consumer, subscribes_to: orders, start_from: earliest, service_time: 10ms }
"""
FOLLOWERS = """
  user: { kind: client, arrivals: constant rate=5/s, mix: { put: 100% }, calls: { db: { timeout: 1s } } }
  db: { kind: database }
  view: { kind: read-model, subscribes_to: db }
  relay: { kind: relay, subscribes_to: db, publishes_to: bus, reads: capture }
  bus: { kind: broker }
  handler: { kind: event-handler, subscribes_to: bus }
"""
SERVICE = """
  user: { kind: client, arrivals: poisson rate=50/s, calls: { api: { timeout: 30s } } }
  api: { kind: service, count: 3, workers: 64, service_time: 10ms }
"""


class UnfinishedWork(ProgramTest):
    def run_of(self, system, faults="", *changes, seconds=60, rest=""):
        file = self.write("work.yaml", f"orrery: 1\ntitle: Work\nrun_for: {seconds}s\nsystem:{system}"
                                       f"faults: [{faults}]\n{rest}")
        return self.json("run", file, *(word for one in changes for word in ("--set", f"system.{one}")))["runs"][0]

    def harms(self, *arguments, **options):
        return [one for one in self.run_of(*arguments, **options)["findings"] if not one["minor"]]

    def backlog(self, group, *arguments, **options):
        [found] = [one for one in self.harms(*arguments, **options) if one["subject"] == group]
        self.assertEqual((found["kind"], found["evidence"], found["series"]),
                         ("backlog", "unfinished_age", "unfinished_age"))
        return found

    def test_a_dead_worker_holds_its_jobs(self):
        found = self.backlog("worker", QUEUE, "{ id: dies, at: 10s, kill: worker-2 }", seconds=120)
        self.assertAlmostEqual(found["amount"] / 1e9, 110.5, delta=0.6)
        self.assertEqual((found["faults"], found["ongoing"]), (["dies"], True))
        self.assertEqual(found["episodes"][0]["begin_ns"], 10**10)
        self.assertRegex(found["why"], r"^The oldest work has waited since 9\.\d s\.")
        self.assertEqual(self.harms(QUEUE, seconds=120), [])

    def test_the_age_climbs_while_the_jobs_are_held(self):
        bounds = ", ".join(f"{{ metric: unfinished_age, stat: max, during: {end - 1}s..{end}s, at_most: 1h }}"
                           for end in (9, 15, 25, 40))
        for verb in ("crash", "kill", "pause", "isolate"):
            # A worker that is cut off finishes what it has, so it is the later deliveries that wait.
            with self.subTest(verb):
                run = self.run_of(QUEUE, f"{{ at: 10s, {verb}: worker-2 }}", seconds=45, rest=f"expect: [{bounds}]")
                for found, age in zip(run["expectations"], (1, 5.4, 15.4, 30.4), strict=True):
                    self.assertAlmostEqual(found["value"] / 1e9, age, delta=0.8)

    def test_a_single_message_that_is_stuck(self):
        for fault in ("{ at: 20500ms, kill: worker }", "{ at: 0s, crash: worker }", "{ at: 0s, pause: worker }"):
            with self.subTest(fault):
                found = self.backlog("worker", QUEUE, fault, "app.arrivals=constant rate=0.05/s", seconds=30)
                self.assertTrue(found["ongoing"])

    def test_one_dead_member_of_a_fan_out(self):
        found = self.backlog("worker", QUEUE, "{ at: 10s, kill: worker-2 }", "worker.subscription=own",
                             "worker.service_time=10ms")
        self.assertAlmostEqual(found["amount"] / 1e9, 50, delta=0.2)

    def test_a_consumer_that_has_never_handled_anything(self):
        for system, group in ((LOG, "billing"), *((FOLLOWERS, one) for one in ("view", "relay", "handler"))):
            with self.subTest(group):
                found = self.backlog(group, system, f"{{ at: 0s, crash: {group} }}", seconds=20)
                self.assertAlmostEqual(found["amount"] / 1e9, 20, delta=0.6)

    def test_each_follower_of_a_log(self):
        self.assertEqual(self.harms(FOLLOWERS, seconds=30), [])
        for group in ("view", "relay", "handler"):
            with self.subTest(group):
                found = self.backlog(group, FOLLOWERS, f"{{ at: 10s, pause: {group}, for: 8s }}", seconds=30)
                self.assertAlmostEqual(found["amount"] / 1e9, 8, delta=0.5)
                self.assertAlmostEqual(found["episodes"][0]["begin_ns"] / 1e9, 10, delta=0.5)

    def test_a_consumer_that_is_behind_from_the_start(self):
        self.assertEqual(self.harms(LOG), [])
        for change, age in (("billing.service_time=570ms", 10), ("billing.service_time=500ms", 3.3),
                            ("orders.initial_delay=30s", 30)):
            with self.subTest(change):
                found = self.backlog("billing", LOG, "", change)
                self.assertAlmostEqual(found["amount"] / 1e9, age, delta=1)
                self.assertLess(found["episodes"][0]["begin_ns"], 1.5e9)

    def test_requests_that_are_slow_from_the_start(self):
        for fault in ("slow: api-1, factor: 200", "slow: api-1 and api-2, factor: 200", "delay: user <-> api-1, by: 1s",
                      "loss: user <-> api, probability: 10%"):
            with self.subTest(fault):
                [found] = self.harms(SERVICE, f"{{ id: it, at: 0s, {fault} }}", seconds=30)
                self.assertEqual((found["kind"], found["faults"]), ("overdue_requests", ["it"]))
                self.assertAlmostEqual(found["usual_ns"] / 1e6, 10, delta=1)
        self.assertEqual(self.harms(SERVICE, "{ at: 0s, slow: api-1, factor: 1.2 }", seconds=30), [])
        lossy = "network: { conditions: [{ link: user <-> api, loss: 10% }] }"
        self.assertEqual([one["kind"] for one in self.harms(SERVICE, seconds=30, rest=lossy)], ["overdue_requests"])

    @suite.slow
    def test_a_topic_stops_delivering_to_a_crashed_subscriber(self):
        for verb in ("crash", "isolate"):
            for reset_after in (15, 40):
                with self.subTest(verb, reset_after=reset_after):
                    file = self.write("queue.yaml", f"orrery: 1\ntitle: Queue\nrun_for: 100s\nsystem:{QUEUE}"
                                      f"faults: [{{ at: 10s, {verb}: worker-2 }}]\n"
                                      f"network: {{ stream: {{ reset_after: {reset_after}s }} }}\n"
                                      "accept: [repeated effects at worker]\n")
                    trace = f"{verb}-{reset_after}.orrery"
                    self.orrery("run", file, "--set", "system.worker.ack_deadline=15s", "--trace", trace)
                    [[last]] = self.sql(trace, "SELECT max(seconds) FROM log "
                                               "WHERE name = 'message_delivered' AND peer = 'worker-2'")
                    self.assertTrue(10 < last <= 10.5 + reset_after, last)

    @suite.sampled
    def test_the_age_agrees_with_the_run_file(self):
        """At least once, no message is lost. So each waits from its first copy to its first completion, or the end."""
        for seed in suite.sample(range(1, 31), 15):
            draw = random.Random(seed)
            source, reader = draw.choice([
                ("{ kind: topic }", f"kind: subscriber, create_subscription: at-start, workers: {draw.randint(1, 4)}, "
                                    f"ack_deadline: {draw.choice([2, 5, 60])}s"),
                (f"{{ kind: broker, partitions: {draw.randint(1, 4)} }}",
                 "kind: consumer, start_from: earliest, commit: after, session: 4s")])
            count = draw.randint(1, 3)
            verb = draw.choice(["crash", "kill", "stop", "pause", "isolate"])
            length = draw.choice(["", ", for: 1s", ", for: 7s"])
            file = self.write("random.yaml", f"""{{ orrery: 1, title: Random, run_for: 20s, system: {{
              app: {{ kind: publisher, publishes_to: bus, arrivals: poisson rate={draw.choice([0.5, 3, 10])}/s }},
              bus: {source},
              sink: {{ {reader}, count: {count}, subscribes_to: bus, service_time: {draw.choice([5, 80, 400])}ms }} }},
              faults: [{{ at: {draw.randint(0, 15)}s, {verb}: sink-{draw.randint(1, count)}{length} }}],
              expect: [{{ metric: unfinished_age, stat: max, of: sink, at_most: 1h }}] }}""")
            run = self.json("run", file, "--seed", seed, "--trace", f"{seed}.orrery")["runs"][0]
            stored, done = (dict(self.sql(f"{seed}.orrery", f"SELECT a, min(seconds) FROM log WHERE name = '{event}' "
                                          "GROUP BY a")) for event in ("message_stored", "effect_applied"))
            with self.subTest(seed=seed, scenario=(self.folder / file).read_text()):
                self.assertAlmostEqual(run["expectations"][0]["value"] / 1e9,
                                       max(done.get(one, 20) - time for one, time in stored.items()), delta=0.001)

    def test_a_restarted_subscriber_gets_messages_again(self):
        run = self.run_of(QUEUE, "{ at: 10s, crash: worker, for: 20s }", "worker.ack_deadline=15s", seconds=90)
        self.assertFalse(any(one["ongoing"] for one in run["findings"]))


if __name__ == "__main__":
    suite.main()
