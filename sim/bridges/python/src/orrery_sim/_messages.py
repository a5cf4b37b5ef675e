"""Turns the program's messages into errors and warnings that point into the caller's dictionaries."""
import re
import warnings
from collections.abc import Iterator

from ._errors import InputError, KeyPath, OrreryWarning, subscripted
from ._values import Document, Settings, entries

MESSAGE_START = re.compile(r"^(?=\S.*?: (?:error|warning): |orrery[ \w-]*: )", re.M)
# "FILE:LINE:COLUMN: error: TEXT", then the quoted line with a caret below it, and then a note.
DIAGNOSTIC = re.compile(r"(?P<source>.*?)(?::(?P<line>\d+))?(?::(?P<column>\d+))?: (?P<text>(?:error|warning): .*)"
                        r"(?:\n  (?P<quoted>.*)(?:\n\s+\^)?)?(?P<note>(?s:.*))")
# The program attributes an error in these keys of an experiment to the equivalent option.
KEY_OF_OPTION = {"--measure": "measures", "--variant": "variant"}


def path_of(key: object) -> object:
    """The key of a factor may go on with a name: "system.api.workers as pool size"."""
    return key.partition(" as ")[0] if isinstance(key, str) else key


class Sources:
    """The dictionaries that one command was given."""

    def __init__(self) -> None:
        self._documents: dict[str, Document] = {}
        self._origins: dict[object, tuple[str, KeyPath]] = {}  # by the path of a setting, or by option

    def add_document(self, document: Document) -> None:
        self._documents[document.file] = document
        for path in document.key_paths.values():
            match path:
                case ("set", setting) | ("vary", _, setting):
                    self._origins[path_of(setting)] = document.name, path

    def add_settings(self, name: str, settings: Settings | None) -> None:
        self._origins.update({path_of(setting): (name, (setting,)) for setting, _ in entries(name, settings)})

    def add_options(self, name: str, experiment: Settings, given: list[str]) -> None:
        self._origins.update({option: (name, (key,)) for option, key in KEY_OF_OPTION.items()
                              if key in experiment and option not in given})

    def error(self, output: str) -> InputError:
        messages = list(self._messages(output)) or [InputError("orrery refused its input")]
        first = next((one for one in messages if ": warning: " not in str(one)), messages[0])
        first.args = ("\n".join(map(str, messages)),)
        return first

    def warn(self, output: str) -> None:
        """Attributes each warning to the code that called this method's caller, which must be `interruptible`."""
        for message in self._messages(output):
            warnings.warn(str(message).replace(": warning: ", ": ", 1), OrreryWarning, stacklevel=4)

    def _messages(self, output: str) -> Iterator[InputError]:
        for message in filter(None, map(str.strip, MESSAGE_START.split(output))):
            found = DIAGNOSTIC.fullmatch(message)
            if not found:
                yield InputError(message)
            elif origin := self._origin(found):
                yield InputError(f"{subscripted(*origin)}: {found['text']}{found['note']}", origin[0],
                                 key_path=origin[1])
            else:
                line, column = (int(found[part]) if found[part] else None for part in ("line", "column"))
                yield InputError(message, found["source"], line, column)

    def _origin(self, found: re.Match[str]) -> tuple[str, KeyPath] | None:
        if document := self._documents.get(found["source"]):
            return document.name, document.key_paths.get(int(found["line"] or 0), ())
        if found["source"] in ("--set", "--vary"):
            return self._origins.get((found["quoted"] or "").partition("=")[0])
        return self._origins.get(found["source"]) if found["source"] in KEY_OF_OPTION else None
