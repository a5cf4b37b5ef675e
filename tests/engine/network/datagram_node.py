"""Sends the datagrams that traffic.py lists in plan.py."""
from orrery import Node
from plan import PLAN

EMPTY_BYTES = 128 + len('{"fill":""}')


class Sender(Node):
    async def on_start(self):
        for time, size, receiver in PLAN.get(self.me, []):
            if time >= self.now:
                await self.sleep(time - self.now)
                self.send(receiver, "data", fill="x" * (size - EMPTY_BYTES))

    def on_data(self, sender, fill):
        pass
