"""Reads a report's charts as a person does, by their legends, headings and ticks, and compares them with the CSV."""
import math
import random
import re
from collections.abc import Iterator
from dataclasses import dataclass
from xml.etree.ElementTree import Element, fromstring

import suite
from batch_harness import BatchTest

QUEUE = """orrery: 1
title: A queue
run_for: 1s
system:
  user: { kind: client, arrivals: poisson rate=40/s, calls: { server: { timeout: 2s } } }
  server: { kind: service, count: 2, workers: 4, service_time: exponential mean=10ms }
"""
FACTORS = {
    "system.user.arrivals.rate": ["40/s", "60/s", "80/s", "120/s", "500/s"],
    "system.server.workers": [str(count) for count in range(1, 10)],
    "system.server.count": ["2", "3", "4", "5"],
    "system.server.service_time.mean": ["1ms", "2ms", "5ms", "40ms"],
    "system.user.calls.server.balance": ["random", "round-robin"],
}
UNITS = {"us": 1e3, "ms": 1e6, "s": 1e9}
PIXELS = 0.7  # coordinates are rounded, and a curve omits steps below 0.4
Level = frozenset[str]  # of texts such as "workers 2"


def groups(parent: Element, name: str) -> list[Element]:
    return parent.findall(f"g[@class='{name}']")


def texts(parent: Element) -> list[str]:
    return [node.text or "" for node in parent.iter("text")]


def level_of(row: dict[str, str]) -> Level:
    return frozenset(row["level"].split(", "))


class Axis:
    """Maps a value to the page by the first and the last tick."""

    def __init__(self, label: str, ticks: list[str], places: list[float]) -> None:
        unit = re.search(r"\((\w+)[,)]", label)
        self.label, self.places = label, places
        self.unit = 0.01 if ticks[0].endswith("%") else UNITS.get(unit[1], 1) if unit else 1
        self.ticks = [self.unit * float(tick.removesuffix("%")) for tick in ticks]

    def at(self, value: float) -> float:
        first, last, own = (math.log(max(one, 1e-300)) if "log scale" in self.label else one
                            for one in (self.ticks[0], self.ticks[-1], value))
        return self.places[0] + (own - first) / (last - first) * (self.places[-1] - self.places[0])


@dataclass
class Curve:
    level: Level
    points: list[tuple[float, float]]
    bars: list[tuple[float, float]]
    x: Axis
    y: Axis
    frame: tuple[float, float, float, float]  # left, top, right, bottom

    def height(self, value: float) -> float:
        return min(max(self.y.at(value), self.frame[1]), self.frame[3])


def points_of(line: Element) -> list[tuple[float, float]]:
    return [(float(x), float(y)) for x, y in (pair.split(",") for pair in line.attrib["points"].split())]


def legend_values(chart: Element, path: Element) -> Iterator[str]:
    """The first row of the legend explains the colour, and the second the dashes."""
    for row, cue in zip(groups(chart, "legend"), ("stroke", "stroke-dasharray")):
        factor, *values = texts(row)
        [value] = [value for value, line in zip(values, row.iter("polyline")) if line.get(cue) == path.get(cue)]
        yield f"{factor} {value}"


def panels_of(chart: Element) -> list[Element]:
    """The parts of a panel follow each other, and the first is its x axis."""
    panels = [Element("legends")]
    for part in chart:
        if part.get("class") == "x-axis":
            panels.append(Element("panel"))
        panels[-1].append(part)
    return panels[1:]


def curves(chart: Element, is_staircase: bool) -> Iterator[Curve]:
    panels = panels_of(chart)
    [x_label], [y_label] = (texts(groups(chart, name)[0]) for name in ("x-title", "y-title"))
    for panel in panels:
        [x_axis], [y_axis], [[edge]] = (groups(panel, name) for name in ("x-axis", "y-axis", "frame"))
        x = Axis(x_label, texts(x_axis), [points_of(line)[0][0] for line in x_axis.iter("polyline")])
        y = Axis(y_label, texts(groups(panels[0], "y-axis")[0]),
                 [points_of(line)[0][1] for line in y_axis.iter("polyline")])
        frame = *points_of(edge)[0], *points_of(edge)[-1]
        heading = [text for group in groups(panel, "heading") for text in texts(group)]
        for series in groups(panel, "series"):
            pieces = series.findall("polyline[@stroke-width='1.8']")
            points = [point for piece in pieces for point in points_of(piece)[::2 if is_staircase else 1]]
            bars = [(one[1], other[1]) for one, other in map(points_of, series.findall("polyline[@stroke-width='1']"))
                    if one[0] == other[0]]
            yield Curve(frozenset([*heading, *legend_values(chart, pieces[0])]), points, bars, x, y, frame)


class Charts(BatchTest):
    def study(self, factors: dict[str, list[str]], seeds: str = "1..2") -> None:
        self.write("q.yaml", QUEUE)
        self.batch(*(f"--vary={path}={','.join(values)}" for path, values in factors.items()),
                   "--measure=p99 latency of user every 250ms", "--histogram=latency of user", seeds=seeds)

    def chart(self, caption: str) -> list[Curve]:
        [number] = re.findall(rf"Figure (\d+)\. {re.escape(caption)}", self.read("r/report.html").decode())
        svg = fromstring(re.sub(rb' xmlns=".*?"', b"", self.read(f"r/figure-{number}.svg")))
        return list(curves(svg, is_staircase=not caption.startswith("Mean")))

    def with_rows(self, caption: str, file: str) -> Iterator[tuple[Curve, list[dict[str, str]]]]:
        """Each level belongs to exactly one curve."""
        rows: dict[Level, list[dict[str, str]]] = {}
        for row in self.csv(f"r/{file}"):
            rows.setdefault(level_of(row), []).append(row)
        for curve in self.chart(caption):
            own = [row for level in list(rows) if curve.level <= level for row in rows.pop(level)]
            self.assertTrue(own)
            yield curve, own
        self.assertFalse(rows)

    def assert_points(self, drawn: list[tuple[float, float]], expected: list[tuple[float, float]]) -> None:
        for one, other in zip(drawn, expected, strict=True):
            self.assertLess(math.dist(one, other), PIXELS)

    def check_means(self) -> None:
        for curve, rows in self.with_rows("Mean over seeds,", "summary.csv"):
            by_x = sorted((curve.x.unit * float(re.findall(r"\d+", min(level_of(row) - curve.level))[0]), row)
                          for row in rows)
            self.assert_points(curve.points, [(curve.x.at(x), curve.y.at(float(row["mean"]))) for x, row in by_x])
            self.assert_points(curve.bars, [(curve.height(float(row["finite_mean_low"])),
                                             curve.height(float(row["mean_high"]))) for _, row in by_x])

    def check_series(self) -> None:
        for curve, rows in self.with_rows("Mean over seeds in windows", "series.csv"):
            self.assert_points(curve.points, [(curve.x.at((int(row["begin_ns"]) + int(row["end_ns"])) / 2),
                                               curve.y.at(float(row["mean"]))) for row in rows if row["mean"]])

    def check_histograms(self, caption: str, is_tail: bool) -> None:
        for curve, rows in self.with_rows(caption, "histograms.csv"):
            steps = [(curve.x.at((int(row["low"]) + int(row["high"])) / 2),
                      curve.height(abs(is_tail - float(row["cumulative"])))) for row in rows]
            self.assertGreater(len(curve.points), 10)
            for point in curve.points[1:]:
                self.assertLess(min(math.dist(point, step) for step in steps), PIXELS)
            self.assertAlmostEqual(curve.points[-1][1], steps[-1][1], delta=PIXELS if is_tail else 3)

    def check_random_study(self, seed: int, count: int, max_levels: int) -> None:
        draw = random.Random(seed)
        factors = FACTORS
        while math.prod(map(len, factors.values())) > max_levels:
            factors = {path: draw.sample(values, draw.randint(2, len(values)))
                       for path, values in draw.sample(list(FACTORS.items()), count)}
        with self.subTest(factors=factors):
            self.study(factors)
            self.check_means()
            self.check_series()
            self.check_histograms("Cumulative distribution (CDF)", is_tail=False)
            self.check_histograms("Tail", is_tail=True)

    def test_a_chart_of_three_factors_matches_the_csv(self) -> None:
        self.check_random_study(0, 3, 12)

    @suite.long
    def test_charts_of_two_to_five_factors_match_the_csv(self) -> None:
        for count in range(2, 6):
            self.check_random_study(count, count, 48)

    def test_a_design_keeps_its_colour_and_the_data_fills_the_axes(self) -> None:
        self.study({path: FACTORS[path] for path in ("system.user.arrivals.rate", "system.user.calls.server.balance")})
        means, cdfs = self.chart("Mean over seeds,"), self.chart("Cumulative distribution (CDF)")
        self.assertEqual([curve.level for curve in means], [{"balance random"}, {"balance round-robin"}])
        self.assertNotIn("log scale", means[0].y.label)
        self.assertEqual(self.read("r/report.html").count(b"Colour shows balance."), 3)
        for curve in cdfs:
            rising = [x for x, y in curve.points if curve.y.at(0.99) <= y <= curve.y.at(0.01)]
            self.assertGreater(rising[-1] - rising[0], 0.6 * (curve.frame[2] - curve.frame[0]))

    def test_values_that_span_decades_get_logarithmic_axes(self) -> None:
        self.study({"system.server.service_time.mean": ["1ms", "10ms", "100ms"], "system.server.count": ["2", "3"]})
        curve = self.chart("Mean over seeds,")[0]
        self.assertIn("log scale", curve.x.label)
        self.assertIn("log scale", curve.y.label)
        for curve, rows in self.with_rows("Cumulative distribution: the fraction of runs", "runs.csv"):
            values = sorted(float(row["p99 latency of user"]) for row in rows)
            self.assert_points(curve.points[1:], [(curve.x.at(value), curve.y.at(rank / len(values)))
                                                  for rank, value in enumerate(values, 1)])


if __name__ == "__main__":
    suite.main()
