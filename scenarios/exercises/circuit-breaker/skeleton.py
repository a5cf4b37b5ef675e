"""Write a circuit breaker."""
from __future__ import annotations

from orrery import Node, Request


class Proxy(Node):
    def on_start(self) -> None:
        self.backend = self.groups["backend"][0]

    async def on_request(self, request: Request) -> None:
        # TODO: forward the request with `await self.call(self.backend, request, timeout)`, unless the breaker is open.
        self.reply(request, "rejected")
