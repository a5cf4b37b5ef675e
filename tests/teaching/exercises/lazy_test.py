"""A program that ignores the pattern of its exercise gets fewer than 30 points.

Each class in lazy/EXERCISE.py is such a program, once it is combined with Node.
"""
import re
import shutil
import tempfile
import unittest
from pathlib import Path
from typing import Iterator

import suite
from stages import EXERCISES, Stage, reference_of, stages_of

LAZY = Path(__file__).resolve().parent / "lazy"

# The course project has two patterns. Each of these patches removes one from its reference solution.
HALF_PROJECTS = {
    "NoSharding": [("layout.py", '3: "store-b", 4: "store-b"', '3: "store-a", 4: "store-a"'),
                   ("controller.py", "self.append([value, name])", "return")],
    "NoReplication": [("raft.py", 'self.become("follower")\n\n    def become',
                       'self.role = "leader" if self.me == self.peers[0] else "follower"\n'
                       "        self.spawn(self.recover())\n\n"
                       "    async def recover(self):\n"
                       "        await self.sync()\n"
                       "        await self.propose(None)\n\n    def become"),
                      ("raft.py", "self.replicate()\n        await", "await"),
                      ("raft.py", "self.on_appended(self.me, term, True, length)", "self.commit(length)")],
}


def write_programs(exercise: str, folder: Path) -> Iterator[Path]:
    source = (LAZY / f"{exercise.replace('-', '_')}.py").read_text()
    for name in re.findall(r"^class (\w+)", source, re.M):
        program = folder / f"{exercise}-{name}.py"
        program.write_text(f"{source}\nfrom orrery import Node\nclass Program({name}, Node): pass\n")
        yield program
    for name, patches in HALF_PROJECTS.items() if exercise == "sharded-store" else ():
        program = shutil.copytree(reference_of(exercise), folder / f"{exercise}-{name}")
        for file, old, new in patches:
            text = (program / file).read_text()
            assert text.count(old) == 1, old
            (program / file).write_text(text.replace(old, new))
        yield program


class LazyPrograms(unittest.TestCase):
    def passes(self, program: Path, stage: Stage) -> bool:
        for seed in stage.seeds:
            [result] = stage.run(program, [seed])
            if failure := result.get("program_failure"):
                self.assertNotEqual(failure["kind"], "exception", failure)
            if result["verdict"] != "held":
                return False
        return True

    def test_one_server_does_not_survive_partitions(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            program = next(write_programs("leader-election", Path(folder)))
            self.assertFalse(self.passes(program, stages_of("leader-election")["partitions"]))

    @suite.slow
    @suite.sampled
    def test_each_gets_fewer_than_30_points(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            exercises = sorted(file.parent.name for file in EXERCISES.glob("*/exercise.yaml"))
            programs = [(name, program) for name in exercises for program in write_programs(name, Path(folder))]
            for exercise, program in suite.sweep(programs, 17, 12):
                with self.subTest(program.stem):
                    passed = {id: stage.points for id, stage in stages_of(exercise).items()
                              if self.passes(program, stage)}
                    self.assertLess(sum(passed.values()), 30, passed)


if __name__ == "__main__":
    suite.main()
