"""Proxies without the cycle of closed, open and half-open."""
from orrery import Request


class PassThrough:
    async def on_request(self, request: Request) -> None:
        self.relay(request, await self.call(self.groups["backend"][0], request))


class OnlyReportsOpen:
    async def on_request(self, request: Request) -> None:
        answer = await self.call(self.groups["backend"][0], request, 0.3)
        self.show(state="closed" if answer.ok else "open")
        self.reply(request, "ok" if answer.ok else "rejected")


class RateLimiter(PassThrough):
    next_call, refusal = 0, "rejected"

    async def on_request(self, request: Request) -> None:
        if self.now < self.next_call:
            return self.reply(request, self.refusal)
        self.next_call = self.now + 1
        await super().on_request(request)


class InventsSuccesses(RateLimiter):
    refusal = "ok"


class GivesUpForGood:
    failures = 0

    async def on_request(self, request: Request) -> None:
        if self.failures >= 40:
            return self.reply(request, "rejected")
        answer = await self.call(self.groups["backend"][0], request)
        self.failures += not answer.ok
        self.relay(request, answer)
