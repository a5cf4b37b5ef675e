"""Opens when half of the last 20 calls have failed, and probes as rarely as the task allows."""
from orrery import Node


class Proxy(Node):
    def on_start(self):
        self.window, self.probe_at = [], None

    async def on_request(self, request):
        is_probe = self.probe_at is not None
        if is_probe:
            if self.now < self.probe_at:
                return self.reply(request, "rejected")
            self.probe_at = self.now + 1.95
        answer = await self.call(self.groups["backend"][0], request, 0.9)
        self.relay(request, answer)
        if is_probe and answer.ok:
            self.on_start()
        elif self.probe_at is None:
            self.window = [*self.window[-19:], answer.ok]
            if self.window.count(False) >= 10:
                self.probe_at = self.now + 1.95
