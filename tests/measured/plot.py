"""Draws predicted against measured durations as SVG, on logarithmic axes."""
import math

LEAST, MOST = 10, 200_000  # milliseconds
LEFT, TOP, SIDE = 70, 20, 520
TICKS = {10: "10 ms", 100: "100 ms", 1000: "1 s", 10_000: "10 s", 100_000: "100 s"}
# Based on the palette of Okabe and Ito.
PRODUCTS = {"etcd": "#0072b2", "ZooKeeper": "#009e73", "MongoDB": "#000000", "Patroni": "#cc79a7", "Redis": "#d55e00",
            "Mosquitto": "#56b4e9", "nginx": "#8a8a00", "HAProxy": "#e69f00", "Kubernetes": "#7b3294"}


def share(value):
    return math.log(min(max(value, LEAST), MOST) / LEAST) / math.log(MOST / LEAST)


def x_of(value):
    return LEFT + SIDE * share(value)


def y_of(value):
    return TOP + SIDE * (1 - share(value))


def line(x1, y1, x2, y2, colour):
    return f'<line x1="{x1:.1f}" y1="{y1:.1f}" x2="{x2:.1f}" y2="{y2:.1f}" stroke="{colour}"/>'


def text(x, y, words, anchor="start", more=""):
    return f'<text x="{x:.0f}" y="{y:.0f}" text-anchor="{anchor}"{more}>{words}</text>'


def dot(x, y, colour, is_miss=False):
    return f'<circle cx="{x:.1f}" cy="{y:.1f}" r="3.5" stroke="{colour}" fill="{"white" if is_miss else colour}"/>'


def plot(figures):
    parts = ['<rect width="100%" height="100%" fill="white"/>']
    for value, label in TICKS.items():
        x, y = x_of(value), y_of(value)
        parts += [line(x, TOP, x, TOP + SIDE, "#ddd"), line(LEFT, y, LEFT + SIDE, y, "#ddd"),
                  text(x, TOP + SIDE + 18, label, "middle"), text(LEFT - 6, y + 4, label, "end")]
    parts += [line(LEFT, TOP + SIDE, LEFT + SIDE, TOP, "#999"),
              text(LEFT + SIDE / 2, TOP + SIDE + 42, "Measured: median, with p10 to p90", "middle"),
              text(-TOP - SIDE / 2, 16, "Predicted: median, with p10 to p90", "middle", ' transform="rotate(-90)"')]
    colours = {product.lower(): colour for product, colour in PRODUCTS.items()}
    for figure in figures:
        if not figure["column"].endswith("_ms") or figure["measured"][1] == figure["predicted"][1] == math.inf:
            continue
        colour = colours[figure["case"].split("-")[0]]
        (left, x, right), (low, y, high) = map(x_of, figure["measured"]), map(y_of, figure["predicted"])
        parts += [line(left, y, right, y, colour), line(x, low, x, high, colour), dot(x, y, colour, figure["misses"])]
    for row, (label, colour) in enumerate([*PRODUCTS.items(), ("differs", "#555")]):
        y = TOP + 22 + 20 * row
        parts += [dot(LEFT + 18, y - 4, colour, label == "differs"), text(LEFT + 30, y, label)]
    return ('<svg xmlns="http://www.w3.org/2000/svg" width="620" height="595" font-family="sans-serif" '
            'font-size="13">\n'
            "<title>Predicted against measured durations</title>\n" + "\n".join(parts) + "\n</svg>\n")
