"""Asks each view in turn, and the store if none is recent enough."""
from orrery import Node

VIEW_TIMEOUT = 0.05


class Router(Node):
    async def on_request(self, request):
        if request.op == "get":
            for view in self.random.sample(self.groups["view"], 2):
                answer = await self.call(view, request, VIEW_TIMEOUT)
                if answer.ok:
                    return self.relay(request, answer)
        self.relay(request, await self.call(self.groups["store"][0], request))
