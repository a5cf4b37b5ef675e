"""Typical mistakes, as patches of the reference solutions, and where each exercise catches them."""
from typing import NamedTuple


class Mistake(NamedTuple):
    name: str
    stage: str
    seed: int
    claim: str  # how the failing expectation's claim begins
    patch: dict  # replaces each key, which occurs once in the reference solution, by its value


LINEARIZABILITY = "invariant linearizability"
DELIVERY = "invariant ordered-delivery"

MISTAKES = {
    "ambassador": [
        Mistake("no retry", "retry", 1, "success_rate", {"ATTEMPTS = 4": "ATTEMPTS = 1"}),
        Mistake("endless retries", "limits", 1, "requests of backend from outage", {"ATTEMPTS = 4": "ATTEMPTS = 9999"}),
        Mistake("ignores the deadline", "limits", 1, "requests of backend from hang",
                {"self.now >= deadline": "False"}),
        Mistake("always the slow replica", "slow-replica", 1, "success_rate", {"position % len(replicas)": "0"}),
        Mistake("new key at each retry", "charge-once", 1, "double_effects",
                {"request, TIMEOUT)": "request, TIMEOUT, part=attempt)"}),
        Mistake("retries a charge elsewhere", "charge-once", 1, "double_effects", {'request.op == "get"': "True"}),
    ],
    "circuit-breaker": [
        Mistake("never opens", "errors", 1, "requests", {"self.failures >= THRESHOLD": "False"}),
        Mistake("never closes", "errors", 1, "success_rate", {'self.become("half_open")': "pass"}),
        Mistake("all probe at once", "timeouts", 1, "requests", {'self.become("probing")': "pass"}),
        Mistake("ignores timeouts", "timeouts", 1, "requests", {"not answer.ok": 'answer.status == "failed"'}),
        Mistake("opens at one error", "flaky", 1, "success_rate", {"THRESHOLD = 5": "THRESHOLD = 1"}),
        Mistake("hides failures", "errors", 1, "invariant backed-responses",
                {"self.relay(request, answer)": "self.reply(request)"}),
    ],
    "cqrs": [
        Mistake("always the store", "split", 1, "requests of store", {'request.op == "get"': "False"}),
        Mistake("always the view", "sessions", 1, "invariant read-your-writes",
                {"VIEW_TIMEOUT)": "VIEW_TIMEOUT, expected=None)"}),
        Mistake("echoes the version asked for", "sessions", 1, "invariant stored-values",
                {"VIEW_TIMEOUT)": "VIEW_TIMEOUT, expected=None)",
                 "return self.relay(request, answer)":
                 'return self.reply(request, "ok", answer.value, max(answer.version, request.expected or 0))'}),
        Mistake("fixed delay", "lag", 1, "invariant read-your-writes",
                {"answer = await self.call(view, request, VIEW_TIMEOUT)":
                 "await self.sleep(0.2); answer = await self.call(view, request, VIEW_TIMEOUT, expected=None)"}),
        Mistake("waits for a crashed view", "view-outage", 1, "success_rate", {"= 0.05": "= 1"}),
        Mistake("never asks the other view", "view-outage", 1, "requests of store", {'["view"], 2)': '["view"], 1)'}),
    ],
    "event-sourcing": [
        Mistake("reply before sync", "crashes", 1, LINEARIZABILITY, {"await self.sync()": "self.sync()"}),
        Mistake("event replayed twice", "crashes", 1, LINEARIZABILITY,
                {"in self.log:": "in [*self.log, *self.log[-1:]]:"}),
        Mistake("seen ids lost at restart", "retries", 1, LINEARIZABILITY,
                {"self.apply(*event)": "self.apply(None, *event[1:])"}),
        Mistake("only the latest state kept", "history", 1, "invariant past-versions",
                {"balances[request.value], ": "balances[-1], "}),
    ],
    "leader-election": [
        Mistake("no disk", "crashes", 1, LINEARIZABILITY,
                {"def on_start(self):": "def on_start(self):\n        self.truncate(0); self.persist(0, None)"}),
        Mistake("retry applied twice", "crashes", 1, LINEARIZABILITY, {"id not in self.results": "True"}),
        Mistake("vote without log check", "partitions", 1, LINEARIZABILITY, {" and log_end >= self.log_end()": ""}),
        Mistake("acknowledges before sync", "crashes", 1, LINEARIZABILITY,
                {"length))\n        await self.sync()": "length))\n        self.sync()"}),
        Mistake("local reads", "partitions", 1, LINEARIZABILITY,
                {"self.waiting[request.id] = request":
                 'if request.op == "get": return self.reply(request, value=self.registers.get(request.key, 0))\n'
                 "        self.waiting[request.id] = request"}),
        Mistake("no majority", "partitions", 1, LINEARIZABILITY, {"[(len(self.peers) - 1) // 2]": "[-1]"}),
        Mistake("vote counted twice", "partitions", 1, LINEARIZABILITY, {" or sender in self.voters": ""}),
        Mistake("vote forgotten", "elections", 1, LINEARIZABILITY, {'self.saved.get("voted_for")': "None"}),
    ],
    "publish-subscribe": [
        Mistake("no redelivery", "redelivery", 1, DELIVERY, {"while not (": "if not ("}),
        Mistake("retry overtakes", "redelivery", 1, DELIVERY,
                {"await self.deliver(subscriber, *self.log[position])":
                 "self.spawn(self.deliver(subscriber, *self.log[position]))"}),
        Mistake("one position for both", "subscriber-down", 1, DELIVERY,
                {"self.saved.get(subscriber, 0)": 'self.saved.get("position", 0)',
                 "**{subscriber: position + 1}": 'position=max(position + 1, self.saved.get("position", 0))'}),
        Mistake("dead subscriber blocks the other", "subscriber-down", 1, "value_stored",
                {"in SUBSCRIBERS:": "in SUBSCRIBERS[:1]:",
                 "await self.deliver(subscriber, ": "for each in SUBSCRIBERS: await self.deliver(each, "}),
        Mistake("acknowledges before sync", "topic-crash", 1, DELIVERY, {"await self.sync()": "self.sync()"}),
        Mistake("new id at each delivery", "topic-crash", 1, DELIVERY, {", id=id)": ")"}),
    ],
    "sharding": [
        Mistake("one store for all", "route", 1, "written_key_share", {"max(stores, ": "max(stores[:1], "}),
        Mistake("modulo", "add-store", 1, "relocated_keys",
                {"    return max(": "    return stores[key % len(stores)] or max("}),
        Mistake("switch before copy", "live-move", 1, LINEARIZABILITY, {"await self.copy(request.key)": "pass"}),
        Mistake("write lost during the copy", "live-move", 1, LINEARIZABILITY,
                {"await self.copy(request.key)":
                 "stores = self.previous if request.key in self.pending else self.stores",
                 "owner(request.key, self.stores)": "owner(request.key, stores)",
                 "async with self.locks[key]:": "if True:"}),
        Mistake("repeated copy overwrites", "router-crash", 1, LINEARIZABILITY, {", expected=0": ""}),
    ],
    "strangler-fig": [
        Mistake("draws for each request", "canary", 1, LINEARIZABILITY,
                {"self.has_moved(request.key)": "self.random.random() * 100 < self.percent"}),
        Mistake("never moves", "canary", 1, "written_key_share", {"key % 100 < self.percent": "False"}),
        Mistake("no backfill", "retire", 1, "requests of legacy", {"self.spawn(self.backfill())": "pass"}),
        Mistake("backfill overwrites newer data", "retire", 1, LINEARIZABILITY, {", expected=0": ""}),
        Mistake("forgets that the copy is done", "facade-crash", 1, "requests of legacy",
                {"self.save(copied=sorted(self.copied))": "pass"}),
    ],
}
