"""Write a shard router."""
from __future__ import annotations

from orrery import Node, Request


class Router(Node):
    def on_start(self) -> None:
        self.stores = self.groups["store"][:self.settings["stores"]]

    async def on_request(self, request: Request) -> None:
        # TODO: send the request to the store that owns request.key.
        self.relay(request, await self.call(self.stores[0], request))

    async def on_order(self, name: str, value: int) -> None:
        """The order "add-store": use the first `value` stores from now on."""
        # TODO: move the keys that get a new owner.
