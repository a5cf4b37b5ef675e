"""Sends the same random traffic through Orrery and ns-3, and prints how much their delays and losses differ.

Usage: links.py NS3_LINKS, with ORRERY_PROGRAM set and tests/network in PYTHONPATH.
"""
import collections
import math
import os
import subprocess
import sys
from statistics import fmean, median

from mixes import (BUFFER, UPLINK_BANDWIDTH, UPLINK_LATENCY, VARIANTS, Mix, agrees, draw_sizes, orrery_delays,
                   orrery_mean, seeds_of, wide_mix)
from traffic import TRANSPORTS, generator, log_uniform, poisson_messages

MIXES, WIDE_MIXES = 24, 40
QUEUES = ("fair", "fifo")
# The range of the offered load, and that of the loss in segments per million.
REGIMES = {"no loss": ((0.3, 0.9), None), "loss": ((0.3, 0.9), (1000, 30_000)), "overload": ((1.1, 1.6), None)}


def draw_mix(number):
    draw, regime = generator(f"mix {number}"), list(REGIMES)[number % len(REGIMES)]
    loads, losses = REGIMES[regime]
    sizes = draw_sizes(draw, 500_000)
    senders, bandwidth, load = draw.randint(1, 8), log_uniform(draw, 125e3, 125e5), draw.uniform(*loads)
    return Mix(number, regime, senders, bandwidth, log_uniform(draw, 200, 20_000) / 1e6, load,
               log_uniform(draw, *losses) / 1e6 if losses else 0,
               poisson_messages(draw, sizes, senders, load * bandwidth))


def ns3_delays(program, mix, transport, queue, seed, is_friendly=True):
    words = [transport, queue, mix.senders, BUFFER, seed, UPLINK_BANDWIDTH, UPLINK_LATENCY, mix.bandwidth,
             mix.latency, mix.loss, mix.until, *(f"{one.sender} {one.time} {one.size}" for one in mix.messages)]
    command = [program, "--reno-friendly"] if is_friendly else [program]
    output = subprocess.check_output(command, input="\n".join(map(str, words)), text=True)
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


def compare_wide_mixes(program: str) -> None:
    series = os.environ.get("ORRERY_NETWORK_SEED", "held-out")
    agreed: collections.Counter[str] = collections.Counter()
    print("\nLong and lossy routes: the mean delay of streams in seconds, for each variant of CUBIC")
    for number in range(1, WIDE_MIXES + 1):
        mix = wide_mix(series, number)
        print(mix, flush=True)
        ours = {variant: orrery_mean(mix, is_friendly) for variant, is_friendly in VARIANTS.items()}
        for variant, is_friendly in VARIANTS.items():
            theirs = fmean(fmean(ns3_delays(program, mix, "stream", "fair", 100 * number + seed, is_friendly))
                           for seed in seeds_of(mix))
            print(f"  {variant:8} Orrery {ours[variant]:.5g}, ns-3 {theirs:.5g}")
            for own, mean in ours.items():
                agreed[f"Orrery {own}, ns-3 {variant}"] += agrees(mean / theirs)
    for pair, count in agreed.items():
        print(f"{pair}: {count} of {WIDE_MIXES} within a factor of 1.5")


def compare_queues(program):
    errors = collections.defaultdict(list)
    print("For each mix: mean delay, p95 and share delivered, in Orrery | ns-3 with a fair queue | ns-3 with FIFO")
    for mix in map(draw_mix, range(1, MIXES + 1)):
        print(mix, flush=True)
        for transport in TRANSPORTS:
            ours = figures(orrery_delays(mix, transport))
            theirs = [figures(ns3_delays(program, mix, transport, queue, mix.number)) for queue in QUEUES]
            print(f"  {transport:8}", " | ".join(f"{mean * 1e3:7.1f} ms {p95 * 1e3:7.1f} ms {share:6.1%}"
                                                 for mean, p95, share in (ours, *theirs)))
            for queue, (mean, p95, share) in zip(QUEUES, theirs):
                errors[transport, mix.regime, queue].append((ours[0] / mean - 1, ours[1] / p95 - 1, ours[2] - share))
    print("\nOrrery relative to ns-3: median (range)\n")
    print("| Transport | Traffic | Queue in ns-3 | Mean delay, % | p95, % | Delivered, points |\n" + "|---" * 6 + "|")
    for key, rows in sorted(errors.items()):
        print("|", " | ".join([*key, *map(spread, zip(*rows))]), "|")


if __name__ == "__main__":
    compare_queues(sys.argv[1])
    compare_wide_mixes(sys.argv[1])
