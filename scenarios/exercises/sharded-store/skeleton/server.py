"""A server of store-a, store-b or store-c."""
from __future__ import annotations

from typing import Any

from orrery import Node

FIRST_OWNERS = {1: "store-a", 2: "store-a", 3: "store-b", 4: "store-b"}


class Server(Node):
    def on_start(self) -> None:
        self.group = self.me.rpartition("-")[0]
        self.shards = {shard for shard, owner in FIRST_OWNERS.items() if owner == self.group}
        # TODO: elect a leader among self.peers.

    async def on_command(self, sender: str, command: dict[str, Any]) -> None:
        """A router or the controller asks this group to carry out a command."""
        # TODO: the leader replicates the command, applies it and answers, as in
        # self.send(sender, "result", id=command["id"], result=value).
