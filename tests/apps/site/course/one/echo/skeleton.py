from orrery import Node, Request


class Echo(Node):
    def on_request(self, request: Request) -> None:
        self.reply(request, "rejected")
