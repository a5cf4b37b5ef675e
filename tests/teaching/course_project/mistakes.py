"""Typical mistakes and shortcuts, as patches of the reference solution, and where the project catches them."""
from typing import NamedTuple


class Mistake(NamedTuple):
    name: str
    stage: str
    seed: int
    failure: str  # a regular expression for an expectation that fails
    file: str
    patch: dict  # replaces each key, which occurs once in the file, by its value


LINEARIZABILITY = "invariant linearizability"

MISTAKES = [
    Mistake("reads without a majority", "replicate", 1, LINEARIZABILITY, "server.py",
            {'            self.waiting[command["id"]] = sender\n':
             '            self.waiting[command["id"]] = sender\n'
             '            if command["op"] == "get":\n'
             '                return self.apply(command)\n'}),
    Mistake("commits without the followers", "replicate", 1, LINEARIZABILITY, "raft.py",
            {"sorted(self.matched.values())[1]": "max(self.matched.values())"}),
    Mistake("acknowledges entries before the sync", "replicate", 1, LINEARIZABILITY, "raft.py",
            {"length))\n        await self.sync()": "length))\n        self.sync()"}),
    Mistake("ignores the term of the previous entry", "replicate", 1, LINEARIZABILITY, "raft.py",
            {" or self.term_at(start) != previous_term": ""}),
    Mistake("sends every request everywhere", "route", 1, "Rule 3: store-c owns no shard", "router.py",
            {"if shard in self.routes:": "if False:"}),
    Mistake("keeps all shards in one group", "route", 1, "Rule 2: .* shards 3 and 4 in store-b", "layout.py",
            {'3: "store-b", 4: "store-b"': '3: "store-a", 4: "store-a"'}),
    Mistake("never moves", "move", 1, "store-c must have shard 1", "controller.py",
            {"await self.move(epoch, value, name)": "pass"}),
    Mistake("runs two moves of a shard at once", "move", 1, LINEARIZABILITY, "controller.py",
            {"async with self.locks[shard]:": "async with Lock():"}),
    Mistake("moves a shard to its owner", "move", 1, "already owned it", "controller.py",
            {" or owner == destination": ""}),
    Mistake("checks ownership only on arrival", "move", 1, LINEARIZABILITY, "server.py",
            {"elif shard.is_served:": "elif True:"}),
    Mistake("leaves the results behind", "retries", 1, LINEARIZABILITY, "server.py",
            {'"results": self.results': '"results": {}'}),
    Mistake("repeats a retried put", "retries", 1, LINEARIZABILITY, "server.py",
            {"if id not in self.results:": 'if id not in self.results or op == "put":'}),
    Mistake("obeys a late install", "retries", 1, LINEARIZABILITY, "server.py", {"if self.epoch < epoch:": "if True:"}),
    Mistake("obeys a late freeze", "retries", 1, "last ordered to store-a", "server.py",
            {"if epoch > self.epoch:": "if True:"}),
    Mistake("acknowledges an install before its commit", "crashes", 1, LINEARIZABILITY, "server.py",
            {'            self.waiting[command["id"]] = sender\n':
             '            self.waiting[command["id"]] = sender\n'
             '            if command["op"] == "install":\n'
             '                self.send(sender, "result", id=command["id"], result=None)\n'}),
    Mistake("does not resume moves", "crashes", 1, "before the controller lost power", "controller.py",
            {"self.spawn(self.move(epoch, shard, destination))": "pass"}),
    Mistake("does not sync orders", "crashes", 1, "before the controller lost power", "controller.py",
            {"len(self.log)\n        await self.sync()": "len(self.log)"}),
    Mistake("repeats all moves after a restart", "crashes", 1, "does not involve store-a", "controller.py",
            {"self.locks = {": "self.save(**{str(n): [0, group] for n, group in FIRST_OWNERS.items()})\n"
                               "        self.locks = {"}),
    Mistake("moves one shard at a time", "partitions", 1, "an earlier move of shard 1", "controller.py",
            {"self.locks[shard]": "self.locks[1]"}),
    Mistake("stops all shards during a move", "partitions", 1, "shards that do not move", "server.py",
            {"self.waiting = {}": "self.waiting, self.paused_until = {}, 0",
             "        if self.role ==": "        if is_move:\n"
                                        "            self.paused_until = self.now + 3\n"
                                        "        if (is_move or self.now > self.paused_until) and self.role =="}),
]
