"""Draws the writers, stores and consumers of the value families, with safe or unsafe settings."""
from builder import BROKERS, LOAD_MS, PATIENT, Builder
from value_judge import Subject

KEYS = 20  # no writer uses a higher key
PUTS = {"put": "100%"}
MIXES = {"key-value": [PUTS, PUTS, {"put": "70%", "delete": "30%"}, {"put": "40%", "add": "45%", "delete": "15%"},
                       {"add": "100%"}],
         "accounts": [{"deposit": "100%"}, {"deposit": "55%", "withdraw": "45%"}],
         "orders": [{"place": "45%", "pay": "20%", "ship": "15%", "cancel": "20%"}]}
COMMANDS = {"accounts": {"deposited": "deposit", "withdrawn": "withdraw"},
            "orders": {"placed": "place", "paid": "pay", "shipped": "ship", "cancelled": "cancel"}}
# This outlasts the first election of a store, and every pause in a safe system.
PERSISTENT = {"timeout": "3s", "retry": {"max_attempts": 30, "backoff": "50ms..150ms"}}


class ValueBuilder(Builder):
    """A system that `is_safe` must end without wrong values, with or without faults."""

    def __init__(self, seed):
        super().__init__(seed)
        self.is_safe, self.has_faults = self.chance(0.25), self.chance(0.6)
        self.fronts = {}  # for each store, the group that its callers call
        self.faults = []

    def risk(self, probability, **settings):
        return self.maybe(probability * (not self.is_safe), **settings)

    def draw_data(self):
        self.data = self.pick("key-value", "key-value", "key-value", "accounts", "orders")

    def draw_load(self):
        spread = ["uniform items=4", "uniform items=10"] * (self.data != "orders")
        return {"arrivals": "constant rate=25/s", "keys": self.pick("increasing uses=4", "increasing uses=6", *spread)}

    def connect(self, caller, target, policies=None):
        return self.call(caller, self.fronts.get(target, target), policies and dict(policies))

    def add_writer(self, target, policies=None, **settings):
        if "operation" not in settings:
            settings.setdefault("mix", self.pick(*MIXES[self.data]))
        if "operation" in settings or self.data != "key-value":
            settings["value"] = 5
        self.connect(self.add("writer", "client", False, **{**self.draw_load(), **settings}), target, policies)

    def add_value_store(self, *families):
        sharded = ["shard", "replica-shard"] * ("directory" not in self.groups)
        commands = len(self.commands)
        front, store = self.add_store(self.pick(*families or ["service", "database"] * 3 + ["raft"] + sharded))
        self.fronts[store], group = front, self.groups[store]
        if self.is_safe or not self.has_faults:
            del self.commands[commands:]
        if group["kind"] == "service":
            group.pop("feed", None)
        if group["kind"] in ("service", "database"):
            group.update(self.risk(0.25, deduplicate=False))
        if self.is_safe and "commit" in group:
            group.update(commit="synchronous", feed={"wait_for_standbys": True}, count=3, failover={"after": "800ms"})
            group.pop("synchronous_timeout", None)
        return store

    def observe(self, store, rule, source=None, summed_with=(), **details):
        """Adds the store's reader. Its path has all groups so far, so build a system from the writer downstream."""
        reader = self.add("reader", "client", False, operation="get", keys="increasing")
        self.connect(reader, store, PATIENT)
        self.subjects.append(Subject([store, *summed_with], reader, rule, list(self.groups), source, **details))
        return self.subjects[-1]

    def add_bus(self, kind):
        if not self.is_safe and self.chance(0.3):
            return self.add_broker(kind)
        # Of these three, only a topic loses nothing in a crash.
        return self.add("bus", kind, kind == "topic" or not self.is_safe,
                        **self.maybe(kind == "broker", partitions=self.pick(1, 3), initial_delay="0ms"))

    def add_feed(self, store, *kinds):
        """The source from which a consumer reads the store's changes. The kind None stands for the store itself."""
        kind = self.pick(*kinds or [None, "topic", "topic", *BROKERS])
        if kind is None:
            return store
        bus = self.add_bus(kind)
        relay = self.add("relay", "relay", subscribes_to=store, publishes_to=bus, **self.maybe(
            kind != "mqtt-broker", request_timeout="400ms", retry_backoff="50ms..200ms"))
        if self.groups[store]["kind"] in ("service", "database"):
            self.groups[relay].update(self.risk(0.3, count=2, shares=self.pick("messages", "nothing")))
        self.links += [(relay, store), (relay, bus)]
        return bus

    def add_consumer(self, source, store, step=None, is_native=False, **settings):
        """A consumer that writes each event of `source` to `store`, with the keys of `step` in its call step."""
        kind = self.groups[source]["kind"] if is_native or self.chance(0.85) else None
        settings = {"service_time": "exponential mean=10ms", "retry_backoff": "50ms..200ms", "subscribes_to": source,
                    **settings}
        if kind == "topic":
            settings["service_time"] = f"exponential mean={20 if self.is_safe else self.pick(40, 120)}ms"
            consumer = self.add("subscriber", "subscriber", count=self.pick(1, 2), workers=self.pick(8, 32),
                                ack_deadline="1s", ordering=self.is_safe or self.chance(0.15), **settings)
        elif kind == "broker":
            consumer = self.add("consumer", "consumer", count=self.pick(1, 2), start_from="earliest", session="1s",
                                heartbeat="300ms", max_poll_interval="3s", request_timeout="800ms", metadata_age="1s",
                                **self.risk(0.3, commit="before"), **settings)
        else:
            consumer = self.add("handler", "event-handler", **settings)
        self.links.append((consumer, source))
        self.connect(consumer, store, {"timeout": "200ms", **self.maybe(0.5, retry={})})
        call = {"call": self.fronts[store], **(step or {})}
        if self.data in COMMANDS:
            self.groups[consumer]["handles"] = {event: {"steps": [{**call, "operation": command}]}
                                                for event, command in COMMANDS[self.data].items()}
        elif step:
            self.groups[consumer]["handles"] = {"other": {"steps": [call]}}
        return consumer

    def add_view(self, source):
        projection = {"idempotent": True, **self.risk(0.7, idempotent=False),
                      **self.risk(0.5, commit=self.pick("after-view", "before-view")),
                      **self.risk(0.3, poison_key=self.pick(1, 2, 3), on_failure="skip")}
        view = self.add("view", "read-model", workers=8, service_time="1ms", projection=projection,
                        subscribes_to=source)
        self.links.append((view, source))
        return view

    def add_app(self, targets, policies, **settings):
        app = self.add("app", "service", workers=128, service_time="1ms", **settings)
        for target in targets:
            self.connect(app, target, policies)
        return app

    def disturb(self, store):
        """Makes some calls to the store fail, late enough that not all their keys are written again."""
        if not (self.has_faults or self.is_safe) and self.groups[store]["kind"] == "service":
            self.groups[store]["error_rate"] = "15%"
        else:
            self.faults.append({"at": f"{self.random.randint(1800, LOAD_MS - 200)}ms", "outage": store,
                                "for": self.pick("400ms", "900ms")})
