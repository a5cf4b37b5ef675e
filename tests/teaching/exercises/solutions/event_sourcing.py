"""Derives all state from the log, and syncs before each reply."""
from collections import defaultdict

from orrery import Node


class Ledger(Node):
    def on_start(self):
        self.balances = defaultdict(lambda: [0])  # by account, then by version
        self.results = {}  # by request id
        for event in self.log:
            self.apply(*event)

    def apply(self, id, op, key, value):
        balances = self.balances[key]
        balances.append(value if op == "put" else balances[-1] + value)
        self.results[id] = balances[-1], len(balances) - 1

    async def on_request(self, request):
        balances = self.balances[request.key]
        if request.op == "get":
            result = balances[-1], len(balances) - 1
        elif request.op == "get-version":
            if request.value >= len(balances):
                return self.reply(request, "conflict")
            result = balances[request.value], request.value
        else:
            if request.id not in self.results:
                self.append([request.id, request.op, request.key, request.value])
                self.apply(*self.log[-1])
            result = self.results[request.id]
        await self.sync()
        self.reply(request, "ok", *result)
