"""No user's name reaches a draft, and ordinary names do. ORRERY_NAMES=FIRST..LAST chooses the random recordings."""
import dataclasses
import itertools
import json
import os
import random
import re
from collections import Counter, defaultdict
from collections.abc import Iterable
from pathlib import Path
from typing import Any, NamedTuple

import suite
from harness import ProgramTest
from span_files import Recording, Span, jaeger, otlp, zipkin

os.environ["HIDE_WORDS"] = "1"

GIVEN_NAMES = "ann bill bob carter chen grace josé mark max mohammed olga parker rose will yuki 美咲".split()
INVENTED = ["".join(letters) for letters in itertools.product("bdgkz", "aeiou", ["lv", "mr", "nz", "sk"], "aiou")]
WORDS = """accounts address alerts archive basket billing bookings calendar cart catalog categories checkout comments
    coupons dashboard delivery documents drafts events export favorites feed history images inventory invoices login
    messages notifications offers orders payments preferences products ratings recommendations refunds reports reviews
    search sessions settings shipping stock subscriptions tickets transfers uploads wallet wishlist""".split()


class Place(NamedTuple):
    """Where a recording holds a value: a kind of span, and a text with {} for the value."""
    kind: str
    form: str

    def spans(self, value: str, length: int = 5000) -> list[Span]:
        text = self.form.replace("{}", value)
        name, kind, tags = {
            "path": ("GET", "server", {"url.path": text}),
            "route": ("GET " + text, "server", {"http.route": text, "url.path": text}),
            "span": (text, "server", {}),
            "step": (text, "internal", {}),
            "url": ("GET", "client", {"url.full": "https://gateway" + text}),
            "host": ("GET", "client", {"server.address": text}),
            "peer": ("GET", "client", {"peer.service": text}),
            "topic": (text + " send", "producer", {"messaging.destination.name": text}),
            "database": ("query", "client", {"db.system": "mysql", "db.name": text}),
            "table": ("query", "client", {"db.system": "mysql", "db.statement": f"SELECT a FROM {text}"}),
            "key": (text, "client", {"db.system": "redis"}),
        }[self.kind]
        if kind == "server":
            return [Span(1, 0, "web", name, kind, 0, length, tags)]
        return [Span(1, 0, "web", "home", "server", 0, length + 200),
                Span(2, 1, "web", name, kind, 100, length + 100, tags)]


def series(traces: Iterable[list[Span]]) -> list[Span]:
    return [dataclasses.replace(span, trace=i, start=span.start + i * 100_000, end=span.end + i * 100_000)
            for i, trace in enumerate(traces, 1) for span in trace]


def names_of(traces: Iterable[list[Span]]) -> set[str]:
    return {f"{call.service}: {call.operation}" for call in Recording(otlp(series(traces))).calls} - {"web: home"}


def numbered(form: str, count: int) -> list[str]:
    return [form.replace("{}", f"{{name{number}}}") for number in range(1, count + 1)]


def random_place(draw: random.Random, words: list[str]) -> Place:
    kind = draw.choice(["path", "path", "route", "span", "url", "host", "topic", "database", "key"])
    parts = draw.sample(words, draw.randint(1 if kind == "route" else 0, 3))
    parts.insert(draw.randint(0, len(parts)), "{}")
    if kind in ("path", "route", "url"):
        form = "".join(draw.choice("////-_.") + part for part in parts)
        return Place(kind, draw.choice(["/", "/", "/app/v1/"]) + form[1:])
    separators = {"span": " .:/_-", "host": ".-", "topic": "./:_-", "database": "_-", "key": ":"}[kind]
    return Place(kind, draw.choice(separators).join(parts) + (".example" if kind == "host" else ""))


def random_user(draw: random.Random, names: list[str]) -> tuple[str, str]:
    """A name, and a user name that contains it."""
    name, other = draw.sample(names, 2)
    return name, draw.choice([name, name, name, name.title(), f"{name}{draw.randrange(99)}", f"{other[0]}.{name}",
                              f"{name}_{other}", name.title() + other.title()])


def judge_random_recording(seed: int, names: list[str], words: list[str]) -> Counter[str]:
    """Each request is known by its start, so the result shows what became of each value."""
    draw = random.Random(seed)
    place = random_place(draw, words)
    count = round(400 ** draw.random())
    users = dict(random_user(draw, names) for _ in range(count))
    ordinary = [(place, word) for word in draw.sample(words, draw.randint(0, min(5, len(users) // 2)))]
    ordinary += [(random_place(draw, words), draw.choice(words)) for _ in range(draw.randint(1, 20))]
    most, is_skewed = max(1, round((1500 / len(users)) ** draw.random())), draw.random() < 0.5
    requests = [(place, user, name) for rank, (name, user) in enumerate(users.items(), 1)
                for _ in range(1 + most // rank if is_skewed else most)]
    requests += [(where, word, "") for where, word in ordinary for _ in range(draw.randint(3, 20))]
    draw.shuffle(requests)
    spans = series(where.spans(value, round(draw.lognormvariate(8, 0.5))) for where, value, _ in requests)
    calls = Recording(draw.choice([otlp, jaeger, zipkin])(spans)).calls
    results = {call.times[0] // 100_000 - 1: f"{call.service}: {call.operation}".lower() for call in calls}
    leaked, hidden, sources = set(), set(), defaultdict(set)
    for i, result in results.items():
        where, value, name = requests[i]
        if name:
            if result.count(name) > f"{where.form} web get query send redis mysql gateway {{id}} name".count(name):
                leaked.add(name)
        elif "{" in result:
            hidden.add((where, value))
        sources[result].add("" if name else where.form.replace("{}", value))
    merged = {source for result, some in sources.items() if len(some) > 1 and "{id" in result for source in some} - {""}
    if leaked or hidden:
        print(f"seed {seed}, {place}, {len(users)} users: leaked {leaked}, hidden {hidden}")
    return Counter(recordings=1, users=len(users), leaked=len(leaked),
                   ordinary=len(set(ordinary)), hidden=len(hidden), merged=len(merged))


class RandomRecordings(ProgramTest):
    @suite.slow
    @suite.swept
    def test_no_name_remains_and_no_ordinary_word_is_lost(self) -> None:
        first, last = map(int, os.environ.get("ORRERY_NAMES", "1..200").split(".."))
        total: Counter[str] = Counter()
        for seed in suite.sample(range(first, last + 1), 40):
            total.update(judge_random_recording(seed, GIVEN_NAMES + INVENTED, WORDS))
        with suite.aim("ORRERY_NAMES", str(dict(total))):
            self.assertEqual((total["leaked"], total["hidden"], total["merged"]), (0, 0, 0))


class Names(ProgramTest):
    def check(self, place: Place, values: list[str], expected: Iterable[str], times: int = 3) -> None:
        self.assertEqual(names_of(place.spans(value) for value in values * times), set(expected))

    @suite.slow
    def test_a_few_unknown_words_stay_apart_and_many_are_ids(self) -> None:
        places = {Place("path", "/{}/repos"): "web: GET /{}/repos", Place("span", "sync.{}"): "web: sync.{}",
                  Place("route", "/inbox/{}"): "web: GET /inbox/{}", Place("span", "greet {}"): "web: greet {}",
                  Place("topic", "inbox.{}"): "inbox.{}: inbox.{} send",
                  Place("host", "{}.pages.example"): "{}.pages.example: GET",
                  Place("table", "{}.orders"): "mysql: SELECT {}.orders"}
        for place, form in places.items():
            for count, times in [(1, 1), (2, 40), (10, 5)]:
                self.check(place, INVENTED[:count], numbered(form, count), times)
            self.check(place, INVENTED[:80], [form.replace("{}", "{id}")], 1)

    def test_many_operations_stay_apart(self) -> None:
        self.check(Place("route", "/api/{}"), INVENTED[:80], numbered("web: GET /api/{}", 80))
        self.check(Place("host", "{}"), INVENTED[:40], numbered("{}: GET", 40), 10)
        self.check(Place("route", "/api/{}"), INVENTED[:300], ["web: GET /api/{id}"], 1)

    def test_the_known_words_around_a_hidden_one_stay(self) -> None:
        self.check(Place("route", "/v2/cart/{}"), ["{nummer}"], ["web: GET /v2/cart/{name1}"])
        self.check(Place("span", "{}.CartService/Add"), ["laden"], ["web: {name1}.CartService/Add"])
        self.check(Place("path", "/{}/Documents"), ["Ann.Lee"], ["web: GET /{name1}/Documents"])
        self.check(Place("route", "/users/{}"), ["ann", "bob"], ["web: GET /users/{id}"])

    def test_a_word_has_one_placeholder_everywhere(self) -> None:
        traces = [Place("topic", "{}.events").spans("kasse"), [Span(1, 0, "kasse", "pay", "server", 0, 9)]]
        self.assertEqual(names_of(traces), {"{name1}.events: {name1}.events send", "{name1}: pay"})

    def test_an_ambiguous_word_goes_with_the_names_around_it(self) -> None:
        inbox = Place("path", "/inbox/{}")
        self.check(inbox, ["price", "search"], ["web: GET /inbox/price", "web: GET /inbox/search"])
        self.check(inbox, ["price", "search", "smith", "jones"],
                   [*numbered("web: GET /inbox/{}", 3), "web: GET /inbox/search"])
        self.check(Place("span", "sync.{}"), ["j.price", "page42", "smith", "jones"], numbered("web: sync.{}", 4))
        self.check(Place("path", "/users/{}"), ["price", "datarunner"], ["web: GET /users/{id}"])

    def test_numbers(self) -> None:
        numbers = [str(i) for i in range(40)]
        self.check(Place("host", "shard-{}"), numbers, [f"shard-{i}: GET" for i in numbers])
        self.check(Place("path", "/api/step{}"), numbers, [f"web: GET /api/step{i}" for i in numbers])
        self.check(Place("span", "open room{}"), numbers, ["web: open room{id}"])
        self.check(Place("topic", "user-{}"), ["7"], ["user-{id}: user-{id} send"])

    def test_rare_words_among_many_unknown_ones_are_values_too(self) -> None:
        self.check(Place("path", "/tags/{}"), INVENTED[:40] + WORDS[:9] + ["new"] * 3,
                   ["web: GET /tags/{id}", "web: GET /tags/new"], 1)

    def test_ids_that_behave_differently_stay_apart(self) -> None:
        path = Place("path", "/users/{}")
        self.assertEqual(names_of([path.spans("kasse", 9000), path.spans("suche"), path.spans("lager")] * 10),
                         {"web: GET /users/{id}", "web: GET /users/{id2}"})


def marked_traces() -> list[list[Span]]:
    """Each name and each attribute of the manual's table has a marker of its own, which begins with "qzx"."""
    markers = ("qzx" + word for word in INVENTED)
    manual = (Path(__file__).parents[3] / "docs/model/traces.md").read_text()
    rows = manual.split("### Attributes")[1].split("###")[0].splitlines()
    keys = [key for row in rows if row.startswith("| `") for key in re.findall("`([^`]+)`", row.split("|")[1])]
    traces = [Place(kind, "/inbox/{}" if kind in ("path", "route", "url") else "{}").spans(next(markers))
              for kind in "path route span step url host peer topic database table key".split()]
    for key in [*keys, "other.key"]:
        value = next(markers)
        children = [("client", {}), ("client", {"db.system": "mysql"}), ("producer", {})]
        traces.append([Span(1, 0, "web", "GET", "server", 0, 900, {key: value}),
                       *(Span(i, 1, "web", "GET", kind, 100 * i, 100 * i + 90, tags | {key: value})
                         for i, (kind, tags) in enumerate(children, 2))])
    service, orphan, probe = next(markers), next(markers), next(markers)
    for namespace in (next(markers), next(markers), "4915112345678"):
        traces.append([Span(1, 0, service, f"{next(markers)}.Cart/Qzxadd", "server", 0, 900, namespace=namespace),
                       Span(2, 1, service, next(markers), "internal", 0, 800, namespace=namespace)])
    return traces + [[Span(2, 7, orphan, next(markers), "client", 0, 9)],
                     [Span(1, 0, probe, f"GET /{next(markers)}/health", "server", 0, 9)]]


class Output(ProgramTest):
    @suite.slow
    def test_no_marker_in_any_field_reaches_any_output(self) -> None:
        spans = series(marked_traces() * 10)
        later = [dataclasses.replace(span, trace=span.trace + 10**6, start=span.start + 10**10, end=span.end + 10**10)
                 for span in spans if span.trace <= 12]
        for write in (otlp, jaeger, zipkin):
            with self.subTest(write.__name__):
                self.write("qzxfolder/qzxfirst.json", json.dumps(write(spans)))
                self.write("qzxfolder/qzxsecond.json", json.dumps(write(later)))
                self.write("qzxfolder/qzxnotes.txt", "notes")
                done = self.orrery("import", "qzxfolder", "--json", "--progress", "-o", write.__name__)
                written = done.stdout + done.stderr + (self.folder / write.__name__).read_text()
                self.assertEqual(re.findall(r"(?i)\w*qzx\w*|4915112345678", written), [])
        text = self.orrery("import", "qzxfolder").stdout
        self.assertNotIn("qzx", text.lower())
        self.assertIn("--keep-names", text)
        hidden, kept = json.loads(done.stdout), self.json("import", "qzxfolder", "--keep-names")
        self.assertNotIn("{name", str(kept))
        self.assertIn("GET /inbox/qzx" + INVENTED[1], kept["scenario"])
        self.assertEqual(kept["file_name"], "qzxfirst.yaml")
        figures: Any = [sorted(str(row["recorded"]) for row in report["operations"]) for report in (hidden, kept)]
        self.assertEqual(*figures)


if __name__ == "__main__":
    suite.main()
