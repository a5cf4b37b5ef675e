"""Opens after five consecutive failures, and sends one probe at a time."""
from orrery import Node

THRESHOLD = 5
COOLDOWN = 1.0
TIMEOUT = 0.5


class Proxy(Node):
    def on_start(self):
        self.failures = 0
        self.become("closed")

    def become(self, state):
        self.state = state
        self.show(state=state)
        if state == "open":
            self.set_timer("cooldown", COOLDOWN)

    def on_cooldown(self):
        self.become("half_open")

    async def on_request(self, request):
        if self.state in ("open", "probing"):
            return self.reply(request, "rejected")
        is_probe = self.state == "half_open"
        if is_probe:
            self.become("probing")
        answer = await self.call(self.groups["backend"][0], request, TIMEOUT)
        self.relay(request, answer)
        has_failed = not answer.ok
        if is_probe:
            self.failures = 0
            self.become("open" if has_failed else "closed")
        elif self.state == "closed":
            self.failures = self.failures + 1 if has_failed else 0
            if self.failures >= THRESHOLD:
                self.become("open")
