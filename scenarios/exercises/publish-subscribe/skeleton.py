"""Write a durable topic."""
from __future__ import annotations

from orrery import Node, Request


class Topic(Node):
    def on_start(self) -> None:
        for group in ("billing", "mailer"):
            self.spawn(self.push(self.groups[group][0]))

    async def on_request(self, request: Request) -> None:
        # TODO: store the message before you acknowledge it.
        self.reply(request)

    async def push(self, subscriber: str) -> None:
        """Runs in the background, once for each subscriber."""
        # TODO: deliver the stored messages. While there are none, `await self.sleep(0.02)` or an `orrery.Future`.
