"""Makes Ctrl-C look as it does in a built-in function."""
import functools
from collections.abc import Callable
from typing import ParamSpec, TypeVar

Arguments = ParamSpec("Arguments")
Result = TypeVar("Result")


def interruptible(function: Callable[Arguments, Result]) -> Callable[Arguments, Result]:
    """The traceback of a KeyboardInterrupt then ends at the caller's line."""

    @functools.wraps(function)
    def wrapper(*arguments: Arguments.args, **keywords: Arguments.kwargs) -> Result:
        try:
            return function(*arguments, **keywords)
        except KeyboardInterrupt as interrupt:
            # From Python 3.11 on, a bare `raise` uses this attribute and adds no frame. Earlier versions ignore it.
            interrupt.__traceback__ = interrupt.__context__ = None
            raise

    return wrapper
