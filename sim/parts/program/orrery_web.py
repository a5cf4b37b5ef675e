"""Runs the processes of program nodes in one interpreter, Pyodide, as nearly as possible as `orrery grade` does.

Each process has its own copy of orrery.py and of the user's modules. They share the standard library.
"""
from __future__ import annotations

import _imp
import asyncio
import builtins
import contextlib
import gc
import io
import itertools
import os
import random
import signal
import sys
import traceback
from builtins import hash as hash32
from pathlib import Path
from types import FrameType, ModuleType, SimpleNamespace
from typing import Any, NoReturn

import orrery

FOLDER = "/sandbox/submission/"
MAX_STEP_BYTES = 2**20  # as in program_process.h
MAX_DEPTH = 250  # beyond it, a property that reads itself can overflow a Worker's stack, which ends Pyodide
LIBRARY = compile(Path(orrery.__file__).read_bytes(), orrery.__file__, "exec")


def hash64(value: object, /) -> int:
    """hash() of a 64-bit CPython, for the values by which programs place keys."""
    if isinstance(value, str) and value.isascii():
        value = value.encode()
    if isinstance(value, bytes) and value:
        return int.from_bytes(_imp.source_hash(0, value), "little", signed=True)
    if isinstance(value, int):
        bits = abs(value) % (2**61 - 1) * (-1 if value < 0 else 1)
        return -2 if bits == -1 else bits
    if not isinstance(value, tuple):
        return hash32(value)
    # A round of xxHash64 for each item.
    bits = seed = 0x27D4EB2F165667C5
    for item in value:
        bits = (bits + hash64(item) * 0xC2B2AE3D27D4EB4F) % 2**64
        bits = (bits << 31 | bits >> 33) * 0x9E3779B185EBCA87
    return (bits + (len(value) ^ seed ^ 3527539) + 2**63) % 2**64 - 2**63


class Ended(BaseException):
    """Unwinds the stack of a process that has exited."""


def unwind(_frame: FrameType, event: str, _argument: object) -> None:
    if event == "line":
        raise Ended


def user_frames() -> list[FrameType]:
    return [frame for frame, _ in traceback.walk_stack(sys._getframe()) if frame.f_code.co_filename.startswith(FOLDER)]


class Output(io.BytesIO):
    def write(self, data: Any) -> int:
        count = super().write(data)
        if self.tell() > MAX_STEP_BYTES:
            os._exit(1)
        return count

    def close(self) -> None:
        """The other processes still need it."""


class Host:
    def __init__(self) -> None:
        self.ids = itertools.count()
        self.processes: dict[int, tuple[ModuleType, Any]] = {}  # the copy of orrery.py, and its _Process
        self.stopped: list[object] = []
        self.current: Any = None  # the _Process whose step is running
        self.answered = ""  # empty until that step has ended
        self.printed = Output()
        self.output = io.TextIOWrapper(self.printed, "utf-8", "replace", write_through=True)
        # Switches the clocks, the random numbers and the user's modules for all processes.
        self.shared: Any = orrery._Process(FOLDER)
        self.shared.virtualise()
        sys.unraisablehook = lambda raised: self.current and self.current.on_unraisable(raised)
        signal.signal(signal.SIGPROF, self.on_tick)
        vars(os).update(_exit=self.exit)
        vars(builtins).update(hash=hash64)
        # What Pyodide adds to Python would fail when the lecturer grades it.
        asyncio._set_running_loop(None)
        for name in [name for name in sys.modules if name.partition(".")[0] in ("js", "pyodide_js")]:
            del sys.modules[name]
        sys.path[:] = [*(path for path in sys.path if path.startswith("/lib/")), FOLDER]
        sys.stdin = io.StringIO()
        sys.setrecursionlimit(MAX_DEPTH)
        gc.freeze()

    def start(self, path: str) -> int:
        library = ModuleType("orrery")
        exec(LIBRARY, vars(library))
        vars(library).update(_Mistake=orrery._Mistake)
        process = library._Process(path)
        process.switch = self.shared.switch
        process.answer = lambda: self.answer(f"[{','.join(library._actions)}]")
        number = next(self.ids)
        self.processes[number] = library, process
        return number

    def stop(self, number: int) -> None:
        # Freeing a node runs the `finally` blocks of its suspended handlers, which must affect no running node.
        self.stopped.append(self.processes.pop(number))
        if not self.processes:
            self.shared.switch(SimpleNamespace(modules={}, random=random.Random(0), now=0, wall=0))
            sys.modules["orrery"] = orrery
            self.stopped.clear()
            gc.collect()

    def exchange(self, number: int, line: str) -> str:
        library, process = self.processes[number]
        library._actions.clear()
        sys.modules["orrery"] = library
        sys.stdout = sys.stderr = self.output
        self.printed.truncate(self.printed.seek(0))
        self.current, self.answered = process, ""
        with contextlib.suppress(Ended):
            process.step(line)
        sys.settrace(None)
        self.current = None
        return self.answered

    def answer(self, actions: str) -> None:
        if not self.answered:
            self.answered = actions + "\n" + self.printed.getvalue().decode(errors="replace").replace("\0", " ")

    def exit(self, _: int) -> NoReturn:
        self.answer("")
        # If the program catches the exception, its next line raises another.
        sys.settrace(lambda *_: None)
        for frame in user_frames():
            frame.f_trace = unwind
        raise Ended

    def on_tick(self, number: int, frame: FrameType | None) -> None:
        if not self.answered and self.current:
            self.current.on_tick(number, frame)
        elif user_frames():
            self.exit(1)
