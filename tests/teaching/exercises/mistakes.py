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
PROGRAM_ERROR = "program-error"

MISTAKES = {
    "ambassador": [
        Mistake("always unknown", "failed", 1, PROGRAM_ERROR, {'else "failed"': 'else "unknown"'}),
        Mistake("gives up silently", "failed", 1, "throughput",
                {'self.reply(request, "unknown" if may_have_effect else "failed")': "pass"}),
        Mistake("never unknown", "unknown", 1, PROGRAM_ERROR, {'"unknown" if': '"failed" if'}),
        Mistake("reports only the last attempt", "unknown", 1, PROGRAM_ERROR,
                {'"unknown" if may_have_effect': '"unknown" if answer.status == "timeout"'}),
        Mistake("two attempts", "attempts", 1, "requests of backend", {"ATTEMPTS = 4": "ATTEMPTS = 2"}),
        Mistake("two attempts for a get", "attempts", 1, "requests of backend from 21 s",
                {"range(ATTEMPTS)": 'range(2 if request.op == "get" else ATTEMPTS)'}),
        Mistake("pauses past the deadline", "attempts", 1, "requests of backend from 32",
                {"            answer = await": "            await self.sleep(0.03 if attempt else 0)\n"
                                               "            answer = await"}),
        Mistake("forgets an earlier timeout", "charge-once", 1, "double_effects", {"= may_have_effect or ": "= "}),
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
        Mistake("rare probes", "probes", 1, "requests", {"COOLDOWN = 1.0": "COOLDOWN = 3.0"}),
        Mistake("silent while open", "probes", 1, "mean_queue_length", {' self.reply(request, "rejected")': ""}),
        Mistake("fails while open", "probes", 1, ".*request_rejected", {'"rejected"': '"failed"'}),
        Mistake("counts all errors", "relapse", 1, "requests",
                {"if has_failed else 0": "if has_failed else self.failures"}),
        Mistake("never opens", "errors", 1, "requests", {"self.failures >= THRESHOLD": "False"}),
        Mistake("never closes", "errors", 1, "success_rate", {'self.become("half_open")': "pass"}),
        Mistake("all probe at once", "timeouts", 1, "requests", {'self.become("probing")': "pass"}),
        Mistake("ignores timeouts", "timeouts", 1, "requests", {"not answer.ok": 'answer.status == "failed"'}),
        Mistake("opens at one error", "flaky", 1, "success_rate", {"THRESHOLD = 5": "THRESHOLD = 1"}),
        Mistake("hides failures", "errors", 1, "invariant backed-responses",
                {"self.relay(request, answer)": "self.reply(request)"}),
    ],
    "cqrs": [
        Mistake("answers from a dictionary", "view-outage", 1, "requests of view",
                {"    async def on_request": "    def on_start(self): self.latest = {}\n    async def on_request",
                 "            for view in":
                 '            return self.reply(request, "ok", *self.latest.get(request.key, (0, 0)))\n'
                 "            for view in",
                 'self.relay(request, await self.call(self.groups["store"][0], request))':
                 'answer = await self.call(self.groups["store"][0], request); self.relay(request, answer)\n'
                 "        self.latest[request.key] = answer.value, answer.version"}),
        Mistake("waits 400 ms for each view", "view-outage", 1, ".*latency", {"= 0.05": "= 0.4"}),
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
        Mistake("get reveals unsynced events", "dirty-reads", 1, LINEARIZABILITY,
                {"await self.sync()": 'if request.op != "get": await self.sync()'}),
        Mistake("get-version reveals unsynced events", "dirty-history", 1, "invariant past-versions",
                {"await self.sync()": 'if request.op != "get-version": await self.sync()'}),
        Mistake("missing version raises", "versions", 1, PROGRAM_ERROR, {"request.value >= len(balances)": "False"}),
        Mistake("missing version answered", "versions", 1, "success_rate of missing",
                {'request, "conflict"': 'request, "ok", balances[-1], len(balances) - 1'}),
        Mistake("newest version refused", "versions", 1, "success_rate of first",
                {">= len(balances)": ">= len(balances) - 1"}),
        Mistake("whole state in each entry", "versions", 1, PROGRAM_ERROR,
                {"request.value])\n": "request.value, self.results])\n", "key, value):": "key, value, state):"}),
        Mistake("reply before sync", "crashes", 1, LINEARIZABILITY, {"await self.sync()": "self.sync()"}),
        Mistake("event replayed twice", "crashes", 1, LINEARIZABILITY,
                {"in self.log:": "in [*self.log, *self.log[-1:]]:"}),
        Mistake("seen ids lost at restart", "retries", 1, LINEARIZABILITY,
                {"self.apply(*event)": "self.apply(None, *event[1:])"}),
        Mistake("only the latest state kept", "history", 1, "invariant past-versions",
                {"balances[request.value], ": "balances[-1], "}),
    ],
    "leader-election": [
        Mistake("previous term not compared", "divergence", 1, LINEARIZABILITY,
                {" or self.term_at(start) != previous_term": ""}),
        Mistake("conflicting entries kept", "divergence", 1, LINEARIZABILITY, {"self.truncate(index)": "pass"}),
        Mistake("longest log wins", "divergence", 1, LINEARIZABILITY,
                {"log_end >= self.log_end()": "log_end[1] >= len(self.log)"}),
        Mistake("old entries committed by count", "divergence", 1, LINEARIZABILITY,
                {" and self.term_at(on_majority) == term": "",
                 'await self.propose("", "get", 0, 0)': "self.matched[self.me] = len(self.log); self.replicate()"}),
        Mistake("replies matched by index", "divergence", 1, LINEARIZABILITY,
                {"if id in self.waiting:": "if self.committed in self.waiting:", "pop(id)": "pop(self.committed)",
                 "self.waiting[request.id]": "self.waiting[len(self.log) + 1]"}),
        Mistake("truncates at every message", "random-faults", 1, LINEARIZABILITY,
                {"        for index, entry in": "        self.truncate(start)\n        for index, entry in"}),
        Mistake("vote sent before sync", "elections", 1, LINEARIZABILITY,
                {'await self.sync()\n            self.send(sender, "vote"': 'self.send(sender, "vote"'}),
        Mistake("obeys a former leader", "late-messages", 1, f"({LINEARIZABILITY}|{PROGRAM_ERROR})",
                {"if term < self.term or start": "if start"}),
        Mistake("counts votes of earlier terms", "late-messages", 1, f"({LINEARIZABILITY}|{PROGRAM_ERROR})",
                {'(self.role, self.term) != ("candidate", term) or ': ""}),
        Mistake("slow election", "failover", 1, "goodput", {"0.15, 0.3": "1.2, 1.8"}),
        Mistake("no disk", "crashes", 1, LINEARIZABILITY,
                {"def on_start(self):": "def on_start(self):\n        self.truncate(0); self.persist(0, None)"}),
        Mistake("retry applied twice", "crashes", 1, LINEARIZABILITY, {"id not in self.results": "True"}),
        Mistake("vote without log check", "partitions", 1, LINEARIZABILITY, {" and log_end >= self.log_end()": ""}),
        Mistake("acknowledges before sync", "crashes", 1, LINEARIZABILITY,
                {"length))\n        await self.sync()": "length))\n        self.sync()"}),
        Mistake("local reads", "partitions", 2, LINEARIZABILITY,
                {"self.waiting[request.id] = request":
                 'if request.op == "get": return self.reply(request, value=self.registers.get(request.key, 0))\n'
                 "        self.waiting[request.id] = request"}),
        Mistake("no majority", "partitions", 1, LINEARIZABILITY, {"[(len(self.peers) - 1) // 2]": "[-1]"}),
        Mistake("vote counted twice", "partitions", 1, LINEARIZABILITY, {" or sender in self.voters": ""}),
        Mistake("vote forgotten", "elections", 2, LINEARIZABILITY, {'self.saved.get("voted_for")': "None"}),
    ],
    "publish-subscribe": [
        Mistake("slow retries", "backlog", 1, "requests of billing", {"BACKOFF = 0.05": "BACKOFF = 0.9"}),
        Mistake("backlog waits for a publication", "backlog", 1, DELIVERY,
                {"self.durable = len(self.log)": "self.durable = 0"}),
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
        Mistake("no locks", "in-flight", 1, LINEARIZABILITY,
                {"async with self.locks[key]:": "if True:", "async with self.locks[request.key]:": "if True:"}),
        Mistake("move not resumed", "random-faults", 1, "requests of store",
                {"if self.pending:": "if self.pending and not self.restarted:"}),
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
        Mistake("no locks", "in-flight", 2, LINEARIZABILITY,
                {"async with self.locks[key]:": "if True:", "async with self.locks[request.key]:": "if True:"}),
        Mistake("copy not resumed", "random-faults", 1, "requests of legacy",
                {"self.spawn(self.backfill())": "self.restarted or self.spawn(self.backfill())"}),
        Mistake("draws for each request", "canary", 1, LINEARIZABILITY,
                {"self.has_moved(request.key)": "self.random.random() * 100 < self.percent"}),
        Mistake("never moves", "canary", 1, "written_key_share", {"key % 100 < self.percent": "False"}),
        Mistake("moves 30% for any order below 100%", "canary", 1, "written_key_share",
                {"< self.percent": "< (30 if 0 < self.percent < 100 else self.percent)"}),
        Mistake("no backfill", "retire", 1, "requests of legacy", {"self.spawn(self.backfill())": "pass"}),
        Mistake("backfill overwrites newer data", "retire", 1, LINEARIZABILITY, {", expected=0": ""}),
        Mistake("forgets that the copy is done", "facade-crash", 1, "requests of legacy",
                {"self.save(copied=sorted(self.copied))": "pass"}),
    ],
}
