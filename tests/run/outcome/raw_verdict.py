"""Works out from the raw events of a run what its verdict must rest on: the figures of bounds, damage and outages.

It can read only the tables of `RAW_TABLES`, so it sees no result, finding, metric or invariant. Where a write must
arrive comes from the generator in mixed_systems.py, which also gives each write of a client its own key.
"""
import math
import re
import sqlite3
import statistics
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from contextlib import closing
from functools import cached_property
from typing import NamedTuple

from mixed_systems import KEYS_PER_WRITER, RUN_SECONDS, START_UP_SECONDS, System

RAW_TABLES = {"events", "kinds", "names", "nodes"}
EVENTS = """SELECT e.id, time, iif(k.text IN ('event', 'state'), m.text, k.text), m.text, n."group", n.name, a, b, c,
        cause, p.name, iif(k.text = 'state', v.text, details)
    FROM events e JOIN kinds k ON k.id = e.kind LEFT JOIN names m ON m.id = e.name LEFT JOIN names v ON v.id = e.a
    LEFT JOIN nodes n ON n.id = e.node LEFT JOIN nodes p ON p.id = e.peer
    WHERE k.text NOT IN ('timer_fired', 'synced', 'worked') AND (k.text <> 'delivered' OR m.text = 'Answer')
        AND (k.text <> 'state' OR m.text IN ('role', 'timeline')) ORDER BY e.id"""

SECOND = 10**9
END = RUN_SECONDS * SECOND
TOLERATED_SHARE = 0.05
METRICS = {"lost writes": "data_lost", "repeated effects": "data_duplicated", "half-done operations": "data_half_done"}
RAFT_KINDS = ("raft", "etcd", "zookeeper")
BROKER_KINDS = ("broker", "topic", "mqtt-broker")
CONSUMER_KINDS = ("consumer", "subscriber", "mqtt-client", "event-handler", "read-model", "relay")


class Event(NamedTuple):
    """The declaration of each event says what `a`, `b` and `c` hold. `text` is a state's word, or else the details."""
    id: int
    time: int
    what: str
    name: str
    group: str
    node: str
    a: int
    b: int
    c: int
    cause: int
    peer: str
    text: str


class Request(NamedTuple):
    began: Event
    ended: Event | None

    @property
    def is_ok(self) -> bool:
        return self.ended is not None and self.ended.what == "ok"

    @property
    def wait(self) -> int:
        return (self.ended.time if self.ended else END) - self.began.time


class Harm(NamedTuple):
    """A harm that is not proven leaves a trace, but the events allow a harmless reading, such as work in progress."""
    name: str
    groups: frozenset[str]  # The harm can be reported at any of these.
    count: int
    is_proven: bool
    metric: str  # The count of damage that includes it.


class Bound(NamedTuple):
    metric: str
    group: str
    sign: str = "<="
    limit: float = 0  # A latency is in nanoseconds, and a success rate is a fraction.
    statistic: str = ""
    period: tuple[int, int] | str | None = None  # Seconds, or the id of a fault.
    for_successes: bool = False

    def admits(self, figure: float | None) -> bool:
        return figure is not None and (figure <= self.limit if self.sign == "<=" else figure >= self.limit)

    def __str__(self) -> str:
        period = self.period if isinstance(self.period, str) else self.period and "{}s..{}s".format(*self.period)
        limit = {"latency": f"{self.limit / 1000:.0f}us", "success_rate": f"{self.limit * 100:.2f}%"}
        words = [self.statistic, self.metric, "of", self.group, period and f"during {period}", self.sign,
                 limit.get(self.metric, f"{self.limit:.0f}"), self.for_successes and "for successes"]
        return " ".join(filter(None, words))


def harm(name: str, groups: Iterable[str], count: int, is_proven: bool = True, metric: str = "") -> list[Harm]:
    return [Harm(name, frozenset(groups), count, is_proven, metric or METRICS.get(name, ""))] if count else []


def statistic_of(name: str, samples: list[float]) -> float | None:
    if not samples:
        return None
    if name == "mean":
        return statistics.fmean(samples)
    percent = 100 if name == "max" else int(name[1:])
    return sorted(samples)[-(-percent * len(samples) // 100) - 1]


def repeats(counts: Counter) -> int:
    return counts.total() - len(counts)


def seconds_of(duration: str) -> int:
    return int(duration.removesuffix("s"))


def read_events(file: str) -> list[Event]:
    def authorise(action, table, *_):
        return sqlite3.SQLITE_DENY if action == sqlite3.SQLITE_READ and table not in RAW_TABLES else sqlite3.SQLITE_OK

    with closing(sqlite3.connect(file)) as run:
        run.set_authorizer(authorise)
        return [Event(*row) for row in run.execute(EVENTS)]


class RawRun:
    def __init__(self, system: System, file: str):
        self.system, self.events = system, read_events(file)
        self.by_what = defaultdict(list)
        for one in self.events:
            self.by_what[one.what].append(one)
        ends = {one.a: one for one in self.find(None, "ok", "failed", "info")}
        self.requests = {one.a: Request(one, ends.get(one.a)) for one in self.by_what["invoked"]}
        self.answers = {one.id: one for one in self.by_what["delivered"]}

    def find(self, group: str | None, *whats: str) -> list[Event]:
        return sorted(one for what in whats for one in self.by_what[what] if group in (None, one.group))

    def kind(self, group: str) -> str:
        return self.system.groups[group]["kind"]

    def size(self, group: str) -> int:
        return self.system.groups[group].get("count", 1)

    def has_crashed_since(self, node: str, event: Event) -> bool:
        return any(one.node == node and one.id > event.id for one in self.by_what["crashed"])

    # Requests and bounds.

    def times_of(self, period: tuple[int, int] | str | None) -> tuple[float, float]:
        if not isinstance(period, str):
            return (period[0] * SECOND, period[1] * SECOND) if period else (0, math.inf)
        begin, end = (min((one.time for one in self.by_what[what] if one.name == period), default=math.inf)
                      for what in ("fault_began", "fault_ended"))
        return begin, end

    def requests_of(self, client: str, period=None) -> list[Request]:
        begin, end = self.times_of(period)
        return [one for one in self.requests.values() if one.began.group == client and begin <= one.began.time < end]

    def hung(self, client: str, period=None) -> list[Request]:
        """The unanswered requests that have waited for over a second, and twice as long as any success."""
        limit = max([SECOND] + [2 * one.wait for one in self.requests_of(client) if one.is_ok])
        return [one for one in self.requests_of(client, period) if not one.ended and one.wait > limit]

    def figure(self, bound: Bound, with_hung: bool = False) -> float | None:
        """The figure of the requests that have ended. For damage, it is the number of proven cases."""
        if bound.metric not in ("success_rate", "latency"):
            return max((one.count for one in self.damage
                        if one.is_proven and one.groups == {bound.group} and one.metric == bound.metric), default=0)
        requests = [one for one in self.requests_of(bound.group, bound.period) if one.ended]
        requests += self.hung(bound.group, bound.period) if with_hung else []
        if bound.metric == "success_rate":
            return statistic_of("mean", [one.is_ok for one in requests])
        return statistic_of(bound.statistic, [one.wait if one.is_ok or not one.ended else math.inf for one in requests
                                              if one.is_ok or not one.ended or not bound.for_successes])

    def misses(self, bound: Bound) -> bool:
        """A bound without a figure, or one that hung requests could break, must not pass either."""
        if bound.metric not in ("success_rate", "latency") and bound.sign == ">=":
            return not self.figure(bound) and not any(bound.group in one.groups for one in self.damage)
        return not (bound.admits(self.figure(bound)) and bound.admits(self.figure(bound, with_hung=True)))

    def is_refused(self, request: Request) -> bool:
        answer = self.answers.get(request.ended.cause)
        return answer is not None and '"status":"conflict"' in answer.text

    def failed_requests(self, held: list[Bound]) -> Iterator[Harm]:
        """A bound on the success rate that has held covers the requests of its period."""
        for client in self.system.clients:
            ended = [one for one in self.requests_of(client) if one.ended]
            failed = [one for one in ended if not one.is_ok and not self.is_refused(one)]
            covered = {one for bound in held if (bound.metric, bound.group) == ("success_rate", client)
                       for one in self.requests_of(client, bound.period)}
            unanswered = [one for one in self.requests_of(client) if not one.ended]
            for added, is_proven in (([], True), (self.hung(client), True), (unanswered, False)):
                count = len(set(failed + added) - covered)
                if count > TOLERATED_SHARE * (len(ended) + len(added)):
                    yield from harm("failed requests", [client], count, is_proven)
                    break

    # Damage. A write is named by its key, or by its operation if it shares the key with others.

    def write_of(self, number: int) -> int:
        key = self.requests[number].began.b if number in self.requests else 0
        return key if key >= KEYS_PER_WRITER else -number

    def is_write(self, number: int) -> bool:
        return number in self.requests and self.requests[number].began.name != "get"

    def arrivals(self, group: str) -> list[tuple[int, Event]]:
        """Each time that the group has stored or processed a write."""
        kind = self.kind(group)
        if kind in RAFT_KINDS:
            skipped = {(one.node, one.a) for one in self.find(group, "duplicate_skipped", "entry_refused")}
            first = {(one.a, one.b): one for one in reversed(self.find(group, "entry_applied"))
                     if one.peer and self.is_write(one.b) and (one.node, one.a) not in skipped}
            return [(self.write_of(one.b), one) for one in sorted(first.values())]
        if kind == "replica-shard":
            first = {(one.a, one.c): one for one in reversed(self.find(group, "stored"))}
            return [(one.a, one) for one in sorted(first.values())]
        by_key = {"read-model": ("projected", "b"), **dict.fromkeys(("relay", "event-handler"), ("message_done", "c"))}
        if kind in by_key:
            return [(getattr(one, by_key[kind][1]), one) for one in self.find(group, by_key[kind][0])]
        by_number = {"database": ["write_committed"], "quorum-store": ["consistency_reached"],
                     **dict.fromkeys(BROKER_KINDS, ["message_stored"])}
        consumed = self.find(group, "message_done")
        events = consumed or self.find(group, *by_number.get(kind, ["effect_applied", "event_stored"]))
        numbered = [(one.b if one.what == "event_stored" else one.a, one) for one in events]
        return [(self.write_of(number), one) for number, one in numbered if self.is_write(number)]

    def database_history(self, group: str) -> list[Event]:
        """A promoted standby keeps the first changes of the timeline that it has followed."""
        logs, followed, latest, timeline, position = defaultdict(dict), defaultdict(list), 1, 1, 0
        for one in self.find(group, "timeline", "standby_promoted", "log_committed", "write_committed"):
            if one.what == "timeline":
                followed[one.node].append(one.a)
            elif one.what == "standby_promoted":
                latest, parent = one.a, max((known for known in followed[one.node] if known < one.a), default=one.a)
                logs[latest] = {at: change for at, change in logs[parent].items() if at < one.c}
            elif one.what == "log_committed":
                timeline, position = one.a, one.b - one.c
            else:
                logs[timeline][position] = one
                position += 1
        return list(logs[latest].values())

    def is_erased(self, event: Event) -> bool:
        """Whether the only copy of what the event stored is gone, or all copies went in one crash."""
        group = event.group
        copies = self.system.groups[group].get("replication_factor", 3 if self.kind(group) == "quorum-store" else 1)
        wipes = [one for one in self.find(group, "restarted") if one.a == 0 and one.id > event.id]
        if self.size(group) > 1 and (copies > 1 or self.kind(group) in (*RAFT_KINDS, "database")):
            return self.size(group) in Counter(one.time for one in wipes).values()
        moves = [one.id for one in self.find(group, "range_handed_over") if one.id > event.id]
        return any(one.node == event.node and one.id < min(moves, default=math.inf) for one in wipes)

    def kept(self, group: str) -> Counter:
        """How often each write has taken effect in what the group holds at the end."""
        arrivals = [(write, one) for write, one in self.arrivals(group) if not self.is_erased(one)]
        if self.kind(group) == "database":
            history = set(self.database_history(group))
            arrivals = [(write, one) for write, one in arrivals if one in history]
        for recovery in self.find(group, "events_recalled", "log_recovered"):
            earlier = [pair for pair in arrivals if pair[1].id < recovery.id]
            arrivals = earlier[:recovery.a] + arrivals[len(earlier):]
        return Counter(write for write, _ in arrivals)

    def acknowledged(self, group: str, callers: Iterable[str] | None = None) -> set[int]:
        """The writes that must reach the group, and for which a caller has seen a success."""
        callers = {one for one in callers or self.system.groups if one != group and group in self.system.reach(one)}
        return {self.write_of(number) for number, one in self.requests.items()
                if one.is_ok and self.is_write(number) and one.began.group in callers}

    def stores(self) -> list[str]:
        """A facade's sides are left out, because a write may rest in either, and is copied to the other."""
        sides = [side for facade in self.system.of_kind("facade") for side in self.system.feeds[facade]]
        return [name for name, group in self.system.groups.items() if name not in sides and (
            "data" in group or group["kind"] in (*RAFT_KINDS, "database", "quorum-store", "event-store", "shard",
                                                 "replica-shard"))]

    def consumers(self) -> list[str]:
        return [one for one in self.system.of_kind(*CONSUMER_KINDS) if one not in self.system.clients]

    def source_of(self, consumer: str) -> str:
        return next(name for name, fed in self.system.feeds.items() if consumer in fed
                    and self.kind(name) != "query-router")

    def reach(self, group: str) -> set[str]:
        reached = self.system.reach(group)
        return reached | {shard for name in reached if self.kind(name) == "shard-router"
                          for shard in self.system.groups[name]["calls"]}

    def damage_in_stores(self) -> Iterator[Harm]:
        for store in self.stores():
            router = next((one for one in self.system.of_kind("shard-router") if store in self.reach(one)), store)
            kept, owed = self.kept(store), self.acknowledged(router)
            applied = {write for write, _ in self.arrivals(store)}
            yield from harm("lost writes", [store], len(owed & applied - set(kept)))
            yield from harm("lost writes", [store], len(self.find(store, "writes_lost", "write_shadowed")), False)
            yield from harm("lost writes", [store], len(owed - set(kept)), False)
            # A quorum store only overwrites, so a repetition changes nothing there.
            yield from harm("repeated effects", [store], repeats(kept) * (self.kind(store) != "quorum-store"),
                            "replication_factor" not in self.system.groups[store])

    def repeated_effects(self) -> Iterator[Harm]:
        for group in self.system.performers:
            # A handler also handles an event that it recognises, but without acting on it.
            writes = ([self.write_of(one.a) for one in self.find(group, "effect_applied", "event_calls_begun")]
                      if self.kind(group) == "event-handler" else [write for write, _ in self.arrivals(group)])
            yield from harm("repeated effects", [group], repeats(Counter(writes)))
        for view in self.system.of_kind("read-model"):
            yield from harm("repeated effects", [view], sum(one.a > 1 for one in self.find(view, "projected")))

    def skipped_writes(self) -> Iterator[Harm]:
        """A reader of an ordered log has lost a write if it has gone past it. An erased write cannot arrive either."""
        for consumer in self.consumers():
            source = self.source_of(consumer)
            done = {write for write, _ in self.arrivals(consumer)}
            begun = [one for one in self.find(consumer, "message_begun") if not self.has_crashed_since(one.node, one)]
            attempts = self.system.groups[consumer].get("max_attempts", math.inf)
            discarded = {self.write_of(one.a) for one in self.find(consumer, "work_failed") if one.b >= attempts}
            in_progress = {self.write_of(one.a) for one in begun}
            missing = self.acknowledged(consumer) - done
            yield from harm("lost writes", [consumer], len(missing), False)
            if self.find(None, "dead_letter_kept") or any(
                    self.find(group, "dead_lettered") for group in self.system.groups
                    if self.kind(group) in ("event-handler", "event-store")):
                continue
            lanes = defaultdict(list)
            for write, one in self.arrivals(source):
                lanes[one.b % 1000 if self.kind(source) == "broker" else 0].append((write, one))
            # A topic delivers in any order, and each partition confirms a relay's messages on its own.
            is_ordered = self.kind(source) != "topic" and self.kind(consumer) != "relay"
            lost, waiting = set(), set()
            for lane in lanes.values():
                # A later copy of a processed message does not show that the reader has come so far.
                first_copies = dict(reversed(lane))
                finished = sorted(one.id for write, one in first_copies.items() if write in done and is_ordered)
                for write, one in lane:
                    is_passed = bool(finished) and finished[0] < one.id < finished[-1]
                    (lost if is_passed or self.is_erased(one) else waiting).add(write)
            yield from harm("lost writes", [consumer], len(missing & (lost - waiting - in_progress | discarded)))

    def having_steps(self, in_background: bool) -> list[str]:
        return [name for name, group in self.system.groups.items()
                if "handles" in group and ("wait" in str(group["handles"])) == in_background]

    def first_places(self, group: str) -> set[str]:
        """The first groups on each way of a write that store or process it."""
        if group in self.stores() + self.consumers() + self.system.performers or not self.system.feeds.get(group):
            return {group} | self.reach(group) - self.system.reach(group)
        return set().union(*map(self.first_places, self.system.feeds[group]))

    def dropped_background_steps(self) -> Iterator[Harm]:
        """The step of an acknowledged request has given up or died, and its write has arrived nowhere."""
        for intake in self.having_steps(in_background=True):
            arrived = {write for place in self.reach(intake) for write, _ in self.arrivals(place)}
            abandoned = {self.write_of(one.a) for one in self.find(intake, "gave_up")}
            absent = {self.write_of(number): one for number, one in self.requests.items()
                      if one.is_ok and self.is_write(number) and intake in self.system.feeds[one.began.group]
                      and self.write_of(number) not in arrived}
            died = [one for write, one in absent.items()
                    if write not in abandoned and self.has_crashed_since(self.answers[one.ended.cause].peer, one.began)]
            places = self.first_places(intake)
            yield from harm("lost writes", places, len(died))
            yield from harm("lost writes", places, len(abandoned & set(absent)), metric="data_ignored")

    def half_done_writes(self) -> Iterator[Harm]:
        """A dual write is over, and only the store has it."""
        for shop in self.having_steps(in_background=False):
            store, broker = self.system.feeds[shop]
            running = {self.write_of(number) for number, one in self.requests.items() if not one.ended}
            alone = set(self.kept(store)) - {write for write, _ in self.arrivals(broker)} - running
            yield from harm("half-done operations", [shop], len(alone))
            for consumer in self.system.feeds.get(broker, []):
                yield from harm("lost writes", [consumer], len(alone))

    def wrong_data(self) -> Iterator[Harm]:
        """A copy holds a write more often than its source. A write that the source has lost counts only as lost."""
        for store in self.stores():
            original = self.kept(store)
            lost = {write for write, _ in self.arrivals(store)} - set(original)
            for copy in (self.system.reach(store) - {store}) & {*self.stores(), *self.system.of_kind("read-model")}:
                copied = self.kept(copy) if copy in self.stores() else Counter(
                    {one.b: one.a for one in self.find(copy, "projected", "projected_anew")})
                yield from harm("wrong data", [copy], len(set(copied - original) - lost))
                yield from harm("wrong data", [copy], len((original - copied) + (copied - original)), False)

    def stale_writes(self) -> Iterator[Harm]:
        for group in self.system.groups:
            tokens, count = defaultdict(int), 0
            for one in sorted(self.find(group, "leader_wrote"), key=lambda write: write.c):
                count += one.c > 0 and one.a < tokens[one.b]
                tokens[one.b] = max(one.a, tokens[one.b])
            yield from harm("stale writes", [group], count)

    @cached_property
    def damage(self) -> list[Harm]:
        return [*self.damage_in_stores(), *self.repeated_effects(), *self.skipped_writes(),
                *self.dropped_background_steps(), *self.half_done_writes(), *self.wrong_data(), *self.stale_writes()]

    # Jobs, leaders and faults.

    def failed_job_runs(self) -> Iterator[Harm]:
        for job in self.system.of_kind("scheduled-job"):
            every = seconds_of(self.system.groups[job]["every"])
            starts = self.find(job, "job_started")
            ends = {(one.node, one.a) for one in self.find(job, "job_completed", "job_failed")}
            cut_off = [one for one in starts if (one.node, one.a) not in ends and self.has_crashed_since(one.node, one)]
            counts = Counter(one.a for one in starts)
            missed = set(range(1, -(-RUN_SECONDS // every))) - set(counts)
            # A run that is due before the first election, or shortly before the end, may not be owed.
            owed = [one for one in missed if START_UP_SECONDS <= one * every <= RUN_SECONDS - every]
            yield from harm("failed job runs", [job],
                            len(self.find(job, "job_failed")) + len(cut_off) + repeats(counts) + len(owed))
            yield from harm("failed job runs", [job], len(missed), False)

    def leader_periods(self, group: str, must_work: bool) -> list[tuple[int, int | None]]:
        """The length of each period and its number of leaders, or None if too few nodes remain for any."""
        leaders, stopped, isolated = set(), set(), {}
        changes = [(min((one.time for one in self.find(group, "started")), default=END), 0)]
        isolations = {one["id"] for one in self.system.scenario["faults"] if "isolate" in one}
        strikes = [one for one in self.find(None, "fault_began", "fault_ended") if one.name in isolations]
        needed = self.size(group) // 2 + 1 if self.kind(group) in (*RAFT_KINDS, "controller") else 1
        for one in sorted(strikes + self.find(group, "role", "crashed", "restarted", "paused", "resumed")):
            if one.what in ("role", "crashed"):
                (leaders.add if one.text in ("leader", "primary") else leaders.discard)(one.node)
            if one in strikes:
                isolated[one.name] = re.findall(rf'"({group}-\d+)"', one.text) if one.what == "fault_began" else []
            elif one.what != "role":
                (stopped.add if one.what in ("crashed", "paused") else stopped.discard)(one.node)
            absent = stopped.union(*isolated.values()) if must_work else stopped
            count = len(leaders - absent) if self.size(group) - len(absent) >= needed else None
            if count != changes[-1][1]:
                changes.append((one.time, count))
        return [(end - begin, count) for (begin, count), (end, _) in zip(changes, changes[1:] + [(END, 0)])]

    def longest_election(self, group: str) -> float:
        """In seconds. It is a generous limit for the settings that the generator gives."""
        settings = self.system.groups[group]
        if "election" in settings:
            return seconds_of(settings["election"]["lease_duration"]) + 3
        if self.kind(group) == "database":
            return seconds_of(settings["failover"].get("after", "1s")) + 1.5
        return 0.7 if self.kind(group) == "raft" else 2 if "election_timeout" in settings else 4.5

    def leader_harms(self) -> Iterator[Harm]:
        kinds = (*RAFT_KINDS, "controller", "bully", "ring")
        for group, settings in self.system.groups.items():
            has_one_leader = settings["kind"] in kinds or bool({"election", "failover"} & set(settings))
            if not has_one_leader and (settings["kind"] != "broker" or self.size(group) == 1):
                continue
            periods = [(length, count) for length, count in self.leader_periods(group, must_work=True)
                       if has_one_leader or count is None]
            outage = sum(length for length, count in periods
                         if count is None or count == 0 and length > 2 * self.longest_election(group) * SECOND)
            yield from harm("leader outages", [group], outage > TOLERATED_SHARE * END)
            yield from harm("leader outages", [group],
                            sum(length for length, count in periods if count != 1) > TOLERATED_SHARE * END, False)
            if "election" in settings or settings["kind"] in ("bully", "ring"):
                overlap = max(length * ((count or 0) > 1) for length, count in self.leader_periods(group, False))
                yield from harm("violations of single-leader", [group], overlap > 0,
                                "election" in settings or overlap > 2 * SECOND)

    def broken_consensus(self) -> Iterator[Harm]:
        for group in self.system.of_kind(*RAFT_KINDS, "controller"):
            leaders = {(one.a, one.node) for one in self.find(group, "became_leader")}
            states = {(one.a, one.c) for one in self.find(group, "entry_applied")}
            for invariant, pairs in (("election-safety", leaders), ("state-machine-safety", states)):
                yield from harm(f"violations of {invariant}", [group], repeats(Counter(first for first, _ in pairs)))

    def harms(self, held: list[Bound]) -> list[Harm]:
        return [*self.damage, *self.failed_requests(held), *self.failed_job_runs(), *self.leader_harms(),
                *self.broken_consensus()]

    def has_struck(self, fault: str) -> bool:
        return any(one.name == fault and one.b > 0 for one in self.by_what["fault_began"])
