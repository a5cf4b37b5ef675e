"""Two nodes pass a message back and forth, 30,000 times."""
from orrery import Node


class Player(Node):
    def on_start(self):
        if self.me == self.peers[0]:
            self.broadcast("ball", hits=1)

    def on_ball(self, sender, hits):
        if hits < 30_000:
            self.send(sender, "ball", hits=hits + 1)
