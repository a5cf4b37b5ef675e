"""Applies an event only after its sync, so reads never wait."""
from orrery import Node


class Ledger(Node):
    async def on_start(self):
        self.history, self.results, self.applied = {}, {}, 0
        self.apply(len(self.log))
        self.recovered = self.sync()  # a killed process can leave unsynced entries

    def apply(self, length):
        for event in self.log[self.applied:length]:
            self.applied += 1
            if event["id"] not in self.results:
                balances = self.history.setdefault(event["account"], [0])
                balances.append(event["amount"] + (balances[-1] if event["type"] == "add" else 0))
                self.results[event["id"]] = len(balances) - 1

    async def on_request(self, request):
        await self.recovered
        if request.op in ("add", "put"):
            self.append({"id": request.id, "type": request.op, "account": request.key, "amount": request.value})
            length = len(self.log)
            await self.sync()
            self.apply(length)
        balances = self.history.get(request.key, [0])
        version = request.value if request.op == "get-version" else self.results.get(request.id, len(balances) - 1)
        if version >= len(balances):
            return self.reply(request, "conflict")
        self.reply(request, "ok", balances[version], version)
