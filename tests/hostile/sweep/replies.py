"""Faults that lose or delay replies, while the requests still arrive and take effect."""
from random import Random
from typing import Any

from restarts import instance_or_group

Groups = dict[str, dict[str, Any]]

# A broker coordinates consumer groups and transactions, and a node of a quorum store coordinates requests.
COORDINATORS = {"controller", "etcd", "zookeeper", "shard-directory", "migration", "change-capture", "broker",
                "quorum-store"}
EPISODE_MS = 3000


def linked_groups(group: dict[str, Any], groups: Groups) -> list[str]:
    """The groups that a group's settings name."""
    names = [*group.get("calls", {}), *(value for key, value in group.items() if key != "kind"),
             *(value for key in ("election", "config", "failover") for value in group.get(key, {}).values())]
    return [name for name in groups if name in names]


def reply_paths(groups: Groups) -> list[tuple[str, str]]:
    """Each group that replies, with a group that receives its replies."""
    paths = [(server, name) for name, group in groups.items() for server in linked_groups(group, groups)]
    for name, group in groups.items():
        if group["kind"] == "migration":
            paths.append((name, group["facades"]))
            if capture := groups[group["facades"]].get("captures"):
                paths.remove((capture, group["facades"]))
                paths.append((capture, name))
    return paths


def episode(random: Random, groups: Groups, path: tuple[str, str], at_ms: int) -> list[dict[str, Any]]:
    """Replies go missing. In a replicated group a member returns meanwhile, so that the others have a change to
    request. A partition then separates those who know the outcome from those who do not."""
    server, caller = path
    members = [f"{caller}-{n + 1}" for n in range(groups[caller].get("count", 1))]
    random.shuffle(members)
    reply = random.choice([{"by": f"{random.choice([150, 400, 1200, 2500])}ms"},
                           {"probability": random.choice(["50%", "100%", "100%"])}])
    verb = "delay" if "by" in reply else "loss"
    if len(members) == 1 or random.random() < 0.3:
        return [{"at": f"{at_ms + random.randrange(1000)}ms", "for": f"{random.randint(200, 2000)}ms",
                 verb: f"{server} -> {instance_or_group(random, groups, caller)}", **reply}]
    returning, others = members[0], " and ".join(members[1:])
    back_ms = at_ms + random.randint(300, 900)
    split_ms = back_ms + random.randint(50, 600)
    end_ms = at_ms + EPISODE_MS
    return [{"during": f"{at_ms}ms..{back_ms}ms", random.choice(["stop", "stop", "kill", "pause"]): returning},
            {"during": f"{back_ms}ms..{end_ms}ms", verb: f"{server} -> {others}", **reply},
            {"during": f"{split_ms}ms..{end_ms}ms", "partition": f"{others} <-> {returning} and {server}"}]


def missing_replies(random: Random, groups: Groups, window_ms: tuple[int, int]) -> list[dict[str, Any]]:
    """Episodes that fill the window. They prefer controllers and coordinators, and those of replicated groups most."""
    paths = reply_paths(groups)
    weights = [5 * groups[caller].get("count", 1) ** 2 if groups[server]["kind"] in COORDINATORS else 1
               for server, caller in paths]
    return [fault for at_ms in range(*window_ms, EPISODE_MS) if paths
            for fault in episode(random, groups, random.choices(paths, weights)[0], at_ms)]
