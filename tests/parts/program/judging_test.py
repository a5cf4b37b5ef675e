"""The settings with which a stage judges a program: triggered faults, statuses and the limit on writes."""
import re

import suite
from program_harness import NodeTest

STEADY_CLIENT = "{ kind: client, arrivals: constant rate=10/s, calls: { server: { timeout: 50ms } } }"
PRINTS_RESTARTS = """
    def on_start(self):
        if self.restarted: print("restart", round(self.now, 2))
"""


class Triggers(NodeTest):
    def restarts(self, trigger, on_request):
        self.scenario(f"disk: {{ sync: 5ms }}, trigger: {{ for: 30ms, {trigger} }}", client=STEADY_CLIENT)
        self.node(PRINTS_RESTARTS + f"    async def on_request(self, request): {on_request}")
        lines = self.prints("--set=accept=[failed requests]")
        return [float(line.split()[1]) for line in lines if line.startswith("restart")]

    @suite.long
    def test_each_point_follows_only_its_own_action(self):
        at_once = "self.reply(request)"
        synced = "self.append(1); await self.sync(); self.reply(request)"
        unsynced = "self.append(1); self.reply(request)"
        for point, hits, misses in [("accept", synced, at_once), ("reply", at_once, "self.reply(request, 'failed')"),
                                    ("sync", synced, unsynced), ("unsynced", unsynced, synced)]:
            with self.subTest(point):
                self.assertEqual(len(self.restarts(f"{point}: 100%, times: 3", hits)), 3)
                self.assertEqual(self.restarts(f"{point}: 100%", misses), [])

    def test_faults_begin_only_in_their_period_and_last_as_long_as_stated(self):
        self.assertEqual(self.restarts("reply: 100%, during: 250ms..550ms", "self.reply(request)"), [0.33, 0.43, 0.53])

    def test_a_partition_cuts_the_sender_off_from_its_group(self):
        self.scenario("count: 2, trigger: { fault: partition, send: 100%, during: 150ms..1s, for: 250ms, times: 1 }",
                      client="")
        self.node("""
            async def on_start(self):
                for number in range(1, 8 if self.me == "server-1" else 0):
                    await self.sleep(0.1)
                    self.broadcast("ping", number=number)
            def on_ping(self, sender, number): print("got", number)
        """)
        received = {int(number) for number in re.findall(r"got (\d)", " ".join(self.prints()))}
        self.assertEqual(received - {2}, {1, 5, 6, 7})  # the second is in flight when the partition begins


class Limits(NodeTest):
    def test_a_status_outside_the_list_fails_the_program(self):
        self.scenario("statuses: [ok, conflict]")
        self.node("def on_request(self, request): self.reply(request, 'conflict')")
        self.result()
        self.node("def on_request(self, request): self.reply(request, 'failed')")
        self.assertIn('replies "failed", but here the right status is "ok" or "conflict"',
                      self.result(codes=[1])["program_failure"]["summary"])

    def test_writes_beyond_the_limit_fail_the_program(self):
        self.node("def on_start(self): self.append('x' * 98)")
        self.scenario("count: 2, max_written: 200B", client="")
        self.result()
        self.scenario("count: 2, max_written: 199B", client="")
        self.assertIn("max_written", self.result(codes=[1])["program_failure"]["summary"])

    def test_settings_that_could_have_no_effect_are_refused(self):
        for server, message in [("statuses: [ok, faild]", "unknown status 'faild'"),
                                ("trigger: { fault: crash }", "no fault can occur")]:
            self.scenario(server)
            self.assertRegex(self.orrery("validate", "s.yaml", codes=[2]).stderr, rf"s\.yaml:5:.*{message}")


if __name__ == "__main__":
    suite.main()
