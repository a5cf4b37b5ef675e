from orrery import Node, Request


class Echo(Node):
    def on_request(self, request: Request) -> None:
        echoed_key = request.key
        echoed_value = request.value
        self.show(key=echoed_key, value=echoed_value)
        self.reply(request, value=echoed_value)
