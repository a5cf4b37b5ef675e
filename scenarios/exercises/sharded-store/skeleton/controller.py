"""The controller of the sharded store."""
from __future__ import annotations

from orrery import Node


class Controller(Node):
    def on_start(self) -> None:
        """Also runs after a crash."""
        # TODO: resume the moves that have not finished.

    async def on_order(self, name: str, value: int) -> None:
        """Moves the shard `value` to the group `name`."""
        # TODO: make the order durable, freeze the shard at its owner and install it at the destination.
