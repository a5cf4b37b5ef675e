"""A run file with impossible values gives a clear error in every command that reads them."""
import shutil

import suite
from harness import ProgramTest

MAX = 2**63 - 1
RUN = "damaged.orrery"
MESSAGE = "(SELECT min(id) FROM events WHERE kind = 1)"
STATE = "(SELECT min(id) FROM events WHERE kind = 6)"
EXPORTS = [["export", RUN, "--to", name] for name in ("html", "shiviz", "perfetto", "edn", "jsonl", "csv", "svg")]
EVENT_READERS = [["log", RUN, "--all"], ["state", RUN], ["diff", RUN, "whole.orrery"], *EXPORTS]


class DamagedRun(ProgramTest):
    def refused(self, damage, message, commands, original="first-election.v2.orrery"):
        shutil.copy(self.folder / self.unpack(original, "whole.orrery"), self.folder / RUN)
        self.sql(RUN, damage)
        for command in suite.sample(commands, len(commands)):
            with self.subTest(damage=damage, command=command):
                error = self.orrery(*command, codes=(2,)).stderr
                self.assertRegex(error, f"{RUN}.* is damaged: .*{message}")

    @suite.long
    def test_every_command_refuses_impossible_times(self):
        commands = [*EVENT_READERS, ["log", RUN], ["why", RUN, 9], ["replay", RUN], ["export", RUN, "--to", "git"]]
        for time in (-MAX - 1, MAX):
            self.refused(f"UPDATE events SET time = {time}", "its time is", commands, "wrong-balance.v2.orrery")

    @suite.sampled
    def test_events(self):
        for number, (change, where, message) in enumerate([
            ("time = 0", "(SELECT max(id) FROM events WHERE kind = 6)", "earlier than the event before"),
            ("time = 'noon'", MESSAGE, "'noon', not an integer"),
            (f"a = {-MAX - 1}", MESSAGE, "its start time"),
            ("b = -1", MESSAGE, "its size"),
            (f"b = {MAX}", MESSAGE, "its size"),
            ("peer = NULL", MESSAGE, "its peer is missing"),
            ("node = NULL", STATE, "its node is missing"),
            ("node = 99", STATE, "its node is 99"),
            ("name = 7", STATE, "not in the table of names"),
            ("c = 6", STATE, "its value type"),
            ("cause = id", STATE, "its cause"),
            ("kind = 0", STATE, "its kind is unknown"),
        ]):
            commands = [EVENT_READERS[0], EVENT_READERS[1 + number % (len(EVENT_READERS) - 1)]]
            self.refused(f"UPDATE events SET {change} WHERE id = {where}", message, commands)
        self.refused("DELETE FROM events WHERE id = 1", "missing", EVENT_READERS)

    @suite.sampled
    def test_details(self):
        commands = [["log", RUN, "--all"], ["export", RUN, "--to", "jsonl"], ["export", RUN, "--to", "csv"]]
        for details in ('{"a":', "[1]", '{"a":' + "[" * 50000 + "]" * 50000 + "}"):
            self.refused(f"UPDATE events SET details = '{details}' WHERE id = {MESSAGE}", "its details", commands)

    @suite.sampled
    def test_what_is_read_on_opening(self):
        for damage, message in [
            (f"UPDATE meta SET value = {MAX} WHERE key = 'end'", "'end' in its metadata"),
            ("UPDATE meta SET value = 1 WHERE key = 'planned_end'", "after its planned end"),
            ("UPDATE meta SET value = 1 WHERE key = 'records'", "its metadata lists 1"),
            ("UPDATE meta SET value = '{' WHERE key = 'result'", "not valid JSON"),
            ("UPDATE meta SET value = 'done' WHERE key = 'state'", "recording state 'done'"),
            ("UPDATE nodes SET name = 'a' || char(10) || 'b'", "not a valid name"),
            ("DELETE FROM nodes WHERE id = 1", "node 1 is missing"),
            ("UPDATE names SET text = 'other'", "does not match its id"),
        ]:
            self.refused(damage, message, [["log", RUN]])

    @suite.sampled
    def test_other_tables(self):
        self.refused(f"UPDATE notes SET time = {-MAX - 1}", "time of a note", [["log", RUN], EXPORTS[0]])
        self.refused("UPDATE timers SET due = -1", "due time of a timer", [["state", RUN], EXPORTS[0]])
        self.refused("UPDATE keyframes SET event = event - 1", "event of a keyframe", [["state", RUN]])
        self.refused(f"UPDATE keyframe_nodes SET since = {MAX}", "time in a keyframe", [["state", RUN]])


if __name__ == "__main__":
    suite.main()
