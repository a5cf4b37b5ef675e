"""Write a node of an Orrery simulation in Python (3.8 and later, standard library only).

    from orrery import Node, Request

    class Server(Node):
        def on_request(self, request: Request) -> None:
            self.reply(request, value=42)

Run it with `orrery run SCENARIO --node server=FILE.py`. See model/own-nodes.md in the manual.
"""
from __future__ import annotations

import os
import random
import sys
import time
import warnings
from types import CodeType, CoroutineType, FrameType, ModuleType, SimpleNamespace

# Grading starts a process for each life of a node, and importing json, signal, collections and typing would take half
# of its start. So this file uses CPython's C modules directly, and falls back to the public ones.
TYPE_CHECKING = False
if TYPE_CHECKING or sys.implementation.name != "cpython":
    import signal
    from collections import deque
    from typing import Any, Callable, Coroutine, Generator, Generic, Mapping, NoReturn, Sequence, TypeVar
    T = TypeVar("T")
else:
    import _signal as signal
    from _collections import deque
    T = None

    class Generic:
        def __class_getitem__(cls, _: object) -> type:
            return cls

__all__ = ["Answer", "Future", "Lock", "Node", "Request"]

PROTOCOL = 1
_SOURCE = sys._getframe().f_code.co_filename  # as tracebacks name it, also when it runs compiled


class Request:
    """An operation that a client or another service asks this node to carry out."""

    sender: str  # the calling node
    id: str  # the idempotency key: the same for every retry of one operation
    op: str  # "get", "put", "add", or another name that the client uses
    key: int
    value: int  # what to write or add
    expected: int | None  # a write needs exactly this version, a read at least this one; None: any version
    left: float | None  # seconds that the caller was still willing to wait when it sent the request; None: no limit
    attempt: int  # from 1

    def __init__(self, step: dict[str, Any]) -> None:
        self.sender, self.id, self.op, self.key = step["from"], step["id"], step["op"], step["key"]
        self.value, self.expected, self.attempt = step["value"], step["expected"], step["attempt"]
        self.left = None if step["left"] is None else step["left"] / 1e9
        self._handle: int | None = step["handle"]  # None after the reply

    def __repr__(self) -> str:
        return f"Request({self.op} key={self.key} value={self.value} id={self.id})"


class Answer:
    """How a call ended. After "timeout" and "unknown" the operation may or may not have taken effect."""

    status: str  # "ok", "failed", "unknown", "rejected", "expired", "redirected", "conflict" or "timeout"
    value: int
    version: int
    to: str | None  # of "redirected": the node to ask instead, if the callee knows one

    def __init__(self, status: str, value: int = 0, version: int = 0, to: str | None = None) -> None:
        self.status, self.value, self.version, self.to = status, value, version, to

    @property
    def ok(self) -> bool:
        return self.status == "ok"

    def __repr__(self) -> str:
        return f"Answer({self.status} value={self.value} version={self.version})"


class Future(Generic[T]):
    """A result that arrives later. Any number of handlers can `await` it; other handlers run in the meantime."""

    def __init__(self) -> None:
        self.done = False
        self._callbacks: list[Callable[[], None]] = []

    def set_result(self, result: T) -> None:
        """Resumes the waiting handlers, after the current one returns or waits."""
        if self.done:
            raise RuntimeError("this Future already has a result")
        self.done, self._result = True, result
        _ready.extend(self._callbacks)

    def result(self) -> T:
        if not self.done:
            raise RuntimeError("this Future has no result yet: await it")
        return self._result

    def __await__(self) -> Generator[Future[T], None, T]:
        if not self.done:
            yield self
        return self._result


class Lock:
    """`async with lock:` admits one handler of a node at a time, in the order of arrival."""

    def __init__(self) -> None:
        self._queue: deque[Future[None]] = deque()  # the first holds the lock

    def locked(self) -> bool:
        return bool(self._queue)

    async def __aenter__(self) -> None:
        self._queue.append(Future())
        if len(self._queue) > 1:
            await self._queue[-1]

    async def __aexit__(self, *_: object) -> None:
        self._queue.popleft()
        if self._queue:
            self._queue[0].set_result(None)


class Node:
    """The base class of your node. Each start, also after a crash, makes a new object.

    Handlers are methods, with or without `async`. They take no simulated time.

        on_start(self)
        on_request(self, request)
        on_order(self, name, value)     an admin command
        on_TYPE(self, sender, ...)      a message from send() or broadcast()
        on_NAME(self)                   a timer from set_timer()
    """

    me: str  # this node's name, such as "server-1"
    peers: list[str]  # all nodes of its group, itself included
    others: list[str]  # the same without itself
    groups: dict[str, list[str]]  # the nodes of the groups that it calls, and of other program groups
    settings: dict[str, Any]  # `settings` in the scenario
    restarted: bool  # whether this start follows a crash or a shutdown
    random: random.Random  # seeded by the simulation; the functions of the module `random` use it too
    _life: _Life

    @property
    def now(self) -> float:
        """This node's monotonic clock, in seconds. time.monotonic() gives the same; time.time() can also jump."""
        return self._life.now / 1e9

    @property
    def saved(self) -> Mapping[str, Any]:
        """What save() has stored."""
        return self._life.saved

    @property
    def log(self) -> Sequence[Any]:
        """What append() has stored."""
        return self._life.log

    def on_start(self) -> Any:
        """Sets up the node's state. After a crash only `saved` and `log` are left."""

    def on_reset(self, peer: str) -> Any:
        """With `transport: stream`: the connection to a program node broke, and messages in transit are lost."""

    def send(self, to: str, type: str, /, **body: Any) -> None:
        """Calls on_TYPE(sender, **body) at a program node, unless the message is lost. Values must be JSON."""
        self._life.send((to,), type, body)

    def broadcast(self, type: str, /, **body: Any) -> None:
        """Sends a message to all other nodes of the group."""
        self._life.send(self.others, type, body)

    def set_timer(self, name: str, seconds: float) -> None:
        """Calls on_NAME() once after the delay. Replaces a pending timer of that name."""
        self._life.check_handler(name, "timer")
        _actions.append(f'["timer","{name}",{_nanoseconds(seconds)}]')

    def cancel_timer(self, name: str) -> None:
        self._life.check_handler(name, "timer")
        _actions.append(f'["cancel","{name}"]')

    def sleep(self, seconds: float) -> Future[None]:
        """`await self.sleep(0.1)` waits in simulated time."""
        delay = _nanoseconds(seconds)
        number, future = self._life.new_wait()
        _actions.append(f'["timer","sleep#{number}",{delay}]')
        return future

    def reply(self, request: Request, status: str = "ok", value: int = 0, version: int = 0,
              to: str | None = None) -> None:
        """Responds to a request, once. `to` names the node to ask instead, with the status "redirected".

        "failed", "rejected", "expired", "redirected" and "conflict" promise that the operation had no effect.
        "unknown" is a failure that may have had one.
        """
        if not isinstance(request, Request):
            raise TypeError(f"reply() needs the Request that on_request() received, found {request!r}")
        if request._handle is None:
            raise RuntimeError(f"second reply to {request!r}: is a `return` missing after the first?")
        if status not in _STATUSES:
            advice = "; pass the result as value=" if isinstance(status, int) else "; relay() passes an Answer on"
            raise ValueError(f"status must be one of {', '.join(_STATUSES)}, found {status!r}{advice}")
        redirect = "" if to is None else "," + _encode(to)
        _actions.append(f'["reply",{request._handle},"{status}",{_integer("value", value)},'
                        f'{_integer("version", version)}{redirect}]')
        request._handle = None

    def relay(self, request: Request, answer: Answer) -> None:
        """Responds to a request with the answer to a call. A timeout becomes "unknown", a redirect "failed"."""
        status = {"timeout": "unknown", "redirected": "failed"}.get(answer.status, answer.status)
        self.reply(request, status, answer.value, answer.version)

    def call(self, to: str, request: Request | None = None, timeout: float | None = None, *, op: str | None = None,
             key: int | None = None, value: int | None = None, expected: int | None = -1,
             id: str | None = None, part: int | str | None = None) -> Future[Answer]:
        """Sends one attempt to a node of a called group, at once. `await` gives the Answer.

        The operation is that of `request`; `op`, `key`, `value` and `expected` replace its parts, or describe an
        operation without a request. `timeout` is in seconds and defaults to that of the call in the scenario.

        A store with `deduplicate: true` applies all calls with one idempotency key once. The key is `id`, by default
        that of the request; `part` derives another key from it. A changed operation gets a derived key, and a call
        with neither request nor `id` a new one.
        """
        if not isinstance(to, str) or to not in self._life.nodes:
            raise ValueError(self._life.unknown_node(to))
        number, future = self._life.new_wait()
        if request is None:
            if op is None:
                raise TypeError("call() needs a request to forward, or an operation such as op='get', key=1")
            operation: list[Any] = [op, key or 0, value or 0, None if expected == -1 else expected]
            id = f"{self.me}.{self._life.seed:x}.{number}" if id is None else id
        elif isinstance(request, Request):
            given = [request.op, request.key, request.value, request.expected]
            operation = [op or request.op, request.key if key is None else key,
                         request.value if value is None else value, request.expected if expected == -1 else expected]
            if id is None:
                id = request.id if operation == given else "{}/{}.{}.{}.{}".format(request.id, *operation)
        else:
            raise TypeError(f"the second argument of call() must be a Request, found {request!r}; did you mean op=?")
        _integer("key", operation[1])
        _integer("value", operation[2])
        delay = None if timeout is None else _nanoseconds(timeout)
        _actions.append(_encode(["call", number, to, str(id) if part is None else f"{id}/{part}", *operation, delay]))
        return future

    def save(self, **values: Any) -> None:
        """Writes values to the disk, all or none of them. They are certain to survive a crash only after sync()."""
        text = _to_json(values)
        for name, value in _decode(text, 0)[0].items():
            dict.__setitem__(self._life.saved, name, value)
        _actions.append(f'["save",{text}]')

    def append(self, entry: Any) -> None:
        """Appends an entry to the log on the disk. It is certain to survive a crash only after sync()."""
        text = _to_json(entry, 0)
        list.append(self._life.log, _decode(text, 0)[0])
        _actions.append(f'["append",{text}]')

    def truncate(self, length: int) -> None:
        """Keeps only the first `length` entries of the log."""
        if not 0 <= _integer("length", length) <= len(self._life.log):
            raise ValueError(f"cannot truncate a log of {len(self._life.log)} entries to {length}")
        list.__delitem__(self._life.log, slice(length, None))
        _actions.append(f'["truncate",{length}]')

    def sync(self) -> Future[None]:
        """`await self.sync()` waits until all earlier writes are durable. Concurrent waiters share one disk sync."""
        syncs = self._life.syncs
        if not syncs:
            _actions.append('["sync"]')
        if len(syncs) < 2:
            syncs.append(Future())
        return syncs[-1]

    def spawn(self, coroutine: Coroutine[Any, Any, T]) -> Future[T]:
        """Runs `self.some_async_method(...)` in the background, from when the current handler returns or waits."""
        if not isinstance(coroutine, CoroutineType):
            raise TypeError(f"spawn() needs the call of an async method, as in spawn(self.work()), found {coroutine!r}")
        result: Future[T] = Future()
        _ready.append(lambda: _advance(coroutine, result))
        return result

    def first(self, *futures: Future[Any]) -> Future[Future[Any]]:
        """`await self.first(a, b)` gives whichever of the futures is done first. The others go on."""
        winner: Future[Future[Any]] = Future()

        def finish() -> None:
            done = [future for future in futures if future.done]
            if done and not winner.done:
                winner.set_result(done[0])

        for future in futures:
            if not isinstance(future, Future):
                raise TypeError(f"first() needs the results of call(), sleep() or spawn(), found {future!r}")
            future._callbacks.append(finish)
        finish()
        return winner

    def show(self, **fields: Any) -> None:
        """Shows state in the window and in `orrery state`. `role` and `state` also appear under the node."""
        shown = self._life.shown
        for name, value in fields.items():
            if isinstance(value, (set, frozenset)):
                value = sorted(value, key=str)
            text = _encode(value if isinstance(value, (int, str)) else "none" if value is None else str(value))
            if shown.get(name) != text:
                shown[name] = text
                _actions.append(f'["show","{name}",{text}]')


# The rest of this file connects the classes above to the protocol.

_STATUSES = ("ok", "failed", "unknown", "rejected", "expired", "redirected", "conflict")
_RESERVED = ("start", "request", "order", "reset")
_TICK = 0.1  # CPU seconds between two checks for an endless loop
_actions: list[str] = []  # of the current step, as JSON
_ready: deque[Callable[[], None]] = deque()  # handlers that can resume in the current step


def _json_codec() -> tuple[Callable[[Any], str], Callable[[str, int], tuple[Any, int]]]:
    """A compact encoder that refuses NaN, and a decoder like JSONDecoder.raw_decode()."""
    def refuse(value: object) -> NoReturn:
        raise TypeError(f"Object of type {type(value).__name__} is not JSON serializable")

    try:
        native = __import__("_json")
        chunks = native.make_encoder(None, refuse, native.encode_basestring_ascii, None, ":", ",", False, False, False)
        scan = native.make_scanner(SimpleNamespace(strict=True, object_hook=None, object_pairs_hook=None,
                                                   array_hook=None, parse_float=float, parse_int=int,
                                                   parse_constant=float))
        return lambda value: "".join(chunks(value, 0)), scan
    except (ImportError, AttributeError, TypeError):
        import json
        encoder = json.JSONEncoder(separators=(",", ":"), allow_nan=False, check_circular=False)
        return encoder.encode, json.JSONDecoder().raw_decode


_encode, _decode = _json_codec()


class _Mistake(Exception):
    """A misuse that is explained without naming an exception class."""


def _integer(name: str, value: int) -> int:
    if type(value) is not int or not -2**63 <= value < 2**63:
        raise TypeError(f"{name} must be an integer of at most 64 bits, found {value!r}")
    return value


def _nanoseconds(seconds: float) -> int:
    if not isinstance(seconds, (int, float)) or not 0 <= seconds <= 1e6:
        raise ValueError(f"a delay must be a number of seconds from 0 to 1000000, found {seconds!r}")
    return round(seconds * 1e9)


def _to_json(value: Any, own_objects: int = 1) -> str:
    try:
        text = _encode(value)
    except (TypeError, ValueError, RecursionError) as error:
        reason = "a value contains itself" if isinstance(error, RecursionError) else error
        raise TypeError(f"only JSON values can be sent or stored (None, bool, int, finite float, str, list, dict): "
                        f"{reason}") from None
    if text.count("{") > own_objects:
        _check_keys(value)
    return text


def _check_keys(value: Any) -> None:
    if isinstance(value, dict):
        for key in value:
            if not isinstance(key, str):
                raise TypeError(f"JSON would turn the dict key {key!r} into a string: use str(key), or pass "
                                "list(d.items()) and rebuild it with dict()")
        value = list(value.values())
    if isinstance(value, (list, tuple)):
        for item in value:
            _check_keys(item)


def _read_only(base: type, methods: str, advice: str) -> Any:
    def refuse(*_: Any, **__: Any) -> NoReturn:
        raise TypeError(advice)
    # copy.copy() and copy.deepcopy() give the plain type.
    plain: dict[str, Any] = {"__reduce_ex__": lambda self, _: (base, (base(self),))}
    return type(base.__name__, (base,), {**dict.fromkeys(methods.split(), refuse), **plain})


_Saved = _read_only(dict, "__setitem__ __delitem__ __ior__ update pop popitem clear setdefault",
                    "self.saved is read-only: write with self.save(name=value)")
_Log = _read_only(list, "__setitem__ __delitem__ __iadd__ append extend insert pop remove clear sort reverse",
                  "self.log is read-only: write with self.append(entry) and self.truncate(length)")


def _advance(coroutine: Coroutine[Any, Any, Any], result: Future[Any] | None) -> None:
    try:
        awaited = coroutine.send(None)
    except StopIteration as stop:
        if result is not None:
            result.set_result(stop.value)
        return
    if not isinstance(awaited, Future):
        coroutine.throw(RuntimeError("no running event loop"))
    awaited._callbacks.append(lambda: _advance(coroutine, result))


class _Life:
    """One node from a start to the next crash, with its own copy of the user's modules."""

    def __init__(self, step: dict[str, Any]) -> None:
        self.now: int = step["now"]
        self.wall: int = step["wall"]
        self.seed: int = step["seed"]
        self.random = random.Random(self.seed)
        self.saved: dict[str, Any] = _Saved(step["saved"])
        self.log: list[Any] = _Log(step["log"])
        self.peers = set(step["peers"])
        self.groups: dict[str, list[str]] = step["groups"]
        self.nodes = self.peers.union(*self.groups.values())
        self.shown: dict[str, str] = {}
        self.syncs: list[Future[None]] = []  # the one in progress, and the next
        self.waits: dict[int, Future[Any]] = {}  # calls and sleeps
        self.wait_count = 0
        self.handlers: set[str] = set()  # that are known to exist
        self.modules: dict[str, ModuleType] = {}
        self.steps = 0
        self.statics: dict[str, str] | None = None  # None after the warning

    def start(self, step: dict[str, Any], code: CodeType, settings: str) -> None:
        module = self.modules["__node__"] = sys.modules["__node__"] = ModuleType("__node__")
        module.__file__ = code.co_filename
        exec(code, vars(module))
        kind = _node_class(module)
        self.node = node = kind.__new__(kind)
        node._life, node.me, node.restarted, node.random = self, step["node"], step["restarted"], self.random
        node.peers, node.others = step["peers"], [peer for peer in step["peers"] if peer != node.me]
        node.groups = {group: list(nodes) for group, nodes in self.groups.items()}
        node.settings = _decode(settings, 0)[0]
        self.statics = self.read_statics()
        kind.__init__(node)

    def new_wait(self) -> tuple[int, Future[Any]]:
        self.wait_count += 1
        future = self.waits[self.wait_count] = Future()
        return self.wait_count, future

    def send(self, nodes: Sequence[str], type: str, body: dict[str, Any]) -> None:
        if "sender" in body or "self" in body:
            raise TypeError("a message cannot have a field named sender or self: the handler's own parameters do")
        text = _to_json(body)
        for to in nodes:
            if not isinstance(to, str) or to not in self.nodes:
                raise ValueError(self.unknown_node(to))
            if to in self.peers:
                self.check_handler(type, "message")
            _actions.append(f'["send","{to}",{_encode(type)},{text}]')

    def unknown_node(self, name: object) -> str:
        if isinstance(name, str) and name in self.groups:
            return f"{name!r} is a group: choose one of its nodes, such as self.groups[{name!r}][0]"
        return f"there is no node {name!r} to reach; there are: {', '.join(sorted(self.nodes)[:12])}"

    def check_handler(self, name: str, what: str) -> None:
        if not isinstance(name, str):
            raise TypeError(f"the name of a {what} must be a string such as 'tick', found {name!r}")
        if name not in self.handlers:
            if name in _RESERVED:
                raise ValueError(f"a {what} cannot be named {name!r}: Orrery itself calls on_{name}()")
            self.handler(name, f"the {what} {name!r}")
            self.handlers.add(name)

    def handler(self, name: str, purpose: str) -> Any:
        found = getattr(self.node, "on_" + name, None)
        if found is None:
            import difflib
            own = [method for method in dir(self.node) if method.startswith("on_") and method not in vars(Node)]
            near = difflib.get_close_matches("on_" + name, own, 1, 0.7)
            raise _Mistake(f"class {type(self.node).__name__} has no method on_{name}() for {purpose}"
                           + (f" (it has {near[0]})" if near else ""))
        return found

    def handle(self, step: dict[str, Any]) -> None:
        on, task = step["on"], None
        if on == "message":
            task = self.handler(step["type"], "this message")(step["from"], **step["body"])
        elif on == "timer":
            name = step["name"]
            if "#" in name:
                self.waits.pop(int(name[len("sleep#"):])).set_result(None)
            else:
                task = self.handler(name, "this timer")()
        elif on == "request":
            task = self.handler("request", "requests")(Request(step))
        elif on == "answer":
            self.waits.pop(step["call"]).set_result(Answer(step["status"], step["value"], step["version"], step["to"]))
        elif on == "synced":
            self.syncs.pop(0).set_result(None)
            if self.syncs:
                _actions.append('["sync"]')
        elif on == "start":
            task = self.node.on_start()
        elif on == "order":
            task = self.handler("order", "admin commands")(step["name"], step["value"])
        elif on == "reset":
            task = self.node.on_reset(step["peer"])
        if task is not None:
            if isinstance(task, CoroutineType):
                _advance(task, None)
            elif hasattr(task, "gi_frame") or hasattr(task, "ag_frame"):
                raise _Mistake(f"{task.__name__}() contains `yield`, so it never runs: use `async def` and `await`")
        while _ready:
            _ready.popleft()()
        self.steps += 1
        if not self.steps & (self.steps - 1):  # at powers of two, because the check is slow
            self.check_statics()

    def read_statics(self) -> dict[str, str]:
        """The module and class variables that look like state."""
        owners = [("", vars(self.modules["__node__"]))]
        owners += [(f"{kind.__name__}.", dict(vars(kind))) for kind in type(self.node).__mro__[:-2]]
        return {prefix + name: repr(value) for prefix, variables in owners for name, value in variables.items()
                if not name.startswith("__") and isinstance(value, (dict, list, set, deque, int, float, str))}

    def check_statics(self) -> None:
        if self.statics is None:
            return
        for name, value in self.read_statics().items():
            if self.statics.get(name) != value:
                _actions.append(_encode(["warn", (
                    f"the {'class' if '.' in name else 'global'} variable {name} is modified, but nodes share no "
                    "state: each has its own copy and loses it in a crash. Keep state in self, and share it with "
                    "messages")]))
                self.statics = None
                return


def _node_class(module: ModuleType) -> type[Node]:
    kinds = list(dict.fromkeys(value for value in vars(module).values()
                               if isinstance(value, type) and issubclass(value, Node) and value is not Node))
    kinds = [kind for kind in kinds if kind.__module__ == module.__name__] or kinds
    leaves = [kind for kind in kinds if not any(kind in other.__mro__[1:] for other in kinds)]
    if not leaves:
        raise _Mistake("the file defines no subclass of Node: write `from orrery import Node` and "
                       "`class Server(Node):`")
    if len(leaves) > 1:
        raise _Mistake(f"the file defines several node classes ({', '.join(kind.__name__ for kind in leaves)}): "
                       "keep one, or let the one to run derive from the others")
    for name in ("send", "broadcast", "reply", "call", "save", "append", "sync", "set_timer", "now", "saved", "log"):
        if not callable(getattr(leaves[0], name)) and getattr(leaves[0], name) is not getattr(Node, name):
            raise _Mistake(f"the class variable {leaves[0].__name__}.{name} hides Node.{name}: choose another name")
    return leaves[0]


class _Process:
    """Serves the protocol for all nodes of a group. In a browser, orrery_web.py takes the place of serve()."""

    life: _Life  # whose step is running

    def __init__(self, path: str) -> None:
        self.path, self.folder = path, os.path.dirname(path)
        # Crashed nodes stay referenced, so that the `finally` blocks of their suspended handlers never run.
        self.all_lives: list[_Life] = []
        self.steps = self.watched_step = self.ticks = 0
        self.step_limit = 2.0
        self.module_count = 0
        self.lives: dict[str, _Life] = {}
        self.settings = "{}"
        self.code: CodeType | None = None
        self.has_failed = False

    def serve(self) -> None:
        # The protocol moves to new descriptors. Standard input is empty, and standard output joins standard error.
        lines, self.wire = open(os.dup(0), encoding="utf-8", newline="\n"), os.dup(1)
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)
        self.output = sys.stdout = sys.stderr = open(2, "w", 1, "utf-8", "replace", closefd=False)
        self.virtualise()
        signal.signal(signal.SIGPROF, self.on_tick)
        signal.setitimer(signal.ITIMER_PROF, _TICK, _TICK)
        import resource
        limit = resource.getrlimit(resource.RLIMIT_DATA)
        if not 0 <= limit[0] <= 2**31:
            resource.setrlimit(resource.RLIMIT_DATA, (2**31, limit[1]))
        for line in lines:
            self.step(line)

    def step(self, line: str) -> None:
        self.steps += 1
        step = _decode(line, 0)[0]
        try:
            on = step["on"]
            if on == "hello":
                self.settings, self.step_limit = _encode(step["settings"]), step["step_cpu_seconds"]
                _actions.append(_encode(["hello", PROTOCOL, "Python " + sys.version.split()[0]]))
            else:
                if on == "start":
                    self.all_lives.append(_Life(step))
                    self.lives[step["node"]] = self.all_lives[-1]
                life = self.lives[step["node"]]
                self.switch(life)
                life.now, life.wall = step["now"], step["wall"]
                if on == "start":
                    self.code = self.code or self.compile()
                    life.start(step, self.code, self.settings)
                life.handle(step)
        except BaseException as error:
            self.report(error)
        self.answer()

    def compile(self) -> CodeType:
        with open(self.path, "rb") as source:
            code: CodeType = compile(source.read(), self.path, "exec", dont_inherit=True)
        return code

    def switch(self, new: _Life) -> None:
        """Replaces one node's copies of the user's modules by another's."""
        old: _Life | None = getattr(self, "life", None)
        if old is new:
            return
        if old is not None:
            if len(sys.modules) != self.module_count + len(old.modules):
                for name, module in list(sys.modules.items()):
                    top = os.path.join(self.folder, name.partition(".")[0])
                    if (vars(module).get("__file__") or "").startswith((top + ".py", top + "/")):
                        old.modules[name] = module
                old.modules.pop("orrery", None)
            for name in old.modules:
                sys.modules.pop(name, None)
        self.module_count = len(sys.modules)
        sys.modules.update(new.modules)
        self.life = new

    def answer(self) -> None:
        if not self.output.closed:
            self.output.flush()
        data = f"[{','.join(_actions)}]\n".encode()
        _actions.clear()
        while data:
            data = data[os.write(self.wire, data):]

    def virtualise(self) -> None:
        """Points clocks and random numbers at the current node, and installs the checks."""
        def draw(name: str) -> Callable[..., Any]:
            return lambda *arguments, **keywords: getattr(self.life.random, name)(*arguments, **keywords)

        def refuse(advice: str) -> Callable[..., NoReturn]:
            def refused(*_: Any, **__: Any) -> NoReturn:
                raise _Mistake(advice)
            return refused

        for name in random.__all__:
            if hasattr(random.Random, name):
                setattr(random, name, draw(name))
        vars(time).update(time=lambda: self.life.wall / 1e9, time_ns=lambda: self.life.wall)
        for name in ("monotonic", "perf_counter"):
            vars(time).update({name: lambda: self.life.now / 1e9, name + "_ns": lambda: self.life.now})
        time.sleep = refuse("time.sleep() waits in real time: use `await self.sleep(seconds)` or a timer")
        sys.breakpointhook = refuse("a node has no terminal for breakpoint(): use print() and self.show()")
        no_threads = refuse("threads would make the run unrepeatable: use self.spawn() or a timer")
        vars(sys.modules["_thread"]).update(start_new_thread=no_threads, start_joinable_thread=no_threads)
        # filterwarnings() would import re.
        unawaited = SimpleNamespace(match=lambda text: text.startswith("coroutine ") and " was never awaited" in text)
        vars(warnings)["filters"].insert(0, ("error", unawaited, Warning, None, 0))
        sys.unraisablehook = self.on_unraisable

    def on_tick(self, _: int, frame: FrameType | None) -> None:
        self.ticks = self.ticks + 1 if self.watched_step == self.steps else 0
        self.watched_step = self.steps
        if self.ticks * _TICK >= self.step_limit and not self.has_failed:
            self.fail("endless-loop", f"a handler is still running after {self.step_limit:g} CPU seconds", frame,
                      "Is there an endless loop? Simulated time and messages advance only when a handler returns or "
                      "awaits.")

    def on_unraisable(self, raised: Any) -> None:
        if isinstance(raised.exc_value, RuntimeWarning):
            self.fail("exception", str(raised.exc_value), sys._getframe(),
                      "An async method runs only with `await self.method()` or `self.spawn(self.method())`.")

    def fail(self, kind: str, summary: str, frame: FrameType | None, advice: str) -> NoReturn:
        self.has_failed = True
        import traceback
        self.exit(kind, summary, traceback.extract_stack(frame), "", advice)

    def report(self, error: BaseException) -> NoReturn:
        self.has_failed = True
        import traceback
        frames = traceback.extract_tb(error.__traceback__)
        summary = str(error) if isinstance(error, _Mistake) else f"{type(error).__name__}: {error}".rstrip(": ")
        # For a missing module, Python would advise a virtual environment, which a node cannot use.
        text = (f"{summary}\n" if isinstance(error, ModuleNotFoundError)
                else "".join(traceback.format_exception_only(type(error), error)))
        is_misuse = frames[-1].filename == _SOURCE and not isinstance(error, SyntaxError)
        advice = _advice(error, all(frame.filename == _SOURCE for frame in frames))
        self.exit("invalid-action" if is_misuse else "exception", summary, frames,
                  "" if isinstance(error, _Mistake) else text, advice)

    def exit(self, kind: str, summary: str, frames: Sequence[Any], exception: str, advice: str) -> NoReturn:
        import traceback
        frames = [frame for frame in frames if frame.filename != _SOURCE and not frame.filename.startswith("<frozen")]
        folder = os.path.join(self.folder, "")
        own = [frame for frame in frames if frame.filename.startswith(folder)]
        summary = summary.partition("\n")[0][:300]
        if own:
            summary += f" ({os.path.basename(own[-1].filename)}, line {own[-1].lineno})"
        lines = ["Traceback (most recent call last):\n", *traceback.format_list(frames[-12:])] if frames else []
        details = "".join([*lines, exception[:2000], advice]).replace(f'File "{folder}', 'File "')
        texts = [text.encode(errors="replace").decode() for text in (summary, details)]
        _actions[:] = [_encode(["error", *texts, kind])]
        try:
            self.answer()
        finally:
            os._exit(1)


def _advice(error: BaseException, is_at_call: bool) -> str:
    text = str(error)
    if isinstance(error, SystemExit):
        return "A node cannot exit. Crashes come from the scenario's faults."
    if isinstance(error, MemoryError):
        return "A program may use 2 GiB of memory."
    if isinstance(error, ModuleNotFoundError):
        return "A node can import the standard library, orrery, and the files in its own folder."
    if isinstance(error, EOFError):
        return "A node has no standard input."
    if "event loop" in text:
        return "Nodes do not use asyncio: await self.sleep(), self.call(), self.sync(), a Future or a Lock."
    if isinstance(error, AttributeError) and "'Future' object" in text or "'coroutine' object" in text:
        return "Is an `await` missing?"
    if isinstance(error, AttributeError) and ("has no setter" in text or "can't set attribute" in text):
        return "self.now, self.saved and self.log belong to Node: choose another name."
    if isinstance(error, TypeError) and is_at_call:
        return ("Handlers are declared as on_start(self), on_request(self, request), on_order(self, name, value),\n"
                "on_TIMER(self), and on_MESSAGE(self, sender, ...) with one parameter for each field of the message.")
    return ""


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit("Orrery starts this file itself: orrery run SCENARIO --node GROUP=FILE.py")
    sys.modules["orrery"] = sys.modules[__name__]
    sys.path[:] = [*sys.path[1:], os.path.dirname(sys.argv[1])]
    _Process(sys.argv[1]).serve()
    os._exit(0)
