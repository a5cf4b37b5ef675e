"""Wrong for every exercise: it never replies."""
from orrery import Node


class Silent(Node):
    def on_request(self, request):
        pass

    def on_order(self, name, value):
        pass
