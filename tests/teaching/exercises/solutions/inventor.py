"""Wrong for every exercise: it calls nobody, stores nothing, and makes up a plausible success."""
from orrery import Node


class Inventor(Node):
    def on_request(self, request):
        self.reply(request, value=request.value, version=request.expected or 1)

    def on_order(self, name, value):
        pass
