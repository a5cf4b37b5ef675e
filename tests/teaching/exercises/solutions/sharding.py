"""Rendezvous hashing. A key is copied under its lock, by the first request for it or by the background pass."""
import hashlib
from collections import defaultdict

from orrery import Lock, Node


def owner(key, stores):
    return max(stores, key=lambda store: hashlib.sha256(f"{key} {store}".encode()).digest())


class Router(Node):
    def on_start(self):
        self.locks = defaultdict(Lock)
        self.begin()

    async def on_order(self, name, value):
        self.save(stores=value, previous=len(self.stores))
        await self.sync()
        self.begin()

    def begin(self):
        self.stores = self.groups["store"][:self.saved.get("stores", self.settings["stores"])]
        self.previous = self.stores[:self.saved.get("previous", len(self.stores))]
        self.pending = {key for key in range(1, self.settings["keys"] + 1)
                        if owner(key, self.previous) != owner(key, self.stores)}
        if self.pending:
            self.spawn(self.rebalance())

    async def rebalance(self):
        for key in sorted(self.pending):
            async with self.locks[key]:
                await self.copy(key)
        self.save(previous=len(self.stores))
        await self.sync()

    async def copy(self, key):
        while key in self.pending:
            old = await self.call(owner(key, self.previous), op="get", key=key)
            if not old.ok:
                continue
            new = await self.call(owner(key, self.stores), op="put", key=key, value=old.value, expected=0)
            if new.status in ("ok", "conflict"):
                self.pending.discard(key)

    async def on_request(self, request):
        async with self.locks[request.key]:
            await self.copy(request.key)
            self.relay(request, await self.call(owner(request.key, self.stores), request))
