"""Shows the progress of a long call on one line of standard error."""
import shutil
import sys
import time

QUIET_SECONDS = 0.5  # a shorter call shows nothing


def is_watched() -> bool:
    """True on a terminal and in a Jupyter notebook, both of which can overwrite a line."""
    stream = sys.stderr
    return stream is not None and (stream.isatty() or type(stream).__module__.startswith("ipykernel"))


class ProgressLine:
    """`wanted` is the caller's choice. None means that the line is shown if someone is likely to see it."""

    def __init__(self, title: str, wanted: bool | None) -> None:
        self._title = title
        self._is_wanted = is_watched() if wanted is None else wanted
        self._start = time.monotonic()
        self._shown = ""

    def show(self, text: str) -> None:
        """Without a text from the program, the elapsed time shows that the call is still running."""
        seconds = time.monotonic() - self._start
        if self._is_wanted and seconds >= QUIET_SECONDS:
            line = f"{self._title}: {text or f'running for {seconds:.0f} s'}"
            self._replace(line[:shutil.get_terminal_size().columns - 1])

    def clear(self) -> None:
        self._replace("")

    def _replace(self, line: str) -> None:
        # A notebook knows no code that erases a line, so spaces cover the earlier text.
        if line != self._shown:
            print("\r" + line.ljust(len(self._shown)), end="" if line else "\r", file=sys.stderr, flush=True)
            self._shown = line
