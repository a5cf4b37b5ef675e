"""Routes by key. A put goes straight to the owner; a get of a moved key copies it first, as the backfill does."""
from collections import defaultdict

from orrery import Lock, Node


class Facade(Node):
    def on_start(self):
        self.legacy, self.modern = self.groups["legacy"][0], self.groups["modern"][0]
        self.locks = defaultdict(Lock)
        self.copied = set(self.saved.get("copied", []))
        self.begin()

    async def on_order(self, name, value):
        self.save(percent=value)
        await self.sync()
        self.begin()

    def begin(self):
        self.percent = self.saved.get("percent", 0)
        self.spawn(self.backfill())

    def has_moved(self, key):
        return key % 100 < self.percent

    async def backfill(self):
        for key in filter(self.has_moved, range(1, self.settings["keys"] + 1)):
            async with self.locks[key]:
                await self.copy(key)
        self.save(copied=sorted(self.copied))
        await self.sync()

    async def copy(self, key):
        while key not in self.copied:
            old = await self.call(self.legacy, op="get", key=key)
            if not old.ok:
                await self.sleep(0.1)
                continue
            new = await self.call(self.modern, op="put", key=key, value=old.value, expected=0)
            if new.status in ("ok", "conflict"):
                self.copied.add(key)

    async def on_request(self, request):
        async with self.locks[request.key]:
            is_modern = self.has_moved(request.key)
            if is_modern and request.op == "get":
                await self.copy(request.key)
            self.relay(request, await self.call(self.modern if is_modern else self.legacy, request))
