"""Write a replicated store with a leader."""
from __future__ import annotations

from orrery import Node, Request


class Server(Node):
    def on_start(self) -> None:
        self.term: int = self.saved.get("term", 0)
        self.leader: str | None = None
        self.become("follower")

    def become(self, role: str) -> None:
        self.role = role
        self.show(role=role, term=self.term)
        self.set_timer("tick", 0.05 if role == "leader" else self.random.uniform(0.15, 0.3))

    async def on_tick(self) -> None:
        # TODO: a leader sends heartbeats. Any other server starts an election, as in
        # self.broadcast("request_vote", term=self.term).
        self.become(self.role)

    async def on_request_vote(self, sender: str, term: int) -> None:
        """A candidate asks for this server's vote."""
        # TODO: grant at most one vote in a term.

    async def on_request(self, request: Request) -> None:
        # TODO: the leader replicates the request, applies it and replies with the result.
        self.reply(request, "redirected", to=self.leader)
