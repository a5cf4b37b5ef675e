"""The loss families: a system, its faults, and the witnesses that show where each write has arrived.

    0 s .. 3 s   `writer` writes keys 1, 2, 3 ... under faults, which have all ended at 4.5 s
    settled      `probe` writes a few more keys. A consumer that processes them has drained its backlog
    2 s later    the readers read every key

Every timeout is short enough for the system to settle in between.
"""
from builder import BROKERS, FAULTS_END_MS, LOAD_MS, PATIENT, Builder
from judge import DEPOSIT_BASE, Witness
from value_judge import Subject

RATE = 25
WRITES, PROBES = RATE * LOAD_MS // 1000, 12
STORES = ["service", "database", "raft", "shard", "redis", "replica-shard", "dynamo", "cassandra", "event-store"]
FAMILIES = STORES + ["database", "by-key", "facade", "facade with capture", "dual write", "broker"] + BROKERS
# inserts: each key is written once. deposits: two writers add different amounts to the same keys.
# overwrites: each key is put twice. That would hide an erased first write, so nothing in such a system erases data.
# one key: MQTT clients publish numbered messages to one topic.
WORKLOADS = {**dict.fromkeys(["database", "shard", "redis", "event-store", "by-key", "dual write"],
                             ["inserts", "inserts", "deposits"]),
             **dict.fromkeys(["service", "raft", "replica-shard"], ["inserts"] * 4 + ["deposits", "overwrites"]),
             **dict.fromkeys(["dynamo", "cassandra"], ["inserts", "overwrites"]),
             "mqtt-broker": ["inserts", "inserts", "one key"]}


class Design(Builder):
    """`scenario` is the system and its faults; `witnesses` has one entry for each account of the ledger."""
    families = FAMILIES

    def __init__(self, seed, has_faults=True):
        super().__init__(seed)
        self.family = self.families[seed % len(self.families)]
        # Cassandra delivers hints every 10 s, and a topic redelivers to a read model after 10 s.
        self.settled_ms = 17000 if self.family == "cassandra" else 15000
        self.workload = self.pick(*WORKLOADS.get(self.family, ["inserts"]))
        self.data = "accounts" if self.workload == "deposits" or self.family == "event-store" else "key-value"
        self.add_system()
        faults = self.draw_faults() if has_faults else []
        self.cut_ms = max(self.pick(LOAD_MS, self.random.randint(1000, FAULTS_END_MS)), self.earliest_cut_ms(faults))
        if self.workload == "one key":
            faults.append({"at": "1ms", "start": "probe"})  # a client numbers its messages from its start time
        self.scenario = self.make_scenario(self.family, self.settled_ms + 3500, faults)

    def add_system(self):
        if self.family in BROKERS:
            self.add_messaging()
        else:
            self.add_storage()

    def add_writers(self, kind, **settings):
        keys = [{"keys": f"increasing uses={2 if self.workload == 'overwrites' else 1}"},
                {"keys": f"increasing first={WRITES + 1}"}] if self.workload != "one key" else [{}, {}]
        self.add("writer", kind, False, arrivals=f"constant rate={RATE}/s", **keys[0], **settings)
        self.add("probe", kind, False, arrivals=f"burst rate=50/s size={PROBES} every={self.settled_ms}ms",
                 **keys[1], **settings)

    def add_clients(self, front, operation):
        self.add_writers("client", **operation)
        self.call("writer", front).update(self.draw_fallback(0.1))
        self.call("probe", front, PATIENT)
        if self.workload == "deposits":
            self.call(self.add("writer", "client", False, arrivals=f"constant rate={RATE // 2}/s", keys="increasing",
                               operation="deposit", value=DEPOSIT_BASE), front)

    def draw_fallback(self, probability):
        return self.maybe(probability * (self.workload != "overwrites"), fallback={})

    def add_reader(self, target):
        reader = self.add("reader", "client", False, operation="get", keys="increasing",
                          arrivals=f"burst rate=150/s size={WRITES + PROBES} every={self.settled_ms + 2000}ms")
        self.call(reader, target, PATIENT)
        return reader

    def add_storage(self):
        if self.family in STORES or self.family == "dual write":
            front, store = self.add_store("service" if self.family == "dual write" else self.family)
            stores = [store]
            if self.family == "dual write":
                self.groups[store]["publishes_to"] = broker = self.add_broker()
                self.links.append((store, broker))
                self.add_consumers(broker)
            elif self.family not in ("dynamo", "cassandra", "redis") and self.chance(0.7):
                self.add_consumers(store)
        else:
            stores = [self.add_store(self.pick("service", "database", *["raft"] * (self.family == "by-key")))[1]
                      for _ in range(2)]
            front = self.add_router(stores)
        for _ in range(self.pick(0, 0, 1, 2)):
            behind, front = front, self.pick(self.add_proxy, self.add_service)()
            self.call(front, behind).update(self.draw_fallback(0.2))
        self.add_clients(front, {"operation": "deposit", "value": 1} if self.data == "accounts" else {
            "mix": {"put": "100%"}})
        reader = self.add_reader(front)
        self.add_subjects(stores, reader)
        self.witnesses.append(Witness(stores, "store", "reads", reader))

    def add_subjects(self, stores, reader):
        # The reader of a facade sees only one side, so it cannot tell how many keys differ.
        source = Subject(stores, reader, "unknown" if "facade" in self.groups else "original", stores)
        self.subjects = [source] + [Subject(view.groups, view.observer, "copy", list(self.groups), source)
                                    for view in self.witnesses if view.method == "reads"]

    def add_proxy(self):
        return self.add("proxy", "ambassador", count=self.pick(1, 2))

    def add_service(self):
        return self.add("app", "service", count=self.pick(1, 2), workers=16, service_time="1ms")

    def add_router(self, stores):
        if self.family == "by-key":
            callers = [self.add("app", "service", workers=16, calling="by-key")]
        else:
            callers = [self.add("facade", "facade", count=self.pick(1, 2))]
            # Only admin commands move the route, so that it stands still during the final read.
            self.add("migration", "migration", interval="200ms", plan="shadow, primary",
                     guards={"requests": 1000000, "comparisons": 1000000})
            states = self.pick(["primary"], ["canary", "primary"], ["primary", "retired"], ["shadow"])
            if self.family == "facade with capture":
                has_slots = any(self.groups[store]["kind"] == "database" for store in stores)
                callers.append(self.add("capture", "change-capture", lag=self.pick("20ms", "300ms"),
                                        **self.maybe(0.3 * has_slots, on_lost_position="slot")))
                self.groups["facade"].update(captures="capture", **self.maybe(0.2, fencing=False))
                if self.chance(0.3):
                    states = ["primary", "legacy"]
                    self.groups["capture"]["reverse"] = self.chance(0.5)
                    self.groups["migration"]["force_rollback"] = self.chance(0.5)
            times = sorted(self.random.sample(range(300, LOAD_MS, 100), len(states)))
            self.commands += [{"at": f"{ms}ms", "set-route": "migration", "route": stores[1], "state": state}
                              for ms, state in zip(times, states)]
        for caller in callers:
            for store in stores:
                self.call(caller, store)
        return callers[0]

    def add_messaging(self):
        broker = self.add_broker(self.family)
        if self.workload == "one key":
            self.add_writers("mqtt-client", connects_to=broker, topic="events", qos=self.pick(0, 1, 1, 2),
                             keep_alive="1s", reconnect_after="200ms")
        elif self.chance(0.3):
            self.add_clients(broker, {"operation": "publish", "value": 1})
        else:
            self.add_writers("publisher", publishes_to=broker, **self.draw_producer(broker),
                             **self.maybe(self.family == "broker", metadata_age="1s"))
        self.links.append(("writer", broker))
        self.add_consumers(broker)

    def add_consumers(self, source, depth=0):
        kind = self.groups[source]["kind"]
        choices = [self.add_event_handler]
        if self.workload in ("inserts", "deposits"):
            choices.append(self.add_read_model)
        has_outbox = self.groups[source].get("feed", {}).get("outbox", True)
        if self.workload == "inserts" and has_outbox and depth < 2:  # a relay's events name only the key
            choices += [self.add_relay] * (1 if kind in BROKERS else 2)
        own = {"broker": self.add_kafka_consumer, "topic": self.add_subscriber, "mqtt-broker": self.add_mqtt_client}
        if kind in own:
            choices += [own[kind]] * 3
        for _ in range(self.pick(1, 1, 2) if depth == 0 else 1):
            self.links.append((self.pick(*choices)(source, depth), source))

    def add_sink(self, consumer):
        if "sink" not in self.groups:
            self.add("sink", "service", False, data="key-value", workers=64, service_time="100us")
        self.groups[consumer]["calls"] = {"sink": {"timeout": "5s"}}
        method = "forwards" if "publishes_to" in self.groups[consumer] else "calls"
        self.witnesses.append(Witness([consumer], "consumer", method, consumer))
        return consumer

    def draw_poison_key(self):
        return self.random.randint(2, WRITES)

    def add_read_model(self, source, _depth):
        projection = {"commit": self.pick("with-view", "with-view", "after-view", "before-view"),
                      "idempotent": self.pick(False, True),
                      **self.maybe("numbers" in self.groups[source].get("feed", {}),
                                   gaps=self.pick("wait", "skip", "remember")),
                      **self.maybe(0.1, poison_key=self.draw_poison_key(), on_failure="skip")}
        view = self.add("view", "read-model", workers=8, service_time="1ms", projection=projection,
                        subscribes_to=source)
        self.offer(0.1, {"rebuild": view})
        self.witnesses.append(Witness([view], "consumer", "reads", self.add_reader(view)))
        return view

    def add_event_handler(self, source, _depth):
        is_native = self.groups[source]["kind"] == "event-store"
        handler = self.add("handler", "event-handler", service_time=self.pick("1ms", "20ms"), subscribes_to=source,
                           **self.maybe(0.15, start_from="latest", begins_at="500ms"),
                           **self.maybe(0.3 * is_native, commit="before"),
                           **self.maybe(0.15, poison_key=self.draw_poison_key(),
                                        on_poison=self.pick("dead-letter", "skip")))
        return self.add_sink(handler)

    def add_relay(self, source, depth):
        kind, broker = self.groups[source]["kind"], self.add_broker()
        relay = self.add("relay", "relay", subscribes_to=source, publishes_to=broker, **self.draw_producer(broker))
        if kind in ("service", "database") and self.chance(0.5):
            self.groups[relay].update(reads="capture", commit_every="300ms", confirm_every="300ms",
                                      on_missing_offset=self.pick("slot", "latest", "snapshot"),
                                      on_lost_position=self.pick("slot", "snapshot"))
        self.links.append((relay, broker))
        self.witnesses.append(Witness([relay], "consumer", "relays", relay))
        self.add_consumers(broker, depth + 1)
        return relay

    def draw_poison(self, kind):
        if not self.chance(0.15):
            return {}
        policy = self.pick({"on_failure": "skip"}, {}, None)
        if policy is None:
            policy = {"dead_letters_to": self.add("dead", kind, False)}
        return {"poison_rate": "3%", "max_attempts": 2, "retry_backoff": "10ms..20ms", **policy}

    def add_kafka_consumer(self, source, depth):
        consumer = self.add("consumer", "consumer", subscribes_to=source, count=self.pick(1, 2),
                            start_from=self.pick("earliest", "earliest", "latest"), session="1s", heartbeat="300ms",
                            max_poll_interval="3s", request_timeout="800ms", metadata_age="1s",
                            service_time=self.pick("1ms", "20ms"), commit=self.pick("after", "after", "before"),
                            **self.draw_poison("broker"))
        if depth < 2 and self.chance(0.25):
            self.groups[consumer]["publishes_to"] = broker = self.add_broker()
            self.add_consumers(broker, depth + 1)
        return self.add_sink(consumer)

    def add_subscriber(self, source, _depth):
        subscriber = self.add("subscriber", "subscriber", subscribes_to=source, count=self.pick(1, 2),
                              ack_deadline="500ms", service_time=self.pick("1ms", "20ms"), ordering=self.chance(0.3),
                              **self.maybe(0.25, retention="600ms"), **self.draw_poison("topic"))
        self.offer(0.15, {"seek": subscriber, "back": self.pick("0ms", "1s")})
        return self.add_sink(subscriber)

    def add_mqtt_client(self, source, _depth):
        device = self.add("device", "mqtt-client", connects_to=source, filter="#", qos=self.pick(0, 1, 1, 2),
                          session_expiry=self.pick("0ms", "500ms", "1h", "1h"), keep_alive="1s",
                          reconnect_after="200ms", **self.maybe(0.15, clean_start=True))
        self.witnesses.append(Witness([device], "consumer", "effects", device))
        return device

    def draw_faults(self):
        loses_disks = self.workload != "overwrites" and self.chance(0.35)
        faults = [self.draw_fault(loses_disks) for _ in range(self.pick(1, 2, 2, 3, 4))]
        if self.family in ("dynamo", "cassandra") and self.chance(0.7):
            faults.append({**self.draw_period(), "skew": f"db-{self.pick(1, 2, 3)}", "optional": True,
                           "by": self.pick("-2s", "-200ms", "200ms", "2s")})
        return self.commands + faults
