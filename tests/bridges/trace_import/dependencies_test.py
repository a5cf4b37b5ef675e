"""A dependency that every recorded request of an entry reaches is reached by every request of the draft."""
import json
import random
from typing import Any, Callable

import yaml

import suite
from harness import ProgramTest
from span_files import Span, zipkin

Tree = tuple[str, list["Tree"]]  # "SERVICE OPERATION", and its calls
STORE: Tree = ("store save", [])


def add_spans(tree: Tree, parent: Span, start: int, is_parallel: bool, draw: random.Random, spans: list[Span]) -> int:
    """Returns the end of the tree's span."""
    service, operation = tree[0].split()
    begun = start + draw.randint(300, 900)
    span = Span(len(spans) + 1, parent.id, service, operation, "server", start, begun, trace=parent.trace)
    spans.append(span)
    for call in tree[1]:
        call_start = (begun if is_parallel else span.end) + draw.randint(1, 50)
        span.end = max(span.end, add_spans(call, span, call_start, is_parallel, draw, spans))
    return span.end


def store_calls(system: Any, step: Any) -> tuple[int, int]:
    """The fewest and the most calls to the store that a step or handler can cause."""
    if "call" in step:
        handler = system[step["call"]]["handles"][step["operation"]]
        parts = [(1, 1) if step["call"] == "store" else store_calls(system, handler)]
    else:
        parts = [store_calls(system, one) for key in ("steps", "parallel", "one_of") for one in step.get(key, [])]
    lows, highs = [part[0] for part in parts], [part[1] for part in parts]
    low, high = (min(lows), max(highs)) if "one_of" in step else (sum(lows), sum(highs))
    times = str(step.get("times", 1)).split("..")
    return 0 if "chance" in step else low * int(times[0]), high * int(times[-1])


def random_tree(draw: random.Random, name: str, leaves: list[Tree]) -> Tree:
    if len(name) > draw.randint(1, 3):
        leaves.append((f"collector {draw.choice([name, 'add'])}", []))
        return leaves[-1]
    return f"{name} pass", [random_tree(draw, name + letter, leaves) for letter in "klm"[:draw.randint(2, 3)]]


def with_store(tree: Tree, leaf: Tree) -> Tree:
    return tree[0], [STORE] if tree is leaf else [with_store(call, leaf) for call in tree[1]]


class Dependencies(ProgramTest):
    def drafted(self, request: Callable[[random.Random], Tree], is_parallel: bool) -> dict[str, tuple[int, int]]:
        """The store's calls for each operation of the service "w"."""
        draw = random.Random(1)
        spans: list[Span] = []
        for trace in range(1, 151):
            user = Span(0, 0, "", "", "", 0, 0, trace=trace)
            add_spans(request(draw), user, trace * 99_000, is_parallel, draw, spans)
        report = self.json("import", self.write("t.json", json.dumps(zipkin(spans))), codes=(0,))
        system = yaml.safe_load(report["scenario"])["system"]
        return {name: store_calls(system, handler) for name, handler in system["w"]["handles"].items()}

    def test_entries_that_share_an_operation_keep_their_dependencies(self) -> None:
        reads: list[Tree] = [("cache read", [])] * 20
        plans: list[Tree] = [("w buy", [("cart use", reads + [STORE])]), ("w look", [("cart use", reads)])]
        self.assertEqual(self.drafted(lambda draw: draw.choice(plans), False), {"buy": (1, 1), "look": (0, 0)})

    @suite.swept
    def test_exactly_one_leaf_of_a_random_tree_calls_the_store(self) -> None:
        for seed in suite.sample(range(30), 15):
            leaves: list[Tree] = []
            tree = random_tree(random.Random(seed), "w", leaves)
            with self.subTest(seed=seed):
                found = self.drafted(lambda draw: with_store(tree, draw.choice(leaves)), seed % 2 == 0)
                self.assertEqual(found, {"pass": (1, 1)})


if __name__ == "__main__":
    suite.main()
