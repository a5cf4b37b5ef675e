"""Write an event-sourced ledger."""
from __future__ import annotations

from orrery import Node, Request


class Ledger(Node):
    def on_start(self) -> None:
        self.balances: dict[int, int] = {}
        # TODO: replay the events in self.log.

    async def on_request(self, request: Request) -> None:
        if request.op == "get":
            self.reply(request, value=self.balances.get(request.key, 0), version=0)
        else:
            # TODO: handle "add" and "put" with self.append() and `await self.sync()`, then "get-version".
            self.reply(request, "failed")
