"""The exceptions and the warning of this package."""

KeyPath = tuple[object, ...]


class OrreryError(Exception):
    """The program is missing, or could not finish."""


class InputError(OrreryError, ValueError):
    """Bad input. The message has every error, and the attributes locate the first one.

    `source` is a file, or the name of a dictionary or an option. A file has a `line` and a `column`, which count
    from 1. A dictionary has a `key_path`, such as ("faults", 0, "at").
    """

    def __init__(self, message: str, source: str | None = None, line: int | None = None, column: int | None = None,
                 key_path: KeyPath | None = None) -> None:
        super().__init__(message)
        self.source, self.line, self.column, self.key_path = source, line, column, key_path

    @classmethod
    def at_key(cls, source: str, key_path: KeyPath, text: str) -> "InputError":
        return cls(f"{subscripted(source, key_path)}: error: {text}", source, key_path=key_path)


class OrreryWarning(UserWarning):
    """A warning or a note of the program."""


def subscripted(name: str, key_path: KeyPath) -> str:
    """A location as a Python expression: scenario['faults'][0]."""
    return name + "".join(f"[{key!r}]" for key in key_path)
