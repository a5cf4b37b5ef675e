"""Divides the tests of a script between the quick suite and the long one.

ctest runs a script that ends with `suite.main()` once for each, with ORRERY_SUITE set. Without it, everything runs.
"""
import contextlib
import os
import unittest
from collections.abc import Callable, Iterator

SUITE = os.environ.get("ORRERY_SUITE")
IS_QUICK = SUITE == "quick"
# CI samples the most expensive work. The stage `full` of .ci/nightly does all of it.
IS_CI_SAMPLE = bool(os.environ.get("ORRERY_CI")) and not os.environ.get("ORRERY_ALL")

# Marks a test of the quick suite that only a plain `./orrery test` omits. It combines with the marks below.
slow = unittest.skipIf(os.environ.get("ORRERY_OMIT_SLOW"), "slow")


def long(test):
    """Marks a test that only the long suite runs."""
    test.suites = {"long"}
    return test


def sampled(test):
    """Marks a test that does a `sample` of its work in the quick suite, and all of it in the long one."""
    test.suites = {"quick", "long"}
    return test


def swept(test: Callable[..., None]) -> Callable[..., None]:
    """Like `sampled`, but CI runs only the sample of the quick suite."""
    return sampled(unittest.skipIf(IS_CI_SAMPLE and SUITE == "long", "left to .ci/nightly")(test))


def sample(items, every, turn=0):
    """All items, or in the quick suite one in `every`. `turn` rotates the choice."""
    items = list(items)
    return items[turn % min(every, len(items))::every] if IS_QUICK else items


def sweep(items, every, turn=0):
    """Like `sample`, for longer work: the nightly checks take a third, which ORRERY_TURN rotates."""
    items = sample(items, every, turn)
    if IS_QUICK or not IS_CI_SAMPLE:
        return items
    return items[(turn + int(os.environ.get("ORRERY_TURN", 0))) % min(3, len(items))::3]


@contextlib.contextmanager
def aim(variable: str, figure: str) -> Iterator[None]:
    """Encloses the assertions of a statistical aim, which a correct program misses at some seeds.

    They fail the test only at its fixed seeds. If the environment variable has chosen others, the figure is printed.
    """
    try:
        yield
    except AssertionError:
        if variable not in os.environ:
            raise
        print(f"aim missed: {figure}")
    else:
        print(f"aim met: {figure}")


class Loader(unittest.TestLoader):
    def getTestCaseNames(self, case):
        return [name for name in super().getTestCaseNames(case)
                if SUITE is None or SUITE in getattr(getattr(case, name), "suites", {"quick"})]


def main():
    result = unittest.main(testLoader=Loader(), exit=False).result
    raise SystemExit(0 if result.wasSuccessful() and (result.testsRun > 0 or result.skipped) else 1)
