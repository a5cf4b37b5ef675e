from orrery import Node, Request


class Echo(Node):
    def on_request(self, request: Request) -> None:
        value_of_the_reference_solution = request.value
        self.reply(request, value=value_of_the_reference_solution)
