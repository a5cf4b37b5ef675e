"""What a program node can do, alone and among built-in nodes."""
import os

import suite
from program_harness import EXAMPLES, NodeTest

KV_CLIENT = ("{ kind: client, arrivals: poisson rate=30/s, keys: uniform items=3, mix: { get: 50%, add: 50% }, "
             "calls: { server: { timeout: 2s } } }")
PROXY = """
    async def on_request(self, request):
        nodes = self.groups["backend"]
        for attempt in range(20):
            answer = await self.call(nodes[attempt % len(nodes)], request)
            if answer.ok: break
            await self.sleep(0.03)
        self.relay(request, answer)
"""


class Examples(NodeTest):
    def store(self, program, codes=(0,)):
        return self.json("run", EXAMPLES / "store.yaml", "--node", f"store={program}", codes=codes)["runs"][0]

    def test_the_store_behaves_alike_in_python_and_cpp(self):
        for program, runtime in [(EXAMPLES / "store.py", "Python 3"), (os.environ["ORRERY_EXAMPLE_STORE"], "C++")]:
            result = self.store(program)
            self.assertTrue(result["programs"][0]["runtime"].startswith(runtime))
            self.assertGreater(result["invariants"][0]["exercised"], 100)
            self.assertEqual(sum("prints: recovered" in line["text"] for line in result["story"]), 3)

    def test_a_store_that_forgets_its_log_is_not_linearizable(self):
        self.write("mine.py", (EXAMPLES / "store.py").read_text().replace("in self.log:", "in []:"))
        result = self.store("mine.py", codes=[1])
        self.assertEqual({one["name"]: one["state"] for one in result["invariants"]}, {"linearizability": "violated"})

    def test_the_election_replaces_its_leader(self):
        result = self.result(scenario=EXAMPLES / "election.yaml", program=EXAMPLES / "election.py")
        self.assertTrue(any(line["text"].startswith("has a leader again") for line in result["story"]))


class Nodes(NodeTest):
    def test_a_node_starts_without_the_slow_modules(self):
        self.node("def on_start(self): print('slow', {'re', 'enum', 'typing'} & set(__import__('sys').modules))\n"
                  "def on_request(self, request): self.reply(request)")
        self.assertIn("slow set()", str(self.result()["story"]))

    @suite.long
    def test_bodies_are_in_the_fingerprint_and_prints_are_not(self):
        def fingerprint(statement, name):
            self.node(f"def on_start(self): {statement}\ndef on_ping(self, sender, n): pass")
            return self.result("--trace", name)["fingerprint"]
        self.scenario(client="")
        plain = fingerprint("self.broadcast('ping', n=1)", "a.orrery")
        self.assertEqual(fingerprint("self.broadcast('ping', n=1); print(id(self))", "b.orrery"), plain)
        self.assertNotEqual(fingerprint("self.broadcast('ping', n=2)", "c.orrery"), plain)
        self.orrery("diff", "a.orrery", "b.orrery")
        self.assertIn("n=2", self.orrery("diff", "a.orrery", "c.orrery", codes=[1]).stdout)

    @suite.long
    def test_messages_state_and_prints_are_in_log_why_state_and_the_page(self):
        self.scenario(client="")
        self.node("""
            def on_start(self):
                self.show(count=0, flag=True)
                self.broadcast("ping", entries=[{"b": 2**70, "a": "</script>"}])
            def on_ping(self, sender, entries):
                print("got", entries[0], "\\x1b[2J")
                self.show(count="many", state="open")
        """)
        self.result("--trace", "r.orrery")
        body, printed = 'ping entries=[{"b":1180591620717411303424,"a":"</script>"}]', "prints: got {'b': 11805"
        last = self.json_lines("log", "r.orrery", "--all")[-1]["event"]
        for output in (self.orrery("log", "r.orrery", "--all").stdout, self.orrery("why", "r.orrery", last).stdout):
            for text in (body, printed, "state = open"):
                self.assertIn(text, output)
            self.assertNotIn("\x1b", output)
        self.assertRegex(self.orrery("state", "r.orrery", "server-1").stdout, "(?s)count.*many.*flag.*yes")
        page = self.orrery("export", "s.yaml", "--node", "server=mine.py", "--to", "html").stdout
        for text in ("ping entries=", printed, '"many"'):
            self.assertIn(text, page)
        self.assertNotIn('"</script>', page)

    def test_settings_commands_clocks_and_random_numbers(self):
        self.scenario("settings: { n: 3, wait: 250ms, share: 10%, on: true, name: x }", client="",
                      more="faults: [{ at: 500ms, order: server, name: grow, value: 4 }]")
        self.node("""
            def on_order(self, name, value):
                print(name, value, self.now, time.monotonic(), self.settings)
                self.show(draw=random.randrange(10**9), order=list({"a", "b", "c", "d"}))
        """, "import random, time")
        self.assertEqual(self.prints("--set", "system.server.settings.n=5"),
                         ["grow 4 0.5 0.5 {'n': 5, 'wait': 0.25, 'share': 0.1, 'on': True, 'name': 'x'}"])

    def test_a_crash_keeps_what_was_synced_and_nothing_else(self):
        self.scenario("disk: { sync: 10ms }", client="", more="faults: [{ at: 500ms, crash: server, for: 1ms }]")
        self.node("""
            async def on_start(self):
                print(self.restarted, dict(self.saved), list(self.log), hasattr(self, "memory"))
                if self.restarted: return
                self.memory = 1
                self.save(a=1, b=(2,))
                self.save(a=3)
                for n in range(3): self.append(n)
                self.truncate(2)
                await self.sync()
                try: await self.sleep(0.6)
                finally: print("a crash runs no cleanup")
        """)
        self.assertEqual(self.prints(), ["False {} [] False", "True {'a': 3, 'b': [2]} [0, 1] False"])

    def test_background_tasks_locks_and_hedged_calls(self):
        self.scenario("calls: { slow: { timeout: 300ms }, fast: { timeout: 1s } }", client="",
                      slow="{ kind: service, service_time: 800ms }",
                      fast="{ kind: service, data: key-value, deduplicate: true }")
        self.node("""
            async def on_start(self):
                self.lock = Lock()
                tasks = [self.spawn(self.add(id)) for id in ("x", "x", "y")]
                print([await task for task in tasks])
                slow, fast = (self.call(self.groups[name][0], op="get", key=1) for name in ("slow", "fast"))
                print(await self.first(slow, fast) is fast, fast.result().value, (await slow).status)
            async def add(self, id):
                async with self.lock:
                    return (await self.call(self.groups["fast"][0], op="add", key=1, value=5, id=id)).value
        """)
        self.assertEqual(self.prints(), ["[5, 5, 10]", "True 10 timeout"])

    def test_a_proxy_before_built_in_stores_is_linearizable_across_a_crash(self):
        self.node(PROXY)
        for backend in ("{ kind: service, data: key-value }", "{ kind: raft, count: 3 }"):
            with self.subTest(backend):
                self.scenario("checks: linearizability, calls: { backend: { timeout: 100ms } }", client=KV_CLIENT,
                              backend=backend, more="faults: [{ at: 500ms, crash: any backend, for: 50ms }]")
                result = self.result("--set", "run_for=2s")
                self.assertGreater(next(one for one in result["invariants"] if one["name"] == "linearizability")
                                   ["exercised"], 30)

    def test_call_policies_are_refused(self):
        self.scenario("calls: { backend: { timeout: 1s, retry: { max_attempts: 3 } } }", backend="{ kind: service }")
        self.assertIn("remove 'retry'", self.orrery("validate", "s.yaml", codes=[2]).stderr)


if __name__ == "__main__":
    suite.main()
