"""Jepsen's final read: which acknowledged writes came back, from the history in a run file alone.

It reads neither the scenario nor any metric, invariant or ledger, and it knows no node kind.
"""
import sqlite3
from collections import Counter
from contextlib import closing
from typing import NamedTuple

WRITERS = ("writer", "probe")  # how the names of their groups begin
DEPOSIT_BASE = 1000  # each deposit to a key is another power of this, so the balance has one digit for each


class Witness(NamedTuple):
    """How the history shows what has arrived at `groups`: `method` is applied to the group `observer`."""
    groups: list
    role: str
    method: str
    observer: str
    is_in_background: bool = False  # the writes get there through operations of other groups


class Operation(NamedTuple):
    group: str
    name: str
    number: int
    key: int
    value: int
    began: int
    took: int
    outcome: str
    result: int


class Finding(NamedTuple):
    """`missing` has the keys of the acknowledged writes that did not arrive. `doubtful` more may not have."""
    witness: Witness
    acknowledged: int
    missing: list
    doubtful: int
    no_evidence: str  # the reason, or empty


class History:
    def __init__(self, path):
        with closing(sqlite3.connect(path)) as run:
            self.operations = [Operation(*row) for row in run.execute(
                'SELECT "group", text, number, key, value, began, took, outcome, result '
                "FROM operations JOIN nodes ON nodes.id = node JOIN names ON names.id = operations.name "
                "ORDER BY invoked")]
            self.events = run.execute(
                'SELECT "group", text, time, a, iif(text = \'message_done\', c, b) '
                'FROM events JOIN nodes ON nodes.id = node '
                "JOIN names ON names.id = events.name "
                "WHERE text IN ('fell_back', 'routes_moved', 'message_done', 'effect_applied')").fetchall()
            self.last_crash = dict(run.execute(
                'SELECT "group", max(time) FROM events JOIN nodes ON nodes.id = node '
                "JOIN kinds ON kinds.id = events.kind WHERE text = 'crashed' GROUP BY 1"))
        self.writes = [operation for operation in self.operations if operation.group.startswith(WRITERS)]
        self.writes_of_key = Counter(write.key for write in self.writes)

    def of(self, group):
        return [operation for operation in self.operations if operation.group == group]

    def identity(self, operation):
        """The key, and the value too if the key is written more than once."""
        return operation.key, operation.value if self.writes_of_key[operation.key] > 1 else None

    # Each method returns whether a write has arrived: True, False, or None if the history cannot tell.

    def reads(self, reader):
        """The final read returned the write, or another one that had not ended before it began."""
        results = {read.key: read.result for read in self.of(reader)}

        def has_arrived(write):
            if write.name == "deposit":
                return (results.get(write.key) or 0) // write.value % DEPOSIT_BASE > 0
            if self.writes_of_key[write.key] == 1:
                return bool(results.get(write.key))
            return any((other.key, other.value) == (write.key, results.get(write.key))
                       and (other.outcome != "ok" or other.began + other.took >= write.began) for other in self.writes)
        return has_arrived

    def calls(self, consumer):
        """The consumer passed the write to the sink, which refuses only a repetition. A crash leaves a call open."""
        begun = {self.identity(call) for call in self.of(consumer)}
        ended = {self.identity(call) for call in self.of(consumer) if call.outcome in ("ok", "failed")}
        return lambda write: self.identity(write) in ended or (None if self.identity(write) in begun else False)

    def forwards(self, consumer):
        """As `calls`, for a consumer that also publishes: a crash can lose the message after the call has ended."""
        has_called = self.calls(consumer)
        late = {self.identity(call) for call in self.of(consumer) if call.began > self.last_crash.get(consumer, -1)}
        return lambda write: has_called(write) and (self.identity(write) in late or None)

    def relays(self, relay):
        """The relay published a change or a message with the write's key."""
        keys = {b for group, name, _, _, b in self.events if group == relay and name == "message_done"}
        return lambda write: write.key in keys

    def effects(self, consumer):
        """A consumer that cannot make calls applied the side effect of the write's operation."""
        numbers = {a for group, name, _, a, _ in self.events if group == consumer and name == "effect_applied"}
        return lambda write: write.number in numbers

    def failure_of_reads(self, reader):
        reads = self.of(reader)
        if not set(self.writes_of_key) <= {read.key for read in reads if read.outcome == "ok"}:
            return "a final read failed"
        if any(name == "fell_back" and time >= reads[0].began for _, name, time, *_ in self.events):
            return "a fallback responded to a final read"
        if any(name == "routes_moved" and time >= reads[0].began for _, name, time, *_ in self.events):
            return "a facade changed its routes after the final reads began"
        return ""

    def judge(self, witness):
        has_arrived = getattr(self, witness.method)(witness.observer)
        arrivals = [(write, has_arrived(write)) for write in self.writes if write.outcome == "ok"]
        reason = self.failure_of_reads(witness.observer) if witness.method == "reads" else ""
        probes = [arrived for write, arrived in arrivals if write.group == "probe"]
        if not reason and witness.role == "consumer" and not (probes and all(probes)):
            reason = "the consumer did not process every probe"
        doubtful = sum(arrived is None for _, arrived in arrivals)
        # A step can be acknowledged to its service, or fail, although the writer saw no success.
        if witness.is_in_background:
            doubtful += sum(write.outcome != "ok" and not has_arrived(write) for write in self.writes)
        return Finding(witness, len(arrivals), [write.key for write, arrived in arrivals if arrived is False],
                       doubtful, reason)
