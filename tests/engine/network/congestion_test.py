"""The congestion window and the recovery from loss, against closed forms and stored figures of ns-3 and Linux."""
import json
import math
from typing import Any

import suite
from harness import ProgramTest
from mixes import REFERENCE_MEANS, SERIES, agrees, orrery_mean, wide_mix
from queueing_test import PLATFORM, fair_queue
from traffic import (SEGMENT, Message, delays, fault_on, generator, log_uniform, poisson_messages, scenario_text,
                     two_zones)

FAST = 10**9
INITIAL_WINDOW = 10 * SEGMENT


def lossy(latency: float, loss: float, **settings: object) -> Any:
    conditions = [{"link": "from0 -> to0", "loss": f"{loss:.4%}"}] if loss else []
    return two_zones(FAST, latency, conditions=conditions, **settings)


def loss_fault(start: float, length: float) -> Any:
    """Loses nearly everything. At 100%, the route would count as blocked."""
    return fault_on("from0", "to0", {"loss": "{link}", "probability": "99.999%"}, start, length)


class Congestion(ProgramTest):
    def run_client(self, network: object, size: int, rate: float) -> Any:
        system = {"from0": {"kind": "client", "on": ["near"], "arrivals": f"poisson rate={rate}/s",
                            "request_size": f"{size}B", "calls": {"to0": {"timeout": "1h"}}},
                  "to0": {"kind": "service", "on": ["far"], "service_time": "0s"}}
        return self.json("run", self.write("client.yaml", scenario_text(system, network, 60)))["runs"][0]

    def test_slow_start_doubles_the_window_in_each_round_trip_and_the_connection_keeps_it(self) -> None:
        platform = {"platform": str(self.folder / self.write("wire.xml", PLATFORM.format(FAST, 0.05)))}
        draw = generator("slow start")
        for network in (two_zones(FAST, 0.05), two_zones(FAST, 0.05, messages="flow"), platform):
            network["stream"] = {"slow_start_after_idle": False}
            sizes = [INITIAL_WINDOW, INITIAL_WINDOW + 1, *(log_uniform(draw, 2e4, 2e6) for _ in range(4))]
            messages = [Message(start + i, size, i) for start in (1, 20) for i, size in enumerate(sizes)]
            for message, delay in zip(messages, delays(messages, network)):
                rounds = math.ceil(math.log2(message.size / INITIAL_WINDOW + 1)) if message.time < 20 else 1
                self.assertAlmostEqual(delay, 0.1 * (rounds - 0.5), delta=0.003, msg=message)

    def test_small_messages_alone_and_without_loss_never_wait_for_the_window(self) -> None:
        messages = [Message(1 + i / 10_000, INITIAL_WINDOW) for i in range(500)]
        self.assertLess(max(delays(messages, two_zones(FAST, 0.1))), 0.1001)

    def test_small_messages_in_a_backlog_take_part_in_slow_start(self) -> None:
        messages = [Message(1, 2 * INITIAL_WINDOW), *(Message(1 + i / 1e6, SEGMENT) for i in range(1, 201))]
        # The 220 segments need windows of 10, 20, 40, 80 and 160.
        self.assertAlmostEqual(delays(messages, two_zones(10**7, 0.05))[-1], 0.45, delta=0.02)

    @suite.slow
    def test_a_long_transfer_follows_the_formula_of_mathis(self) -> None:
        draw = generator("Mathis")
        for _ in range(6):
            round_trip, loss = log_uniform(draw, 2, 100) / 1e3, log_uniform(draw, 10, 300) / 1e4
            segments = round(1000 / loss)
            [delay] = delays([Message(1, segments * SEGMENT)], lossy(round_trip / 2, loss))
            ratio = delay / (segments * round_trip * math.sqrt(loss / 1.5))
            with suite.aim("ORRERY_NETWORK_SEED", f"the transfer takes {ratio:.2f} of the formula's time"):
                self.assertTrue(agrees(ratio), (round_trip, loss, ratio))

    def test_a_loss_is_repaired_by_a_timeout_a_probe_or_a_fast_retransmit(self) -> None:
        for size, followers, wait in ((500, 0, 0.2), (2 * SEGMENT, 0, 0.02), (500, 1, 0.021), (500, 3, 0.013)):
            messages = [Message(1, size), *(Message(1.001 + i / 1000, 500) for i in range(followers))]
            with self.subTest(size=size, followers=followers):
                found = delays(messages, two_zones(FAST, 0.005), faults=[loss_fault(0.5, 0.5005)])
                self.assertAlmostEqual(found[0], wait + 0.005, delta=0.0002)

    def test_one_loss_on_a_long_busy_route_does_not_collapse_the_window(self) -> None:
        messages = [*(Message(1 + i / 1000, 500) for i in range(5)), Message(2, 14 * SEGMENT)]
        found = delays(messages, two_zones(FAST, 0.1), faults=[loss_fault(0.5, 0.5005)])
        # The last message needs two windows from 7 segments, but four from the single segment after a timeout.
        self.assertAlmostEqual(found[-1], 0.3, delta=0.003)

    def test_a_transfer_that_loses_whole_windows_backs_off_and_is_reset(self) -> None:
        def delay(**stream: str) -> float:
            network = two_zones(FAST, 0.001, stream=stream)
            return float(delays([Message(1, 100_000)], network, faults=[loss_fault(0.5, 2.4)])[0])

        self.assertAlmostEqual(delay(), 0.2 + 0.4 + 0.8 + 1.6, delta=0.1)
        self.assertAlmostEqual(delay(retransmit_after="300ms"), 0.3 + 0.6 + 1.2, delta=0.1)
        self.assertAlmostEqual(delay(retransmit_limit="500ms"), 0.2 + 0.4 + 3 * 0.5, delta=0.1)
        self.assertEqual(delay(reset_after="1s"), math.inf)

    def test_parallel_connections_carry_about_as_much_as_separate_nodes(self) -> None:
        def end(senders: int, connections: int) -> float:
            network = two_zones(FAST, 0.02, stream={"parallel_connections": connections},
                                conditions=[{"link": f"from{i} -> to0", "loss": "1%"} for i in range(senders)])
            return float(max(delays([Message(1 + i / 1e6, 500_000, i % senders) for i in range(200)], network)))

        separate = end(10, 1)
        self.assertAlmostEqual(end(1, 10) / separate, 1, delta=0.3)
        self.assertAlmostEqual(end(1, 1) / separate, 10, delta=2)

    def test_without_tcp_friendliness_a_short_lossy_route_is_much_slower(self) -> None:
        friendly, plain = (delays([Message(1, 10**7)], lossy(0.01, 0.01, stream={"tcp_friendliness": choice}))[0]
                           for choice in (True, False))
        self.assertGreater(plain, 2 * friendly)

    def test_a_caveat_appears_only_where_the_result_depends_on_it(self) -> None:
        for network, size, rate, expected in (
                (lossy(0.1, 0.03), 500, 5, ""), (lossy(0.3, 0), 500, 5, ""),
                (lossy(0.15, 0, stream={"slow_start_after_idle": True}), 100_000, 1, "above 200 ms"),
                (lossy(0.001, 0.05), 500, 5, "above 3%"),
                (lossy(0.05, 0.01), 100_000, 10, "parallel_connections"),
                (lossy(0.05, 0.01, stream={"parallel_connections": 100}), 100_000, 10, "")):
            caveats = self.run_client(network, size, rate).get("unmodelled", [])
            self.assertEqual(len(caveats), 1 if expected else 0, (network, caveats))
            self.assertIn(expected, "".join(caveats))

    @suite.slow
    def test_hundreds_of_concurrent_transfers_end_as_in_an_ideal_fair_queue(self) -> None:
        draw, bandwidth = generator("crowd"), 10**6
        messages = poisson_messages(draw, [log_uniform(draw, 7e4, 1e6) for _ in range(400)], 200, 5 * bandwidth)
        limited = two_zones(10**11, 0.001, conditions=[{"link": "zone near", "bandwidth": f"{bandwidth}B/s"}])
        for network in (two_zones(bandwidth, 0.001), limited):
            for delay, ideal in zip(delays(messages, network), fair_queue(messages, bandwidth)):
                self.assertAlmostEqual(delay - 0.001, ideal, delta=0.001)

    @suite.slow
    @suite.swept
    def test_mean_delays_agree_with_ns3_and_linux_except_in_the_known_mixes(self) -> None:
        rows = [json.loads(line) for line in REFERENCE_MEANS.read_text().splitlines()]
        for row in suite.sample(rows, len(rows)):
            ours = orrery_mean(wide_mix(SERIES, row["mix"]))
            misses = {name for name, mean in row["means"].items() if not agrees(ours / mean)}
            self.assertLessEqual(misses, set(row["known_misses"]), (row, ours))


if __name__ == "__main__":
    suite.main()
