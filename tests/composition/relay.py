"""The program of the contract tests: it forwards to the group that it calls, or else is a store itself."""
import time

from orrery import Node


class Relay(Node):
    def on_start(self):
        self.data = dict(self.log)
        self.callee = 0

    def on_order(self, name, value):
        self.show(order=name)

    async def on_request(self, request):
        nodes = self.groups.get(self.settings["target"], [])
        if not nodes:
            if request.op != "get":
                self.data[request.key] = request.value + (self.data.get(request.key, 0) if request.op == "add" else 0)
                self.append([request.key, self.data[request.key]])
            value = self.data.get(request.key, 0)
            await self.sync()
            await self.sleep(time.time() % 0.0007)  # so that the faults of both clocks have an effect
            return self.reply(request, value=value)
        for _ in range(10):
            answer = await self.call(nodes[self.callee % len(nodes)], request)
            if answer.ok:
                break
            self.callee = nodes.index(answer.to) if answer.to in nodes else self.callee + 1
            await self.sleep(0.02)
        self.relay(request, answer)
