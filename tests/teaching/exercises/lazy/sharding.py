"""Routers that do not divide the keys, or never give a key a new owner."""
from orrery import Request


class OneStoreDoesAll:
    def owner(self, key: int) -> str:
        return self.groups["store"][0]

    async def on_request(self, request: Request) -> None:
        self.relay(request, await self.call(self.owner(request.key), request))

    async def on_order(self, name: str, value: int) -> None:
        self.save(grown=True)
        await self.sync()


class IgnoresTheOrder(OneStoreDoesAll):
    def owner(self, key: int) -> str:
        return self.groups["store"][key % 3]


class OnlyPretendsToMove(IgnoresTheOrder):
    async def on_order(self, name: str, value: int) -> None:
        for key in range(4, 61, 4):
            self.call(self.groups["store"][3], op="put", key=key, value=0)


class SwitchesWithoutCopying(OneStoreDoesAll):
    def owner(self, key: int) -> str:
        return self.groups["store"][3 if self.saved.get("grown") and key % 4 == 0 else key % 3]


class WritesToEveryStore(OneStoreDoesAll):
    async def on_request(self, request: Request) -> None:
        for store in self.groups["store"][1:]:
            self.call(store, request)
        await super().on_request(request)


class KeepsTheDataItself(SwitchesWithoutCopying):
    async def on_request(self, request: Request) -> None:
        self.call(self.owner(request.key), request)
        if request.op == "put":
            self.save(**{str(request.key): request.value})
        value = self.saved.get(str(request.key), 0)
        await self.sync()
        self.reply(request, value=value)
