"""Finds the keys that end with a wrong value, from the history in a run file alone."""
from collections import defaultdict
from math import inf
from typing import NamedTuple

from replay import Write, possible_values

QUIET_NS = 1_000_000_000  # a system has settled if no write began for this long
SECOND_WRITER = "writer-direct"  # the client that writes to a derived store, but not to its source


class Subject(NamedTuple):
    """A store or view, whose values the client `reader` reads."""
    groups: list  # the ledger's counts for these are summed
    reader: str
    rule: str  # which keys differ: a key of RULES
    path: list  # damage in the accounts of these groups can account for an unexplained value
    source: "Subject" = None
    step: dict = {}  # the `operation`, `value` and `chance` with which a client's write reaches the store
    has_second_writer: bool = False


class ValueFinding(NamedTuple):
    subject: Subject
    values: dict
    source_values: dict
    differing: set
    doubtful: set  # further keys that the ledger may count
    unexplained: dict  # for each key whose value no replay leaves, the values that a replay can leave
    last_write_ns: dict  # when the last of the clients' writes of each key ended
    no_evidence: str = ""

    def is_wrong(self):
        return bool(self.differing or self.unexplained)


def final_values(history, subject):
    return {read.key: read.result for read in history.of(subject.reader) if read.outcome == "ok"}


def writes_by_key(history, subject):
    writes = defaultdict(list)
    for write in history.writes:
        if write.outcome == "failed" or (write.group == SECOND_WRITER and not subject.has_second_writer):
            continue
        # A consumer can deliver an earlier write after that of the second writer.
        is_certain = write.outcome == "ok" and "chance" not in subject.step and write.group != SECOND_WRITER
        writes[write.key].append(Write(
            subject.step.get("operation", write.name), subject.step.get("value", write.value),
            write.began, write.began + write.took if is_certain else inf))
    return writes


class Row(NamedTuple):
    """The history of one key."""
    value: int
    source_value: int
    writes: list
    calls: list  # the puts of the consumers on the subject's path


def is_overtaken(row):
    """The value's message was acknowledged before another one was sent, which the store has also applied."""
    acknowledged = min((write.acknowledged for write in row.writes if write.value == row.value), default=inf)
    later = {write.value for write in row.writes if write.began > acknowledged}
    outcomes = {call.outcome for call in row.calls if call.value in later}
    return "ok" in outcomes or (None if outcomes - {"failed"} else False)


def is_erased(row):
    """The row of a successful saga is missing. Only an undo deletes rows in these systems."""
    return row.value == 0 and any(write.acknowledged < inf for write in row.writes)


# Each rule returns whether a key differs: True, False, or None if the history cannot tell.
RULES = {"original": lambda row: False, "copy": lambda row: row.value != row.source_value,
         "messages": is_overtaken, "undo": is_erased, "unknown": lambda row: None}


def lack_of_evidence(history, subject, losses):
    readers = [each.reader for each in (subject, subject.source) if each]
    if losses:
        return max(finding.no_evidence for finding in losses if finding.witness.observer in readers)
    for reader in readers:
        reads = history.of(reader)
        if not set(history.writes_of_key) <= {read.key for read in reads if read.outcome == "ok"}:
            return "a final read failed"
        if any(each.name != "get" and each.began > reads[0].began - QUIET_NS for each in history.operations):
            return "the system had not settled"
    return ""


def judge_values(history, subject, losses):
    """`losses` has the findings about lost writes, if any, whose probes show whether the system has settled."""
    if reason := lack_of_evidence(history, subject, losses):
        return ValueFinding(subject, {}, {}, set(), set(), {}, {}, reason)
    values, writes = final_values(history, subject), writes_by_key(history, subject)
    source_values = final_values(history, subject.source) if subject.source else {}
    calls = defaultdict(list)
    for call in history.operations:
        if call.name == "put" and call.group in subject.path:
            calls[call.key].append(call)
    differs = {key: RULES[subject.rule](Row(value, source_values.get(key, 0), writes[key], calls[key]))
               for key, value in values.items()}
    replayed = {key: possible_values(writes[key]) for key in values}
    return ValueFinding(subject, values, source_values, {key for key in values if differs[key]},
                        {key for key in values if differs[key] is None},
                        {key: replayed[key] for key in values if values[key] not in replayed[key]},
                        dict(sorted((write.key, write.began + (write.took or 0)) for write in history.writes)))
