"""Random systems of all node kinds except `program`, with their faults. Every third seed has no client.

Each write has its own key, so a final read tells how often it was applied. Beside the scenario, a `System` says where a
write must arrive. That knowledge comes from the generator, not from Orrery.

`mixed_systems.py SEED` prints a scenario.
"""
import json
import sys
from dataclasses import dataclass, field
from pathlib import Path
from random import Random

sys.path.append(str(Path(__file__).resolve().parents[2] / "support"))
from random_deployment import random_deployment  # noqa: E402

RUN_SECONDS = 15
# The first leaders are elected by this time, and no fault begins earlier.
START_UP_SECONDS = 3
KEYS_PER_WRITER = 10_000
LOAD_KINDS = ("client", "publisher")


@dataclass
class System:
    scenario: dict
    # The groups to which each group passes every write.
    feeds: dict[str, list[str]] = field(default_factory=dict)
    # The write operation of each group that takes writes from any caller.
    writable: dict[str, str] = field(default_factory=dict)
    # Groups that respond to `get`, and those of them whose value shows each write.
    readable: list[str] = field(default_factory=list)
    holders: list[str] = field(default_factory=list)
    # Groups that perform a side effect for each write.
    performers: list[str] = field(default_factory=list)
    # Groups that generate load.
    clients: list[str] = field(default_factory=list)

    @property
    def groups(self) -> dict[str, dict]:
        return self.scenario["system"]

    def of_kind(self, *kinds: str) -> list[str]:
        return [name for name, group in self.groups.items() if group["kind"] in kinds]

    def reach(self, name: str) -> set[str]:
        """The group itself, and all groups at which its writes must arrive."""
        return {name}.union(*(self.reach(one) for one in self.feeds.get(name, [])))


class Builder:
    """A method that builds a part returns the group through which others use that part."""

    def __init__(self, seed: int):
        self.draw = Random(f"system {seed}")
        self.has_clients = seed % 3 != 0
        self.retries = self.chance(0.75)
        self.system = System({"orrery": 1, "x-generated": True, "title": f"Mixed system {seed}", "seed": seed,
                              "run_for": f"{RUN_SECONDS}s", "system": {}, "faults": []})

    def chance(self, probability: float) -> bool:
        return self.draw.random() < probability

    def pick(self, *choices):
        return self.draw.choice(choices)

    def flaw(self) -> bool:
        """Whether to make a mistake in the design. Only load can reveal it."""
        return self.has_clients and self.chance(0.04)

    def add(self, stem: str, kind: str, *, feeds=(), fed_by=None, write=None, roles=(), **settings) -> str:
        system = self.system
        name = next(name for name in (stem, *(f"{stem}{number}" for number in range(2, 99)))
                    if name not in system.groups)
        system.groups[name] = {"kind": kind, **settings}
        if kind.endswith(("database", "raft", "etcd", "zookeeper", "shard")) or "data" in settings:
            system.groups[name].setdefault("deduplicate", True)
        system.feeds[name] = list(feeds)
        if fed_by:
            system.feeds[fed_by].append(name)
        if write:
            system.writable[name] = write
        for role in roles:
            getattr(system, role).append(name)
        return name

    def add_store(self, stem: str, kind: str, write: str = "add", **settings) -> str:
        return self.add(stem, kind, write=write, roles=("readable", "holders"), **settings)

    def add_front(self, stem: str, kind: str, target: str, **settings) -> str:
        """A server that passes writes on to the target. It passes reads on too, unless it has its own handlers."""
        is_readable = target in self.system.readable and "handles" not in settings
        return self.add(stem, kind, feeds=[target], write=self.system.writable[target],
                        roles=["readable"] * is_readable, **{"calls": self.calls(target)} | settings)

    def calls(self, *targets: str, **extra) -> dict:
        return {target: self.policies(target) | extra for target in targets}

    def policies(self, target: str) -> dict:
        policies = {"timeout": self.pick("300ms", "500ms", "1s")}
        if target in self.system.of_kind("database", "raft", "etcd", "zookeeper"):
            policies["balance"] = "leader"
        if self.retries:
            policies["retry"] = {"max_attempts": self.pick(3, 6, 12), "backoff": "20ms..300ms"}
        if self.chance(0.08):
            policies["breaker"] = {"window": {"calls": 10}, "min_calls": 10, "wait_open": "1s", "half_open_calls": 2}
        return policies

    def producing(self, broker: str) -> dict:
        return {} if broker in self.system.of_kind("mqtt-broker") else {"request_timeout": "2s"}

    def supervised(self) -> dict:
        return {"deployment": random_deployment(self.draw)} if self.chance(0.3) else {}

    def elected(self, probability: float) -> dict:
        if not self.chance(probability):
            return {}
        if self.chance(0.6):
            coordinator = self.add_store("etcd", "etcd", count=self.pick(1, 3, 3), min_ttl="1s")
            recipe = self.pick("etcd", "kubernetes")
        else:
            coordinator = self.add_store("zoo", "zookeeper", count=self.pick(1, 3, 3), tick_time="500ms")
            recipe = "zookeeper"
        return {"count": self.pick(2, 3),
                "election": {"coordinator": coordinator, "recipe": recipe, "lease_duration": self.pick("2s", "4s")}}

    def plain_store(self) -> str:
        return self.add_store("store", "service", data="key-value", workers=16, deduplicate=not self.flaw(),
                              **self.supervised())

    def database(self) -> str:
        count = self.pick(1, 2, 3, 3, 3)
        if count == 1:
            return self.add_store("db", "database")
        failover = self.pick({"mode": "manual"}, {"after": "1s"}, {"after": "2s"}, {"after": "1s", "fencing": False},
                             {"after": "3s", "arbiter": "store", "loop_wait": "1s", "retry_timeout": "1s"})
        return self.add_store("db", "database", count=count, commit=self.pick("asynchronous", "synchronous"),
                              failover=failover)

    def raft(self) -> str:
        return self.add_store("raft", "raft", count=self.pick(3, 3, 5), pre_vote=self.chance(0.5),
                              check_quorum=self.chance(0.5), transport=self.pick("stream", "datagram"))

    def coordinator(self) -> str:
        return self.add_store("kv", self.pick("etcd", "zookeeper", "raft"), count=3,
                              election_timeout="300ms..600ms", heartbeat="100ms")

    def quorum_store(self) -> str:
        return self.add_store("quorum", "quorum-store", write="put", count=self.pick(3, 4, 5),
                              like=self.pick("dynamo", "cassandra"))

    def shards(self) -> str:
        settings = self.pick({"kind": "shard", "count": 3},
                             {"kind": "shard", "count": 6, "hand_over": "redis", "replication_factor": 2,
                              "node_timeout": "1s"},
                             {"kind": "replica-shard", "count": 6, "replication_factor": 3,
                              "election_timeout": "300ms..600ms", "heartbeat": "100ms"})
        shards = self.add("shard", **settings)
        directory = {"chunks": 12}
        if settings["count"] == 3 and self.chance(0.6):
            directory = {"placement": "ranges", "range_max": "64KiB", "balancer": "others", "chunks": 12}
            self.add("balancer", "shard-balancer", every="1s", **self.elected(0.4))
        self.add("directory", "shard-directory", shards=shards, items=100, **directory)
        return self.add_store("router", "shard-router", count=self.pick(1, 2), refresh="1s", calls=self.calls(shards))

    def event_store(self) -> str:
        events = self.add("events", "event-store", delivery={"deadline": self.pick("2s", "10s")})
        commands = self.add_store("commands", "command-handler", write="deposit", feeds=[events],
                                  count=self.pick(1, 2), event_ids="fresh" if self.flaw() else "command")
        for _ in range(self.pick(0, 1, 2)):
            self.pick(self.view, self.event_handler)(events)
        return commands

    def migration(self) -> str:
        sides = [self.add(name, "service", roles=("readable", "holders"), data="key-value", workers=16)
                 for name in ("legacy", "cart")]
        capture = self.add("capture", "change-capture", calls=self.calls(*sides))
        facade = self.add_store("facade", "facade", feeds=sides, captures=capture, calls=self.calls(*sides))
        self.add("migration", "migration", plan="10%, 50%", guards={"requests": 2})
        if self.chance(0.5):
            self.add("reconciler", "reconciler", every="500ms", calls=self.calls(*sides))
        return facade

    def source(self) -> str:
        return self.pick(self.plain_store, self.database, self.database, self.raft)()

    def payments(self) -> str:
        return self.add("pay", "service", write="add", roles=["performers"], workers=16, effects=True,
                        idempotent=self.chance(0.8))

    def work(self) -> dict:
        """What a consumer does with an event: a side effect of its own, or a call."""
        if self.chance(0.5):
            return {"roles": ["performers"]}
        target = self.pick(self.payments, self.plain_store, self.database)()
        return {"feeds": [target], "calls": self.calls(target, operation="add")}

    def view(self, source: str) -> str:
        return self.add("view", "read-model", fed_by=source, roles=("readable", "holders"), count=self.pick(1, 2),
                        workers=16, projection={"idempotent": self.pick(False, True, True)},
                        subscribes_to=source)

    def event_handler(self, source: str) -> str:
        election = {} if source in self.system.of_kind("topic", "mqtt-broker") else self.elected(0.25)
        return self.add("handler", "event-handler", fed_by=source, subscribes_to=source, **self.work(), **election)

    def kafka(self) -> str:
        settings = {"partitions": self.pick(1, 3), "initial_delay": "200ms"}
        if self.chance(0.6):
            self.add("controller", "controller", count=self.pick(1, 3), election_timeout="300ms..600ms",
                     heartbeat="100ms")
            settings |= {"count": 3, "replication_factor": self.pick(2, 3), "heartbeat": "500ms", "session": "2s",
                         "lag_max": "2s", "unclean_election": self.chance(0.2)}
        broker = self.add("kafka", "broker", write="publish", **settings)
        session = self.pick(2, 2, 10)
        self.add("consumer", "consumer", fed_by=broker, count=self.pick(1, 2, 3), start_from="earliest",
                 commit=self.pick("after", "after", "before"), session=f"{session}s", heartbeat="500ms",
                 request_timeout="5s", metadata_age="5s", **self.work(), **self.consumer_flaws(), **self.supervised())
        return broker

    def topic(self) -> str:
        topic = self.add("topic", "topic", write="publish")
        self.add("subscriber", "subscriber", fed_by=topic, count=self.pick(1, 2), create_subscription="at-start",
                 ack_deadline=self.pick("2s", "10s", "20s"), delivery=self.pick("pull", "pull", "push"),
                 **self.work(), **self.consumer_flaws(), **self.supervised())
        return topic

    def mqtt(self) -> str:
        broker = self.add("mqtt", "mqtt-broker", write="publish", persistence=self.chance(0.5))
        self.add("display", "mqtt-client", fed_by=broker, roles=["performers"], filter="#", qos=self.pick(0, 1, 2),
                 session_expiry=self.pick("0ms", "1h", "1h"), keep_alive="4s")
        return broker

    def consumer_flaws(self) -> dict:
        if not self.flaw():
            return {}
        poison = {"poison_rate": "5%", "retry_backoff": "500ms..1s"}
        return self.pick(poison, poison | {"max_attempts": 2}, {"service_time": "400ms"})

    def broker(self) -> str:
        broker = self.pick(self.kafka, self.kafka, self.topic, self.topic, self.mqtt)()
        if self.chance(0.2):
            self.event_handler(broker)
        return broker

    def service(self, target: str) -> str:
        settings = {"error_rate": "10%"} if self.flaw() else {}
        return self.add_front("api", "service", target, count=self.pick(1, 2, 3), workers=16,
                              service_time=self.pick("2ms", "uniform 2ms..6ms"), **settings, **self.supervised())

    def background(self, target: str) -> str:
        step = {"steps": [{"delay": self.pick("1ms", "100ms", "600ms")}, target], "wait": False}
        return self.add_front("intake", "service", target, count=self.pick(1, 2), workers=16,
                              handles={self.system.writable[target]: {"steps": [step]}})

    def proxy(self, target: str) -> str:
        checks = {"health_check": {"interval": "500ms", "timeout": "300ms"}} if self.chance(0.5) else {}
        return self.add_front("proxy", "ambassador", self.service(target), count=self.pick(1, 2), **checks)

    def cache(self, target: str) -> str:
        return self.add_front("cache", "shared-cache", target, ttl="1s")

    def stored(self) -> str:
        store = self.pick(self.source, self.source, self.coordinator, self.quorum_store, self.shards, self.shards)()
        return self.cache(store) if self.chance(0.15) else store

    def projected(self) -> str:
        store = self.source()
        if self.chance(0.3):
            self.event_handler(store)
            return store
        view = self.view(store)
        return self.add_front("queries", "query-router", store, primary=store, calls=self.calls(store, view))

    def relayed(self) -> str:
        store, broker = self.source(), self.broker()
        self.add("relay", "relay", fed_by=store, feeds=[broker], subscribes_to=store, publishes_to=broker,
                 reads=self.pick("auto", "capture"), **self.producing(broker), **self.elected(0.25))
        return store

    def dual_write(self) -> str:
        store, broker = self.source(), self.broker()
        return self.add("shop", "service", feeds=[store, broker], write="add", workers=16, count=self.pick(1, 2),
                        calls=self.calls(store, broker), handles={"add": {"steps": [store, broker]}})

    def job(self) -> None:
        target = self.pick(self.payments, self.plain_store, self.database)()
        instances = self.elected(0.6) or {"count": 2 if self.chance(0.1) else 1}
        self.add("job", "scheduled-job", feeds=[target], every=self.pick("1s", "2s", "4s"),
                 service_time=self.pick("20ms", "300ms"), calls=self.calls(target, operation="add"), **instances)

    def electors(self) -> None:
        self.add("peer", self.pick("bully", "ring"), count=self.pick(3, 4), heartbeat="100ms",
                 election_timeout="300ms..600ms")

    def row(self) -> None:
        row = self.add("row", "service", roles=("readable", "holders"), data="key-value")
        if self.has_clients:
            retry = {"max_attempts": 20, "backoff": "10ms..50ms"}
            self.add("writer", "client", feeds=[row], roles=["clients"], count=3, arrivals="once", operation="update",
                     keys="uniform items=1", read_modify_write=True,
                     calls={row: {"timeout": "1s", "retry": retry}})

    def client(self, target: str) -> None:
        system, write = self.system, self.system.writable[target]
        load = {"feeds": [target], "roles": ["clients"],
                "arrivals": f"{self.pick('poisson', 'constant')} rate={self.draw.randint(4, 12)}/s"}
        keys = f"increasing first={KEYS_PER_WRITER * (len(system.clients) + 1)}"
        if system.groups[target]["kind"] == "mqtt-broker" and system.reach(target) == {target, "display"}:
            self.add("sensor", "mqtt-client", topic="events", keep_alive="4s", **load)
        elif target in system.of_kind("broker", "topic", "mqtt-broker") and self.chance(0.7):
            self.add("publisher", "publisher", publishes_to=target, keys=keys, **self.producing(target), **load)
        elif system.groups[target]["kind"] == "raft" and self.chance(0.6):
            self.add("user", "client", keys=keys, mix={write: "70%", "get": "30%"},
                     calls={target: {"timeout": "500ms", "balance": "leader session=true"}}, **load)
        else:
            mix = {write: "70%", "get": "30%"} if target in system.readable else {write: "100%"}
            self.add("user", "client", keys=keys, value=1, mix=mix, calls=self.calls(target), **load)

    def build(self) -> System:
        if self.has_clients or self.chance(0.75):
            entry = self.pick(self.stored, self.stored, self.stored, self.projected, self.relayed, self.dual_write,
                              self.broker, self.broker, self.event_store, self.migration)()
            if self.chance(0.5):
                entry = self.pick(self.service, self.proxy, self.background)(entry)
            if self.has_clients:
                self.client(entry)
        if not self.system.groups or self.chance(0.2):
            self.pick(self.job, self.job, self.job, self.job, self.electors, self.electors, self.row)()
        return self.system


def node_faults(draw: Random, group: dict, whom: str, is_mild: bool) -> list[dict]:
    faults = [{"skew": whom, "by": draw.choice(["20ms", "-20ms"] if is_mild else ["3s", "-3s"])},
              {"drift": whom, "ppm": 100 if is_mild else 300_000},
              {"slow": whom, "what": draw.choice(["service", "service", "disk", "network"]),
               "factor": 1.2 if is_mild else draw.choice([10, 100])}]
    if is_mild:
        return faults
    faults += [{verb: whom} for verb in ("crash", "crash", "crash", "kill", "kill", "stop", "stop", "pause", "pause",
                                         "isolate", "stall")]
    faults.append({"crash": whom, "disk": "lose"})
    if group["kind"] in ("service", "database", "ambassador", "broker", "topic", "read-model"):
        faults.append({"outage": whom, "rate": draw.choice(["100%", "30%"])})
    return faults


def link_faults(draw: Random, link: str, is_mild: bool) -> list[dict]:
    if is_mild:
        return [{"delay": link, "by": "200us"}, {"bandwidth": link, "limit": "100Mbit/s"},
                {draw.choice(["duplicate", "reorder"]): link, "probability": "10%"}]
    return [{"partition": link}, {"partition": link}, {"partition": link.replace("<->", "->")},
            {"delay": link, "by": draw.choice(["50ms", "700ms"])}, {"bandwidth": link, "limit": "20kbit/s"},
            {"loss": link, "probability": draw.choice(["5%", "40%"])}]


def admin_commands(name: str, group: dict) -> list[dict]:
    """What an operator can do to the group. None of these has a duration."""
    count = group.get("count", 1)
    by_kind = {"raft": [{"transfer": f"leader of {name}"}], "read-model": [{"rebuild": name}],
               "database": [{"switchover": f"primary of {name}"}, {"promote": f"{name}-2"}] * (count > 1),
               "subscriber": [{"seek": f"{name}-1", "back": "2s"}],
               "broker": [{"add-partitions": name, "partitions": 4}],
               "shard": [{"remove-shard": f"{name}-3"}] * (count == 3)}
    if "deployment" in group:
        return [{"rolling-update": name}]
    # A reader that starts late has no claim to the earlier messages.
    is_reader = group["kind"] in ("mqtt-client", "event-handler", "relay")
    late_start = [] if is_reader else [{"start": f"{name}-{count}"}]
    return [*by_kind.get(group["kind"], []), {"rolling-restart": name, "how": "stop", "down": "300ms"}, *late_start]


def linked_groups(system: System, name: str) -> list[str]:
    def names(value) -> set[str]:
        if isinstance(value, dict):
            return set(value).union(*map(names, value.values()))
        return {value} if isinstance(value, str) else set()

    def has_link(one: str, other: str) -> bool:
        settings = {key: value for key, value in system.groups[one].items() if key != "kind"}
        return other in system.feeds[one] or other in names(settings) - set(settings)

    return [other for other in system.groups if other != name and (has_link(name, other) or has_link(other, name))]


def random_fault(draw: Random, system: System) -> dict:
    targets = [name for name in system.groups if name not in system.clients]
    # A fault in a redundant group is often harmless, which makes a green run worth testing.
    name = draw.choices(targets, [min(system.groups[one].get("count", 1), 3) for one in targets])[0]
    group, is_mild = system.groups[name], draw.random() < 0.15
    count = group.get("count", 1)
    whom = draw.choice([f"{name}-{draw.randint(1, count)}"] * 4 + [name] + [f"{name}-1 and {name}-2"] * (count > 2))
    if draw.random() < 0.3 and ("election" in group or group["kind"] in ("raft", "etcd", "zookeeper", "bully", "ring")):
        whom = f"leader of {name}"
    timing = {"at": f"{draw.randint(START_UP_SECONDS * 1000 + 500, (RUN_SECONDS - 4) * 1000)}ms", "optional": True}
    if draw.random() < 0.12:
        return timing | draw.choice(admin_commands(name, group))
    if draw.random() < 0.6:
        timing["for"] = f"{draw.choice([draw.randint(20, 200), draw.randint(500, 3500)])}ms"
    loads = [one for one in system.clients if one in system.of_kind(*LOAD_KINDS)]
    peers = linked_groups(system, name) + [f"others of {name}"] * (count > 1 and whom != name)
    if loads and draw.random() < 0.05:
        return timing | {"overload": loads[0], "factor": 1.3 if is_mild else 5}
    if count > 2 and draw.random() < 0.04:
        return timing | {"bridge": f"{name}-1"}
    if peers and draw.random() < 0.3:
        return timing | draw.choice(link_faults(draw, f"{whom} <-> {draw.choice(peers)}", is_mild))
    return timing | draw.choice(node_faults(draw, group, whom, is_mild))


def mixed_system(seed: int) -> System:
    system, draw = Builder(seed).build(), Random(f"faults {seed}")
    for number in range(draw.choice([0, 1, 1, 1, 1, 2, 2, 2, 2, 3, 3, 3])):
        system.scenario["faults"].append({"id": f"fault{number}", **random_fault(draw, system)})
    return system


if __name__ == "__main__":
    print(json.dumps(mixed_system(int(sys.argv[1])).scenario, indent=2))
