"""Network faults act on transfers under way, and their effect grows smoothly with the size of a message."""
import itertools
import math
from statistics import fmean

import suite
from harness import ProgramTest
from traffic import (FLOW_THRESHOLD, SEGMENT, TRANSPORTS, Message, delays, ends, fault_on, generator, log_uniform,
                     scenario_text, two_zones)

LATENCY = 0.01
CURVE_FAULTS = {
    "bandwidth": {"bandwidth": "{link}", "limit": "20Mbit/s"},
    "brief-limit": {"bandwidth": "{link}", "limit": "100B/s", "for": "1s"},
    "loss": {"loss": "{link}", "probability": "5%"},
    "delay": {"delay": "{link}", "by": "30ms"},
    "slow": {"slow": "{sender}", "what": "network", "factor": "3"},
    "partition": {"partition": "{link}", "for": "1s"},
    "isolate": {"isolate": "{receiver}", "for": "1s"},
}


def curve_sizes(draw, smallest, largest):
    """A size in each decade, and those on both sides of the thresholds."""
    drawn = (log_uniform(draw, 10**power, 10**(power + 1)) for power in range(2, 7))
    return sorted({smallest, largest, SEGMENT, SEGMENT + 1, FLOW_THRESHOLD, FLOW_THRESHOLD + 1,
                   *(size for size in drawn if smallest < size < largest)})


def separate_routes(bandwidth, **settings):
    """Only each sender's own uplink limits it, so one run holds many independent transfers."""
    return two_zones(10**11, LATENCY, zones={"near": {"bandwidth": f"{bandwidth}B/s"}, "far": {}}, **settings)


class Faults(ProgramTest):
    def check_smooth(self, curve, noise, power=1):
        """The delay neither falls nor grows faster than that power of the size."""
        for (size, delay), (next_size, next_delay) in zip(curve, curve[1:]):
            self.assertGreater(next_delay / delay, 1 - noise, f"after {size} B in {curve}")
            self.assertLess(next_delay / delay, (next_size / size)**power * (1 + noise), f"after {size} B in {curve}")

    @suite.sampled
    def test_a_fault_begins_or_ends_during_a_transfer(self):
        ranges = ((500, SEGMENT), (40_000, FLOW_THRESHOLD), (FLOW_THRESHOLD + 1, 200_000))
        for transport, model, sizes in suite.sample(itertools.product(TRANSPORTS, ("fabric", "flow"), ranges), 7, 1):
            draw = generator(f"during {transport} {model} {sizes}")
            size, done, length = draw.randint(*sizes), draw.uniform(0.2, 0.4), draw.uniform(0.25, 0.5)
            limit = {"bandwidth": "{link}", "limit": f"{size // 4}B/s"}
            slow = {"slow": "{sender}", "what": "network", "factor": "4"}
            cut, loss = {"partition": "{link}"}, {"loss": "{link}", "probability": "100%"}
            # The transfer alone lasts from 1 s to 2 s. A stream resumes at a timeout, which doubles from 200 ms.
            stalled = (1 + length, 1.3 + 2 * length) if transport == "stream" else (math.inf,)
            cases = [(fault, *case) for fault in (limit, slow) for case in (
                (1 + done, None, [done + 4 * (1 - done)]),
                (0.5, 0.5 + length, [1 + 0.75 * length]),
                (1 + done, length, [1 + 0.75 * length]))]
            cases += [(fault, *case) for fault in (cut, loss) for case in (
                (1 + done, None, [math.inf]),
                (1 + done, length, stalled),
                (0.2, 0.5, [1]))]
            cases += [({"delay": "{link}", "by": "300ms"}, 1 + done, None, [1.3]),
                      ({"crash": "{sender}"}, 1 + done, None, [math.inf]),
                      ({"crash": "{receiver}"}, 1 + done, None, [math.inf])]
            messages = [Message(1, size, i, i) for i in range(len(cases))]
            faults = [fault_on(*ends(one, transport), *case[:3]) for one, case in zip(messages, cases)]
            found = delays(messages, separate_routes(size, messages=model), transport, faults, until=30)
            for fault, delay, (*_, bounds) in zip(faults, found, cases):
                with self.subTest(transport=transport, model=model, size=size, fault=fault):
                    self.assertGreaterEqual(delay - LATENCY, 0.9 * min(bounds))
                    self.assertLessEqual(delay - LATENCY, 1.1 * max(bounds))

    @suite.sampled
    def test_a_batch_over_sizes_has_a_smooth_curve_under_each_fault(self):
        for name, fault in suite.sample(CURVE_FAULTS.items(), len(CURVE_FAULTS)):
            draw = generator(f"curve {name}")
            # At 5% loss, the congestion window passes too little for 10 MB to arrive within the timeout.
            largest = 10**6 if name == "loss" else 10**7
            sizes, bandwidth = curve_sizes(draw, 100, largest), log_uniform(draw, 5e6, 1e8)
            requests, noise = (1000, 0.1) if name == "loss" else (1, 0.001)
            system = {"user": {"kind": "client", "on": ["near"], "arrivals": "constant rate=0.05/s",
                               "calls": {"api": {"timeout": "19s"}}},
                      "api": {"kind": "service", "on": ["far"], "service_time": "0s"}}
            text = scenario_text(system, two_zones(bandwidth, LATENCY, stream={"retransmit_after": "40ms"}),
                                 20 * requests + 19, faults=[fault_on("user", "api", fault, 19.9)])
            self.orrery("batch", self.write("curve.yaml", text), "--seeds", 1, "--jobs", 1, "--out", name,
                        "--vary", "system.user.request_size=" + ",".join(f"{size}B" for size in sizes),
                        "--measure", "mean latency of user")
            curve = [(size, float(row["mean"]) / 1e9) for size, row in zip(sizes, self.csv(f"{name}/summary.csv"))]
            with self.subTest(fault=name):
                self.assertEqual(len(curve), len(sizes))
                # A loss slows only the data that follows it, so a long message pays more for each byte.
                self.check_smooth(curve, noise, 1.2 if name == "loss" else 1)
                costs = [latency - 2 * LATENCY - (size + 128) / bandwidth for size, latency in curve]
                self.assertGreater(min(costs), 1e-5)
                if name == "loss":
                    self.assertGreater(costs[-1], 10 * costs[0])

    @suite.long
    def test_the_delay_of_datagrams_is_smooth_under_each_fault(self):
        reorder = {"reorder": "{link}", "probability": "100%", "by": "30ms"}
        duplicate = {"duplicate": "{link}", "probability": "100%"}
        for fault in (reorder, duplicate, *map(CURVE_FAULTS.get, ("bandwidth", "delay", "slow"))):
            sizes = curve_sizes(generator(fault), 140, 10**6)
            messages = [Message(1 + 5 * i, size) for i, size in enumerate(sizes)]
            faults = [fault_on(*ends(messages[0], "datagram"), fault, 0)]
            with self.subTest(fault=fault):
                found = delays(messages, two_zones(10**7, LATENCY), "datagram", faults)
                self.check_smooth(list(zip(sizes, found)), 0.001)

    @suite.long
    def test_a_datagram_survives_only_if_all_its_segments_do(self):
        for segments in (1, 7, 44, 45):
            loss = 1 - 0.5 ** (1 / segments)
            messages = [Message(1 + i, segments * SEGMENT) for i in range(250)]
            fault = fault_on(*ends(messages[0], "datagram"), {"loss": "{link}", "probability": f"{loss:.3%}"}, 0)
            with self.subTest(segments=segments):
                found = delays(messages, two_zones(10**7, LATENCY), "datagram", [fault])
                self.assertAlmostEqual(fmean(map(math.isfinite, found)), 0.5, delta=0.1)


if __name__ == "__main__":
    suite.main()
