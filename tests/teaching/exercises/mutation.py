"""Measures the stages by mutants of the reference solutions (README.md).

Usage: mutation.py CACHE [--sample N] [PATTERN...]. Exits with 1 if survivors.txt disagrees with the results.
"""
import argparse
import ast
import copy
import hashlib
import os
import sys
import tempfile
from pathlib import Path

from stages import patterns, reference_of, stages_of

SURVIVORS = Path(__file__).with_name("survivors.txt")
SHIFTED = {ast.Lt: ast.LtE, ast.LtE: ast.Lt, ast.Gt: ast.GtE, ast.GtE: ast.Gt}
DROPPED = (ast.Expr, ast.Assign, ast.AugAssign, ast.Return, ast.Break, ast.Continue)


def replacements(node):
    """Drop a statement, flip a condition, drop one of its operands, or shift a bound."""
    if isinstance(node, DROPPED):
        yield ast.Pass()
    if isinstance(node, (ast.If, ast.IfExp, ast.While)):
        flipped = copy.copy(node)
        flipped.test = ast.UnaryOp(ast.Not(), node.test)
        yield flipped
    if isinstance(node, ast.BoolOp):
        for dropped in node.values:
            yield ast.BoolOp(node.op, [value for value in node.values if value is not dropped])
    if isinstance(node, ast.Compare) and type(node.ops[0]) in SHIFTED:
        yield ast.Compare(node.left, [SHIFTED[type(node.ops[0])](), *node.ops[1:]], node.comparators)
    if isinstance(node, ast.Constant) and type(node.value) is int:
        yield ast.Constant(node.value + 1)


class Replace(ast.NodeTransformer):
    def __init__(self, old, new):
        self.old, self.new = old, new

    def visit(self, node):
        return self.new if node is self.old else self.generic_visit(node)


def mutants(source):
    """The text of each mutant, by a name of the form `LINE:COLUMN OLD -> NEW`. Only functions are mutated."""
    def head(node):
        return ast.unparse(node).partition("\n")[0]

    def sites(tree):
        return [(node, new) for function in ast.walk(tree)
                if isinstance(function, (ast.FunctionDef, ast.AsyncFunctionDef))
                for node in ast.walk(function) for new in replacements(node)]

    found = {}
    for index in range(len(sites(ast.parse(source)))):
        tree = ast.parse(source)
        old, new = sites(tree)[index]
        name = f"{old.lineno}:{old.col_offset} {head(old)} -> {head(new)}"
        found[name] = ast.unparse(Replace(old, new).visit(tree))
    return found


def digest(*parts):
    return hashlib.sha256(repr(parts).encode()).hexdigest()


def survives(text, stages, cache):
    """Tries the first seed of every stage before the other seeds, and stops at the first failure."""
    with tempfile.TemporaryDirectory() as folder:
        solution = Path(folder) / "solution.py"
        solution.write_text(text)
        for part in (slice(1), slice(1, None)):
            for stage in stages:
                seeds = stage.seeds[part]
                entry = cache / digest(text, stage.scenario.read_text(), seeds)
                if not entry.exists():
                    entry.write_text(" ".join(result["verdict"] for result in stage.run(solution, seeds)))
                if set(entry.read_text().split()) != {"held"}:
                    return False
    return True


def measure(pattern, sample, cache):
    """Prints the rate, and returns the disagreements with survivors.txt."""
    rows = [line.split(" | ") for line in SURVIVORS.read_text().splitlines() if not line.startswith("#")]
    labels = {name: label for exercise, name, label, _reason in rows if exercise == pattern}
    texts = mutants(reference_of(pattern).read_text())
    chosen = sorted(texts, key=digest)[:sample]
    alive = [name for name in chosen if survives(texts[name], stages_of(pattern).values(), cache)]
    harmless = sum(labels.get(name) == "harmless" for name in alive)
    print(f"{pattern}: {len(chosen)} of {len(texts)} mutants run, {harmless} harmless, "
          f"{len(chosen) - len(alive)} of {len(chosen) - harmless} harmful ones killed")
    return ([f"unlisted: {pattern} | {name}" for name in alive if name not in labels] +
            [f"listed, but no survivor: {pattern} | {name}" for name in labels
             if name not in texts or (name in chosen and name not in alive)])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cache", type=Path)
    parser.add_argument("patterns", nargs="*")
    parser.add_argument("--sample", type=int, help="run only this many mutants of each exercise, chosen by hash")
    options = parser.parse_intermixed_args()
    cache = options.cache / hashlib.sha256(Path(os.environ["ORRERY_PROGRAM"]).read_bytes()).hexdigest()[:16]
    cache.mkdir(parents=True, exist_ok=True)
    agrees = True
    for pattern in options.patterns or patterns():
        for problem in measure(pattern, options.sample, cache):
            print(" ", problem)
            agrees = False
        sys.stdout.flush()
    return 0 if agrees else 1


if __name__ == "__main__":
    sys.exit(main())
