"""Raft (Ongaro and Ousterhout 2014, figure 2). Reads go through the log, like writes."""
from orrery import Node

HEARTBEAT = 0.06
ELECTION_TIMEOUT = 0.15, 0.3
BATCH = 64


class Server(Node):
    def on_start(self):
        self.term, self.voted_for = self.saved.get("term", 0), self.saved.get("voted_for")
        self.leader, self.committed = None, 0
        self.registers, self.results, self.waiting = {}, {}, {}
        self.become("follower")

    def become(self, role):
        self.role = role
        self.show(role=role, term=self.term)
        self.set_timer("tick", HEARTBEAT if role == "leader" else self.random.uniform(*ELECTION_TIMEOUT))

    def persist(self, term, voted_for):
        self.term, self.voted_for = term, voted_for
        self.save(term=term, voted_for=voted_for)

    def observe(self, term):
        if term > self.term:
            self.persist(term, None)
            self.leader = None
            if self.role != "follower":
                self.become("follower")

    def term_at(self, length):
        return self.log[length - 1][0] if length else 0

    def log_end(self):
        return [self.term_at(len(self.log)), len(self.log)]

    async def on_tick(self):
        if self.role == "leader":
            self.replicate()
            return
        term = self.term + 1
        self.persist(term, self.me)
        self.leader, self.voters = None, [self.me]
        self.become("candidate")
        await self.sync()
        if term == self.term:
            self.broadcast("request_vote", term=term, log_end=self.log_end())

    async def on_request_vote(self, sender, term, log_end):
        self.observe(term)
        if term == self.term and self.voted_for in (None, sender) and log_end >= self.log_end():
            self.persist(term, sender)
            self.become("follower")
            await self.sync()
            self.send(sender, "vote", term=term)

    async def on_vote(self, sender, term):
        if (self.role, self.term) != ("candidate", term) or sender in self.voters:
            return
        self.voters.append(sender)
        if 2 * len(self.voters) > len(self.peers):
            self.sent = dict.fromkeys(self.others, len(self.log))
            self.matched = dict.fromkeys(self.peers, 0)
            await self.propose("", "get", 0, 0)

    async def propose(self, *command):
        self.append([self.term, *command])
        term, length = self.log_end()
        self.replicate()
        await self.sync()
        self.on_appended(self.me, term, True, length)

    def replicate(self):
        self.become("leader")
        for follower, start in self.sent.items():
            entries = self.log[start:start + BATCH]
            self.send(follower, "append_entries", term=self.term, start=start, previous_term=self.term_at(start),
                      entries=entries, committed=self.committed)
            self.sent[follower] += len(entries)

    async def on_append_entries(self, sender, term, start, previous_term, entries, committed):
        self.observe(term)
        if term == self.term:
            self.leader = sender
            self.become("follower")
        if term < self.term or start > len(self.log) or self.term_at(start) != previous_term:
            resend_from = min(self.committed, max(start - 1, 0))
            return self.send(sender, "appended", term=self.term, ok=False, length=resend_from)
        for index, entry in enumerate(entries, start):
            if index < len(self.log) and self.log[index][0] != entry[0]:
                self.truncate(index)
            if index == len(self.log):
                self.append(entry)
        length = start + len(entries)
        self.commit(min(committed, length))
        await self.sync()
        if term == self.term:
            self.send(sender, "appended", term=term, ok=True, length=length)

    def on_appended(self, sender, term, ok, length):
        self.observe(term)
        if (self.role, self.term) != ("leader", term):
            return
        if not ok:
            self.sent[sender] = min(length, len(self.log))
            return
        self.matched[sender] = max(length, self.matched[sender])
        on_majority = sorted(self.matched.values())[(len(self.peers) - 1) // 2]
        if on_majority <= len(self.log) and self.term_at(on_majority) == term:
            self.commit(on_majority)

    def commit(self, length):
        for _, id, op, key, value in self.log[self.committed:length]:
            self.committed += 1
            if id not in self.results:
                if op != "get":
                    self.registers[key] = value + (self.registers.get(key, 0) if op == "add" else 0)
                self.results[id] = self.registers.get(key, 0)
            if id in self.waiting:
                self.reply(self.waiting.pop(id), value=self.results[id])

    async def on_request(self, request):
        if self.role != "leader":
            return self.reply(request, "redirected", to=self.leader)
        self.waiting[request.id] = request
        await self.propose(request.id, request.op, request.key, request.value)
