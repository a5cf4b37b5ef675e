"""Raft (Ongaro and Ousterhout 2014, figure 2). A subclass calls propose() and defines apply()."""
from orrery import Node

HEARTBEAT = 0.06
ELECTION_TIMEOUT = 0.15, 0.3
BATCH = 64


class Raft(Node):
    def on_start(self):
        self.term, self.voted_for = self.saved.get("term", 0), self.saved.get("voted_for")
        self.committed = 0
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
            if self.role != "follower":
                self.become("follower")

    def term_at(self, length):
        return self.log[length - 1][0] if length else 0

    def log_end(self):
        return [self.term_at(len(self.log)), len(self.log)]

    async def on_tick(self):
        if self.role == "leader":
            return self.replicate()
        term = self.term + 1
        self.persist(term, self.me)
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
        """In a group of three, one vote besides the candidate's own is a majority."""
        if (self.role, self.term) == ("candidate", term):
            self.sent = dict.fromkeys(self.others, len(self.log))
            self.matched = dict.fromkeys(self.peers, 0)
            await self.propose(None)

    async def propose(self, command):
        self.append([self.term, command])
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
            self.become("follower")
        if term < self.term or start > len(self.log) or self.term_at(start) != previous_term:
            return self.send(sender, "appended", term=self.term, ok=False, length=self.resend_from(start))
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

    def resend_from(self, start):
        """The end of the log, or the start of the conflicting term (section 5.3)."""
        if start > len(self.log):
            return len(self.log)
        return sum(term < self.term_at(start) for term, _ in self.log)

    def on_appended(self, sender, term, ok, length):
        self.observe(term)
        if (self.role, self.term) != ("leader", term):
            return
        if not ok:
            self.sent[sender] = min(length, len(self.log))
            return
        self.matched[sender] = max(length, self.matched[sender])
        on_majority = sorted(self.matched.values())[1]
        if self.term_at(on_majority) == term:
            self.commit(on_majority)

    def commit(self, length):
        for _, command in self.log[self.committed:length]:
            self.committed += 1
            if command is not None:
                self.apply(command)
