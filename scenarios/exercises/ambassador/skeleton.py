"""Write an ambassador that retries."""
from __future__ import annotations

from orrery import Node, Request


class Ambassador(Node):
    def on_start(self) -> None:
        self.replicas = self.groups["backend"]

    async def on_request(self, request: Request) -> None:
        # TODO: make attempts with `await self.call(replica, request, timeout)` until one succeeds.
        self.reply(request, "failed")
