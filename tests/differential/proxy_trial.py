"""One trial of a real proxy on loopback, between a Poisson client and servers that sleep and fail.

Both use plain sockets on one event loop, because asyncio's transports cost enough CPU to disturb the timing.
"""
import asyncio
import collections
import contextlib
import csv
import ctypes
import gc
import math
import os
import random
import resource
import select
import selectors
import signal
import socket
import struct
import time
from pathlib import Path

HOST = "127.0.0.1"
GET = b"GET / HTTP/1.1\r\nHost: app\r\n\r\n"
POST = b"POST / HTTP/1.1\r\nHost: app\r\nContent-Length: 1\r\n\r\n1"
COMMANDS = {"nginx": "nginx -p . -e stderr -c proxy.conf", "haproxy": "haproxy -db -f proxy.conf"}
# HAProxy 2.6.12 draws the same random servers after every start (statistical_prng_state in tools.c). One connection to
# this listener skips a part of that sequence, which makes the trials independent.
SKIP_DRAWS = "listen skip\n  bind unix@skip\n  balance random({})\n  retries 0\n  server absent unix@absent\n"

# `yaml` takes a scale in milliseconds, and `sample` gives a multiple of that scale.
Distribution = collections.namedtuple("Distribution", "yaml sample")
DISTRIBUTIONS = {
    "constant": Distribution(lambda ms: f"{ms}ms", lambda: 1),
    "uniform": Distribution(lambda ms: f"uniform {ms * 0.5}ms..{ms * 1.5}ms", lambda: random.uniform(0.5, 1.5)),
    "exponential": Distribution(lambda ms: f"exponential mean={ms}ms", lambda: random.expovariate(1)),
    "lognormal": Distribution(lambda ms: f"lognormal median={ms}ms sigma=0.7", lambda: random.lognormvariate(0, 0.7)),
    "pareto": Distribution(lambda ms: f"pareto scale={ms / 2}ms shape=2.5", lambda: random.paretovariate(2.5) / 2),
}


def drop_packets(link):
    """Attaches a socket filter whose only instruction, BPF_RET with 0, discards each packet before TCP sees it."""
    so_attach_filter, program = 26, ctypes.create_string_buffer(struct.pack("HBBI", 6, 0, 0, 0))
    link.setsockopt(socket.SOL_SOCKET, so_attach_filter, struct.pack("HP", 1, ctypes.addressof(program)))


def receive(link):
    try:
        return link.recv(4096)
    except ConnectionError:
        return b""


def is_open(idle_link):
    """An idle connection becomes readable only when its peer closes it."""
    poll = select.poll()
    poll.register(idle_link, select.POLLIN)
    return not poll.poll(0)


def keeps_alive(case):
    return bool({"keepalive", "http-reuse"} & set(case["settings"]))


def percentile(values, share):
    return sorted(values)[math.ceil(share * len(values)) - 1] if values else None


class PreciseSelector(selectors.EpollSelector):
    """Waits with select, because epoll rounds a timeout up to milliseconds, which lengthens every service time."""

    def select(self, timeout=None):
        return super().select(0) if select.select([self], [], [], timeout)[0] else []


class Server:
    """Workers behind an unbounded FIFO queue. It finishes a request even if the proxy has closed the connection.

    An HTTP health check waits for a worker, and then takes no time. A connection carries one request, unless the case
    has keep-alive.
    """

    def __init__(self, loop, case, port):
        self.loop, self.case, self.port = loop, case, port
        self.fault, self.links, self.idle_timers = {}, set(), {}
        self.forgotten = set()  # idle connections from before a crash, which the next request finds reset
        self.deferred = []  # the steps that became due during a pause
        self.start()

    def start(self):
        self.queue, self.idle = collections.deque(), self.case["workers"]
        self.listener = socket.create_server((HOST, self.port), backlog=1024)
        self.loop.add_reader(self.listener.fileno(), self.accept)

    def reset(self, *links):
        for link in links:
            self.links.discard(link)
            self.loop.remove_reader(link.fileno())
            link.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            link.close()

    def begin_fault(self, fault):
        self.fault = fault
        if fault["verb"] == "kill":
            self.reset(self.listener, *self.links)
        if fault["verb"] == "crash":
            drop_packets(self.listener)

    def end_fault(self):
        verb, self.fault = self.fault["verb"], {}
        if verb == "crash":
            self.reset(self.listener)
        if verb in ("kill", "crash"):
            self.start()
            self.forgotten, self.links = self.links & set(self.idle_timers), self.links - set(self.idle_timers)
            self.reset(*self.links)
        deferred, self.deferred = self.deferred, []
        for step, link in deferred:
            self.dispatch(step, link, self.loop.time())

    def dispatch(self, step, link, due):
        if self.fault.get("verb") == "pause":
            self.deferred.append((step, link))
        elif link in self.links and self.fault.get("verb") != "crash":
            step(link, due)

    def accept(self):
        link = self.listener.accept()[0]
        self.links.add(link)
        self.loop.add_reader(link.fileno(), self.on_readable, link)

    def on_readable(self, link):
        self.loop.remove_reader(link.fileno())
        if timer := self.idle_timers.pop(link, None):
            timer.cancel()
        if link in self.forgotten:
            self.reset(link)
        else:
            self.dispatch(self.read, link, self.loop.time())

    def read(self, link, due):
        request = receive(link)
        if not request:
            self.close(link, due)
        elif random.uniform(0, 100) < self.fault.get("percent", 0):
            self.respond(link, self.fault["status"])
        else:
            self.queue.append((link, due, request.startswith(b"OPTIONS")))
            self.serve(due)

    def serve(self, due):
        """Work begins when it was due, so that late timers do not lower the server's capacity."""
        while self.idle and self.queue:
            link, arrived, is_check = self.queue.popleft()
            if is_check:
                self.respond(link, 200)
                continue
            self.idle -= 1
            scale = self.case["service_time"] / 1000 * self.fault.get("factor", 1)
            end = max(due, arrived) + scale * DISTRIBUTIONS[self.case["distribution"]].sample()
            self.loop.call_at(end, self.dispatch, self.finish, link, end)

    def finish(self, link, due):
        self.respond(link, 200)
        self.idle += 1
        self.serve(due)

    def respond(self, link, status):
        header = b"" if keeps_alive(self.case) else b"Connection: close\r\n"
        with contextlib.suppress(ConnectionError):
            link.send(b"HTTP/1.1 %d Status\r\nContent-Length: 0\r\n%s\r\n" % (status, header))
        if not keeps_alive(self.case):
            self.close(link, None)
            return
        self.loop.add_reader(link.fileno(), self.on_readable, link)
        timeout = self.case["idle_timeout"] or 2 * self.case["length"]
        self.idle_timers[link] = self.loop.call_later(timeout / 1000, self.dispatch, self.close, link, None)

    def close(self, link, _due):
        self.links.remove(link)
        self.loop.remove_reader(link.fileno())
        link.close()


class Client:
    """Closes a request's connection at its timeout, and never retries.

    With keep-alive it takes the most recently used idle connection. Otherwise it opens one for each request.
    """

    def __init__(self, loop, case, port):
        self.loop, self.case, self.port = loop, case, port
        self.completed, self.latencies_ms, self.lateness_ms = 0, [], []
        self.idle = []
        self.schedule(loop.time())

    def schedule(self, previous):
        due = previous + random.expovariate(self.case["rate"])
        self.loop.call_at(due, self.send, due)

    def connection(self):
        while self.idle:
            link = self.idle.pop()
            if is_open(link):
                return link
            link.close()
        link = socket.socket()
        link.connect((HOST, self.port))
        return link

    def send(self, due):
        sent = self.loop.time()
        self.lateness_ms.append((sent - due) * 1000)
        link = self.connection()
        link.send(POST if random.uniform(0, 100) < self.case["write_percent"] else GET)
        timer = self.loop.call_at(sent + self.case["client_timeout"] / 1000, self.complete, link, False)
        self.loop.add_reader(link.fileno(), self.read, link, sent, timer)
        self.schedule(due)

    def read(self, link, sent, timer):
        response = receive(link).lower()
        if response.startswith(b"http/1.1 200"):
            self.latencies_ms.append((self.loop.time() - sent) * 1000)
        timer.cancel()
        self.complete(link, keeps_alive(self.case) and b"connection: close" not in response)

    def complete(self, link, is_reusable):
        self.completed += 1
        self.loop.remove_reader(link.fileno())
        if is_reusable:
            self.idle.append(link)
        else:
            link.close()


def nginx_attempts(proxy, folder, servers):
    """Stops nginx, which then logs the unfinished requests too."""
    proxy.send_signal(signal.SIGQUIT)
    proxy.wait(10)
    log = (folder / "access.log").read_text()
    return [log.count(f"{HOST}:{server.port}") for server in servers]


def ask(path, request):
    with socket.socket(socket.AF_UNIX) as link:
        link.connect(str(path))
        if request:
            link.send(request)
        return link.makefile().readlines()


def haproxy_attempts(folder):
    rows = csv.DictReader(ask(folder / "stats", b"show stat\n"))
    return [int(row["connect"]) + int(row["reuse"]) for row in rows if row["svname"].startswith("backend-")]


def skip_turns(port):
    """nginx's workers take turns of 16 connections. A trial begins at a random point of a turn, as in a long run."""
    time.sleep(0.2)  # until all workers listen
    for _ in range(random.randint(64, 79)):
        socket.create_connection((HOST, port)).close()
        time.sleep(0.005)


def workers_of(proxy):
    children = Path(f"/proc/{proxy.pid}/task/{proxy.pid}/children")
    return [int(child) for child in children.read_text().split()] if children.exists() else []


def set_priority(level, *processes):
    """Levels above 0 are real-time, where permitted. Starting and ending must not delay the trials that run."""
    for process in processes:
        with contextlib.suppress(PermissionError, ProcessLookupError):
            os.sched_setscheduler(process, os.SCHED_RR if level else os.SCHED_OTHER, os.sched_param(level))


def run(case, configuration, folder, port):
    """Returns the figures, and the 99th percentile of the client's lateness in ms. Needs a process of its own."""
    import common  # installs handlers for the end of the process, which only a recorder needs

    gc.disable()
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    time.sleep(random.random())  # spreads the cost of starting
    folder.mkdir()
    is_random = case["settings"].get("balance") == "random"
    skipping = SKIP_DRAWS.format(random.randint(1, 200000)) if is_random else ""
    (folder / "proxy.conf").write_text(configuration + skipping)
    loop, errors = asyncio.SelectorEventLoop(PreciseSelector()), []
    loop.set_exception_handler(lambda _, error: errors.append(error))
    servers = [Server(loop, case, own) for own in common.ports(port, case["servers"] + 1)[1:]]
    for fault in case["faults"]:
        if fault["begin"] == 0:
            servers[fault["server"] - 1].begin_fault(fault)
    set_priority(1, 0)
    proxy = common.start(COMMANDS[case["product"]].split(), folder / "proxy.log", cwd=folder)
    try:
        common.until(lambda: proxy.poll() is not None or common.connect(port, 1).close() is None, 10, 0.005)
        if is_random:
            ask(folder / "skip", b"")
        if case["settings"].get("worker_processes", 1) > 1:
            skip_turns(port)
        # Time 0 is a whole second for nginx, which counts those, and the start for HAProxy, whose checks begin then.
        if case["product"] == "nginx":
            time.sleep(-time.time() % 1)
        set_priority(2, 0, proxy.pid, *workers_of(proxy))
        for fault in case["faults"]:
            if fault["begin"]:
                loop.call_later(fault["begin"] / 1000, servers[fault["server"] - 1].begin_fault, fault)
            if fault["end"]:
                loop.call_later(fault["end"] / 1000, servers[fault["server"] - 1].end_fault)
        client = Client(loop, case, port)
        if proxy.poll() is None:
            loop.run_until_complete(asyncio.sleep(case["length"] / 1000))
        set_priority(1, 0, proxy.pid, *workers_of(proxy))
        if errors or proxy.poll() is not None:
            raise RuntimeError(f"the trial failed: {errors[:1]}\n{(folder / 'proxy.log').read_text()}")
        attempts = nginx_attempts(proxy, folder, servers) if case["product"] == "nginx" else haproxy_attempts(folder)
    finally:
        set_priority(0, 0, proxy.pid)
        common.end(proxy)
    return ({"success": len(client.latencies_ms) / client.completed,
             "p50_ms": percentile(client.latencies_ms, 0.5), "p99_ms": percentile(client.latencies_ms, 0.99),
             **{f"attempts_{number}": count for number, count in enumerate(attempts, 1)}},
            percentile(client.lateness_ms, 0.99))
