"""`orrery export --to otlp`. Times are constants, so each expected span follows from its scenario."""
from collections import Counter
from pathlib import Path
from typing import Any

import suite
from harness import RELEASED, VERDICTS, ProgramTest
from otlp_spans import CLIENT, CONSUMER, INTERNAL, PRODUCER, SERVER, Span, read_spans

PINNED = Path(__file__).resolve().parents[2] / "apps/cli/golden/fingerprints"
SCENARIOS = Path(__file__).resolve().parents[3] / "scenarios"
HEAD = """orrery: 1
title: Traces
run_for: 19s
call_defaults: { timeout: none }
system:
"""
ONE_REQUEST = "  user: { kind: client, arrivals: constant rate=0.1/s, operation: buy, calls: { web: {} } }\n"
BUSY = HEAD + """
  user:
    kind: client
    arrivals: poisson rate=20/s
    calls: { web: { timeout: 60ms, retry: { max_attempts: 2, backoff: 1ms..5ms } } }
  web: { kind: service, count: 2, workers: 2, calling: fan-out, calls: { a: {}, b: {} } }
  a: { kind: service, service_time: exponential mean=15ms }
  b: { kind: service, error_rate: 10% }
"""


def outline(span: Span, origin: int, depth: int = 0) -> list[str]:
    """Times are in units of 100 ms, which hides the network."""
    times = f"{round((span.start - origin) / 1e8)}-{round((span.end - origin) / 1e8)}"
    line = f"{'  ' * depth}{span.service} {span.name} {times} {span.outcome}".removesuffix(" ok")
    return [line, *(line for child in span.children for line in outline(child, origin, depth + 1))]


class OtlpCase(ProgramTest):
    def export(self, *arguments: Any) -> list[Span]:
        done = self.orrery("export", *arguments, "--to", "otlp")
        self.note = done.stderr
        self.assertLess(max(map(len, done.stdout.encode().splitlines())), 2**20)
        spans = read_spans(done.stdout)
        for span in spans:
            self.assertRegex(f"{span.raw['traceId']} {span.raw['spanId']}", "^[0-9a-f]{32} [0-9a-f]{16}$")
            self.assertTrue(0 < (span.parent or span).start <= span.start <= span.end, span)
            self.assertEqual(span.failed, "error.type" in span.attributes)
            self.assertTrue(span.name and all(span.attributes.values()), span)
            if span.kind == SERVER and span.parent and span.parent.kind == CLIENT:
                self.assertEqual(span.parent.attributes["server.address"], span.instance)
        return spans

    def expect(self, system: str, expected: str) -> list[Span]:
        """Compares what `web` does for the first request."""
        spans = self.export(self.write("s.yaml", HEAD + ONE_REQUEST + system))
        web = next(span for span in spans if span.kind == SERVER)
        self.assertEqual(outline(web, web.start), [line[12:] for line in expected.splitlines()[1:]])
        return [span for span in spans if span.raw["traceId"] == web.raw["traceId"]]


class Trees(OtlpCase):
    def test_parallel_calls_keep_their_parents_in_a_queue(self) -> None:
        self.expect("""
  web:
    kind: service
    calls: { mid: {} }
    handles:
      buy:
        steps: [{ parallel: [{ call: mid, operation: a }, { call: mid, operation: b }, { call: mid, operation: c }] }]
  mid: { kind: service, service_time: 100ms, queue: { discipline: lifo }, calls: { leaf: {} } }
  leaf: { kind: service, service_time: 100ms, label: 'a "leaf"' }""", """
            web buy 0-6
              web a 0-2
                mid a 0-2
                  mid a 1-2
                    a "leaf" a 1-2
              web b 0-6
                mid b 0-6
                  mid b 5-6
                    a "leaf" b 5-6
              web c 0-4
                mid c 0-4
                  mid c 3-4
                    a "leaf" c 3-4""")

    def test_a_server_works_on_both_attempts_after_their_timeouts(self) -> None:
        spans = self.expect("""
  web:
    kind: service
    calls: { mid: { timeout: 100ms, retry: { max_attempts: 2, backoff: 100ms..100ms, jitter: none } } }
  mid: { kind: service, workers: 2, service_time: 500ms, calls: { leaf: {} } }
  leaf: { kind: service, service_time: 100ms }""", """
            web buy 0-3 failed
              web buy 0-1 timeout
                mid buy 0-6
                  mid buy 5-6
                    leaf buy 5-6
              web buy 2-3 timeout
                mid buy 2-8
                  mid buy 7-8
                    leaf buy 7-8""")
        self.assertEqual([span.attributes["orrery.attempt"] for span in spans if "orrery.attempt" in span.attributes],
                         ["2"])

    def test_a_hedge_that_loses_is_no_error(self) -> None:
        spans = self.expect("""
  web: { kind: service, calls: { leaf: { hedge: { delay: 100ms } } } }
  leaf: { kind: service, count: 2, service_time: 300ms }""", """
            web buy 0-3
              web buy 0-3
                leaf buy 0-3
              web buy 1-3 cancelled
                leaf buy 1-4""")
        self.assertEqual([span.failed for span in spans if span.attributes.get("orrery.hedge")], [False])
        self.assertEqual({span.instance for span in spans if span.service == "leaf"}, {"leaf-1", "leaf-2"})

    def test_delays_callbacks_and_calls_that_outlive_their_request(self) -> None:
        self.expect("""
  web:
    kind: service
    calls: { pay: {}, web: {} }
    handles:
      buy:
        steps:
          - { delay: 100ms }
          - { wait: false, steps: [{ call: pay, delay: 200ms }, { call: web, operation: POST /paid }] }
          - { delay: 100ms }
      POST /paid: { service_time: 100ms }
  pay: { kind: service, calls: { web: {} }, handles: { buy: { steps: [{ call: web, operation: POST /paid }] } } }
""", """
            web buy 0-2
              web buy 1-4
                pay buy 3-4
                  pay POST /paid 3-4
                    web POST /paid 3-4
              web POST /paid 4-5
                web POST /paid 4-5""")

    def test_a_message_continues_the_trace(self) -> None:
        spans = self.expect("""
  web: { kind: service, calls: { news: {} }, handles: { buy: { steps: [{ call: news, operation: sold, times: 2 }] } } }
  news: { kind: topic }
  mail: { kind: subscriber, workers: 1, service_time: 200ms, calls: { db: {} } }
  db: { kind: database }""", """
            web buy 0-0
              web send news 0-0
                mail process news 0-2
                  mail put db 2-2
                    db put 2-2
              web send news 0-0
                mail process news 2-4
                  mail put db 4-4
                    db put 4-4""")
        named = {span.name: span for span in spans}
        sent, processed = named["send news"], named["process news"]
        self.assertEqual((sent.kind, processed.kind), (PRODUCER, CONSUMER))
        self.assertEqual(processed.raw["links"][0]["spanId"], sent.raw["spanId"])
        self.assertEqual(processed.attributes["messaging.destination.name"], "news")
        self.assertEqual(named["put db"].attributes["db.operation.name"], "put")

    def test_a_crash_or_the_end_of_the_run_ends_an_unanswered_request(self) -> None:
        system = HEAD + ONE_REQUEST + "  web: { kind: service, service_time: 1min }\n"
        for faults, outcome, second in [("", "unfinished", 19), ("faults: [{ at: 15s, crash: web }]", "crashed", 15)]:
            spans = self.export(self.write("s.yaml", system + faults), "--start", "1970-01-01T01:00:01+01:00")
            self.assertEqual({(span.outcome, span.end) for span in spans if span.kind == SERVER},
                             {(outcome, (1 + second) * 10**9)})


class Command(OtlpCase):
    def record(self) -> str:
        self.orrery("run", self.write("s.yaml", BUSY), "--seed", 7, "--trace", "s.orrery", codes=VERDICTS)
        return "s.orrery"

    @suite.slow
    def test_a_run_file_gives_the_traces_of_its_scenario_and_agrees_with_its_events(self) -> None:
        spans = self.export(self.record())
        self.assertEqual(self.note, "")
        self.assertTrue([span.raw for span in spans] == [span.raw for span in self.export("s.yaml", "--seed", 7)])
        for statement in "DROP VIEW calls", "DROP TABLE spans", "DROP TABLE span_blocks":
            self.sql("s.orrery", statement)
        self.assertTrue([span.raw for span in spans] == [span.raw for span in self.export("s.orrery")])
        self.sql("s.orrery", "UPDATE meta SET value = 'another' WHERE key = 'fingerprint'")
        inferred = self.export("s.orrery")
        self.assertIn("cannot be repeated", self.note)

        def calls(all_spans: list[Span]) -> set[tuple[Any, ...]]:
            return {(span.instance, span.start, span.end, span.outcome, span.parent and span.parent.start)
                    for span in all_spans}
        self.assertEqual(calls(inferred), calls(spans))
        self.assertLessEqual({"ok", "failed", "timeout"}, {span.outcome for span in spans})

    @suite.slow
    def test_a_time_range_selects_whole_traces(self) -> None:
        self.write("s.yaml", BUSY)
        parts = self.export("s.yaml", "--until", "7s"), self.export("s.yaml", "--since", "7s")
        self.assertTrue(all(parts))
        self.assertEqual(Counter(span.raw["spanId"] for part in parts for span in part),
                         Counter(span.raw["spanId"] for span in self.export("s.yaml")))

    def test_another_start_gives_other_ids_and_the_same_durations(self) -> None:
        self.write("s.yaml", BUSY)
        fixed, recent = (self.export("s.yaml", "--until=1s", *start) for start in ([], ["--start=recent"]))
        self.assertEqual([span.ms for span in fixed], [span.ms for span in recent])
        self.assertFalse({span.raw["traceId"] for span in fixed} & {span.raw["traceId"] for span in recent})

    def test_bad_options_write_nothing(self) -> None:
        run = self.record()
        for arguments, message in [([run, "--start=2026-03-01T12:00:00"], "with its zone"),
                                   ([run, "--start=soon"], "`recent`"), ([run, "--seed=2"], "cannot change a run"),
                                   (["s.yaml", "--seeds=1..2"], "one seed"), ([run, "--since=1h"], "no events"),
                                   ([run, "--since=2s", "--until=1s"], "later than"), ([run, run], "several runs")]:
            self.assertIn(message, self.orrery("export", *arguments, "--to=otlp", "-o", "out", codes=[2]).stderr)
            self.assertFalse((self.folder / "out").exists())
        self.assertIn("needs --to otlp", self.orrery("export", run, "--to=csv", "--start=recent", codes=[2]).stderr)
        self.orrery("export", "s.yaml", "--to=otlp", "-o", "s.yaml", codes=[2])
        self.assertEqual((self.folder / "s.yaml").read_text(), BUSY)

    @suite.slow
    def test_released_run_files_have_a_span_for_each_request(self) -> None:
        for file in sorted(RELEASED.glob("*.orrery.gz")):
            with self.subTest(file.stem):
                spans = self.export(self.unpack(file.stem))
                self.assertEqual([(sum("orrery.operation" in span.attributes for span in spans),)],
                                 self.sql(file.stem, "SELECT count(*) FROM operations"))

    @suite.swept
    def test_every_shipped_scenario_exports(self) -> None:
        files = sorted(file for shelf in PINNED.iterdir() for file in (SCENARIOS / shelf.stem).glob("*.yaml")
                       if len(file.suffixes) == 1)
        self.assertGreater(len(files), 150)
        # The requests of the last one carry a body that is no event.
        for file in [*suite.sample(files, 70), SCENARIOS / "leader-election/fencing-token.yaml"]:
            with self.subTest(file.stem):
                for span in self.export(file, "--until", "2s"):
                    self.assertTrue(span.kind != INTERNAL or span.parent is None)


if __name__ == "__main__":
    suite.main()
