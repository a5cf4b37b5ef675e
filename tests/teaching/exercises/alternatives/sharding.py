"""Stops the world: waits for the requests in flight, copies all moving keys at once, and then goes on."""
from orrery import Lock, Node


class Router(Node):
    async def on_start(self):
        self.gate, self.calls = Lock(), []
        await self.move()

    def owner(self, key, order):
        return self.groups["store"][3 if order and key % 4 == 0 else key % 3]

    async def on_order(self, name, value):
        self.save(order=value)
        await self.sync()
        await self.move()

    async def move(self):
        async with self.gate:
            old, new = self.saved.get("done", 0), self.saved.get("order", 0)
            if old == new:
                return
            await self.sync()
            for call in self.calls:
                await call
            keys = range(1, self.settings["keys"] + 1)
            for copy in [self.spawn(self.copy(key, self.owner(key, old), self.owner(key, new))) for key in keys]:
                await copy
            self.save(done=new)
            await self.sync()

    async def copy(self, key, source, target):
        if source != target:
            answer = await self.call(source, op="get", key=key)
            await self.call(target, op="put", key=key, value=answer.value, expected=0)

    async def on_request(self, request):
        async with self.gate:
            call = self.call(self.owner(request.key, self.saved.get("done", 0)), request)
            self.calls = [call, *(other for other in self.calls if not other.done)]
        self.relay(request, await call)
