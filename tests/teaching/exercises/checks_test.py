"""The settings that judge a program, in systems other than the exercises'."""
import suite
from harness import ProgramTest

SYSTEM = """orrery: 1
title: A program behind an ambassador
run_for: 4s
system:
  client: {{ kind: client, arrivals: constant rate=10/s, keys: increasing, mix: {{ put: 100% }},
            calls: {{ sidecar: {{ timeout: 1s }} }} }}
  sidecar: {{ kind: ambassador, calls: {{ node: {{ timeout: 1s }} }} }}
  node: {{ kind: program, checks: [{checks}], calls: {{ store: {{ timeout: 1s }} }} }}
  store: {{ kind: service, count: 2, {store} }}
"""
AUDITED = "data: key-value, data_audit: true, effects: true"
NODE = """from orrery import Node
class Program(Node):
    async def on_request(self, request):
        first, second = self.groups["store"]
        {}
"""
TO_BOTH = "await self.call(second, request); self.relay(request, await self.call(first, request))"


class Checks(ProgramTest):
    def run_node(self, body, checks, expect=""):
        self.write("system.yaml", SYSTEM.format(checks=checks, store=AUDITED) + expect)
        self.write("node.py", NODE.format(body))
        return self.orrery("run", "system.yaml", "--node", "node=node.py", codes=(0, 1))

    def assert_violation(self, body, check, text):
        done = self.run_node(body, check)
        self.assertEqual(done.returncode, 1)
        self.assertIn(text, " ".join(done.stdout.split()))

    def test_a_faithful_program_passes_all_checks(self):
        checks = ["linearizability", "backed-responses", "stored-values", "past-versions", "ordered-delivery"]
        # Both stores apply each write, as ordered-delivery demands.
        expect = "accept: [repeated effects at store]\nexpect:\n"
        expect += "".join(f"  - invariants: {check}\n" for check in checks)
        self.assertEqual(self.run_node(TO_BOTH, ", ".join(checks), expect).returncode, 0)

    @suite.long
    def test_each_violation_is_explained(self):
        for body, check, text in [
            ("self.call(first, request); self.reply(request)", "backed-responses", "no called service had carried"),
            ("self.reply(request, version=1)", "stored-values", "no store has written that version"),
            ("self.relay(request, await self.call(first, request, value=7))", "stored-values", "to another write"),
            ("self.reply(request)", "past-versions", "the first write of a key is version 1"),
            ("self.reply(request, version=2)", "past-versions", "clients had sent for this key was 1"),
            ("self.relay(request, await self.call(first, request))", "ordered-delivery", "store-2 has not stored it"),
            ("self.call(first, request, part=1); " + TO_BOTH, "ordered-delivery", "twice"),
            ("self.call(first, request, value=7); " + TO_BOTH, "ordered-delivery", "which no client published"),
        ]:
            with self.subTest(body):
                self.assert_violation(body, check, text)

    def test_key_metrics_and_hints(self):
        body = "request.key % 4 or self.call(second, request); self.relay(request, await self.call(first, request))"
        done = self.run_node(body, "linearizability", """expect:
  - { metric: written_key_share, of: store-2, during: 0s..2050ms, is: 25%, hint: Never shown. }
  - { metric: relocated_keys, of: store, during: 0s..2050ms, at_most: 0%, hint: "Use {one} store." }
""")
        output = " ".join(done.stdout.split())
        self.assertIn("held written_key_share of store-2", output)
        self.assertIn("25.00% (at most 0%). Hint: Use {one} store.", output)
        self.assertNotIn("Never shown", output)

    def test_a_check_that_cannot_work_is_refused(self):
        for checks, store, text in [
            ("linearisability", AUDITED, "unknown invariant 'linearisability'"),
            ("backed-responses", "data: key-value", "`effects: true`"),
            ("ordered-delivery", "data: key-value", "`data_audit: true`"),
            ("stored-values", "data_audit: true", "data_audit requires data: key-value"),
        ]:
            with self.subTest(checks):
                done = self.orrery("validate", self.write("bad.yaml", SYSTEM.format(checks=checks, store=store)),
                                   codes=(2,))
                self.assertRegex(done.stdout + done.stderr, rf"bad\.yaml:\d+:\d+: error: .*{text}")


if __name__ == "__main__":
    suite.main()
