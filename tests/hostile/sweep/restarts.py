"""Faults around the start of a process or an admin command. The nemesis rarely hits such short intervals."""
from random import Random
from typing import Any


def instance_or_group(random, groups, name):
    return random.choice([name, f"{name}-{random.randint(1, groups[name].get('count', 1))}"])


def start_up_crashes(random, groups, main):
    """A crash before the first writes are durable, and sometimes another during the restart."""
    target = random.choice([main, instance_or_group(random, groups, main), " and ".join(groups),
                            instance_or_group(random, groups, random.choice(list(groups)))])
    faults, at_us = [], 0
    for _ in range(random.choice([1, 1, 2])):
        at_us += random.randint(1, random.choice([1000, 1000, 3000, 30000]))
        lasts_us = random.choice([1000, 100000, 2000000])
        faults.append({"at": f"{at_us}us", random.choice(["crash", "crash", "kill"]): target, "for": f"{lasts_us}us"})
        at_us += lasts_us
    return faults


def early_messages(random, groups, main, at_ms):
    """A node restarts at once. Some groups then respond to its former process, while others cannot inform it yet."""
    name = random.choice([main, main, random.choice(list(groups))])
    faults = [{"at": f"{at_ms}ms", random.choice(["crash", "kill"]): instance_or_group(random, groups, name),
               "for": "1ms"}]
    lag_ms = random.choice([20, 300, 900, 900])
    for other in groups:
        draw = random.random() if other != name else 1
        if draw < 0.3:
            faults.append({"at": f"{at_ms - lag_ms}ms", "pause": other, "for": f"{lag_ms + 2}ms"})
        elif draw < 0.65:
            faults.append({"at": f"{at_ms}ms", "pause": other, "for": "300ms"})
    return faults


def interrupted_command(random: Random, groups: dict[str, Any], command: dict[str, Any], at_ms: int) -> list[dict]:
    """An admin command, then a crash of its receiver or of a node that may carry it out."""
    receiver = next(iter(command.values()))
    other = instance_or_group(random, groups, random.choice(list(groups)))
    target = random.choice([receiver, receiver, other, other, " and ".join(groups)])
    # A slow disk lets the crash cut the writes of a later step, such as the switch at the end of a rebuild.
    slowness = random.choice([1, 20, 20])
    delay_us = random.randint(1, slowness * random.choice([1000, 4000, 10000]))
    faults = [{"at": f"{at_ms}ms", **command},
              {"at": f"{at_ms * 1000 + delay_us}us", "crash": target, "for": random.choice(["1ms", "20ms", "200ms"])}]
    slow = {"at": f"{at_ms}ms", "slow": target, "what": "disk", "factor": slowness, "for": f"{delay_us}us"}
    return [slow, *faults] if slowness > 1 else faults
