"""The value families: systems that write a few keys repeatedly, and derive one store's data from another's.

    0 s .. 3 s   `writer` writes under faults, which have all ended at 4.5 s
    settled      the readers read every key of every store
"""
from builder import BROKERS, FAULTS_END_MS, LOAD_MS, PATIENT
from value_builder import KEYS, PERSISTENT, PUTS, ValueBuilder
from value_judge import SECOND_WRITER

VALUE_FAMILIES = ["copy", "chain", "read model", "messages", "dead letters", "on_failure", "two stores", "two stores",
                  "saga", "migration", "not a copy"]
SETTLED_MS = 11000
REDELIVERY_MS = 10000  # a topic's acknowledgement deadline for read models and event handlers


class ValueDesign(ValueBuilder):
    def __init__(self, seed):
        super().__init__(seed)
        self.family = VALUE_FAMILIES[seed % len(VALUE_FAMILIES)]
        self.only_pauses = False  # whether any other fault would break a guarantee that the subjects rely on
        self.late_reader = None  # it reads through the facade, after a final cutover
        getattr(self, "build_" + self.family.replace(" ", "_"))()
        faults = self.commands + self.faults + self.draw_faults()
        self.cut_ms = max(self.pick(LOAD_MS + self.random.randint(1, 150), self.random.randint(1000, FAULTS_END_MS)),
                          self.earliest_cut_ms(faults))
        settled_ms = SETTLED_MS + REDELIVERY_MS * any(
            group["kind"] != "subscriber" and self.groups[group["subscribes_to"]]["kind"] == "topic"
            for group in self.groups.values() if "subscribes_to" in group)
        for subject in self.subjects:
            start_ms = settled_ms + 1000 * (subject.reader == self.late_reader)
            self.groups[subject.reader]["arrivals"] = f"burst rate=200/s size={KEYS} every={start_ms}ms"
        if self.late_reader:
            faults.append(self.cutover(settled_ms + 700))
        self.scenario = self.make_scenario(f"{self.family}, {'safe' if self.is_safe else 'unsafe'}",
                                           settled_ms + 1800, faults)

    def draw_faults(self):
        count = self.pick(1, 2, 3) * self.has_faults
        if self.only_pauses:
            return [{**self.draw_period(), "for": "150ms", "pause": self.pick(*self.targets), "optional": True}
                    for _ in range(count)]
        return [self.draw_fault(loses_disks=False) for _ in range(count)]

    def add_source(self, **writer):
        store = self.add_value_store()
        self.add_writer(store, **writer)
        if self.groups[store].get("commit") == "asynchronous" and self.has_faults:
            # The failover rolls back writes that consumers may have read.
            self.faults.append({"at": f"{self.random.randint(1500, LOAD_MS - 200)}ms", "for": "1500ms",
                                "partition": f"primary of {store} <-> others of {store}", "optional": True})
        return store, self.observe(store, "original")

    def add_copy(self, store, source, *families):
        copy = self.add_value_store(*families)
        self.add_consumer(self.add_feed(store), copy)
        self.observe(copy, "copy", source)
        return copy

    def build_copy(self):
        self.draw_data()
        is_leaderless = self.data == "key-value" and not self.is_safe and self.chance(0.15)
        copy = self.add_copy(*self.add_source(), *["dynamo"] * is_leaderless)
        if self.groups[copy]["kind"] == "service" and self.has_faults and not self.is_safe and self.chance(0.4):
            self.faults.append({**self.draw_period(), "crash": copy, "disk": "lose", "optional": True})

    def build_chain(self):
        self.draw_data()
        store, source = self.add_source()
        middle = self.add_copy(store, source, "service", "database")
        if self.chance(0.6):
            self.add_copy(middle, source, "service", "database")
        else:
            self.observe(self.add_view(middle), "copy", source)

    def build_read_model(self):
        self.draw_data()
        store, source = self.add_source()
        self.observe(self.add_view(self.add_feed(store, None, *BROKERS)), "copy", source)

    def build_messages(self):
        bus, store = self.add_bus(self.pick("topic", "topic", *BROKERS)), self.add_value_store()
        self.add("writer", "publisher", False, publishes_to=bus, **self.draw_load(), **self.maybe(
            self.groups[bus]["kind"] != "mqtt-broker", request_timeout="400ms", retry_backoff="50ms..200ms"))
        self.add_consumer(bus, store)
        self.observe(store, "messages")

    def build_dead_letters(self):
        """A replayed dead letter arrives out of order, which is safe for deposits because they commute."""
        self.draw_data()
        if self.is_safe:
            self.data, self.only_pauses = "accounts", True
        store, source = self.add_source(**self.maybe(self.is_safe, operation="deposit"))
        kind, copy = self.pick(None, "topic", "broker"), self.add_value_store("service", "database")
        feed = self.add_feed(store, kind)
        if kind:
            letters = self.add("dead", kind, False, **self.maybe(kind == "broker", initial_delay="0ms"))
            self.add_consumer(feed, copy, is_native=True, max_attempts=self.pick(1, 2), dead_letters_to=letters)
            self.add_consumer(letters, copy, is_native=True, retry_backoff="300ms..600ms")
        else:
            handler = self.add_consumer(feed, copy, max_attempts=1)
            self.commands.append({"at": f"{FAULTS_END_MS + 1000}ms", "replay-parked": handler})
        self.disturb(copy)
        self.observe(copy, "copy", source)

    def build_on_failure(self):
        self.draw_data()
        store, source = self.add_source()
        feed, copy = self.add_feed(store, None, "topic", "broker"), self.add_value_store()
        policy = {} if self.is_safe else self.pick(
            {"step": {"on_failure": "ignore"}}, {"max_attempts": 2, "on_failure": "skip"},
            {"max_attempts": 1, "on_failure": "dead-letter"})
        if policy.get("on_failure") == "dead-letter" and feed != store and self.chance(0.7):
            policy["dead_letters_to"] = self.add("dead", "topic", False)
        self.add_consumer(feed, copy, is_native=True, **policy)
        self.disturb(copy)
        self.observe(copy, "copy", source)

    def build_two_stores(self):
        self.draw_data()
        self.only_pauses = self.is_safe
        form, second = self.pick("steps", "steps", "parallel", "after-commit"), self.add_value_store()
        lock = self.maybe(1 if self.is_safe else 0.3, lock={"per": "key"})
        policies = PERSISTENT if self.is_safe else None
        if form == "after-commit":
            first = app = self.add_app([], None, data=self.data, **lock)
            self.connect(app, second, policies)["when"] = "after-commit"
            if self.groups[second]["kind"] == "service":
                self.groups[second]["service_time"] = "exponential mean=30ms"
        else:
            first = self.add_value_store()
            rest = [{"work": f"exponential mean={15 if lock else 80}ms"},
                    {"call": self.fronts[second], **self.risk(0.3, on_failure="ignore")}]
            steps = [self.fronts[first], *rest] if form == "steps" else [
                {"parallel": [self.fronts[first], {"steps": rest}]}]
            app = self.add_app([first, second], policies, handles={"other": {"steps": steps}}, **lock,
                               **self.risk(0.3, count=2))
        self.add_writer(app, {"timeout": "2s", **self.risk(0.4, retry={})})
        if not self.is_safe and self.chance(0.4):
            self.disturb(second)
        if form == "parallel":
            self.observe_pair(first, second)
        else:
            self.observe(second, "copy", self.observe(first, "original"))

    def observe_pair(self, first, second):
        """Either store may carry the count, so only the sum is compared."""
        self.observe(second, "copy", self.observe(first, "unknown"), summed_with=[first])

    def build_saga(self):
        card = self.add("card", "service", workers=64, service_time="exponential mean=40ms", error_rate="25%")
        self.pick(self.add_booking_saga, self.add_payment_saga)({"call": card, "operation": "charge"})

    def add_booking_saga(self, charge):
        """An undo deletes the row, even if another saga has written it. The client learns of every success."""
        self.only_pauses = True
        seats = self.add_value_store("service", "raft", "shard")
        steps = [{"call": self.fronts[seats], "operation": "put", "undo": "delete"}, charge]
        app = self.add_app([seats], PERSISTENT, handles={"book": {"steps": steps}})
        self.connect(app, charge["call"], {"timeout": "1s"})
        self.add_writer(app, {"timeout": "3s"}, operation="book",
                        **self.maybe(self.is_safe, keys="increasing", arrivals="constant rate=6/s"))
        self.observe(seats, "undo", step={"operation": "put"})

    def add_payment_saga(self, charge):
        """A crash abandons a saga, and the client's retry repeats its deposits."""
        self.data, self.only_pauses = "accounts", self.is_safe
        stores = [self.add_value_store("service", "database") for _ in range(self.pick(1, 2))]
        self.groups[stores[0]].update(self.risk(0.5, deduplicate=False))
        first, *rest = [{"call": store, "operation": "deposit", "undo": "withdraw"} for store in stores]
        app = self.add_app(stores, PERSISTENT if self.is_safe else None,
                           handles={"sell": {"steps": [first, {"work": "80ms"}, *rest, charge]}})
        self.connect(app, charge["call"], {"timeout": "1s"})
        self.add_writer(app, {"timeout": "1s", **self.risk(0.8, retry={})}, operation="sell")
        if self.has_faults and not self.is_safe:
            self.faults.append({**self.draw_period(), "for": "50ms", "kill": app, "optional": True})
        source = self.observe(stores[0], "original", step={"operation": "deposit"})
        for store in stores[1:]:
            self.observe(store, "copy", source, step=source.step)

    def cutover(self, at_ms):
        new = list(self.groups["facade"]["calls"])[1]
        return {"at": f"{at_ms}ms", "set-route": "migration", "route": new, "state": "primary"}

    def build_migration(self):
        """Dual writes are safe only while no write fails or overtakes another."""
        self.has_faults &= not self.is_safe
        old, new = (self.add_value_store("service", "service", "database") for _ in range(2))
        if self.groups[new]["kind"] == "service":
            self.groups[new].update(self.risk(0.8, service_time="exponential mean=60ms"))
        facade = self.add("facade", "facade", dual_writes=self.pick("waited-for", "in-background"))
        self.add("migration", "migration", False, plan="shadow", interval="10ms")
        for store in (old, new):
            self.connect(facade, store, {"timeout": "600ms", **self.maybe(0.5, retry={})})
        self.add_writer(facade, {"timeout": "2s"})
        self.observe_pair(old, new)
        if self.chance(0.6):
            # A client that bypasses the facade changes how the ledger accounts for its stores.
            for subject in self.subjects:
                self.groups[subject.reader]["calls"] = {facade: {**PATIENT, "timeout": "700ms"}}
            self.late_reader = self.subjects[-1].reader
        elif not self.is_safe:
            self.commands.append(self.cutover(self.random.randint(1000, LOAD_MS)))

    def build_not_a_copy(self):
        self.is_safe = self.only_pauses = True
        step = self.pick({"value": 7}, {"operation": "add", "value": 1}, {"operation": "add"}, {"chance": "50%"}, {})
        other = self.add_value_store()
        if self.chance(0.5):
            store, _ = self.add_source(mix=PUTS, policies=PERSISTENT)
            self.add_consumer(self.add_feed(store), other, step)
        else:
            store = self.add_value_store()
            app = self.add_app([store, other], PERSISTENT, lock={"per": "key"},
                               handles={"put": {"steps": [self.fronts[store], {"call": self.fronts[other], **step}]}})
            self.add_writer(app, {"timeout": "3s"}, mix=PUTS)
            self.observe(store, "original")
        if not step:
            self.groups[SECOND_WRITER] = {"kind": "client", "arrivals": "constant rate=7/s", "keys": "uniform items=10",
                                          "operation": "put", "value": 9}
            self.connect(SECOND_WRITER, other, PERSISTENT)
        self.observe(other, "original", step=step, has_second_writer=not step)
