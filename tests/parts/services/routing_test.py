"""Where calls go and which standby is promoted, on random systems, against rules that are restated here."""
import collections
import itertools
import json
import random
from typing import Any

import suite
from harness import ProgramTest

Map = dict[str, Any]
Event = tuple[float, str, str, str]  # seconds, name, node, peer
ZONES = ["a", "b", "c"]
ROTATIONS = ["round-robin", "weighted-round-robin", "spaced-round-robin"]
BALANCERS = ROTATIONS + ["random", "least-request", "least-connections", "least-connections like=haproxy", "peak-ewma",
                         "ring-random", "ring-hash", "maglev table=251", "client-hash", "pick-first",
                         "weighted-random choices=2"]
BREAKER = {"per": "endpoint", "window": {"calls": 3}, "wait_open": "1s"}
PROBED = {"sync_period": "0s", "endpoint_delay": "200ms",
          "readiness_probe": {"period": "100ms", "timeout": "50ms", "failure_threshold": 1}}
# A probe that fails while all other requests succeed.
NEVER_READY = {"handles": {"health": {"service_time": "60ms"}, "other": {"service_time": "1ms"}}, "workers": 8,
               "deployment": PROBED}


def client(target: str, call: Map, **rest: Any) -> Map:
    return {"kind": "client", "arrivals": "constant rate=50/s", "calls": {target: {"timeout": "300ms", **call}}, **rest}


def zoned(rng: random.Random) -> Map:
    return {"zones": {zone: {} for zone in ZONES},
            "links": [{"between": f"{one} <-> {other}", "latency": f"{rng.randint(1, 20)}ms", "bandwidth": "1Gbit/s"}
                      for one, other in itertools.combinations(ZONES, 2)]}


def random_call(rng: random.Random) -> Map:
    call: Map = {"timeout": "80ms", "balance": rng.choice(BALANCERS), "prefer_zone": rng.random() < 0.3}
    rule = rng.choice(["avoid", "allow", "exclude", "avoid-last", "same"])
    call |= rng.choice([{}, {"hedge": {"delay": "20ms"}}, {"retry": {"backoff": "5ms..300ms", "previous_hosts": rule}}])
    call |= rng.choice([{}, {"outlier_detection": {"consecutive": 2, "max_ejected": "100%"}}, {"max_fails": 1}])
    call |= rng.choice([{}, {}, {"bulkhead": {"max_concurrent": 2, "max_wait": "300ms"}}])
    limit = {} if call["balance"] == "pick-first" else {"host_limit": {"requests": 1, "queue_timeout": "300ms"}}
    ramp = {"slow_start": "2s"} if call["balance"] in ROTATIONS[1:] else {}
    return call | rng.choice([{}, {"breaker": BREAKER}, {"breaker": BREAKER | {"per": "target"}}, limit | ramp])


class RoutingTest(ProgramTest):
    def scenario(self, system: Map, **rest: Any) -> str:
        return str(self.write("test.yaml", json.dumps(
            {"orrery": 1, "x-generated": True,
             "title": "Test", "run_for": "6s", "system": system, "expect": [{"invariants": "all"}],
             **rest})))

    def events(self, system: Map, codes: tuple[int, ...] = (0,), **rest: Any) -> list[Event]:
        (self.folder / "run.orrery").unlink(missing_ok=True)
        file = self.scenario(system, accept=["failed requests", "failed job runs", "leader outages"], **rest)
        self.orrery("run", file, "--trace", "run.orrery", codes=(*codes, 4) if 0 in codes else codes)
        query = "SELECT seconds, name, node, peer FROM log WHERE kind = 'event' ORDER BY id"
        return list(self.sql("run.orrery", query))

    def late(self, events: list[Event], name: str, node: str) -> collections.Counter[str]:
        """Counts the peers of the node's events after 3 s."""
        return collections.Counter(event[3] for event in events if event[0] > 3 and event[1:3] == (name, node))


class EndpointsTest(RoutingTest):
    def check_targets(self, events: list[Event], count: int, sender: str) -> None:
        listed = {f"web-{number + 1}" for number in range(count)}
        for time, name, node, peer in events:
            if name == "instance_listed" and node.startswith("web"):
                listed.add(node)
            elif name == "instance_unlisted":
                listed.discard(node)
            elif name in ("attempted", "hedged") and node == sender:
                self.assertIn(peer, listed, time)
            elif name in ("no_endpoint", "no_host"):
                self.assertEqual(name == "no_host", bool(listed), time)

    @suite.slow
    @suite.swept
    def test_attempts_go_only_to_what_the_supervisor_lists(self) -> None:
        seen: set[str] = set()
        for seed in suite.sample(range(200), 10):
            rng = random.Random(seed)
            count, call = rng.randint(1, 4), random_call(rng)
            system = {"user": client("web", call, on=["a"]),
                      "web": {"kind": "service", "count": count, "workers": 8, "on": rng.choices(ZONES, k=3),
                              "service_time": "exponential mean=10ms", "deployment": PROBED}}
            if rng.random() < 0.6:
                options = {"health_check": {"interval": "200ms", "timeout": "100ms"}, "connection_pool": {},
                           "limits": {"connections": 2}}
                system |= {"user": client("proxy", {}, on=["a"]),
                           "proxy": {"kind": "ambassador", "on": ["a"], "calls": {"web": call},
                                     **dict(rng.sample(sorted(options.items()), rng.randint(0, 3)))}}
            faults = [{"at": f"{rng.randint(100, 2000)}ms", verb: f"web-{rng.randint(1, count)}", "optional": True,
                       "for": f"{rng.randint(100, 1500)}ms"} for verb in ("pause", "crash", "outage")]
            with self.subTest(seed=seed):
                events = self.events(system, network=zoned(rng),
                                     faults=[*faults, {"at": "3600ms", "rolling-update": "web"}])
                self.check_targets(events, count, "proxy-1" if "proxy" in system else "user-1")
                seen |= {event[1] for event in events}
        self.assertLessEqual({"host_listed", "host_unlisted", "no_endpoint"}, seen)

    def test_a_readiness_gate_closes_the_gap_of_a_slow_registration(self) -> None:
        for has_gate in (False, True):
            section = PROBED | {"registration_delay": "2s", "rolling_update": {"readiness_gate": has_gate}}
            events = self.events({"user": client("web", {}), "web": {"kind": "service", "deployment": section}},
                                 faults=[{"at": "3s", "rolling-update": "web"}])
            self.assertAlmostEqual(self.late(events, "no_endpoint", "user-1")["web-1"], 0 if has_gate else 100, delta=1)
            self.assertTrue(self.late(events, "attempted", "user-1")["web-2"])

    def test_a_removal_cancels_a_registration(self) -> None:
        web = {"kind": "service", "deployment": PROBED | {"registration_delay": "2s"}}
        events = self.events({"user": client("web", {}), "web": web},
                             faults=[{"at": at, "kill": "web-1", "for": "500ms"} for at in ("1s", "2500ms")])
        self.assertEqual([(round(time), name) for time, name, _, _ in events
                          if time > 0 and name in ("instance_listed", "instance_unlisted")],
                         [(1, "instance_unlisted"), (5, "instance_listed")])

    def test_new_instances_get_equal_shares(self) -> None:
        events = self.events({"user": client("web", {}), "web": {"kind": "service", "count": 3, "deployment": PROBED}},
                             faults=[{"at": "100ms", "rolling-update": "web"}])
        shares = self.late(events, "attempted", "user-1")
        self.assertIn("web-4", shares)
        self.assertLessEqual(set(shares.values()), {49, 50, 51})

    def test_only_pinned_calls_reach_an_instance_that_is_not_ready(self) -> None:
        calls: list[Map] = [{}, {"breaker": BREAKER}, {"balance": "own"}, {"balance": "leader"}]
        for call in calls:
            events = self.events({"user": client("web", call), "web": {"kind": "service", **NEVER_READY}})
            self.assertEqual(bool(self.late(events, "attempted", "user-1")), "balance" in call)
            self.assertEqual(bool(self.late(events, "no_endpoint", "user-1")), "balance" not in call)

    def test_an_empty_list_is_a_refused_connection_except_at_a_proxy(self) -> None:
        web, retry = {"kind": "service", **NEVER_READY}, {"retry": {"max_attempts": 3, "backoff": "1ms..1ms"}}
        events = self.events({"user": client("web", retry), "other": client("proxy", {}), "web": web,
                              "careful": client("web", {"breaker": BREAKER | {"per": "target", "half_open_calls": 1}}),
                              "proxy": {"kind": "ambassador", "calls": {"web": {"timeout": "1s", **retry}}}})
        for node, attempts in (("user-1", 450), ("proxy-1", 150), ("careful-1", 3)):
            self.assertAlmostEqual(self.late(events, "no_endpoint", node)["web-1"], attempts, delta=2)

    def test_a_call_within_a_pod_ignores_its_readiness(self) -> None:
        events = self.events({"web": {"kind": "service", "count": 2, **NEVER_READY},
                              "job": {"kind": "scheduled-job", "beside": "web", "calls": {"web": {"timeout": "1s"}}}})
        self.assertEqual(set(self.late(events, "attempted", "job-2")), {"web-2"})

    def test_a_redirect_reaches_an_unlisted_primary(self) -> None:
        database = {"kind": "database", "count": 2, "deployment": {
            **PROBED, "readiness_probe": {"period": "100ms", "timeout": "50ms", "success_threshold": 1000}}}
        events = self.events({"user": client("db", {"breaker": BREAKER}, mix={"get": "100%"}), "db": database},
                             faults=[{"at": "100ms", "pause": "db-1", "for": "600ms"}])
        self.assertEqual(set(self.late(events, "attempted", "user-1")), {"db-2"})
        self.assertGreater(self.late(events, "redirected", "user-1")["db-1"], 140)

    def test_pushes_avoid_unlisted_instances_and_resume(self) -> None:
        system = {"shop": {"kind": "publisher", "publishes_to": "bus", "arrivals": "constant rate=20/s"},
                  "bus": {"kind": "topic"},
                  "web": {"kind": "subscriber", "subscribes_to": "bus", "count": 2, "delivery": "push",
                          "deployment": PROBED}}
        events = self.events(system, faults=[{"at": "1s", "pause": "web-1"},
                                             {"at": "1s", "pause": "web-2", "for": "700ms"}])
        self.assertIn("push_paused", {event[1] for event in events})
        self.assertEqual(set(self.late(events, "message_delivered", "bus-1")), {"web-2"})


class ZonesTest(RoutingTest):
    @suite.slow
    @suite.swept
    def test_traffic_stays_local_while_an_instance_is_healthy(self) -> None:
        for seed in suite.sample(range(130), 4):
            rng = random.Random(seed)
            zones = {f"web-{number + 1}": rng.choice(ZONES) for number in range(rng.randint(2, 7))}
            down = rng.sample(list(zones), rng.randrange(len(zones)))
            balance, panic = BALANCERS[seed % len(BALANCERS)], rng.choice([0, 50])
            call = {"timeout": "200ms", "balance": balance, "prefer_zone": True, "panic_threshold": f"{panic}%"}
            events = self.events(
                {"user": client("proxy", {"balance": "own"}, count=3, on=ZONES),
                 "proxy": {"kind": "ambassador", "beside": "user", "calls": {"web": call},
                           "health_check": {"interval": "200ms", "timeout": "100ms"}},
                 "web": {"kind": "service", "count": len(zones), "on": list(zones.values()), "workers": 9}},
                run_for="4s", network=zoned(rng), faults=[{"at": "1s", "crash": node} for node in down])
            healthy = set(zones) - set(down)
            for number, zone in enumerate(ZONES, 1):
                expected = {node for node in healthy if zones[node] == zone} or healthy
                if 100 * len(healthy) < panic * len(zones):
                    expected = set(zones)
                shares = self.late(events, "attempted", f"proxy-{number}")
                self.assertAlmostEqual(sum(shares[node] for node in expected), 50, delta=1, msg=seed)
                self.assertLessEqual(set(shares), expected, seed)
                for node in expected if balance in ROTATIONS else ():
                    self.assertAlmostEqual(shares[node], 50 / len(expected), delta=1.5, msg=seed)

    @suite.slow
    def test_an_attempt_leaves_a_zone_that_cannot_take_it(self) -> None:
        cases: list[tuple[Map, bool]] = [
            ({}, False), ({"retry": {"previous_hosts": "allow"}}, False), ({"retry": {}}, True),
            ({"breaker": BREAKER}, True), ({"host_limit": {"requests": 2}}, True)]
        for call, leaves in cases:
            events = self.events({"user": client("web", {"prefer_zone": True, **call}, on=["a"]),
                                  "web": {"kind": "service", "count": 2, "on": ["a", "b"]}}, run_for="4s",
                                 network=zoned(random.Random(1)), faults=[{"at": "1s", "crash": "web-1"}])
            self.assertEqual("web-2" in self.late(events, "attempted", "user-1"), leaves, call)

    def test_each_export_mentions_the_preference(self) -> None:
        for product in ("envoy", "nginx", "resilience4j"):
            done = self.orrery("export", "ambassador/idle-zone", "--call", "proxy.web", "--variant", "local",
                               "--to", product)
            self.assertIn("prefer_zone", done.stdout)

    @suite.slow
    @suite.swept
    def test_only_a_standby_that_is_not_excluded_takes_over(self) -> None:
        for seed in suite.sample(range(150), 5):
            rng = random.Random(seed)
            zones = {f"db-{number + 1}": rng.choice(ZONES) for number in range(rng.randint(2, 5))}
            names = list(zones)[1:] + sorted(set(zones.values()) - {zones["db-1"]})
            excluded = rng.sample(names, rng.randint(1, min(3, len(names))))
            allowed = {node for node in list(zones)[1:] if node not in excluded and zones[node] not in excluded}
            commit = rng.choice(["asynchronous", "synchronous"])
            failover = {"after": "1s", "exclude": excluded, "arbiter": rng.choice(["votes", "store"])}
            events = self.events(
                {"user": client("db", {"balance": "leader"}, on=["a"], mix={"put": "100%"}),
                 "db": {"kind": "database", "count": len(zones), "on": list(zones.values()), "commit": commit,
                        "failover": failover}},
                codes=(0,) if commit == "synchronous" else (0, 1), network=zoned(rng),
                faults=[{"at": "1s", rng.choice(["crash", "stop"]): "db-1"}])
            promoted = {event[2] for event in events if event[1] == "standby_promoted"}
            self.assertLessEqual(promoted, allowed, seed)
            self.assertEqual(len(promoted), min(1, len(allowed)), seed)
            self.assertEqual(any(event[1] == "standby_excluded" for event in events), not allowed, seed)

    def test_a_longer_excluded_log_blocks_a_failover_only_if_commits_depend_on_it(self) -> None:
        for commit, promoted in (("asynchronous", ["db-2"]), ("synchronous", [])):
            events = self.events(
                {"user": client("db", {"balance": "leader"}, mix={"put": "100%"}),
                 "db": {"kind": "database", "count": 3, "commit": commit,
                        "failover": {"after": "1s", "exclude": "db-3"}}}, codes=(len(promoted),),
                faults=[{"at": "1s", "partition": "db-1 <-> db-2"}, {"at": "1500ms", "crash": "db-1"}])
            self.assertEqual([event[2] for event in events if event[1] == "standby_promoted"], promoted)

    def test_an_operator_can_promote_an_excluded_standby(self) -> None:
        events = self.events({"db": {"kind": "database", "count": 2, "failover": {"after": "1s", "exclude": "db-2"}}},
                             faults=[{"at": "1s", "crash": "db-1"}, {"at": "5s", "promote": "db-2"}], expect=[])
        self.assertEqual([event[0] for event in events if event[1] == "standby_promoted"], [5])

    def test_a_wrong_exclusion_is_refused(self) -> None:
        for name, reason in (("db-9", "neither a standby"), ("eu-west", "neither a standby"),
                             ("us-east", "first primary"), ("db-1", "first primary")):
            done = self.orrery("run", "cqrs/distant-failover", "--variant", "anywhere", "--set",
                               f"system.db.failover.exclude={name}", codes=(2,))
            self.assertIn(reason, done.stderr)


if __name__ == "__main__":
    suite.main()
