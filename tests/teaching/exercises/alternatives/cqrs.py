"""Prefers the first view, and avoids a silent view for 1.8 s."""
from orrery import Node


class Router(Node):
    def on_start(self):
        self.avoided_until = dict.fromkeys(self.groups["view"], 0)

    async def on_request(self, request):
        for view in self.groups["view"] if request.op == "get" else ():
            if self.now >= self.avoided_until[view]:
                answer = await self.call(view, request, 0.15)
                if answer.ok:
                    return self.relay(request, answer)
                if answer.status == "timeout":
                    self.avoided_until[view] = self.now + 1.8
        self.relay(request, await self.call(self.groups["store"][0], request))
