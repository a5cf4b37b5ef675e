"""No user's name reaches a draft, and ordinary names do. ORRERY_NAMES=FIRST..LAST chooses the random recordings."""
import dataclasses
import itertools
import json
import os
import random
import re
from collections import Counter, defaultdict
from collections.abc import Iterable
from typing import Any, NamedTuple

import suite
from harness import ProgramTest
from span_files import Recording, Span, jaeger, otlp, zipkin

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
    # Nothing shows that a single route is a path.
    count = max(round(400 ** draw.random()), 2 if place.kind == "route" else 1)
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
    leaked, hidden, texts, sources = set(), set(), set(), defaultdict(set)
    for i, result in results.items():
        where, value, name = requests[i]
        if name:
            texts.add(result)
            if result.count(name) > f"{where.form} web get query send redis mysql gateway {{id}}".count(name):
                leaked.add(name)
        elif "{id" in result:
            hidden.add((where, value))
        sources[result].add("" if name else where.form.replace("{}", value))
    merged = {source for result, some in sources.items() if len(some) > 1 and "{id" in result for source in some} - {""}
    if leaked or hidden or len(texts) > 1:
        print(f"seed {seed}, {place}, {len(users)} users: leaked {leaked}, hidden {hidden}, became {sorted(texts)[:4]}")
    return Counter(recordings=1, users=len(users), leaked=len(leaked), split=int(len(texts) > 1),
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
            self.assertLessEqual(total["split"], 0.02 * total["recordings"])


class Names(ProgramTest):
    def check(self, place: Place, values: list[str], expected: Iterable[str], times: int = 3) -> None:
        self.assertEqual(names_of(place.spans(value) for value in values * times), set(expected))

    @suite.slow
    def test_users_become_one_name_however_many_and_however_often(self) -> None:
        places = {Place("path", "/{}/repos"): "web: GET /{id}/repos", Place("span", "sync.{}"): "web: sync.{id}",
                  Place("path", "/api/v1/{}/inbox"): "web: GET /api/v1/{id}/inbox",
                  Place("path", "/inbox/{}"): "web: GET /inbox/{id}", Place("span", "greet {}"): "web: greet {id}",
                  Place("topic", "inbox.{}"): "inbox.{id}: inbox.{id} send",
                  Place("host", "{}.pages.example"): "{id}.pages.example: GET",
                  Place("peer", "{}.pages.example"): "{id}.pages.example: GET"}
        for (place, expected), (count, times) in itertools.product(places.items(), [(1, 1), (2, 40), (10, 5), (80, 1)]):
            self.check(place, INVENTED[:count], [expected], times)

    def test_a_path_that_is_passed_off_as_a_route(self) -> None:
        for form in ("/inbox/{}", "/{}", "/{}/repos/:repo", "/api/v1/{}/inbox", "/api/inbox-{}"):
            for count in (2, 80):
                expected = "web: GET " + re.sub("[^/]*{}", "{id}", form)
                self.check(Place("route", form), INVENTED[:count], [expected])
        self.check(Place("route", "/users/{}"), ["ann"], ["web: GET /users/{id}"])
        self.check(Place("route", "/inbox/{}/17"), ["ann"], ["web: GET /inbox/{id}/{id}"])
        self.check(Place("route", "/api/{}"), INVENTED[:300], ["web: GET /api/{id}"], 1)
        self.check(Place("table", "{}.orders"), ["ann", "bob"], ["mysql: SELECT {id}.orders"])

    def test_declared_names_stay_in_any_language(self) -> None:
        for form, values in [("/api/{}", INVENTED[:80]), ("/v2/{}/{nummer}", INVENTED[:5]),
                             ("/shop/{}", ["kasse", "cart"]),
                             ("/shop/{}", ["kasse", "größen", *WORDS[:3]]), ("/users/{}", [":kennung", "me"])]:
            self.check(Place("route", form), values, ["web: GET " + form.replace("{}", value) for value in values])
        self.check(Place("table", "{}"), ["kunden", "lager"], ["mysql: SELECT kunden", "mysql: SELECT lager"])
        self.check(Place("peer", "{}"), ["kasse", "lager"], ["kasse: GET", "lager: GET"])
        self.check(Place("span", "laden.Kasse/{}"), ["Zahlen", "Buchen"],
                   ["web: laden.Kasse/Zahlen", "web: laden.Kasse/Buchen"])
        self.check(Place("path", "/{}/Documents"), ["Ann.Lee"], ["web: GET /{id}/Documents"])

    def test_routes_with_calls_of_their_own_stay(self) -> None:
        traces = [Place("route", "/{}").spans(word) + [Span(2, 1, service, "get", "server", 10, 20)]
                  for word, service in [("kasse", "payment"), ("suche", "search"), ("ann", "mail"), ("bob", "mail")]]
        self.assertEqual({name for name in names_of(traces * 10) if name.startswith("web")},
                         {"web: GET /kasse", "web: GET /suche", "web: GET /{id}"})

    def test_the_name_of_a_service_is_known_everywhere(self) -> None:
        traces = [Place("topic", "{}.events").spans("kasse"), [Span(1, 0, "kasse", "pay", "server", 0, 9)]]
        self.assertIn("kasse.events: kasse.events send", names_of(traces))

    def test_an_ambiguous_word_goes_with_the_names_around_it(self) -> None:
        inbox = Place("path", "/inbox/{}")
        self.check(inbox, ["price", "search"], ["web: GET /inbox/price", "web: GET /inbox/search"])
        self.check(inbox, ["price", "search", "smith", "jones"], ["web: GET /inbox/{id}", "web: GET /inbox/search"])
        self.check(Place("span", "sync.{}"), ["j.price", "page42", "smith", "jones"], ["web: sync.{id}"])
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

    def test_hidden_names_that_behave_differently_stay_apart(self) -> None:
        path, host = Place("path", "/shop/{}"), Place("host", "api.{}.com")
        self.assertEqual(names_of([path.spans("kasse", 9000), path.spans("suche"), path.spans("lager")] * 10),
                         {"web: GET /shop/{id}", "web: GET /shop/{id2}"})
        other = [dataclasses.replace(span, service="mail") for span in host.spans("zentrale")]
        self.assertEqual(names_of([host.spans("kasse"), other] * 10),
                         {"api.{id}.com: GET", "api.{id2}.com: GET", "mail: home"})


class Output(ProgramTest):
    @suite.slow
    def test_neither_the_draft_nor_the_report_has_a_name(self) -> None:
        kinds = "path route span step url host peer topic database table key".split()
        traces = [Place(kind, "/inbox/{}" if kind in ("path", "route", "url") else "{}.inbox").spans(name)
                  for kind in kinds for name in ("zelda", "zoran")]
        stock = Span(2, 1, "stock", "hold zelda", "server", 10, 20)
        traces += [[Span(1, 0, "web", "home", "server", 0, 90), stock]] * 5 + [[stock]]
        self.write("t.json", json.dumps(otlp(series(traces * 12))))
        report: Any = self.json("import", "t.json", "--progress")
        text = self.orrery("import", "t.json", "-o", "draft.yaml").stdout + (self.folder / "draft.yaml").read_text()
        self.assertNotRegex(str(report) + text, "(?i)zelda|zoran")
        self.assertIn("web: {id}.inbox (24)", str(report["notes"]))
        self.assertIn("stock: hold {id} (12)", str(report["notes"]))


if __name__ == "__main__":
    suite.main()
