"""Sends the same random traffic through Orrery, ns-3 and Linux, and prints how much their delays and losses differ.

Usage: links.py NS3_LINKS LINUX_LINKS, with ORRERY_PROGRAM set and tests/engine/network in PYTHONPATH.
Linux takes part only with ORRERY_REAL_TCP=1, which needs root.
"""
import collections
import json
import math
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from statistics import fmean, median

from mixes import (BUFFER, SERIES, UPLINK_BANDWIDTH, UPLINK_LATENCY, Mix, agrees, draw_sizes, orrery_delays,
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


def replay(command, mix, transport, queue, seed):
    words = [transport, queue, mix.senders, BUFFER, seed, UPLINK_BANDWIDTH, UPLINK_LATENCY, mix.bandwidth,
             mix.latency, mix.loss, mix.until, *(f"{one.sender} {one.time} {one.size}" for one in mix.messages)]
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


def reference_mean(command: list[str], mix: Mix) -> float:
    def mean(seed: int) -> float:
        return fmean(replay(command, mix, "stream", "fair", 100 * mix.number + seed))

    with ThreadPoolExecutor() as pool:
        return float(f"{fmean(pool.map(mean, seeds_of(mix))):.5g}")


def compare_wide_mixes(ns3: str, linux: str) -> None:
    references = {"ns-3": [ns3], "ns-3 like Linux": [ns3, "--like-linux"]}
    if os.environ.get("ORRERY_REAL_TCP") == "1":
        references["Linux"] = [linux]
    ratios = collections.defaultdict(list)
    print("\nLong and lossy routes: the mean delay of streams in seconds")
    for number in range(1, WIDE_MIXES + 1):
        mix = wide_mix(os.environ.get("ORRERY_NETWORK_SEED", SERIES), number)
        ours = orrery_mean(mix)
        print(f"{mix}; Orrery {ours:.5g}", flush=True)
        means = {name: reference_mean(command, mix) for name, command in references.items()}
        for name, mean in means.items():
            ratios[name].append(ours / mean)
        misses = [name for name in means if not agrees(ratios[name][-1])]
        print(json.dumps({"mix": number, "means": means, "known_misses": misses}))
    for name, found in ratios.items():
        print(f"{name}: {sum(map(agrees, found))} of {WIDE_MIXES} within a factor of 1.5, median {median(found):.2f}")


def compare_queues(program):
    errors = collections.defaultdict(list)
    print("For each mix: mean delay, p95 and share delivered, in Orrery | ns-3 with a fair queue | ns-3 with FIFO")
    for mix in map(draw_mix, range(1, MIXES + 1)):
        print(mix, flush=True)
        for transport in TRANSPORTS:
            ours = figures(orrery_delays(mix, transport))
            theirs = [figures(replay([program, "--like-linux"], mix, transport, queue, mix.number)) for queue in QUEUES]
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
    compare_wide_mixes(sys.argv[1], sys.argv[2])
