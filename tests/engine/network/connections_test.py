"""Separate connections and slow start after idle, against separate nodes and closed forms."""
import math
import unittest

import suite
from harness import ProgramTest
from mixes import agrees
from traffic import SEGMENT, Message, delays, duration, generator, log_uniform, record, scenario_text, two_zones

FAST = 10**9
# The settings of the caller, of its call and of the server.
DECLARATIONS = {
    "connection_pool": ({"connection_pool": {}}, {}, {}),
    "tls": ({"tls": {}}, {}, {}),
    "one request on each": ({"connection_pool": {"max_requests_per_connection": 1}}, {}, {}),
    "nginx": ({"like": "nginx"}, {}, {}),
    "nginx with keepalive": ({"like": "nginx", "keepalive": 32, "proxy_set_header": "Connection keep-alive"}, {}, {}),
    "haproxy": ({"like": "haproxy", "http-reuse": "always"}, {}, {}),
    "envoy": ({"like": "envoy"}, {}, {}),
    "pool_size": ({"kind": "service", "workers": 1000, "service_time": "0s"}, {"pool_size": 20}, {}),
    "no idle connections": ({}, {"pool_size": 0}, {}),
    "max_connections": ({}, {}, {"max_connections": 1000}),
}
SHARED = ({}, {}, {})


def system_with(declaration, user, answer_size="128B", timeout="1h"):
    caller, call, server = declaration
    return {"user": {"kind": "client", "on": ["near"], "calls": {"proxy": {"timeout": "1h"}}, **user},
            "proxy": {"kind": "ambassador", "on": ["near"], "calls": {"api": {"timeout": timeout, **call}}, **caller},
            "api": {"kind": "service", "on": ["far"], "workers": 1000, "service_time": "0s",
                    "answer_size": answer_size, **server}}


def lossy(latency, loss, **settings):
    return two_zones(FAST, latency, conditions=[{"link": "zone far", "loss": f"{loss:.4%}"}], **settings)


def figure(run, name, statistic=None):
    return next(one["figure"] for one in run["metrics"]
                if (one["name"], one.get("of")) == (name, "user") and statistic in (None, one.get("statistic")))


def slow_start_rounds(size, window):
    return math.ceil(math.log2(size / SEGMENT / window + 1))


class Connections(ProgramTest):
    def run_system(self, system, network, until, **rest):
        return self.json("run", self.write("calls.yaml", scenario_text(system, network, until, **rest)))["runs"][0]

    def upstream(self, declaration, sizes, network, faults=(), timeout="1h"):
        """The delays from the proxy to the server, in the order of sending. `sizes` is by the time of the request."""
        trace = "time,size\n" + "".join(f"{duration(time)},{size}\n" for time, size in sizes.items())
        system = system_with(declaration, {"arrivals": "trace file=trace.csv"}, timeout=timeout)
        query = """SELECT ended - sent FROM messages WHERE "to" = 'api-1' AND bytes > 200 AND NOT ifnull(lost, 0)
                   ORDER BY sent"""
        rows, errors = record(scenario_text(system, network, 60, faults=faults), files=[("trace.csv", trace)],
                              query=query)
        self.assertIsNotNone(rows, errors)
        return [row[0] for row in rows]

    @suite.slow
    def test_every_declaration_of_separate_connections_withstands_a_loss_that_stalls_a_shared_one(self):
        for name, declaration in {**DECLARATIONS, "shared": SHARED}.items():
            with self.subTest(name):
                system = system_with(declaration, {"arrivals": "poisson rate=100/s"}, "4kB", timeout="2s")
                run = self.run_system(system, lossy(0.04, 0.01), 20)
                self.assertEqual(figure(run, "success_rate") >= 0.99, name != "shared")
                self.assertEqual("parallel_connections" in str(run.get("unmodelled")), name == "shared")

    def concurrent_goodput(self, declaration, count, size, network, until):
        """Without a declaration, each of the concurrent users calls the server from a node of its own."""
        system = system_with(declaration or SHARED, {"arrivals": "closed think=0s", "count": count}, f"{size}B")
        if declaration is None:
            system["user"]["calls"] = system.pop("proxy")["calls"]
        else:
            system["proxy"].update({"overhead": "0s"} if system["proxy"]["kind"] == "ambassador" else {})
        return figure(self.run_system(system, network, until), "goodput")

    @suite.slow
    def test_separate_connections_carry_as_much_as_separate_nodes(self):
        draw = generator("separate nodes")
        for name in ("connection_pool", "tls", "nginx with keepalive", "haproxy", "pool_size", "max_connections"):
            count, size = log_uniform(draw, 2, 30), log_uniform(draw, 1e3, 1e6)
            latency, loss = log_uniform(draw, 1, 100) / 1e3, log_uniform(draw, 10, 300) / 1e4
            until = 2 * latency * 30_000 / count
            ratio = (self.concurrent_goodput(DECLARATIONS[name], count, size, lossy(latency, loss), until) /
                     self.concurrent_goodput(None, count, size, lossy(latency, loss), until))
            with suite.aim("ORRERY_NETWORK_SEED", f"{name} carries {ratio:.2f} of what separate nodes do"):
                self.assertAlmostEqual(ratio, 1, delta=0.1, msg=(name, count, size, latency, loss))

    @suite.slow
    def test_each_pooled_connection_follows_the_formula_of_mathis(self):
        draw = generator("Mathis for pools")
        for _ in range(4):
            count = log_uniform(draw, 2, 30)
            round_trip, loss = log_uniform(draw, 2, 100) / 1e3, log_uniform(draw, 10, 300) / 1e4
            segments = round(100 / loss)
            each = segments * round_trip * math.sqrt(loss / 1.5)
            found = self.concurrent_goodput(DECLARATIONS["connection_pool"], count, segments * SEGMENT,
                                            lossy(round_trip / 2, loss), 20 * each)
            with suite.aim("ORRERY_NETWORK_SEED", f"the pool carries {found * each / count:.2f} of the formula"):
                self.assertTrue(agrees(found * each / count), (count, round_trip, loss, found))

    def test_a_large_request_delays_a_small_one_only_on_a_shared_connection(self):
        sizes, network = {1: 10**6, 1.5: 1000}, two_zones(10**6, 0.001)
        self.assertGreater(self.upstream(SHARED, sizes, network)[1], 0.5)
        for name in ("connection_pool", "no idle connections"):
            self.assertLess(self.upstream(DECLARATIONS[name], sizes, network)[1], 0.005)

    def test_a_timeout_does_not_separate_the_connections(self):
        sizes, network = {1: 10**6, 1.5: 1000}, two_zones(10**6, 0.001)
        self.assertEqual(self.upstream(({}, {"connect_timeout": "1h"}, {}), sizes, network),
                         self.upstream(SHARED, sizes, network))

    def test_after_a_partition_only_a_stalled_connection_waits_for_its_retransmission(self):
        faults = [{"during": "1s..31s", "partition": "proxy <-> api"}]
        for declaration, waits in ((SHARED, True), (DECLARATIONS["no idle connections"], False)):
            stalled, later = self.upstream(declaration, {2: 1000, 32: 1000}, two_zones(FAST, 0.001), faults)
            # The waits are 0.2 s, 0.4 s, and so on. The eighth ends after 51 s.
            self.assertAlmostEqual(stalled, 51, delta=0.01)
            self.assertAlmostEqual(later, 21 if waits else 0, delta=0.01)

    def test_only_a_reused_connection_has_an_open_window(self):
        for name, rounds in (("connection_pool", 1), ("no idle connections", 1), ("one request on each", 7)):
            found = self.upstream(DECLARATIONS[name], {1: 10**6, 5: 10**6},
                                  two_zones(FAST, 0.05, stream={"slow_start_after_idle": False}))
            self.assertEqual([round(delay / 0.1 + 0.5) for delay in found], [7, rounds], name)

    def test_a_request_does_not_wait_behind_one_that_has_timed_out(self):
        fault = {"at": "0.9s", "for": "0.45s", "loss": "proxy -> api", "probability": "99.999%"}
        for name in ("connection_pool", "max_connections"):
            found = self.upstream(DECLARATIONS[name], {0.5: 1000, 1: 1000, 1.4: 1000}, two_zones(FAST, 0.005), [fault],
                                  timeout="100ms")
            self.assertEqual([delay > 0.5 for delay in found], [False, True, False], name)

    def test_the_responses_of_a_stopping_server_arrive_before_its_reset(self):
        for name in ("connection_pool", "no idle connections"):
            system = system_with(DECLARATIONS[name], {"arrivals": "trace file=trace.csv"}, "10kB")
            self.write("trace.csv", "time\n" + "".join(f"{1000 + i}ms\n" for i in range(50)))
            system["api"]["service_time"] = "1s"
            faults = [{"at": "1.5s", "stop": "api"}, {"at": "1.5s", "loss": "api -> proxy", "probability": "5%"}]
            run = self.run_system(system, two_zones(FAST, 0.02), 30, faults=faults)
            self.assertEqual(figure(run, "success_rate"), 1)

    @suite.slow
    def test_every_request_ends_and_the_pool_recovers_after_random_faults(self):
        draw = generator("faults of pools")
        for name in 2 * list(DECLARATIONS):
            faults = [{"at": duration(draw.uniform(1, 4)), "for": duration(draw.uniform(0.01, 3)),
                       **draw.choice([{draw.choice(["crash", "kill", "stop", "pause", "isolate"]): node},
                                      {"loss": "proxy <-> api", "probability": f"{draw.randint(5, 100)}%"},
                                      {"delay": "proxy <-> api", "by": "exponential mean=50ms"}])}
                      for node in draw.choices(["proxy", "api"], k=4)]
            user = {"arrivals": "poisson rate=20/s", "request_size": "uniform 200B..80kB",
                    "calls": {"proxy": {"timeout": "5s"}}}
            system = system_with(DECLARATIONS[name], user, "uniform 200B..80kB", timeout="2s")
            expect = [{"metric": "success_rate", "of": "user", "during": "25s..30s", "at_least": "100%"}]
            network = two_zones(3 * 10**6, 0.005, stream={"reset_after": "2s"})
            with self.subTest(name, faults=faults):
                file = self.write("faults.yaml", scenario_text(system, network, 35, faults=faults, expect=expect))
                self.run_despite_outages(file)


class SlowStartAfterIdle(ProgramTest):
    @suite.slow
    def test_the_window_halves_for_each_timeout_of_idleness(self):
        draw = generator("idle")
        for _ in range(8):
            round_trip, size = log_uniform(draw, 20, 200) / 1e3, log_uniform(draw, 5e4, 1e6)
            timeouts = draw.choice([0, 1, 2, 3, 4, 20])
            # The first message opens the window by one segment for each that it has. Its last flight is its 7th.
            first = Message(1, 1000 * SEGMENT)
            second = Message(round(1 + 6 * round_trip + (timeouts + 0.7) * (round_trip + 0.2), 6), size)
            for is_on in (False, True):
                network = two_zones(FAST, round_trip / 2, stream={"slow_start_after_idle": is_on})
                rounds = slow_start_rounds(size, max(10, 1010 >> timeouts) if is_on else 1010)
                self.assertAlmostEqual(delays([first, second], network)[1], (rounds - 0.5) * round_trip, delta=0.003,
                                       msg=(round_trip, size, timeouts, is_on))

    def test_a_slow_transfer_is_not_idle(self):
        messages = [Message(1, 10**6), Message(11.1, 10**5)]
        off, on = (delays(messages, two_zones(10**5, 0.1, stream={"slow_start_after_idle": is_on}))
                   for is_on in (False, True))
        self.assertEqual(on, off)

    def test_it_is_on_by_default(self):
        messages = [Message(1, 10**6), Message(11, 10**6)]
        first, second = delays(messages, two_zones(FAST, 0.05))
        self.assertAlmostEqual(second, first, delta=0.001)


class LongPartitions(ProgramTest):
    def resets(self, system, partition, length):
        """The times at which a stream is first reset during a partition that begins after 20 s."""
        text = scenario_text(system, two_zones(FAST, 0.001), 21 + length,
                             faults=[{"at": "20s", "for": duration(length), **partition}])
        rows, errors = record(text, query="SELECT min(ended) - 20 FROM messages WHERE lost = 'connection-reset'")
        self.assertIsNotNone(rows, errors)
        return rows[0][0]

    def test_a_stream_lasts_for_fifteen_minutes(self):
        system = {"user": {"kind": "client", "arrivals": "closed think=1s", "calls": {"api": {"timeout": "1h"}}},
                  "api": {"kind": "service"}}
        self.assertIsNone(self.resets(system, {"isolate": "api"}, 890))
        self.assertAlmostEqual(self.resets(system, {"isolate": "api"}, 910), 900, delta=1.1)

    def test_a_product_closes_only_its_own_connections_sooner(self):
        system = {"user": {"kind": "client", "arrivals": "closed think=1s", "mix": {"put": "100%"},
                           "calls": {"db": {"timeout": "1s"}}},
                  "db": {"kind": "database", "like": "patroni", "count": 2}}
        self.assertIsNone(self.resets(system, {"isolate": "user"}, 100))
        self.assertAlmostEqual(self.resets(system, {"isolate": "db-2"}, 100), 60, delta=3)

    def test_a_broker_closes_the_connections_of_its_clients_sooner(self):
        system = {"user": {"kind": "publisher", "publishes_to": "news"}, "news": {"kind": "topic", "reset_after": "7s"}}
        self.assertAlmostEqual(self.resets(system, {"isolate": "user"}, 20), 7, delta=1.1)


if __name__ == "__main__":
    unittest.main()
