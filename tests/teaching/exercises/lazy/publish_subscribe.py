"""Topics that keep no durable backlog."""
from collections import defaultdict

from orrery import Lock, Request


class PassThrough:
    def on_request(self, request: Request) -> None:
        for group in ("billing", "mailer"):
            self.call(self.groups[group][0], request)
        self.reply(request)


class LeavesRetriesToThePublisher:
    async def on_request(self, request: Request) -> None:
        calls = [self.call(self.groups[group][0], request, 0.1) for group in ("billing", "mailer")]
        self.reply(request, "ok" if all([(await call).ok for call in calls]) else "unknown")


class WaitsForTheSubscribers:
    async def deliver(self, group: str, request: Request) -> None:
        while not (await self.call(self.groups[group][0], request, 0.1)).ok:
            await self.sleep(0.05)

    async def on_request(self, request: Request) -> None:
        for delivery in [self.spawn(self.deliver(group, request)) for group in ("billing", "mailer")]:
            await delivery
        self.reply(request)


class MemoryOnly(WaitsForTheSubscribers):
    def on_start(self) -> None:
        self.queues = defaultdict(Lock)

    async def enqueue(self, group: str, request: Request) -> None:
        async with self.queues[group]:
            await self.deliver(group, request)

    async def on_request(self, request: Request) -> None:
        for group in ("billing", "mailer"):
            self.spawn(self.enqueue(group, request))
        self.reply(request)


class NeverReadsItsLog(MemoryOnly):
    async def on_request(self, request: Request) -> None:
        self.append([request.id, request.key, request.value])
        await self.sync()
        await super().on_request(request)
