"""A failed stage names a request that went wrong."""
import unittest

from harness import ProgramTest

EXERCISE = """orrery-exercise: 1
title: A proxy
group: proxy
stages:
  - { id: only, title: The only stage, scenario: only.yaml, points: 1, seeds: 1 }
"""
# The request for key N begins at N seconds.
STAGE = """orrery: 1
title: A proxy
run_for: 9900ms
network: { preset: lan, latency: 500us }
system:
  client: { kind: client, arrivals: constant rate=1/s, keys: increasing, mix: { put: 100% },
            calls: { proxy: { timeout: 500ms } } }
  proxy: { kind: program, statuses: [ok, failed], calls: { store: { timeout: 1s } } }
  store: { kind: service, count: 2, data: key-value, effects: true, service_time: 10ms }
expect:
"""
PROXY = """from orrery import Node
class Proxy(Node):
    async def on_request(self, request):
        first, second = self.groups["store"]
        if request.key == 2: return self.reply(request, "failed")
        if request.key == 4: await self.sleep(0.2)
        await self.call(first, request)
        if request.key == 5: await self.call(second, request)
        if request.key == 6: return
        if request.key == 7: self.call(second, op="get", key=77)
        self.reply(request)
"""


def put(key: int) -> str:
    return f"client-1's put of key {key} (invoked at {key}.000 s)"


class WrongRequest(ProgramTest):
    def report(self, expectations: list, program: str = PROXY) -> str:
        self.write("task/exercise.yaml", EXERCISE)
        self.write("task/only.yaml", STAGE + "".join(f"  - {{ metric: {one} }}\n" for one in expectations))
        done = self.orrery("grade", "task", self.write("solution.py", program), "--no-sandbox", "--no-shrink",
                           codes=(1,))
        return " ".join(done.stdout.split())

    def test_each_missed_bound_names_a_request_of_its_window_and_nodes(self) -> None:
        examples = {
            "success_rate, of: client, at_least: 99%, hint: Reply.": f"{put(2)} failed after 2.00 ms. Hint: Reply.",
            "success_rate, of: client, during: 3s..9s, is: 100%": f"{put(6)} timed out",
            "success_rate, of: client, during: 2s..9s, at_most: 0%": f"{put(3)} succeeded",
            "goodput, of: client, during: 6100ms..6400ms, at_least: 1/s": f"{put(6)} timed out",
            "success_rate, of: client, during: 5900ms..6100ms, is: 100%": f"{put(6)} timed out",
            "latency, stat: max, of: client, at_most: 100ms, for: successes": f"{put(4)} succeeded after 21",
            "latency, stat: max, of: client, at_most: 400ms": f"{put(2)} failed",
            "double_effects, of: store, at_most: 0": f"{put(5)} took effect on store-1 at 5.01",
            "requests, of: store, at_least: 1, at_most: 2": f"{put(5)} reached store-1 at 5.002 s, then store-2 at",
            "requests, of: store, at_least: 20, at_most: 30": f"{put(2)} did not arrive there",
            "requests, of: store-2, during: 6s..9s, at_most: 0": "proxy-1's own get of key 77 reached store-2",
        }
        found = self.report(["success_rate, of: client, at_least: 1%", *examples]).split("For example, ")[1:]
        self.assertEqual(len(found), len(examples), found)
        for text, expected in zip(found, examples.values()):
            self.assertEqual(text[:len(expected)], expected)

    def test_a_wrong_status_names_its_request(self) -> None:
        program = PROXY.replace("== 6: return", '== 6: return self.reply(request, "unknown")')
        self.assertIn(f"follows from {put(6)}", self.report(["success_rate, of: client, at_least: 1%"], program))


if __name__ == "__main__":
    unittest.main()
