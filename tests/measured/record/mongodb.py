"""A MongoDB replica set of three: the outage of majority writes after a fault of the primary. Needs pymongo."""
import random
import signal
import struct
import time
import uuid

import bson
import pymongo

from common import HOST, SIGNALS, Table, connect, longest_write, ports, start, trials, until, work_dir

OP_MSG = 2013


class Writer:
    """Stays with one member, and moves to the next after a failed attempt.

    It speaks the wire protocol itself, because the driver ignores a member for 500 ms after an error.
    """

    def __init__(self, numbers, first, timeout, retryable):
        self.numbers, self.at, self.timeout, self.link = numbers, first, timeout, None
        self.session = {"id": bson.Binary.from_uuid(uuid.uuid4())} if retryable else None
        self.write_number = 1

    def attempt(self):
        identity = {"lsid": self.session, "txnNumber": bson.Int64(self.write_number)} if self.session else {}
        command = bson.encode({"update": "t", "updates": [{"q": {"_id": 1}, "u": {"$inc": {"v": 1}}, "upsert": True}],
                               "writeConcern": {"w": "majority"}, "$db": "test", **identity})
        try:
            self.link = self.link or connect(self.numbers[self.at], self.timeout)
            self.link.sendall(struct.pack("<iiiiIB", 21 + len(command), 1, 0, OP_MSG, 0, 0) + command)
            with self.link.makefile("rb") as file:
                reply = bson.decode(file.read(struct.unpack("<i", file.read(4))[0] - 4)[17:])
            if reply["ok"] and "writeErrors" not in reply and "writeConcernError" not in reply:
                self.write_number += 1
                return True
        except (OSError, struct.error):
            pass
        if self.link:
            self.link.close()
        self.link, self.at = None, (self.at + 1) % len(self.numbers)
        return False


def failover(case):
    folder, table, numbers = work_dir(case["name"]), Table(case), ports(case["port"], 3)

    def launch(i):
        (folder / f"n{i}").mkdir(exist_ok=True)
        return start(["mongod", "--bind_ip", HOST, "--port", numbers[i], "--nounixsocket", "--dbpath", folder / f"n{i}",
                      "--replSet", "set", "--wiredTigerCacheSizeGB", 0.25, "--oplogSize", 50,
                      "--setParameter", "shutdownTimeoutMillisForSignaledShutdown=1000"], folder / f"n{i}.log")

    def primary():
        """The primary's index, once both others replicate."""
        for i, client in enumerate(clients):
            members = client.admin.command("replSetGetStatus")["members"]
            followers = [member for member in members if member["stateStr"] == "SECONDARY" and member["syncSourceHost"]]
            if members[i]["stateStr"] == "PRIMARY" and len(followers) == 2:
                return i if case["chaining"] or sync_from(i, followers) else None

    def sync_from(source: int, followers: list[dict]) -> bool:
        """Redirects the followers that replicate from another secondary. True if there are none."""
        address = f"{HOST}:{numbers[source]}"
        chained = [member for member in followers if member["syncSourceHost"] != address]
        for member in chained:
            clients[member["_id"]].admin.command("replSetSyncFrom", address)
        return not chained

    nodes = [launch(i) for i in range(3)]
    clients = [pymongo.MongoClient(HOST, port, directConnection=True, serverSelectionTimeoutMS=1000)
               for port in numbers]
    until(lambda: all(client.admin.command("ping") for client in clients), 120)
    clients[0].admin.command("replSetInitiate", {
        "_id": "set", "members": [{"_id": i, "host": f"{HOST}:{port}"} for i, port in enumerate(numbers)],
        "settings": {"electionTimeoutMillis": case["election"], "heartbeatIntervalMillis": case["heartbeat"]}})
    for trial in trials(case):
        until(primary, 180, 1)
        time.sleep(random.uniform(2, 4))
        victim = until(primary, 180, 1)
        writer = Writer(numbers, victim, case["timeout"] / 1000, case["retryable"])
        row = longest_write(writer.attempt, lambda: nodes[victim].send_signal(SIGNALS[case["fault"]]), case, tail=2)
        table.add(trial=trial, **row)
        if case["fault"] == "pause":
            nodes[victim].send_signal(signal.SIGCONT)
        else:
            nodes[victim].wait(60)
            nodes[victim] = launch(victim)
        time.sleep(1)
