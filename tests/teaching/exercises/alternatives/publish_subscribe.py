"""Keeps no positions: after a restart it delivers the whole log again, with one queue for each subscriber and key."""
from collections import defaultdict

from orrery import Lock, Node


class Topic(Node):
    def on_start(self):
        self.queues = defaultdict(Lock)
        for entry in self.log:
            self.publish(entry)

    def publish(self, entry):
        for group in ("billing", "mailer"):
            self.spawn(self.deliver(self.groups[group][0], *entry))

    async def on_request(self, request):
        entry = [request.id, request.key, request.value]
        self.append(entry)
        await self.sync()
        self.reply(request)
        self.publish(entry)

    async def deliver(self, node, id, key, value):
        async with self.queues[node, key]:
            while not (await self.call(node, timeout=0.1, op="put", key=key, value=value, id=id)).ok:
                await self.sleep(0.39)
