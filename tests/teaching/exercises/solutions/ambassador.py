"""Retries in round-robin order within the deadline. A charge that may have arrived stays with its replica."""
from orrery import Node

ATTEMPTS = 4
TIMEOUT = 0.1


class Ambassador(Node):
    def on_start(self):
        self.turn = 0

    async def on_request(self, request):
        replicas = self.groups["backend"]
        deadline = self.now + request.left
        self.turn += 1
        position, may_have_effect = self.turn, False
        for attempt in range(ATTEMPTS):
            if self.now >= deadline:
                break
            answer = await self.call(replicas[position % len(replicas)], request, TIMEOUT)
            if answer.ok:
                return self.relay(request, answer)
            may_have_effect = may_have_effect or answer.status in ("timeout", "unknown")
            if request.op == "get" or not may_have_effect:
                position += 1
        self.reply(request, "unknown" if may_have_effect else "failed")
