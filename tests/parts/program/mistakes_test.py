"""Each mistake in a program ends the run with an explanation, exit code 1 and a complete run file."""
import json

import suite
from program_harness import NodeTest

REPLIES = "def on_request(self, request): self.reply(request)\n"
HELLO = """read line; echo '[["hello", 1, "sh"]]'\n"""


class Mistakes(NodeTest):
    def assert_fails(self, program, kind, *texts, code=1):
        done = self.orrery("run", "s.yaml", "--node", f"server={program}", "--trace=r.orrery", "--json", codes=[code])
        failure = json.loads(done.stdout)["runs"][0]["program_failure"]
        self.assertEqual(failure["kind"], kind, done.stderr)
        self.assertRegex(done.stderr, r"in server-\d at [\d.]+ s \(seed 1, step \d+: ")
        for text in (*texts, f"orrery run s.yaml --node server={program} --seed 1"):
            self.assertIn(text, done.stderr)
        self.assertNotIn("orrery.py", done.stderr)
        self.assertEqual(self.sql("r.orrery", "SELECT value FROM meta WHERE key = 'state'"), [("complete",)])
        return failure

    def test_an_exception_has_its_traceback_node_and_time(self):
        self.node("""
            def on_start(self):
                if self.me == "server-2": self.set_timer("tick", 0.25)
            async def on_tick(self):
                await self.sleep(0.25)
                print("about to divide")
                self.divide()
            def divide(self): return 1 / 0
            def on_request(self, request): self.reply(request)
        """)
        failure = self.assert_fails("mine.py", "exception", 'File "mine.py", line 9, in on_tick', "self.divide()",
                                    "ZeroDivisionError: division by zero (mine.py, line 10)")
        self.assertEqual((failure["node"], failure["time_ns"]), ("server-2", 500_000_000))
        self.assertRegex(self.orrery("log", "r.orrery").stdout, "(?s)prints: about to divide.*Traceback")
        self.assertIn("timer tick fires", self.orrery("why", "r.orrery", failure["record"]).stdout)

    @suite.slow
    def test_files_that_are_no_node(self):
        for text, kind, said in [("class Server(:\n", "exception", 'File "mine.py", line 1'),
                                 ("x = 1\n", "invalid-action", "no subclass of Node"),
                                 ("import numpy_\n", "exception", "can import the standard library"),
                                 ("from orrery import Node\nclass A(Node): pass\nclass B(Node): pass", "invalid-action",
                                  "several node classes (A, B)")]:
            with self.subTest(text):
                self.assert_fails(self.write("mine.py", text), kind, said)

    @suite.long
    def test_misuses_of_the_library_name_their_line(self):
        for statement, said in [("self.set_timer('tick', -1)", "a delay must be"),
                                ("self.set_timer('tikc', 1)", "on_tikc() for the timer 'tikc' (it has on_tick)"),
                                ("self.send('server-9', 'tick')", "no node 'server-9'"),
                                ("self.broadcast('tick', x={1, 2})", "only JSON values"),
                                ("self.save(x={1: 2})", "dict key 1"),
                                ("self.log.append(1)", "self.log is read-only"),
                                ("self.reply(request, value='x')", "value must be an integer"),
                                ("self.reply(request); self.reply(request)", "second reply"),
                                ("import time; time.sleep(1)", "await self.sleep")]:
            with self.subTest(statement):
                self.node(f"def on_request(self, request): {statement}\ndef on_tick(self): pass")
                self.assert_fails("mine.py", "invalid-action", said, "(mine.py, line 4)")

    def test_handlers_that_are_missing_or_do_not_fit(self):
        self.assert_fails(self.node("def on_reqest(self, request): pass"), "invalid-action", "(it has on_reqest)")
        self.assert_fails(self.node("def on_start(self): self.broadcast('ping', n=1)\ndef on_ping(self, sender): pass"),
                          "invalid-action", "message ping from", "one parameter for each field")
        self.assert_fails(self.node("def on_start(self): self.work()\nasync def work(self): pass"),
                          "exception", "never awaited (mine.py, line 4)")

    @suite.long
    def test_endless_loops(self):
        self.node("""
            def on_start(self):
                while True:
                    try: sum(range(1000))
                    except BaseException: pass
        """)
        self.assert_fails("mine.py", "endless-loop", "still running after 2 CPU seconds (mine.py, line")
        self.assert_fails(self.script(HELLO + "(while :; do :; done) & wait"), "endless-loop", "2 CPU seconds")
        self.node("async def on_start(self):\n    while True: await self.sleep(0)")
        self.assert_fails("mine.py", "endless-loop", "10000 steps at one instant")
        self.scenario("count: 3, max_steps: 500", client="")
        self.node("def on_start(self): self.on_ping(0)\ndef on_ping(self, sender): self.broadcast('ping')")
        self.assert_fails("mine.py", "endless-loop", "500 messages (max_steps)")

    @suite.long
    def test_floods_of_output(self):
        self.assert_fails(self.node("def on_start(self):\n    while True: print('x' * 99)"), "output", "1 MiB in one")
        self.assert_fails(self.node("def on_start(self): print('\\n' * 200_000)"), "output", "100000 lines")
        self.assert_fails(self.node("def on_start(self): self.save(x='x' * 2**21)"), "output", "longer than 1 MiB")

    def test_a_process_that_ends(self):
        self.assert_fails(self.node("def on_start(self): raise SystemExit(3)"), "exception", "cannot exit")
        self.assert_fails(self.script(HELLO + "echo last words >&2; exit 7"), "exit", "code 7", "last words")
        self.assert_fails(self.script("kill -SEGV $$"), "exit", "signal 11")

    @suite.long
    def test_a_program_that_only_waits_is_undecided(self):
        self.assert_fails(self.script(HELLO + "read line; read line"), "blocked", "flushed", code=4)

    @suite.long
    def test_answers_that_break_the_protocol(self):
        self.assert_fails(self.script("""read line; echo '[["hello", 2, "sh"]]'; read line"""), "invalid-action",
                          "version 2 of the protocol")
        for answer, kind, said in [("starting up", "output", "standard error"),
                                   ('["sync"]', "invalid-action", "each action is a list"),
                                   ('[["snyc"]]', "invalid-action", "did you mean 'sync'"),
                                   ('[["timer", "t"]]', "invalid-action", '["timer", NAME, DELAY]'),
                                   ('[["timer", "t", -1]]', "invalid-action", "a delay must be"),
                                   ('[["timer", "t", 0.5]]', "invalid-action", "must be an integer"),
                                   ('[["send", "client", "m", {}]]', "invalid-action", "no node 'client'"),
                                   ('[["send", "server-2", "Answer", {}]]', "invalid-action", "not a valid name"),
                                   ('[["call", 1, "server-2", "i", "get", 1, 1]]', "invalid-action", "lists no call"),
                                   ('[["reply", 5, "ok", 0, 0]]', "invalid-action", "no request with that handle"),
                                   ('[["truncate", -1]]', "invalid-action", "from 0 to that of the log"),
                                   ('[["append", ' + "[" * 99 + "]" * 99 + "]]", "invalid-action", "nested")]:
            with self.subTest(answer):
                self.assert_fails(self.script(f"{HELLO}while read line; do echo '{answer}'; done"), kind, said)

    def test_nondeterminism_is_found_although_the_run_holds(self):
        self.node("def on_start(self): self.save(id=uuid.uuid4().hex)\n" + REPLIES, "import uuid")
        failure = self.assert_fails("mine.py", "nondeterminism", "in the run:", "in the replay:")
        self.assertEqual((failure["node"], failure["step"]), ("server-1", 1))

    def test_state_that_nodes_share(self):
        self.node("def on_start(self):\n    json.count = getattr(json, 'count', 0) + 1\n    self.show(n=json.count)\n"
                  + REPLIES, "import json")
        self.assert_fails("mine.py", "shared-state", "only by messages")

    def test_each_node_has_its_own_globals_and_is_told_so(self):
        self.write("helper.py", "seen = []\n")
        self.node("""
            def on_start(self):
                SEEN.append(1)
                self.set_timer("tick", 0.1)
            def on_tick(self):
                import helper
                helper.seen.append(1)
                print(len(SEEN), len(helper.seen))
            def on_request(self, request): self.reply(request)
        """, "SEEN = []")
        self.assertEqual(self.prints(), ["1 1", "1 1"])
        self.assertIn("the global variable SEEN is modified, but nodes share no state",
                      self.orrery("run", "s.yaml", "--node", "server=mine.py", "-q").stderr)


if __name__ == "__main__":
    suite.main()
