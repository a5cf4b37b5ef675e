"""Runs the reference solutions at many seeds. Usage: seeds.py LAST_SEED [PATTERN...]"""
import os
import sys

from stages import failures, patterns, reference_of, stages_of


def cpu_seconds():
    return sum(os.times()[2:4])


def main(last_seed, *chosen):
    seeds = range(1, int(last_seed) + 1)
    all_held = True
    for pattern in chosen or patterns():
        for stage in stages_of(pattern).values():
            before = cpu_seconds()
            failed = [result for result in stage.run(reference_of(pattern), seeds) if result["verdict"] != "held"]
            print(f"{pattern}/{stage.id}: {len(seeds) - len(failed)} of {len(seeds)} seeds held, "
                  f"{(cpu_seconds() - before) / len(seeds):.2f} CPU seconds each", flush=True)
            for result in failed[:3]:
                print(f"  seed {result['seed']}:", *failures(result), sep="\n    ")
            all_held = all_held and not failed
    return 0 if all_held else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
