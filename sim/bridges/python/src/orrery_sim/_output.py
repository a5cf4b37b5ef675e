"""Reads what the program writes, and separates its progress from its messages."""
import errno
import os
import re
import selectors
import time
import tty
from contextlib import ExitStack

# On a terminal, the program writes its progress without a line feed, and erases it before it writes anything else.
ERASED_PROGRESS = re.compile(rb"^(?:[^\r\n]*\r\x1b\[K)+", re.M)


def open_terminal() -> tuple[int, int]:
    """The reading and the writing end. Without pseudo-terminals this is a pipe, which gets no progress."""
    try:
        reader, writer = os.openpty()
    except OSError:
        return os.pipe()
    tty.setraw(writer)
    return reader, writer


def read_some(descriptor: int) -> bytes:
    """Empty at the end of the stream, which a terminal reports as an error."""
    try:
        return os.read(descriptor, 1 << 16)
    except OSError as error:
        if error.errno != errno.EIO:
            raise
        return b""


class Output:
    """The standard output and standard error of one process. Its children share both, so these end after them."""

    def __init__(self, resources: ExitStack) -> None:
        self._output, self._messages = bytearray(), bytearray()
        self._selector = resources.enter_context(selectors.DefaultSelector())
        self._writers = resources.enter_context(ExitStack())
        self.stdout = self._add(os.pipe(), self._output, resources)
        self.stderr = self._add(open_terminal(), self._messages, resources)

    def close_writers(self) -> None:
        """Call this once the process has inherited `stdout` and `stderr`."""
        self._writers.close()

    def read_for(self, seconds: float) -> bool:
        """Returns early, with True, if both streams have ended."""
        deadline = time.monotonic() + seconds
        while self._selector.get_map() and (left := deadline - time.monotonic()) > 0:
            for key, _ in self._selector.select(left):
                if chunk := read_some(key.fd):
                    key.data.extend(chunk)
                else:
                    self._selector.unregister(key.fd)
        self._messages[:] = ERASED_PROGRESS.sub(b"", self._messages)
        return not self._selector.get_map()

    @property
    def text(self) -> str:
        return self._output.decode(errors="replace")

    @property
    def messages(self) -> str:
        return self._messages.decode(errors="replace")

    @property
    def progress(self) -> str:
        return self.messages.rpartition("\n")[2]

    def _add(self, ends: tuple[int, int], content: bytearray, resources: ExitStack) -> int:
        reader, writer = ends
        resources.callback(os.close, reader)
        self._writers.callback(os.close, writer)
        self._selector.register(reader, selectors.EVENT_READ, content)
        return writer
