"""Writes Python values in the scenario language, as documents and as options of the program."""
import datetime
import json
import numbers
import os
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, SupportsIndex, TypeGuard

import numpy as np
import pandas as pd

from ._errors import InputError, KeyPath

File = str | os.PathLike[str]
Settings = Mapping[str, Any]
Texts = str | Iterable[str]
Time = str | datetime.timedelta
Seeds = str | SupportsIndex | Iterable[SupportsIndex]

# Text that YAML reads back unchanged without quotes. The word `none` has its meaning only in this form.
PLAIN = re.compile(r"(?!(?i:null)$|.*//)-?\w([\w .=%/+-]*[\w%])?", re.ASCII)
DEPTH_MAX = 100


def is_list(value: object) -> TypeGuard[Iterable[object]]:
    """A set is no list: its order could change the results from one process to the next."""
    return (isinstance(value, Iterable) and not isinstance(value, (str, bytes, Mapping, set, frozenset))
            and getattr(value, "ndim", 1) > 0)


def as_list(value: object) -> list[object]:
    return list(value) if is_list(value) else [value]


def scalar_text(value: object, source: str, path: KeyPath) -> str:
    if isinstance(value, np.ndarray):
        value = value[()]
    if isinstance(value, (bool, np.bool_)):
        return "true" if value else "false"
    if isinstance(value, (datetime.timedelta, np.timedelta64)) and not pd.isna(value):
        nanoseconds = pd.Timedelta(value).value
        return next(f"{nanoseconds // size}{unit}" for unit, size in (("s", 10**9), ("ms", 10**6), ("us", 10**3),
                                                                      ("ns", 1)) if nanoseconds % size == 0)
    if isinstance(value, (str, os.PathLike)) and "\0" not in os.fsdecode(value):
        return "".join(os.fsdecode(value))  # Unlike str(), this gives the value of a string enumeration.
    if isinstance(value, (numbers.Number, datetime.date)):
        return str(value)
    raise InputError.at_key(source, path, "expected text, a number, a timedelta, a path, a list or a dictionary, "
                                          f"found {value!r}")


def scalar_yaml(value: object, source: str, path: KeyPath) -> str:
    if value is None:
        return "null"
    text = scalar_text(value, source, path)
    return text if PLAIN.fullmatch(text) else json.dumps(text, ensure_ascii=False)


def yaml_lines(value: object, source: str, path: KeyPath = (), before: str = "",
               after: str = "") -> Iterator[tuple[str, KeyPath]]:
    """YAML in flow style. Each line holds one value, and comes with the key path of that value."""
    if len(path) > DEPTH_MAX:
        raise InputError.at_key(source, path[:1], "this value contains itself, or is nested too deeply")
    if isinstance(value, Mapping):
        brackets, items = "{}", [(key, scalar_yaml(key, source, path) + ": ", item) for key, item in value.items()]
    elif is_list(value):
        brackets, items = "[]", [(index, "", item) for index, item in enumerate(value)]
    else:
        yield before + scalar_yaml(value, source, path) + after, path
        return
    yield before + brackets[0], path
    for position, (key, label, item) in enumerate(items, 1):
        yield from yaml_lines(item, source, (*path, key), label, "," if position < len(items) else "")
    yield brackets[1] + after, path


class Document:
    """A dictionary as the text of a file. The program's messages call that file `file`."""

    def __init__(self, name: str, content: Settings, file: str = "") -> None:
        lines = list(yaml_lines(content, name))
        self.name = name
        self.file = file or f"<{name}>"
        self.text = "".join(line + "\n" for line, _ in lines)
        self.key_paths = {number: path for number, (_, path) in enumerate(lines, 1)}


def value_text(value: object, source: str, path: KeyPath = ()) -> str:
    """A value on the command line."""
    if isinstance(value, Mapping) or is_list(value):
        return " ".join(line for line, _ in yaml_lines(value, source, path))
    return "none" if value is None else scalar_text(value, source, path)


def seeds_text(seeds: object) -> str:
    if isinstance(seeds, range) and seeds and seeds.step == 1:
        return f"{seeds[0]}..{seeds[-1]}"
    return ",".join(value_text(seed, "seeds", (index,)) for index, seed in enumerate(as_list(seeds)))


def options_of(**values: object) -> list[str]:
    """An option for each value other than None. A list repeats its option."""
    return [word for name, value in values.items() if value is not None for item in as_list(value)
            for word in (f"--{name}", value_text(item, name))]


def entries(name: str, settings: Settings | None) -> Iterable[tuple[str, object]]:
    if settings is not None and not hasattr(settings, "items"):
        raise InputError.at_key(name, (), f"expected a dictionary, found {settings!r}")
    return () if settings is None else settings.items()


def assignments(name: str, settings: Settings | None) -> list[str]:
    return [f"{path}={value_text(value, name, (path,))}" for path, value in entries(name, settings)]


def factor_text(path: str, values: object) -> str:
    """The argument of --vary. One string is taken as the shell would pass it, so it can be a list or a range."""
    if isinstance(values, str):
        return f"{path}={values}"
    texts = [value_text(value, "vary", (path, index)) for index, value in enumerate(as_list(values))]
    if not texts:
        raise InputError.at_key("vary", (path,), "expected at least one value")
    for index, text in enumerate(texts):
        if "," in text and not text.startswith(("{", "[")):
            texts[index] = f"'{text}'" if '"' in text else f'"{text}"'
    return f"{path}={','.join(texts)}"


def subject_text(subject: object) -> str:
    """A name or a file, which the program must not take for an option."""
    if not isinstance(subject, (str, os.PathLike)):
        raise InputError.at_key("scenario", (), f"expected a name, a path or a dictionary, found {subject!r}")
    text = os.path.expanduser(scalar_text(subject, "scenario", ()))
    return f"./{text}" if text.startswith("-") else text
