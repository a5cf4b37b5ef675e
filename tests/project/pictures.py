"""Retakes the pictures of the manual, without a display.

Usage: pictures.py BUILD_DIRECTORY [FILE...]. `./orrery pictures` builds the window and calls it.
"""
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FOLDER = ROOT / "docs/pictures"

# The arguments of `orrery run` for each run file that a picture opens.
RUNS = {
    "one-crash.orrery": "leader-election/leader-crash",
    "two-crashes.orrery": "leader-election/leader-crash --set 'faults.second={ at: 3s, crash: server-4, for: 2s }'",
}

WINDOW = "--size 1366x768"
PATTERN = "--size 1200x720"

# The arguments of `orrery gui` for each file in FOLDER, or the fragment of a link to the live page. An SVG file has
# the arguments of `orrery`.
PICTURES = {
    "browser.png": "#scenario=leader-election/leader-crash&at=3300000000",
    "window.png": f"leader-election/leader-crash --seek 3.3s {WINDOW}",
    "remedies.png": f"circuit-breaker/cascade --seek 20s --view remedies {WINDOW}",
    "limits.svg": "explain ambassador/retry-storm --limits",
    "challenge.png": f"challenges/friday-night --design handout/design.yaml {WINDOW}",
    "compared.png": "one-crash.orrery --compare two-crashes.orrery --seek 3.3s --size 1600x900",
    "editor.png": f"ambassador/first-retry --seek 5s --view editor {WINDOW}",
    "weak-points.png": "composed/online-boutique --seek 14s --view weak-points --size 1366x940",
    "lesson.png": "lessons/sharding --step 9 --size 1366x768",
    "ambassador.png": f"ambassador/first-retry --seek 3.3s {PATTERN}",
    "circuit-breaker.png": f"circuit-breaker/first-trip --seek 3.5s {PATTERN}",
    "cqrs.png": f"cqrs/first-stale-read --seek 6.1s {PATTERN}",
    "deployment.png": f"deployment/rollout-drops --seek 9s {PATTERN}",
    "event-sourcing.png": f"event-sourcing/first-replay --seek 8s {PATTERN}",
    "leader-election.png": f"leader-election/first-election --seek 0.6s {PATTERN}",
    "publish-subscribe.png": f"publish-subscribe/first-fan-out --seek 6.5s {PATTERN}",
    "sharding.gif": f"sharding/first-rebalance --seek 2.6s --until 7.6s {PATTERN}",
    "strangler-fig.gif": f"strangler-fig/first-migration --seek 0.5s --until 18s {PATTERN}",
}


def retake(build, names):
    """Replaces a picture only by a complete one."""
    with tempfile.TemporaryDirectory() as scratch:
        # The window's own settings, such as its theme, must not be the user's.
        environment = {"PATH": "/usr/local/bin:/usr/bin:/bin", "HOME": scratch, "XDG_RUNTIME_DIR": scratch,
                       "LC_ALL": "C.UTF-8"}

        def call(*command):
            subprocess.run(command, cwd=scratch, env=environment, capture_output=True, text=True, check=True)

        for name in names:
            arguments = shlex.split(PICTURES[name])
            for run in RUNS.keys() & arguments:
                call(build / "sim/cli/orrery", "run", *shlex.split(RUNS[run]), "--trace", run)
            if "--design" in arguments:
                call(build / "sim/cli/orrery", "exercise", arguments[0], "handout")
            is_animation = name.endswith(".gif")
            if arguments[0].startswith("#"):
                subprocess.run([ROOT / "orrery", "site"], check=True)
                subprocess.run(["node", "tests/apps/site/picture.mjs", *arguments, Path(scratch, name)],
                               cwd=ROOT, check=True)
            elif name.endswith(".svg"):
                call(build / "sim/cli/orrery", *arguments, "--svg", name)
            else:
                call(build / "gui/orrery-window", *arguments, "--gif" if is_animation else "--screenshot", name)
            if name.endswith(".png"):  # a palette more than halves the file
                call("pngquant", "--nofs", "--strip", "--force", "--output", name, name)
            shutil.copyfile(Path(scratch, name), FOLDER / name)
            print(FOLDER / name, flush=True)


def main(build, *files):
    names = [Path(file).name for file in files] or list(PICTURES)
    for name in names:
        if name not in PICTURES:
            print(f"orrery: pictures: unknown picture '{name}'; there are {', '.join(PICTURES)}", file=sys.stderr)
            return 2
    try:
        retake(Path(build).resolve(), names)
    except subprocess.CalledProcessError as error:
        print(f"{error.stderr or ''}orrery: pictures: failed: {shlex.join(map(str, error.cmd))}", file=sys.stderr)
        return 3
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
