"""Logs each order, then freezes the shard at its owner and installs it at the destination.

The position of an order in the log is the epoch of its move. Both steps can be repeated safely, also after a crash.
"""
from layout import FIRST_OWNERS
from orrery import Future, Lock, Node

TIMEOUT = 0.1


class Controller(Node):
    def on_start(self):
        self.locks = {shard: Lock() for shard in FIRST_OWNERS}
        self.waiting = {}
        for epoch, (shard, destination) in enumerate(self.log, 1):
            self.spawn(self.move(epoch, shard, destination))

    async def on_order(self, name, value):
        self.append([value, name])
        epoch = len(self.log)
        await self.sync()
        await self.move(epoch, value, name)

    async def move(self, epoch, shard, destination):
        async with self.locks[shard]:
            finished, owner = self.saved.get(str(shard), (0, FIRST_OWNERS[shard]))
            if epoch <= finished or owner == destination:
                return
            data = await self.ask(owner, op="freeze", shard=shard, epoch=epoch)
            await self.ask(destination, op="install", shard=shard, epoch=epoch, data=data)
            self.save(**{str(shard): [epoch, destination]})
            await self.sync()

    async def ask(self, group, **command):
        command["id"] = "{op} {epoch}".format(**command)
        answer = self.waiting[command["id"]] = Future()
        while not answer.done:
            for server in self.groups[group]:
                self.send(server, "command", command=command)
            await self.first(answer, self.sleep(TIMEOUT))
        return answer.result()

    def on_result(self, sender, id, result):
        if id in self.waiting:
            self.waiting.pop(id).set_result(result)
