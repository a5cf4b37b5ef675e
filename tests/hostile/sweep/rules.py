"""The violations that are true behaviour: a setting or a fault of the scenario gives up the guarantee.

A rule explains the invariants that it names, and no others. The classification is model-labelled.
"""
import re
from typing import Callable, NamedTuple

ENDS = "crash kill stop"
RAFT = "raft etcd zookeeper controller replica-shard"
STORES = RAFT + " service database event-store shard shard-directory quorum-store"
KEYED_STORES = "raft etcd zookeeper replica-shard service database shard"
BROKERS = "broker topic mqtt-broker"

RAFT_SAFETY = "election-safety one-vote-per-term log-matching leader-completeness state-machine-safety exactly-once"
RAFT_LIVENESS = "election-liveness commit-liveness"
SESSION = "read-your-writes monotonic-reads"
HISTORY = f"linearizability no-lost-writes {SESSION}"
QUORUM = "quorum-reads monotonic-quorum-reads"
ARRIVAL = "no-lost-writes"
EVENTS = f"{ARRIVAL} view-matches-source entity-order"
MIGRATED = f"{HISTORY} both-sides-agree"
DELIVERY = "exactly-once-delivery"


class Facts:
    """Questions about a scenario. `kinds`, `faults` and `verbs` are lists of words; the kind * is any."""

    def __init__(self, scenario):
        self.groups, self.faults = scenario["system"], scenario["faults"]
        self.nemesis = scenario.get("nemesis", {"of": [], "kinds": []})
        # Each fault that may occur, with a group that it may hit.
        self.hits = [(verb, name) for verb in self.nemesis["kinds"] for name in self.nemesis["of"]]
        # Missing replies count for the group that waits for them.
        self.hits += [(verb, re.sub(r"-\d+$", "", term)) for fault in self.faults
                      for verb in f"{ENDS} pause loss delay".split() if verb in fault
                      for term in fault[verb].split(" -> ")[-1].split(" and ")]

    def values(self, kinds, path):
        """The setting in each group of these kinds; None where it has its default. * stands for any called group."""
        sections = [group for group in self.groups.values() if group["kind"] in kinds.split() or kinds == "*"]
        for key in path.split("."):
            sections = [value for section in sections
                        for value in ((section or {}).values() if key == "*" else [(section or {}).get(key)])]
        return sections

    def has(self, kinds, path="kind", *wanted):
        """A group has one of the wanted values, or, without any, sets the setting."""
        return any(value in wanted if wanted else value is not None for value in self.values(kinds, path))

    def has_several(self, kinds):
        return any((count or 1) > 1 for count in self.values(kinds, "count"))

    def hit(self, kinds, faults=None):
        """One of these faults may hit a group of these kinds."""
        return any(self.groups[name]["kind"] in kinds.split() and (faults is None or verb in faults.split())
                   for verb, name in self.hits)

    def loses_disk(self, kinds):
        """All of it, or what was not written back."""
        return ((self.nemesis.get("disk") == "lose" and self.hit(kinds, ENDS))
                or (self.has(kinds, "disk.fsync", False) and self.hit(kinds, "crash")))

    def commands(self, verbs):
        return any(verb in fault for verb in verbs.split() for fault in self.faults)

    def database_fails_over(self):
        return self.has_several("database") and (self.hit("database") or self.commands("switchover promote"))

    def repeats_calls(self) -> bool:
        return any(self.has("*", path) for path in ("calls.*.retry", "calls.*.hedge", "subscribes_to"))

    def reads_broker(self, kind):
        sources = self.values(kind, "subscribes_to")
        return any(self.groups[source]["kind"] in BROKERS.split() for source in sources if source)


class Rule(NamedTuple):
    reason: str
    invariants: str
    applies: Callable[[Facts], bool]


RULES = [
    Rule("`disk: lose` on a Raft server", f"{RAFT_SAFETY} {RAFT_LIVENESS}", lambda f: f.loses_disk(RAFT)),
    Rule("`disk: lose` on etcd or ZooKeeper", "single-leader tokens-increase no-stale-writes config-order",
         lambda f: f.loses_disk("etcd zookeeper")),
    Rule("`disk: lose` on a store", f"{MIGRATED} {QUORUM} {EVENTS}", lambda f: f.loses_disk(STORES)),
    Rule("`disk: lose` on a shard directory", "one-owner", lambda f: f.loses_disk("shard-directory")),
    Rule("`disk: lose` on a broker", f"{DELIVERY} {EVENTS}", lambda f: f.loses_disk(BROKERS)),
    Rule("`disk: lose` on a controller, which then forgets the replicas that are in sync",
         f"committed-is-durable {DELIVERY} {EVENTS}", lambda f: f.loses_disk("controller")),
    Rule("`disk: lose` on a read model whose topic has dropped the acknowledged messages", ARRIVAL,
         lambda f: f.loses_disk("read-model") and f.reads_broker("read-model") and f.has("topic mqtt-broker")),
    Rule("`disk: lose` on a facade or a migration", "sticky-canary retired-is-silent",
         lambda f: f.loses_disk("facade migration")),
    Rule("`disk: lose` erases both a route and the store's fence", "single-system-of-record",
         lambda f: f.loses_disk("facade migration") and f.loses_disk(STORES)),

    Rule("Bully and ring elections have no quorum", "single-leader", lambda f: f.hit("bully ring")),
    Rule("A candidate counts its own vote after `campaign_sync`, even if the disk is slower", "one-vote-per-term",
         lambda f: f.hit("raft", "crash") and f.has("raft", "campaign_sync")),
    Rule("`reads: local` or `leader-local` serves stale reads", HISTORY,
         lambda f: f.has("raft etcd zookeeper replica-shard", "reads", "local", "leader-local")),
    Rule("`short_logs` bars servers from winning an election", RAFT_LIVENESS,
         lambda f: any(f.values("raft", "short_logs"))),

    Rule("A static `fallback` replaces a read", SESSION,
         lambda f: any(fallback is not None and fallback.get("answer") != "cached"
                       for fallback in f.values("*", "calls.*.fallback"))),
    Rule("`effects: true` gives reads a side effect", "shadow-without-side-effects queries-change-nothing",
         lambda f: f.has("*", "effects", True)),
    Rule("`error_rate: 100%`", f"{ARRIVAL} both-sides-agree recovery", lambda f: f.has("*", "error_rate", "100%")),
    Rule("Each instance of a service with `data` has its own store", HISTORY,
         lambda f: any(data not in (None, "none") and (count or 1) > 1
                       for data, count in zip(f.values("service", "data"), f.values("service", "count")))),

    Rule("`abandon-shard` drops a shard's data", f"{MIGRATED} {EVENTS} one-owner",
         lambda f: f.commands("abandon-shard")),
    Rule("`hand_over: redis` replicates asynchronously", SESSION,
         lambda f: f.has("shard", "hand_over", "redis") and (f.hit("shard") or f.commands("cluster-failover"))),
    Rule("`commitlog_sync: periodic`, then a crash", f"{QUORUM} {SESSION}",
         lambda f: f.hit("quorum-store", "crash") and not f.has("quorum-store", "commitlog_sync", "batch")
         and (f.has("quorum-store", "like", "cassandra") or f.has("quorum-store", "commitlog_sync", "periodic"))),
    Rule("Clock skew lets an earlier write keep the higher timestamp", SESSION,
         lambda f: f.hit("quorum-store", "skew drift")),
    Rule("With `retry`, a delayed attempt gets a new timestamp and overwrites a later write", SESSION,
         lambda f: f.has("client", "calls.quorum-store.retry") and f.hit("client", "loss delay partition isolate")),
    Rule("`grace` purges the version of a deleted key", SESSION,
         lambda f: f.has("quorum-store", "grace") and f.has("client", "mix.delete")),

    Rule("A failover with `commit: asynchronous` or `synchronous_timeout`, or by `promote`", f"{MIGRATED} {EVENTS}",
         lambda f: f.database_fails_over() and (f.has("database", "commit", None, "asynchronous")
                                                or f.has("database", "synchronous_timeout") or f.commands("promote"))),
    Rule("A failover without `slots.failover`", ARRIVAL,
         lambda f: f.database_fails_over() and not f.has("database", "slots.failover", True)),
    Rule("`publishes_to` on a service, or `feed.outbox: false`, is a dual write", EVENTS,
         lambda f: f.has("service", "publishes_to") or (f.has("service", "feed.outbox", False) and f.hit("service"))),
    Rule("`projection.poison_key`", ARRIVAL, lambda f: f.has("read-model", "projection.poison_key")),
    Rule("A read model on a broker without `idempotent: true`", "view-matches-source entity-order",
         lambda f: f.reads_broker("read-model") and f.has("read-model", "projection.idempotent", None, False)),
    Rule("A crash between the two writes of `commit: before-view`", f"{ARRIVAL} view-matches-source",
         lambda f: f.has("read-model", "projection.commit", "before-view") and f.hit("read-model", ENDS)),
    Rule("A crash between the two writes of `commit: after-view`", "view-matches-source",
         lambda f: f.has("read-model", "projection.commit", "after-view") and f.hit("read-model", ENDS)
         and f.has("read-model", "projection.idempotent", None, False)),
    Rule("`confirms: published`", "confirmed-is-checkpointed", lambda f: f.has("relay", "confirms", "published")),
    Rule("`on_missing_offset: latest` when a relay restarts before its first saved offset", EVENTS,
         lambda f: f.has("relay", "on_missing_offset", "latest") and f.hit("relay", ENDS)),
    Rule("`on_stale: any`", SESSION, lambda f: f.has("query-router", "on_stale", "any")),

    Rule("Without `deduplicate`, a repeated write is applied again", f"linearizability {SESSION}",
         lambda f: f.repeats_calls() and f.has(KEYED_STORES, "deduplicate", None, False)),
    Rule("`flush_delay` acknowledges a write that is only in memory", f"{MIGRATED} {EVENTS}",
         lambda f: f.has("database", "flush_delay") and f.hit("database", ENDS)),
    Rule("`idempotent: false` applies every attempt of a call",
         f"exactly-once linearizability {SESSION}",
         lambda f: f.has("*", "calls.*.idempotent", False)),
    Rule("`expects: nothing`", "valid-aggregates", lambda f: f.has("command-handler", "expects", "nothing")),
    Rule("`history: since-snapshot`, `delete-stream` and `truncate-stream` delete events", EVENTS,
         lambda f: f.has("event-store", "history", "since-snapshot") or f.commands("delete-stream truncate-stream")),
    Rule("`begins_at` with `start_from: earliest` replays old events", "no-old-events",
         lambda f: f.has("event-handler", "begins_at") and not f.has("event-handler", "start_from", "latest")),

    Rule("`start_from: latest` before the first committed offset",
         f"exactly-once-delivery {EVENTS}",
         lambda f: f.has("consumer", "start_from", None, "latest")),
    Rule("`retention` deletes unread messages", EVENTS, lambda f: f.has("broker subscriber", "retention")),
    Rule("`acks: leader` or `none`, then a change of the partition leader", ARRIVAL,
         lambda f: f.has("*", "acks", "leader", "none") and f.has_several("broker") and f.hit("broker controller")),
    Rule("With `acks: none`, a publisher learns of a new partition leader only after `metadata_age`", "recovery",
         lambda f: f.has("publisher relay", "acks", "none") and f.has_several("broker")),
    Rule("An `adaptive_throttle` that has seen only failures lets almost no request through", "recovery",
         lambda f: f.has("client", "calls.*.adaptive_throttle")),
    Rule("A Kafka broker crashes before its `flush`", f"{DELIVERY} {EVENTS} partition-owner",
         lambda f: f.hit("broker", "crash")),
    Rule("`unclean_election` loses a consumer group's latest generation", "partition-owner",
         lambda f: f.has("broker", "unclean_election", True) and f.has_several("broker")),
    Rule("`adaptive_throttle` on a broker blocks the writes that a service publishes", "both-sides-agree",
         lambda f: f.has("broker", "calls.*.adaptive_throttle") and f.has("service", "publishes_to")),
    Rule("An MQTT broker restarts from its last save, if any", EVENTS, lambda f: f.hit("mqtt-broker", ENDS)),
    Rule("`client_id: shared` gives two processes one session", "session-delivery",
         lambda f: f.has("mqtt-client", "client_id", "shared") and f.has_several("mqtt-client")),

    Rule("A facade without `captures`", SESSION, lambda f: f.has("facade", "captures", None)),
    Rule("`dual_writes`", f"{MIGRATED} single-system-of-record exactly-once",
         lambda f: f.has("facade", "dual_writes", "waited-for", "in-background")),
    Rule("With `feed.outbox: false`, a crash hides writes from a change capture", MIGRATED,
         lambda f: f.has("service", "feed.outbox", False) and f.hit("service", ENDS) and f.has("change-capture")),
    Rule("`fencing: false`", f"{MIGRATED} single-system-of-record", lambda f: f.has("facade", "fencing", False)),
    Rule("`translation.wrong` and `wrong_above`", MIGRATED,
         lambda f: f.has("facade", "translation.wrong") or f.has("facade", "translation.wrong_above")),
    Rule("A rollback with `reverse: false` or `force_rollback`", MIGRATED,
         lambda f: f.has("change-capture", "reverse", False) or f.has("migration", "force_rollback", True)),
    Rule("`remove-endpoint` cuts a change capture off from its store", "both-sides-agree",
         lambda f: f.commands("remove-endpoint") and f.has("change-capture", "calls.ambassador")),
    Rule("A `rate_limit`, `adaptive_throttle` or `breaker` holds a change capture back", "both-sides-agree",
         lambda f: any(f.has("change-capture", "calls.*." + policy)
                       for policy in ("rate_limit", "adaptive_throttle", "breaker"))),
]


def explanation(scenario, invariant):
    """The reason of the first rule that explains a violation of the invariant; None if there is none."""
    facts = Facts(scenario)
    return next((rule.reason for rule in RULES if invariant in rule.invariants.split() and rule.applies(facts)), None)
