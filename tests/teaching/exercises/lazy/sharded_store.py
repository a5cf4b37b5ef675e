"""Stores without replication and moves. Each class is the router, the controller and the server."""
from orrery import Request


class OneServerDoesAll:
    def on_start(self) -> None:
        self.registers, self.results, self.waiting = {}, {}, {}
        for command in self.log:
            self.apply(*command)

    def holder(self, shard: int) -> str:
        return "store-a-1"

    def on_order(self, name: str, value: int) -> None:
        pass

    def on_request(self, request: Request) -> None:
        self.waiting[request.id] = request
        command = [request.id, request.op, request.key, request.value]
        self.send(self.holder(request.key // 10), "command", command=command)

    def apply(self, id: str, op: str, key: int, value: int) -> None:
        if id not in self.results:
            old = self.registers.get(key, 0)
            self.registers[key] = self.results[id] = {"get": old, "put": value, "add": old + value}[op]

    async def on_command(self, sender: str, command: list) -> None:
        self.apply(*command)
        if not self.me.startswith("router"):
            self.append(command)
            await self.sync()
        self.send(sender, "result", id=command[0], result=self.results[command[0]])

    def on_result(self, sender: str, id: str, result: int) -> None:
        if id in self.waiting:
            self.reply(self.waiting.pop(id), value=result)


class RouterInMemory(OneServerDoesAll):
    def holder(self, shard: int) -> str:
        return "router-1"


class ControllerDoesAll(OneServerDoesAll):
    def holder(self, shard: int) -> str:
        return "controller-1"


class OneServerOfTheFirstOwner(OneServerDoesAll):
    def holder(self, shard: int) -> str:
        return "store-a-1" if shard <= 2 else "store-b-1"
