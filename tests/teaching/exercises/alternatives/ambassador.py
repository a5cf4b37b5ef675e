"""Three attempts with exponential backoff. A charge never changes its replica."""
from orrery import Node


class Ambassador(Node):
    async def on_request(self, request):
        replicas = self.random.sample(self.groups["backend"], 3)
        deadline, status = self.now + request.left, "failed"
        for attempt in range(3):
            if self.now >= deadline:
                break
            answer = await self.call(replicas[attempt if request.op == "get" else 0], request, 0.05)
            if answer.ok:
                return self.relay(request, answer)
            if answer.status != "failed":
                status = "unknown"
            await self.sleep(0.04 * 2 ** attempt)
        self.reply(request, status)
