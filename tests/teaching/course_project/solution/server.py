"""A replica of a group. Client operations and both steps of a move go through the group's log."""
from layout import FIRST_OWNERS
from raft import Raft


class Shard:
    def __init__(self, is_served):
        self.is_served = is_served
        self.epoch = 0  # of the latest move that this group has taken part in
        self.values, self.results = {}, {}

    def execute(self, id, op, key, value):
        if id not in self.results:
            if op != "get":
                self.values[key] = value + (self.values.get(key, 0) if op == "add" else 0)
            self.results[id] = self.values.get(key, 0)
        return self.results[id]

    def freeze(self, epoch):
        if epoch > self.epoch:
            self.epoch, self.is_served = epoch, False
        return {"values": self.values, "results": self.results}

    def install(self, epoch, values, results):
        if self.epoch < epoch:
            self.epoch, self.is_served = epoch, True
            # The log entry must stay as it is, because the leader may send it again.
            self.values, self.results = dict(values), dict(results)


class Server(Raft):
    def on_start(self):
        super().on_start()
        self.shards = {number: Shard(self.me.startswith(owner)) for number, owner in FIRST_OWNERS.items()}
        self.waiting = {}

    async def on_command(self, sender, command):
        is_move = command["op"] in ("freeze", "install")
        if self.role == "leader" and (is_move or self.shards[command["shard"]].is_served):
            self.waiting[command["id"]] = sender
            await self.propose(command)

    def apply(self, command):
        id, op, shard = command["id"], command["op"], self.shards[command["shard"]]
        caller = self.waiting.pop(id, None)
        if op == "freeze":
            result = shard.freeze(command["epoch"])
        elif op == "install":
            result = shard.install(command["epoch"], **command["data"])
        elif shard.is_served:
            result = shard.execute(id, op, str(command["key"]), command["value"])
        else:
            return
        if caller:
            self.send(caller, "result", id=id, result=result)
