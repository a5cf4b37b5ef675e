"""Random traffic over one link, for the comparisons with ns-3 and Linux."""
import math
from pathlib import Path
from random import Random
from statistics import fmean
from typing import NamedTuple

from traffic import SEGMENT, Message, delays, ends, log_uniform, poisson_messages, two_zones

SEGMENTS = 6000
BUFFER = 256 * 1024
UPLINK_BANDWIDTH, UPLINK_LATENCY = 125_000_000, 50e-6
# Each simulator draws its own losses, so the mean delay of a lossy mix is an average over these seeds.
SEEDS = tuple(range(1, 9))
SERIES = "second"
# The mean delays of that series in ns-3 3.37 and Linux 7.3, as `./orrery bench links` prints them.
REFERENCE_MEANS = Path(__file__).with_name("reference_means.jsonl")


class Mix(NamedTuple):
    number: int
    regime: str
    senders: int
    bandwidth: int
    latency: float
    load: float
    loss: float
    messages: list[Message]

    @property
    def until(self) -> float:
        return 10 * self.messages[-1].time + 1000

    def __str__(self) -> str:
        sizes = [one.size for one in self.messages]
        return (f"{self.number}: {len(sizes)} messages of {min(sizes)} to {max(sizes)} B, senders {self.senders}, "
                f"{self.bandwidth * 8e-6:.1f} Mbit/s, {self.latency * 1e3:.1f} ms, load {self.load:.0%}, "
                f"loss {self.loss:.2%}")


def draw_sizes(draw: Random, limit: int) -> list[int]:
    largest = log_uniform(draw, 1000, limit)
    smallest, sizes, segments = log_uniform(draw, 200, largest), [], 0
    while segments < SEGMENTS:
        sizes.append(log_uniform(draw, smallest, largest))
        segments += math.ceil(sizes[-1] / SEGMENT)
    return sizes


def wide_mix(series: str, number: int) -> Mix:
    """Round trips of 1 to 200 ms, messages of 200 B to 2 MB, and in three of four mixes a loss of 0.1% to 3%."""
    draw = Random(f"wide mix {series} {number}")
    sizes = draw_sizes(draw, 2_000_000)
    senders, bandwidth, load = draw.randint(1, 8), log_uniform(draw, 125e3, 125e5), draw.uniform(0.1, 0.9)
    latency = draw.choice([log_uniform(draw, 500, 99_900), draw.randint(500, 99_900)]) / 1e6
    loss = log_uniform(draw, 1000, 30_000) / 1e6 if number % 4 else 0
    return Mix(number, "loss" if loss else "no loss", senders, bandwidth, latency, load, loss,
               poisson_messages(draw, sizes, senders, load * bandwidth))


def seeds_of(mix: Mix) -> tuple[int, ...]:
    return SEEDS if mix.loss else SEEDS[:1]


def orrery_delays(mix: Mix, transport: str, seed: int = 1) -> list[float]:
    pairs = sorted({ends(one, transport) for one in mix.messages})
    network = two_zones(mix.bandwidth, mix.latency) | {
        "bandwidth": f"{UPLINK_BANDWIDTH}B/s", "latency": f"{UPLINK_LATENCY}s", "buffer": f"{BUFFER}B",
        "conditions": [{"link": " -> ".join(pair), "loss": f"{mix.loss:.4%}"} for pair in pairs if mix.loss]}
    return list(delays(mix.messages, network, transport, until=mix.until, seed=seed))


def orrery_mean(mix: Mix) -> float:
    return fmean(fmean(orrery_delays(mix, "stream", seed)) for seed in seeds_of(mix))


def agrees(ratio: float) -> bool:
    return 1 / 1.5 <= ratio <= 1.5
