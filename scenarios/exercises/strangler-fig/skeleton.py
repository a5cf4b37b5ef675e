"""Write a migration facade."""
from __future__ import annotations

from orrery import Node, Request


class Facade(Node):
    def on_start(self) -> None:
        self.legacy = self.groups["legacy"][0]
        self.modern = self.groups["modern"][0]

    async def on_request(self, request: Request) -> None:
        # TODO: forward the request to the system that owns request.key, and relay the answer.
        self.reply(request, "failed")

    async def on_order(self, name: str, value: int) -> None:
        """The order "migrate": the modern system is to own `value` percent of the keys."""
        # TODO: save the order, and copy the keys that move.
