"""Runs the correct solutions at many seeds. Usage: seeds.py LAST_SEED [PATTERN...]"""
import itertools
import os
import sys

from stages import correct_solutions, failures, patterns, stages_of


def cpu_seconds():
    return sum(os.times()[2:4])


def main(last_seed, *chosen):
    seeds = range(1, int(last_seed) + 1)
    all_held = True
    for pattern in chosen or patterns():
        for solution, stage in itertools.product(correct_solutions(pattern), stages_of(pattern).values()):
            before = cpu_seconds()
            failed = [result for result in stage.run(solution, seeds) if result["verdict"] != "held"]
            print(f"{pattern}/{stage.id}, {solution.parent.name}: {len(seeds) - len(failed)} of {len(seeds)} seeds "
                  f"held, {(cpu_seconds() - before) / len(seeds):.2f} CPU seconds each", flush=True)
            for result in failed[:3]:
                print(f"  seed {result['seed']}:", *failures(result), sep="\n    ")
            all_held = all_held and not failed
    return 0 if all_held else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
