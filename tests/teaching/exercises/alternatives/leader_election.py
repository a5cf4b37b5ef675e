"""Paxos on the whole state: a leader's ballot replicates numbered snapshots, so there is no log to repair."""
from orrery import Node


class Server(Node):
    def on_start(self):
        self.ballot = self.saved.get("ballot", [0, ""])
        self.state = self.saved.get("state", {"stamp": [0, "", 0], "values": {}, "results": {}})
        self.follow(None)

    def follow(self, leader):
        self.leader, self.promises, self.waiting = leader, None, []
        self.set_timer("tick", self.random.uniform(0.25, 0.5))

    def admits(self, sender, ballot, leader):
        if ballot < self.ballot:
            self.send(sender, "refused", ballot=self.ballot)
            return False
        if ballot > self.ballot:
            self.ballot = ballot
            self.save(ballot=ballot)
        self.follow(leader)
        return True

    def on_refused(self, sender, ballot):
        if ballot > self.ballot:
            self.admits(sender, ballot, None)

    async def on_tick(self):
        if self.leader == self.me:
            return await self.propose()
        ballot = [self.ballot[0] + 1, self.me]
        self.admits(self.me, ballot, None)
        await self.sync()
        if ballot == self.ballot:
            self.promises = {self.me: self.state}
            self.broadcast("prepare", ballot=ballot)

    async def on_prepare(self, sender, ballot):
        if self.admits(sender, ballot, None):
            state = self.state
            await self.sync()
            self.send(sender, "promise", ballot=ballot, state=state)

    async def on_promise(self, sender, ballot, state):
        if ballot == self.ballot and self.promises:
            self.promises[sender] = state
            if 2 * len(self.promises) > len(self.peers):
                self.state = max(self.promises.values(), key=lambda state: state["stamp"])
                self.leader, self.promises, self.accepted = self.me, None, dict.fromkeys(self.peers, 0)
                await self.propose()

    async def propose(self):
        ballot, number = self.ballot, self.state["stamp"][2] + 1
        self.state = {**self.state, "stamp": [*ballot, number]}
        self.save(state=self.state)
        self.broadcast("accept", state=self.state)
        self.set_timer("tick", 0.08)
        await self.sync()
        self.on_accepted(self.me, [*ballot, number])

    async def on_accept(self, sender, state):
        if self.admits(sender, state["stamp"][:2], sender):
            if state["stamp"] > self.state["stamp"]:
                self.state = state
                self.save(state=state)
            await self.sync()
            self.send(sender, "accepted", stamp=state["stamp"])

    def on_accepted(self, sender, stamp):
        if self.leader == self.me and stamp[:2] == self.ballot:
            self.accepted[sender] = max(self.accepted[sender], stamp[2])
            chosen = sorted(self.accepted.values())[len(self.peers) // 2]
            while self.waiting and self.waiting[0][0] <= chosen:
                request = self.waiting.pop(0)[1]
                self.reply(request, value=self.state["results"][request.id])

    async def on_request(self, request):
        if self.leader != self.me:
            return self.reply(request, "redirected", to=self.leader)
        values, results, key = self.state["values"], self.state["results"], str(request.key)
        if request.id not in results:
            old = values.get(key, 0)
            new = {"get": old, "put": request.value, "add": old + request.value}[request.op]
            self.state = {**self.state, "values": {**values, key: new}, "results": {**results, request.id: new}}
        self.waiting.append((self.state["stamp"][2] + 1, request))
        await self.propose()
