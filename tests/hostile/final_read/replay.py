"""The values that a sequential replay of one key's writes can leave.

A replay applies each acknowledged write once, after those that ended before it began. It applies a write with an
unknown outcome at most once, at any time after it began. It checks neither responses nor overdrafts.
"""
from math import inf
from typing import NamedTuple

SIGNS = {"add": 1, "deposit": 1, "withdraw": -1}
# A read of an order returns its stage. These are the commands that lead to each.
ORDER_STAGES = [set(), {"place"}, {"place", "pay"}, {"place", "pay", "ship"}, {"place", "cancel"}]


class Write(NamedTuple):
    name: str
    value: int
    began: int
    acknowledged: float = inf  # the time; infinite if the outcome is unknown


def possible_values(writes):
    if any(write.name in commands for write in writes for commands in ORDER_STAGES):
        return possible_stages(writes)
    increments = [write for write in writes if write.name in SIGNS]
    overwrites = [Write("put", 0, -1, -1)] + [write for write in writes if write.name not in SIGNS]
    latest_start = max(write.began for write in overwrites if write.acknowledged < inf)
    return {value for last in overwrites if last.acknowledged >= latest_start
            for value in values_after(last._replace(began=max(last.began, latest_start)), increments)}


def values_after(overwrite, increments):
    values = {0 if overwrite.name == "delete" else overwrite.value}
    for write in increments:
        if write.acknowledged >= overwrite.began:
            changed = {value + SIGNS[write.name] * write.value for value in values}
            must_follow = write.began > overwrite.acknowledged and write.acknowledged < inf
            values = changed if must_follow else values | changed
    return values


def possible_stages(writes):
    acknowledged = {write.name for write in writes if write.acknowledged < inf}
    sent = {write.name for write in writes}
    return {stage for stage, commands in enumerate(ORDER_STAGES) if acknowledged <= commands <= sent}
