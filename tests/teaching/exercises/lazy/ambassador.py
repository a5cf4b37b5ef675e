"""Ambassadors that never react to an error or a timeout."""
from orrery import Request


class PassThrough:
    async def on_request(self, request: Request) -> None:
        self.relay(request, await self.call(self.random.choice(self.groups["backend"]), request))


class AnswersAtOnce:
    def on_request(self, request: Request) -> None:
        self.call(self.groups["backend"][0], request)
        self.reply(request)


class CallsWithoutReplying:
    def on_request(self, request: Request) -> None:
        for replica in self.groups["backend"]:
            self.call(replica, request)


class AsksEveryReplica:
    def targets(self) -> list:
        return self.groups["backend"]

    async def on_request(self, request: Request) -> None:
        statuses = [(await call).status for call in [self.call(replica, request, 0.04) for replica in self.targets()]]
        self.reply(request, "ok" if "ok" in statuses else "unknown" if "timeout" in statuses else "failed")


class AsksOneReplicaThreeTimes(AsksEveryReplica):
    def targets(self) -> list:
        return self.groups["backend"][:1] * 3
