"""Delays on a shared link, against closed forms and against an ideal fair queue with the same arrivals."""
import collections
import itertools
import math
from pathlib import Path
from statistics import fmean

import suite
from harness import ProgramTest
from traffic import (FLOW_THRESHOLD, SEGMENT, TRANSPORTS, Message, delays, duration, generator, log_uniform,
                     poisson_messages, scenario_text, two_zones)

LATENCY = 5e-6  # so short that the initial congestion window fills every link
OMITTED_WAIT = 101e-6  # on a link with spare capacity
LOADS = (0.5, 0.8, 0.95)
NETWORKS = ("link", "uplink", "platform", "flow", "limit")
SIZES = {"segment": (300, SEGMENT), "small": (30_000, FLOW_THRESHOLD), "large": (FLOW_THRESHOLD + 1, 1_000_000),
         "mixed": (200, 300_000)}
PLATFORM = """<?xml version="1.0"?>
<platform version="4.1"><zone id="all" routing="Full">
  <host id="near" speed="1Gf"/><host id="far" speed="1Gf"/>
  <link id="wire" bandwidth="{}Bps" latency="{}s" sharing_policy="SPLITDUPLEX"/>
  <route src="near" dst="far"><link_ctn id="wire" direction="UP"/></route>
</zone></platform>
"""


def fair_queue(messages, bandwidth):
    """Each message's time in a fluid queue that serves all waiting senders equally, and each sender in order."""
    arrivals, waiting, left = collections.deque(sorted(messages)), [], {one: one.size for one in messages}
    now, times = 0, {}
    while arrivals or waiting:
        heads = {one.sender: one for one in reversed(waiting)}.values()
        first = min(heads, key=left.get, default=None)
        finish = now + left[first] * len(heads) / bandwidth if heads else math.inf
        then = min(finish, arrivals[0].time if arrivals else math.inf)
        for head in heads:
            left[head] -= (then - now) * bandwidth / len(heads)
        now = then
        if now == finish:
            waiting.remove(first)
            times[first] = now - first.time
        else:
            waiting.append(arrivals.popleft())
    return [times[one] for one in messages]


class Queueing(ProgramTest):
    def network(self, form, bandwidth):
        """Each form declares the same bottleneck in another way."""
        if form == "platform":
            return {"platform": str(self.folder / self.write("wire.xml", PLATFORM.format(bandwidth, LATENCY)))}
        if form == "uplink":
            return two_zones(10**11, LATENCY, zones={"near": {}, "far": {"bandwidth": f"{bandwidth}B/s"}})
        if form == "limit":
            return two_zones(10**11, LATENCY, conditions=[{"link": "zone near", "bandwidth": f"{bandwidth}B/s"}])
        return two_zones(bandwidth, LATENCY, messages="flow" if form == "flow" else "fabric")

    def times_on_link(self, messages, form, bandwidth, transport="stream"):
        network = self.network(form, bandwidth) | ({"buffer": "1GiB"} if transport == "datagram" else {})
        return [delay - LATENCY for delay in delays(messages, network, transport)]

    def check_mean_time(self, sizes, senders, formula):
        """Compares the mean time on the link, in units of the transmission time, with formula(load)."""
        for load, form in suite.sample(zip(LOADS, itertools.cycle(("platform", "link"))), len(LOADS)):
            draw = generator(f"{sizes} {senders} {load}")
            size, count = draw.randint(*SIZES[sizes]), max(10_000, 250 / (1 - load) ** 2)
            bandwidth = size * draw.randint(100, 1000)
            rate = load * bandwidth / size
            system = {"user": {"kind": "client", "count": senders, "on": ["near"], "request_size": f"{size}B",
                               "arrivals": f"poisson rate={rate / senders:.6f}/s", "calls": {"api": {"timeout": "1h"}}},
                      "api": {"kind": "service", "on": ["far"], "service_time": "0s"}}
            # Three standard errors in heavy traffic, and 2% for the finite numbers of senders and segments.
            tolerance = 3 * math.sqrt(2 / count) / (1 - load) + 0.02
            low, high = (duration(2 * LATENCY + (128 + size * formula(load) * factor) / bandwidth)
                         for factor in (1 - tolerance, 1 + tolerance))
            expect = [{"metric": "latency", "of": "user", "stat": "mean", **bound}
                      for bound in ({"at_least": low}, {"at_most": high})]
            text = scenario_text(system, self.network(form, bandwidth), count / rate, expect=expect)
            with self.subTest(size=size, senders=senders, load=load, form=form):
                result = self.json("run", self.write("queue.yaml", text), "--seed", draw.randint(1, 10**6))["runs"][0]
                figure = f"the mean is {result['expectations'][0]['figure']}, and should be {low} to {high}"
                with suite.aim("ORRERY_NETWORK_SEED", figure):
                    self.assertEqual(result["verdict"], "held", figure)

    def check_holds(self, *arguments):
        done = self.orrery("run", *arguments, "--quiet", "--set", "accept=[failed requests]", codes=(0, 1, 4))
        self.assertEqual(done.returncode, 0, done.stdout)

    @suite.slow
    def test_the_cases_hold(self):
        for file in sorted(Path(__file__).resolve().with_name("cases").glob("*.yaml")):
            with self.subTest(case=file.stem):
                self.check_holds(file)

    @suite.swept
    def test_one_connection_or_single_segments_form_an_m_d_1_queue(self):
        for sizes, senders in (("small", 1), ("large", 1), ("segment", 50)):
            self.check_mean_time(sizes, senders, lambda load: 1 + load / (2 * (1 - load)))

    @suite.swept
    def test_many_connections_form_a_processor_sharing_queue(self):
        for sizes in ("small", "large"):
            self.check_mean_time(sizes, 500, lambda load: 1 / (1 - load))

    @suite.swept
    def test_each_message_takes_as_long_as_in_an_ideal_fair_queue(self):
        for sizes, form, senders in suite.sample(itertools.product(SIZES, NETWORKS, (1, 6)), 20, 11):
            draw = generator(f"{sizes} {form} {senders}")
            bandwidth, load = log_uniform(draw, 2e5, 2e7), draw.uniform(0.5, 0.95)
            messages = poisson_messages(draw, [log_uniform(draw, *SIZES[sizes]) for _ in range(200)], senders,
                                        load * bandwidth)
            # Senders take turns by segments.
            tolerance = 2 * (senders - 1) * SEGMENT / bandwidth + OMITTED_WAIT
            # A connection keeps the turns that it has gained for as long as it has a backlog.
            drift = 0.1 if senders > 1 and sizes != "large" else 0
            with self.subTest(sizes=sizes, form=form, senders=senders, load=load, bandwidth=bandwidth):
                times = self.times_on_link(messages, form, bandwidth)
                for message, time, ideal in zip(messages, times, fair_queue(messages, bandwidth)):
                    self.assertAlmostEqual(time, ideal, delta=tolerance + drift * ideal, msg=message)

    @suite.swept
    def test_a_burst_ends_after_its_bytes_divided_by_the_bandwidth(self):
        for (sizes, form), transport in suite.sample(zip(itertools.product(SIZES, NETWORKS),
                                                         itertools.cycle(("stream", *TRANSPORTS))), 12):
            draw = generator(f"burst {sizes} {form}")
            bandwidth, senders = log_uniform(draw, 1e5, 1e8), draw.randint(1, 8)
            messages = [Message(1 + i / 1e6, log_uniform(draw, *SIZES[sizes]), i % senders) for i in range(20)]
            # A small flow's wait for its turn is an estimate.
            turn = senders * SEGMENT / bandwidth if (sizes, form) == ("segment", "flow") else 0
            with self.subTest(sizes=sizes, form=form, transport=transport):
                times = self.times_on_link(messages, form, bandwidth, transport)
                self.assertAlmostEqual(max(one.time + time for one, time in zip(messages, times)),
                                       1 + sum(one.size for one in messages) / bandwidth, delta=OMITTED_WAIT + turn)

    @suite.swept
    def test_small_and_large_messages_slow_each_other(self):
        for form in suite.sample(NETWORKS, 5):
            draw = generator(f"both {form}")
            bandwidth, size, share = log_uniform(draw, 1e5, 1e7), draw.randint(10_000, 30_000), draw.uniform(0.2, 0.45)
            small = [Message(round(1 + i * size / (share * bandwidth), 6), size, 1) for i in range(200)]
            with self.subTest(form=form):
                large, *times = self.times_on_link([Message(1, 150 * size), *small], form, bandwidth)
                self.assertAlmostEqual(large * bandwidth / (150 * size), 1 / (1 - share), delta=0.02)
                self.assertAlmostEqual(fmean(times[:30]) * bandwidth / size, 2, delta=0.15)
                self.assertAlmostEqual(times[-1] * bandwidth / size, 1, delta=0.001)

    def test_the_wait_beside_a_backlog_does_not_jump_with_the_size_of_its_messages(self):
        draw = generator("beside")
        small = [Message(round(0.01 * i + draw.uniform(0.001, 0.005), 6), 128, 1) for i in range(120)]
        backlogs = ([Message(i / 1e6, size) for i in range(20)] for size in (FLOW_THRESHOLD, FLOW_THRESHOLD + 1))
        below, above = (fmean(self.times_on_link(small + backlog, "link", 10**6)[:len(small)]) for backlog in backlogs)
        self.assertAlmostEqual(below / above, 1, delta=0.2)

    @suite.swept
    def test_an_overloaded_link_drops_the_datagrams_that_its_buffer_cannot_hold(self):
        for form, sizes in suite.sample([*zip(NETWORKS, ("segment", "small") * 3), ("link", "large")], 6):
            draw = generator(f"buffer {form} {sizes}")
            bandwidth, size, places = log_uniform(draw, 1e5, 1e7), SIZES[sizes][0], draw.randint(5, 30)
            messages = [Message(round(1 + i * size / (2 * bandwidth), 6), size) for i in range(100)]
            network = self.network(form, bandwidth) | {"buffer": f"{places * size}B"}
            with self.subTest(form=form, size=size):
                arrived = list(filter(math.isfinite, delays(messages, network, "datagram")))
                self.assertAlmostEqual(len(arrived), 51 + places, delta=2)
                self.assertAlmostEqual((max(arrived) - LATENCY) * bandwidth / size, places + 1.5, delta=1.6)


if __name__ == "__main__":
    suite.main()
