"""Facades that do not migrate step by step."""
from collections import defaultdict

from orrery import Lock, Request


class LegacyDoesAll:
    def owner(self, key: int) -> str:
        return "legacy"

    async def on_request(self, request: Request) -> None:
        self.relay(request, await self.call(self.groups[self.owner(request.key)][0], request))

    async def on_order(self, name: str, value: int) -> None:
        self.save(percent=value)
        await self.sync()


class ModernDoesAll(LegacyDoesAll):
    def owner(self, key: int) -> str:
        return "modern"


class SplitsFromTheStart(LegacyDoesAll):
    def owner(self, key: int) -> str:
        return "modern" if key <= 30 else "legacy"


class SwitchesWithoutCopying(LegacyDoesAll):
    def owner(self, key: int) -> str:
        return "modern" if key <= self.saved.get("percent", 0) else "legacy"


class KeepsTheDataItself(SwitchesWithoutCopying):
    async def on_request(self, request: Request) -> None:
        if request.op == "put":
            self.save(**{str(request.key): request.value})
        value = self.saved.get(str(request.key), 0)
        await self.sync()
        self.reply(request, value=value)


class IgnoresTheSystemsAnswers(KeepsTheDataItself):
    async def on_request(self, request: Request) -> None:
        self.call(self.groups[self.owner(request.key)][0], request)
        await super().on_request(request)


class MovesEverythingAtOnce(LegacyDoesAll):
    async def on_start(self) -> None:
        self.locks = defaultdict(Lock)
        if self.saved.get("percent"):
            await self.move()

    def owner(self, key: int) -> str:
        return "modern" if key <= self.saved.get("moved", 0) else "legacy"

    async def on_request(self, request: Request) -> None:
        async with self.locks[request.key]:
            await super().on_request(request)

    async def on_order(self, name: str, value: int) -> None:
        await super().on_order(name, value)
        await self.move()

    async def move(self) -> None:
        for key in range(1, 101):
            async with self.locks[key]:
                if self.owner(key) == "legacy":
                    old = await self.call(self.groups["legacy"][0], op="get", key=key)
                    await self.call(self.groups["modern"][0], op="put", key=key, value=old.value)
                    self.save(moved=key)
                    await self.sync()
