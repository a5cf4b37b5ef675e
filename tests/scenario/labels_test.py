"""A system with labels for names behaves as its twin with plain names, and each output keeps the labels."""
import csv
import json
import shlex
import unittest
from typing import Any
from xml.etree import ElementTree

import suite
from harness import ProgramTest

AWKWARD = '=a.b, "c\\d" of e: <b>&\'f_g\' as {0} #é $(x) }'
OPERATIONS = "SELECT names.text FROM operations JOIN names ON names.id = name ORDER BY began"
SYSTEM = """orrery: 1
title: Labels
run_for: 2s
call_defaults: { timeout: 100ms }
system:
  user: { kind: client, arrivals: constant rate=20/s, mix: { NAME: 50%, GetCart: 50% }, calls: { web: {} } }
  web:
    kind: service
    label: NAME
    calls: { cart: {}, news: { topic: Orders.v1_eu-2 } }
    handles:
      NAME: { service_time: 7ms, steps: [cart, { call: news, operation: NAME }] }
      GetCart: { service_time: 1ms }
  cart: { kind: service, handles: { NAME: { service_time: 3ms } } }
  news: { kind: broker, topics: [mails, Orders.v1_eu-2] }
  mailer:
    kind: consumer
    subscribes_to: news/Orders.v1_eu-2
    start_from: earliest
    handles: { NAME: { service_time: 1ms } }
"""
TRANSFER = """orrery: 1
title: The second write fails
run_for: 1s
call_defaults: { timeout: 100ms }
system:
  user: { kind: client, arrivals: constant rate=30/s, operation: NAME, value: 1, calls: { web: {} } }
  web:
    kind: service
    calls: { a: {}, b: {} }
    handles: { NAME: { steps: [{ call: a, operation: deposit }, { call: b, operation: withdraw }] } }
  a: { kind: service, data: accounts }
  b: { kind: service, data: accounts }
"""
CHECKED = """orrery: 1
title: Health checks
run_for: 2s
call_defaults: { timeout: 100ms }
system:
  proxy: { kind: ambassador, calls: { web: {} } }
  web: { kind: service, calls: { db: {} }, handles: { ready: {}, other: {}, NAME: { steps: [db] } } }
  db: { kind: service }
"""


def quoted(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)


class Labels(ProgramTest):
    def system(self, name: str, more: str = "") -> str:
        return str(self.write("s.yaml", SYSTEM.replace("NAME", quoted(name)) + more))

    def figures(self, name: str, written: str) -> list[Any]:
        """`written` is how the paths and measures spell the name."""
        of = f"{written} of user"
        file = self.system(name, f"result: {quoted('It takes {p50 latency of ' + of + '}.')}\n"
                                 f"show: {{ claim: {quoted('p50 latency of ' + of)} }}\n"
                                 f"expect: [{{ metric: latency, stat: min, of: {quoted(of)}, at_least: 30ms }}]\n")
        run = self.json("run", file, "--set", f"system.web.handles.{written}.service_time=30ms",
                        "--measure", f"mean latency of {of} during 1s..2s as took", codes=(0,))["runs"][0]
        return [run["records"], run["measures"][0]["value"]]

    @suite.slow
    def test_a_label_changes_no_figure(self) -> None:
        plain = self.figures("plain", "plain")
        for name in "GET /cart/{id}", "oteldemo.CartService/GetCart", "GetCart.v2", "404":
            self.assertEqual(self.figures(name, name), plain, name)
        self.assertEqual(self.figures(AWKWARD, quoted(AWKWARD)), plain)

    def test_a_batch_varies_and_measures_it(self) -> None:
        name = quoted(AWKWARD)
        self.orrery("batch", self.system(AWKWARD), "--vary", f"system.web.handles.{name}.service_time=1ms,9ms",
                    "--vary", f"system.user.mix={{ {name}: 100% }},{{ {name}: 50%, GetCart: 50% }}",
                    "--measure", f"p50 latency of {name} of user", "--every", "1s", "--seeds", "1..2", "-o", "out")
        self.assertIn(f"system.web.handles.{name}.service_time", self.csv("out/runs.csv")[0])
        for chart in (self.folder / "out").rglob("*.svg"):
            ElementTree.parse(chart)

    @suite.slow
    def test_run_files_and_exports_keep_it(self) -> None:
        self.orrery("run", self.system(AWKWARD), "--trace", "s.orrery")
        self.assertIn((AWKWARD,), self.sql("s.orrery", OPERATIONS))
        texts = {}
        for form in "jsonl", "perfetto", "edn", "otlp", "csv", "svg", "html":
            self.orrery("export", "s.orrery", "--to", form, "-o", f"out.{form}")
            texts[form] = (self.folder / f"out.{form}").read_text(encoding="utf-8")
        self.assertIn(AWKWARD, " ".join(one.get("name", "") for one in json.loads(texts["perfetto"])["traceEvents"]))
        for form in "jsonl", "edn", "otlp":
            self.assertIn(quoted(AWKWARD), texts[form], form)
        self.assertIn("'" + AWKWARD, [cell for row in csv.reader(texts["csv"].splitlines()) for cell in row])
        self.assertIn(AWKWARD, "".join(ElementTree.fromstring(texts["svg"]).itertext()))
        self.assertNotIn("<b>&", texts["html"])

    def test_a_table_of_arrivals_names_a_handler(self) -> None:
        self.write("a.csv", "time,operation\n1,GET /cart\n1.1,GetCart\n")
        self.orrery("run", self.system("GET /cart"), "--set", "system.user.arrivals=trace file=a.csv",
                    "--trace", "s.orrery")
        self.assertEqual(self.sql("s.orrery", OPERATIONS), [("GET /cart",), ("GetCart",)])

    @suite.slow
    def test_the_verb_tells_reads_from_writes(self) -> None:
        def count(name: str, event: str, policy: str) -> int:
            self.orrery("run", self.system(name), "--set", f"system.web.calls.cart={{ {policy} }}", "--set",
                        "system.user.keys=uniform items=1", "--trace", "s.orrery", codes=(0, 1))
            return self.orrery("export", "s.orrery", "--to", "jsonl").stdout.count(f'"{event}"')

        retry = "timeout: 2ms, idempotent: false, idempotent_reads: true, retry: { max_attempts: 2 }"
        for event, policy in ("cache_hit", "cache: { ttl: 1s }"), ("retry-pause", retry):
            self.assertGreater(count("GET /cart", event, policy), 0)
            self.assertEqual(count("POST /cart", event, policy), 0)

    @suite.slow
    def test_a_health_check_runs_the_handler_of_its_route(self) -> None:
        for name, path in ("GET /", "/"), ("GET /up/", "/up/"), ("/up", "/up?a=1"), ("GET /db/ready", "/db/ready"):
            file = self.write("s.yaml", CHECKED.replace("NAME", quoted(name)))
            for check in (f"proxy.health_check={{ interval: 500ms, timeout: 100ms, path: {quoted(path)} }}",
                          f"web.deployment={{ livenessProbe: {{ periodSeconds: 1, httpGet: {{ path: '{path}' }} }} }}"):
                with self.subTest(check):
                    run = self.json("run", file, "--set", f"system.{check}", "--measure", "requests of db")["runs"][0]
                    self.assertGreater(run["measures"][0]["value"], 0)

    def test_a_plain_name_has_no_limit(self) -> None:
        self.orrery("run", self.system("a" * 201))

    @suite.slow
    def test_a_remedy_changes_a_step_below_it(self) -> None:
        self.write("s.yaml", TRANSFER.replace("NAME", quoted(AWKWARD)))
        report = self.json("explain", "s.yaml", "--runs", "40")
        number, saga = next((i, one) for i, one in enumerate(report["remedies"], 1) if "undo" in one["moves"])
        self.orrery("explain", "s.yaml", "--runs", "40", "--apply", number, "-o", "new.yaml")
        self.assertEqual(self.json("run", "new.yaml")["runs"][0]["fingerprint"],
                         self.json("run", "s.yaml", *shlex.split(saga["option"]))["runs"][0]["fingerprint"])

    def test_two_names_with_one_hash_are_bad_input(self) -> None:
        for name, other in [("GET /15OazY", "GetCart"), ("GET /tZYfoQ", "get"), ("GET /IhUdgd", "other"),
                            ("GET /4VIeTg", "Answer")]:
            error = " ".join(self.orrery("run", self.system(name), codes=(2,)).stderr.split())
            for part in f"'{name}'", f"'{other}'", "same 32-bit hash":
                self.assertIn(part, error)

    def test_a_bad_name_is_refused_at_its_line(self) -> None:
        for name in "", " a", "a\nb", "\x1b[2J", "A" * 201, "GET /TFpdVf":
            self.assertIn("s.yaml:6:", self.orrery("validate", self.system(name), codes=(2,)).stderr)

    def test_the_error_for_a_group_suggests_a_label(self) -> None:
        for key, name in ("cart.default", "cart-default"), ("redis-1", "redis1"), ("10.0.0.1", "group10001"):
            error = self.orrery("validate", self.system("a", f"  {key}: {{ kind: service }}\n"), codes=(2,)).stderr
            self.assertIn(f"name the group {name}, and give it `label: {key}`", error)
            self.orrery("validate", self.system("a", f"  {name}: {{ kind: service, label: {key} }}\n"))


if __name__ == "__main__":
    unittest.main()
