"""Sends a request to the server that last answered for its shard, and to all servers if that one is silent."""
from layout import GROUPS
from orrery import Node

TIMEOUT = 0.1


class Router(Node):
    def on_start(self):
        self.servers = [server for group in GROUPS for server in self.groups[group]]
        self.routes, self.waiting = {}, {}

    async def on_request(self, request):
        shard = request.key // 10
        command = {"id": request.id, "op": request.op, "shard": shard, "key": request.key, "value": request.value}
        self.waiting[request.id] = request
        if shard in self.routes:
            self.send(self.routes[shard], "command", command=command)
            await self.sleep(TIMEOUT)
        if request.id in self.waiting:
            for server in self.servers:
                self.send(server, "command", command=command)

    def on_result(self, sender, id, result):
        if request := self.waiting.pop(id, None):
            self.routes[request.key // 10] = sender
            self.reply(request, value=result)
