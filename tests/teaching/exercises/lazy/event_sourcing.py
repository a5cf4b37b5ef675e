"""Ledgers that do not derive their state from a log of events."""
import copy

from orrery import Request


class MemoryOnly:
    def on_start(self) -> None:
        self.history, self.versions = {}, {}

    def store(self, request: Request) -> None:
        pass

    async def on_request(self, request: Request) -> None:
        balances = self.history.setdefault(str(request.key), [0])
        if request.op in ("add", "put") and request.id not in self.versions:
            self.versions[request.id] = len(balances)
            balances.append(request.value + (balances[-1] if request.op == "add" else 0))
            self.store(request)
        version = request.value if request.op == "get-version" else self.versions.get(request.id, len(balances) - 1)
        if version >= len(balances):
            return self.reply(request, "conflict")
        await self.sync()
        self.reply(request, "ok", balances[version], version)


class NeverReplays(MemoryOnly):
    def store(self, request: Request) -> None:
        self.append([request.op, request.key, request.value])


class StoresItsWholeMemory(MemoryOnly):
    def on_start(self) -> None:
        self.history, self.versions = copy.deepcopy(self.log[-1]) if self.log else ({}, {})

    def store(self, request: Request) -> None:
        self.append([self.history, self.versions])


class StoresCurrentBalances:
    async def on_request(self, request: Request) -> None:
        if request.op == "get-version":
            return self.reply(request, "conflict")
        accounts = self.log[-1] if self.log else {}
        balance, version = accounts.get(str(request.key), (0, 0))
        if request.op != "get":
            balance, version = request.value + (balance if request.op == "add" else 0), version + 1
            self.append({**accounts, str(request.key): [balance, version]})
        await self.sync()
        self.reply(request, "ok", balance, version)
