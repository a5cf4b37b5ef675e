"""Routers that do not use the views, or do not hide their delay."""
from orrery import Request


class StoreDoesAll:
    async def on_request(self, request: Request) -> None:
        self.relay(request, await self.call(self.groups["store"][0], request))


class PassThrough:
    async def on_request(self, request: Request) -> None:
        self.relay(request, await self.call(self.groups["view" if request.op == "get" else "store"][0], request))


class ReadsFromMemory:
    def on_start(self) -> None:
        self.latest = {}

    async def on_request(self, request: Request) -> None:
        if request.op == "put":
            answer = await self.call(self.groups["store"][0], request)
            self.latest[request.key] = answer.value, answer.version
        self.reply(request, "ok", *self.latest.get(request.key, (0, 0)))


class IgnoresTheViewsAnswers(ReadsFromMemory):
    async def on_request(self, request: Request) -> None:
        for view in self.groups["view"] if request.op == "get" else ():
            self.call(view, request)
        await super().on_request(request)
