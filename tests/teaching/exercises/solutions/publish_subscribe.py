"""Logs each publication, and pushes the log to each subscriber, one entry at a time."""
from orrery import Future, Node

SUBSCRIBERS = ("billing", "mailer")
TIMEOUT = 0.1
BACKOFF = 0.05


class Topic(Node):
    def on_start(self):
        self.durable = len(self.log)
        self.grown = Future()
        for subscriber in SUBSCRIBERS:
            self.spawn(self.push(subscriber))

    async def on_request(self, request):
        self.append([request.id, request.key, request.value])
        length = len(self.log)
        await self.sync()
        self.reply(request)
        self.durable = length
        self.grown.set_result(None)
        self.grown = Future()

    async def push(self, subscriber):
        while True:
            position = self.saved.get(subscriber, 0)
            if position >= self.durable:
                await self.grown
                continue
            await self.deliver(subscriber, *self.log[position])
            self.save(**{subscriber: position + 1})

    async def deliver(self, subscriber, id, key, value):
        node = self.groups[subscriber][0]
        while not (await self.call(node, timeout=TIMEOUT, op="put", key=key, value=value, id=id)).ok:
            await self.sleep(BACKOFF)
