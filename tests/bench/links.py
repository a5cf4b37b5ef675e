"""Sends the same random traffic through Orrery and ns-3, and prints how much their delays and losses differ.

Usage: links.py NS3_LINKS, with ORRERY_PROGRAM set and tests/network in PYTHONPATH.
"""
import collections
import math
import subprocess
import sys
from statistics import fmean, median
from typing import NamedTuple

from traffic import SEGMENT, TRANSPORTS, delays, ends, generator, log_uniform, poisson_messages, two_zones

MIXES = 24
SEGMENTS = 6000
BUFFER = 256 * 1024
UPLINK_BANDWIDTH, UPLINK_LATENCY = 125_000_000, 50e-6
QUEUES = ("fair", "fifo")
# The range of the offered load, and that of the loss in segments per million.
REGIMES = {"no loss": ((0.3, 0.9), None), "loss": ((0.3, 0.9), (1000, 30_000)), "overload": ((1.1, 1.6), None)}


class Mix(NamedTuple):
    number: int
    regime: str
    senders: int
    bandwidth: int
    latency: float
    load: float
    loss: float
    messages: list

    @property
    def until(self):
        return 10 * self.messages[-1].time + 60

    def __str__(self):
        sizes = [one.size for one in self.messages]
        return (f"{self.number}: {len(sizes)} messages of {min(sizes)} to {max(sizes)} B, senders {self.senders}, "
                f"{self.bandwidth * 8e-6:.1f} Mbit/s, {self.latency * 1e3:.1f} ms, load {self.load:.0%}, "
                f"loss {self.loss:.2%}")


def draw_mix(number):
    draw, regime = generator(f"mix {number}"), list(REGIMES)[number % len(REGIMES)]
    loads, losses = REGIMES[regime]
    largest = log_uniform(draw, 1000, 500_000)
    smallest, sizes, segments = log_uniform(draw, 200, largest), [], 0
    while segments < SEGMENTS:
        sizes.append(log_uniform(draw, smallest, largest))
        segments += math.ceil(sizes[-1] / SEGMENT)
    senders, bandwidth, load = draw.randint(1, 8), log_uniform(draw, 125e3, 125e5), draw.uniform(*loads)
    return Mix(number, regime, senders, bandwidth, log_uniform(draw, 200, 20_000) / 1e6, load,
               log_uniform(draw, *losses) / 1e6 if losses else 0,
               poisson_messages(draw, sizes, senders, load * bandwidth))


def orrery_delays(mix, transport):
    pairs = sorted({ends(one, transport) for one in mix.messages})
    network = two_zones(mix.bandwidth, mix.latency) | {
        "bandwidth": f"{UPLINK_BANDWIDTH}B/s", "latency": f"{UPLINK_LATENCY}s", "buffer": f"{BUFFER}B",
        "conditions": [{"link": " -> ".join(pair), "loss": f"{mix.loss:.4%}"} for pair in pairs if mix.loss]}
    return delays(mix.messages, network, transport, until=mix.until)


def ns3_delays(program, mix, transport, queue):
    words = [transport, queue, mix.senders, BUFFER, mix.number, UPLINK_BANDWIDTH, UPLINK_LATENCY, mix.bandwidth,
             mix.latency, mix.loss, mix.until, *(f"{one.sender} {one.time} {one.size}" for one in mix.messages)]
    output = subprocess.check_output([program], input="\n".join(map(str, words)), text=True)
    return [delay if delay >= 0 else math.inf for delay in map(float, output.split())]


def figures(all_delays):
    """The mean and the 95th percentile of the delays of the delivered messages, and their share."""
    found = sorted(filter(math.isfinite, all_delays))
    if not found:
        return math.nan, math.nan, 0
    return fmean(found), found[int(0.95 * len(found))], len(found) / len(all_delays)


def spread(errors):
    percents = [round(100 * error) for error in errors if not math.isnan(error)]
    return f"{round(median(percents)):+} ({min(percents):+} to {max(percents):+})"


def main(program):
    errors = collections.defaultdict(list)
    print("For each mix: mean delay, p95 and share delivered, in Orrery | ns-3 with a fair queue | ns-3 with FIFO")
    for mix in map(draw_mix, range(1, MIXES + 1)):
        print(mix, flush=True)
        for transport in TRANSPORTS:
            ours = figures(orrery_delays(mix, transport))
            theirs = [figures(ns3_delays(program, mix, transport, queue)) for queue in QUEUES]
            print(f"  {transport:8}", " | ".join(f"{mean * 1e3:7.1f} ms {p95 * 1e3:7.1f} ms {share:6.1%}"
                                                 for mean, p95, share in (ours, *theirs)))
            for queue, (mean, p95, share) in zip(QUEUES, theirs):
                errors[transport, mix.regime, queue].append((ours[0] / mean - 1, ours[1] / p95 - 1, ours[2] - share))
    print("\nOrrery relative to ns-3: median (range)\n")
    print("| Transport | Traffic | Queue in ns-3 | Mean delay, % | p95, % | Delivered, points |\n" + "|---" * 6 + "|")
    for key, rows in sorted(errors.items()):
        print("|", " | ".join([*key, *map(spread, zip(*rows))]), "|")


if __name__ == "__main__":
    main(sys.argv[1])
