"""The process of a container. Usage: application.py ADDRESS PORT LISTEN_QUEUE TIME.

It listens from that time of the monotonic clock on, so that the interpreter's own start does not add to a start time.
It answers every HTTP request with 200, and exits at SIGTERM.
"""
import os
import signal
import socket
import sys
import time

signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
address, port, listen_queue, listens_at = sys.argv[1:]
time.sleep(max(0.0, float(listens_at) - time.monotonic()))
server = socket.create_server((address, int(port)), backlog=int(listen_queue))
while True:
    with server.accept()[0] as connection:
        try:
            connection.settimeout(1)
            if connection.recv(4096):
                connection.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
        except OSError:
            pass  # a TCP probe resets its connection
