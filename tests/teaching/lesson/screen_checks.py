"""Compares the words of a prepared lesson's step with what its screen shows."""
import re
from decimal import Decimal
from typing import Any

Json = dict[str, Any]

# A number with its unit. Digits in a name, as in "server-2" or "v1", are none.
FIGURE = re.compile(r"(?<![\w.-])(-?\d+(?:\.\d+)?)(%| [mun]?s\b)?")
SECONDS = {" s": Decimal(1), " ms": Decimal("1e-3"), " us": Decimal("1e-6"), " ns": Decimal("1e-9")}


def quantities(texts: list[str]) -> dict[tuple[Decimal, str], str]:
    """The durations and percentages in the texts, by their value. So "2.00 s" equals "2 s"."""
    return {(Decimal(number) * SECONDS.get(unit, 1), "s" if unit in SECONDS else unit): number + unit
            for text in texts for number, unit in FIGURE.findall(text) if unit}


def scenes_of(step: Json) -> list[Json]:
    return [*step["scenes"], *step["question"]["reveal"], *(attempt["scene"] for attempt in step["task"]["attempts"])]


def unseen_figures(step: Json) -> list[str]:
    """What feedback, a hint or an explanation quotes, although neither the pictures nor the question has it."""
    choices = step["question"]["choices"]
    shown = [step["say"], step["question"]["text"], *(choice["text"] for choice in choices)]
    for scene in scenes_of(step):
        shown += [scene["summary"], *(figure["value"] for figure in scene["figures"])]
    quoted = [step["explanation"], step["task"]["hint"], *(choice["feedback"] for choice in choices)]
    seen = quantities(shown)
    return [text for value, text in quantities(quoted).items() if value not in seen]


def future_dates(step: Json) -> list[str]:
    """The times in a picture that are later than its clock, which is rounded to a millisecond."""
    return [date[0] for scene in scenes_of(step)
            for date in re.finditer(r"\b(?:at|since) ([\d.]+) s\b", scene["summary"], re.IGNORECASE)
            if Decimal(date[1]) * 10**9 > scene["time_ns"] + 500_000]
