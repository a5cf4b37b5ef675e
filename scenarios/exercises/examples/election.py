"""Leader election with terms and votes: orrery run election.yaml --node server=election.py"""
from orrery import Node


class Server(Node):
    def on_start(self) -> None:
        self.become("follower", self.saved.get("term", 0))

    def become(self, role: str, term: int) -> None:
        self.role, self.term, self.voters = role, term, {self.me}
        self.show(role=role, term=term)
        if role == "leader":
            self.broadcast("heartbeat", term=term)
            self.set_timer("tick", self.settings["heartbeat"])
        else:
            self.set_timer("tick", self.settings["timeout"] * self.random.uniform(1, 2))

    async def enter(self, role: str, term: int) -> None:
        """A server enters each term once, also across crashes, so it votes once in it."""
        self.become(role, term)
        self.save(term=term)
        await self.sync()

    async def on_tick(self) -> None:
        if self.role == "leader":
            return self.become("leader", self.term)
        term = self.term + 1
        await self.enter("candidate", term)
        self.broadcast("request_vote", term=term)

    async def on_request_vote(self, sender: str, term: int) -> None:
        if term > self.term:
            await self.enter("follower", term)
            self.send(sender, "vote", term=term)

    def on_vote(self, sender: str, term: int) -> None:
        if (self.role, self.term) == ("candidate", term):
            self.voters.add(sender)
            if len(self.voters) > len(self.peers) / 2:
                print("elected by", *sorted(self.voters))
                self.become("leader", term)

    def on_heartbeat(self, sender: str, term: int) -> None:
        if term >= self.term:
            self.become("follower", term)
