"""The router of the sharded store."""
from __future__ import annotations

from orrery import Node, Request


class Router(Node):
    def on_start(self) -> None:
        self.waiting: dict[str, Request] = {}

    def on_request(self, request: Request) -> None:
        self.waiting[request.id] = request
        command = {"id": request.id, "op": request.op, "shard": request.key // 10, "key": request.key,
                   "value": request.value}
        # TODO: find the leader of the group that owns the shard, and remember it.
        self.send(self.groups["store-a"][0], "command", command=command)

    def on_result(self, sender: str, id: str, result: int) -> None:
        if id in self.waiting:
            self.reply(self.waiting.pop(id), value=result)
