"""Servers that hold no election."""
from orrery import Request


class FirstServerInMemory:
    def on_start(self) -> None:
        self.registers, self.results = {}, {}
        for command in self.log:
            self.apply(*command)

    def leader(self, key: int) -> str:
        return self.peers[0]

    def apply(self, id: str, op: str, key: int, value: int) -> None:
        if id not in self.results:
            old = self.registers.get(key, 0)
            self.registers[key] = self.results[id] = {"get": old, "put": value, "add": old + value}[op]

    async def store(self, command: list) -> None:
        pass

    async def on_request(self, request: Request) -> None:
        if self.me != self.leader(request.key):
            return self.reply(request, "redirected", to=self.leader(request.key))
        command = [request.id, request.op, request.key, request.value]
        self.apply(*command)
        await self.store(command)
        self.reply(request, value=self.results[request.id])


class FirstServerOnDisk(FirstServerInMemory):
    async def store(self, command: list) -> None:
        self.append(command)
        await self.sync()


class LastServerShowsARole(FirstServerOnDisk):
    def leader(self, key: int) -> str:
        self.show(role="leader" if self.me == self.peers[-1] else "follower", term=1)
        return self.peers[-1]


class OneServerForEachKey(FirstServerOnDisk):
    def leader(self, key: int) -> str:
        return self.peers[key % len(self.peers)]


class EveryServerAnswers(FirstServerOnDisk):
    def leader(self, key: int) -> str:
        return self.me

    async def store(self, command: list) -> None:
        self.broadcast("copy", command=command)
        await super().store(command)

    async def on_copy(self, sender: str, command: list) -> None:
        self.apply(*command)
        await super().store(command)


class SecondServerWithBackups(EveryServerAnswers):
    def leader(self, key: int) -> str:
        return self.peers[1]


class FirstServerThatIsHeard(EveryServerAnswers):
    def on_start(self) -> None:
        super().on_start()
        self.heard = dict.fromkeys(self.others, self.now)
        self.on_tick()

    def on_tick(self) -> None:
        self.broadcast("alive")
        self.set_timer("tick", 0.2)

    def on_alive(self, sender: str) -> None:
        self.heard[sender] = self.now

    def leader(self, key: int) -> str:
        return min(peer for peer in self.peers if peer == self.me or self.now < self.heard[peer] + 0.5)
