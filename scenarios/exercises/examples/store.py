"""A durable key-value store: orrery run store.yaml --node store=store.py"""
from __future__ import annotations

from orrery import Node, Request


class Store(Node):
    def on_start(self) -> None:
        self.data: dict[int, int] = {}
        self.results: dict[str, int] = {}  # by request id, so that a retry is not applied again
        for request_id, key, value in self.log:
            self.data[key] = self.results[request_id] = value
        print("recovered", len(self.log), "writes")

    async def on_request(self, request: Request) -> None:
        value = self.results.get(request.id, self.data.get(request.key, 0))
        if request.op != "get" and request.id not in self.results:
            value = request.value + (value if request.op == "add" else 0)
            self.data[request.key] = self.results[request.id] = value
            self.append([request.id, request.key, value])
            self.show(writes=len(self.log))
        await self.sync()  # also for a read: it must not return a value that a crash can still undo
        self.reply(request, value=value)
