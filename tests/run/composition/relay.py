"""The program of the contract tests: it forwards to the group that it calls, or else is a store itself."""
import time

from orrery import Node


class Relay(Node):
    def on_start(self):
        self.rows = {key: (value, version) for key, value, version in self.log}
        self.callee = 0

    def on_order(self, name, value):
        self.show(order=name)

    async def on_request(self, request):
        nodes = self.groups.get(self.settings["target"])
        await (self.forward(request, nodes) if nodes else self.store(request))

    async def store(self, request):
        value, version = self.rows.get(request.key, (0, 0))
        if request.op != "get":
            if request.expected not in (None, version):
                return self.reply(request, "conflict", value, version)
            value, version = self.rows[request.key] = request.value + (value if request.op == "add" else 0), version + 1
            self.append([request.key, value, version])
        await self.sync()
        await self.sleep(time.time() % 0.0007)  # so that the faults of both clocks have an effect
        self.reply(request, "ok", value, version)

    async def forward(self, request, nodes):
        for _ in range(10):
            answer = await self.call(nodes[self.callee % len(nodes)], request)
            if answer.status in ("ok", "conflict"):
                break
            self.callee = nodes.index(answer.to) if answer.to in nodes else self.callee + 1
            await self.sleep(0.02)
        self.relay(request, answer)
