"""`orrery import` as a command: its files, its report, and a second method for the report's figures."""
import gzip
import json
import math
import random
import shutil
import subprocess
import unittest
from typing import Any

import suite
from harness import ProgramTest

Span = dict[str, Any]


def span(trace: int, number: int, name: str, start: int, duration: int) -> Span:
    """A Zipkin span named "SERVICE OPERATION", with times in microseconds. Number 0 is the parent of the others."""
    service, operation = name.split(" ", 1)
    first = 100 * trace + 1
    made = {"traceId": f"{first:016x}", "id": f"{first + number:016x}", "kind": "SERVER", "name": operation,
            "timestamp": 1_700_000_000_000_000 + 200_000 * trace + start, "duration": duration,
            "localEndpoint": {"serviceName": service}}
    return made | {"parentId": f"{first:016x}"} if number else made


def request(trace: int, name: str, calls: list[tuple[str, int]]) -> list[Span]:
    spans, now = [], 100
    for number, (callee, duration) in enumerate(calls, 1):
        spans.append(span(trace, number, callee, now, duration))
        now += duration + 100
    return [span(trace, 0, name, 0, now), *spans]


def random_spans(seed: int) -> list[Span]:
    draw = random.Random(seed)
    times = {name: draw.uniform(500, 9000) for name in ("stock find", "stock hold", "bank find")}
    plans = {name: draw.choices(list(times), k=draw.randint(1, 4)) for name in ("shop look", "shop buy")}
    spans, error_rate = [], draw.uniform(0, 0.3)
    for trace in range(300):
        name = draw.choice(list(plans))
        root, *calls = request(trace, name, [(one, int(times[one] * draw.uniform(1, 2))) for one in plans[name]])
        spans += [root | {"tags": {"error": "true"}} if draw.random() < error_rate else root, *calls]
    return spans


def simple(name: str = "shop buy", first: int = 0) -> str:
    return json.dumps([span(first + trace, 0, name, 0, 5000) for trace in range(40)])


class Figures(ProgramTest):
    def check_recorded(self, row: dict[str, Any], spans: list[Span]) -> None:
        own = [one for one in spans
               if (one["localEndpoint"]["serviceName"], one["name"]) == (row["service"], row["operation"])]
        times = sorted(1000 * one["duration"] for one in own)
        self.assertEqual(row["traces"], len({one["traceId"] for one in own}))
        self.assertEqual(row["recorded"]["calls"], len(own))
        self.assertEqual(row["recorded"]["error_rate"], sum("tags" in one for one in own) / len(own))
        for percent in (50, 99):
            share, rank = math.modf(len(own) * percent / 100 - 0.5)
            expected = (1 - share) * times[int(rank)] + share * times[int(rank) + 1]
            self.assertAlmostEqual(row["recorded"][f"p{percent}_ns"], expected, delta=2)

    def check_simulated(self, row: dict[str, Any], draft: str) -> None:
        """An added client calls the operation directly. Its metrics share no code with the report."""
        client = {"kind": "client", "arrivals": "constant rate=500/s", "mix": {row["handlers"][0]: "100%"},
                  "calls": {row["group"]: {"timeout": "10s"}}}
        measures = [f"--measure={name} of probe" for name in ("p50 latency", "p99 latency", "success_rate")]
        run = self.json("run", draft, "--set=run_for=8s", f"--set=system.probe={json.dumps(client)}", *measures)
        p50, p99, successes = (one["value"] for one in run["runs"][0]["measures"])
        self.assertAlmostEqual(row["simulated"]["p50_ns"] / p50, 1, delta=0.05)
        self.assertAlmostEqual(row["simulated"]["p99_ns"] / p99, 1, delta=0.05)
        self.assertAlmostEqual(row["simulated"]["error_rate"], 1 - successes, delta=0.04)

    def check_random_system(self, seed: int) -> None:
        spans, draft = random_spans(seed), f"{seed}.yaml"
        rows = self.json("import", self.write("t.json", json.dumps(spans)), "-o", draft, codes=(0,))["operations"]
        self.assertEqual(len(rows), len({(one["localEndpoint"]["serviceName"], one["name"]) for one in spans}))
        for row in rows:
            with self.subTest(seed=seed, row=row["cells"]):
                self.assertEqual(row["entry"], row["service"] == "shop")
                self.check_recorded(row, spans)
                self.check_simulated(row, draft)

    @suite.slow
    def test_both_sides_agree_with_a_second_method(self) -> None:
        for seed in (1, 2):
            self.check_random_system(seed)

    def test_an_operation_that_does_not_fit_is_marked(self) -> None:
        # The two calls always add up to 50 ms, but the draft draws their times independently.
        times = random.Random(1).choices(range(1000, 49000), k=200)
        spans = [one for trace, time in enumerate(times)
                 for one in request(trace, "shop buy", [("stock hold", time), ("bank find", 50000 - time)])]
        text = self.orrery("import", self.write("t.json", json.dumps(spans))).stdout
        self.assertRegex(text, r"shop: buy +200 .* ✗ p99 \+\d\d%\n")
        self.assertRegex(text, r"stock: hold .* ✓\n")
        self.assertIn("3 of 3 operations at p50, and for 2 of 3 at p99", text)


class Report(ProgramTest):
    def report(self, spans: list[Span]) -> Any:
        return self.json("import", self.write("t.json", json.dumps(spans)), codes=(0,))

    def period(self, name: str, hour: int, rate: int, count: int, duration: int) -> str:
        """A folder with a file for each trace."""
        for i in range(count):
            start = 1_700_000_000_000_000 + hour * 3_600_000_000 + i * 1_000_000 // rate
            one = span(1000 * hour + i, 0, "shop buy", 0, duration) | {"timestamp": start}
            self.write(f"{name}/{i}.json", json.dumps([one]))
        return name

    def test_the_draft_is_checked_at_the_other_loads(self) -> None:
        report = self.json("import", self.period("calm", 2, 5, 40, 5000), self.period("busy", 1, 20, 60, 5000),
                           self.period("peak", 3, 50, 60, 10000), self.period("again", 4, 5, 40, 5000))
        self.assertEqual([load["source"] for load in report["other_loads"]], ["peak", "busy"])
        self.assertRegex(report["fit"], r"not predict the load of 50/s \(peak\).*p50 -50%.* matches .* 20/s \(busy\)")
        self.assertIn("nothing in the draft explains the latency at 50/s", str(report["notes"]))
        self.assertNotIn("load test", str(report["notes"]))
        self.assertIn("no limit was found up to 20/s", str(self.json("import", "calm", "busy")["notes"]))

    def test_a_later_period_adds_rare_traces_but_no_load(self) -> None:
        later = [span(9000 + i, 0, name, 0, 5000) for i, name in enumerate(["shop buy", "shop look"] * 4)]
        report = self.report([span(i, 0, "shop buy", 0, 5000) for i in range(20)] + later)
        self.assertEqual([row["traces"] for row in report["operations"]], [24, 4])
        self.assertIn("measured: 24 requests", report["scenario"])
        self.assertIn("rate=5/s  # measured: 20 traces in 4 s", report["scenario"])

    def test_unmarked_leaves_become_databases_or_are_named(self) -> None:
        leaves = {"shop post_mongo_insert_client": 500, "shop MySQLFind": 500, "shop redistribute": 5000, "shop log": 9}
        report = self.report([{key: value for key, value in one.items() if key != "kind"}
                              for i in range(20) for one in request(i, "shop buy", list(leaves.items()))])
        self.assertEqual([row["service"] for row in report["operations"]], ["shop", "mongo of shop", "mysql of shop"])
        self.assertIn("40 internal spans merged, including shop: redistribute (20)", report["notes"][-1]["items"])

    def test_common_orphans_are_named(self) -> None:
        whole = [one for i in range(40) for one in request(i, "shop buy", [("stock hold", 500)])]
        report = self.report(whole + [span(i, 1, "stock hold", 0, 500) for i in range(40, 52)])
        self.assertIn("12 orphaned spans: stock: hold (12)", str(report["notes"]))

    def test_a_trace_with_several_roots_is_one_trace(self) -> None:
        report = self.report([span(i, 0, "shop buy", 0, 500) | {"traceId": f"{1 + i // 3:016x}"} for i in range(30)])
        self.assertRegex(report["summary"], "Read 10 traces .* 30 separate roots")

    def test_a_host_is_no_part_of_an_operation(self) -> None:
        report = self.report([span(0, 0, "shop shop.prod.svc.cluster.local:9080/buy", 0, 500)])
        self.assertEqual(report["operations"][0]["operation"], "/buy")

    def test_only_sql_ignores_the_case_of_a_table(self) -> None:
        queries = [("SELECT", "ITEM"), ("SELECT", "item"), ("find", "Item")]
        spans = [span(0, i, "shop ask", 100 * i, 50)
                 | {"kind": "CLIENT", "tags": {"db.system": "db", "db.operation": verb, "db.collection.name": table}}
                 for i, (verb, table) in enumerate(queries, 1)]
        rows = self.report([span(0, 0, "shop buy", 0, 5000), *spans])["operations"]
        self.assertEqual({row["operation"] for row in rows}, {"buy", "SELECT item", "find Item"})

    def test_credentials_and_arguments_are_not_copied(self) -> None:
        peers = ("User Id=zq;Password=a@zq", "jdbc:sqlserver://db;password=zq", "api.example/v1?token=zq", "zq@db",
                 "jdbc:oracle:thin:zq/zq@db")
        statements = ("SELECT a # sent from zq\n FROM t", "SELECT $x$ sent from zq $x$", "db.users.find({name:zq})")
        calls = [("ask", {"peer.service": peer}) for peer in peers] + [("GET", {"http.url": "https://zq:a/zq@host/x"})]
        calls += [(statement, {"db.statement": statement}) for statement in statements]
        spans = [span(0, i, f"shop {name}", 100 * i, 50) | {"kind": "CLIENT", "tags": tags}
                 for i, (name, tags) in enumerate(calls, 1)]
        self.assertNotIn("zq", str(self.report([span(0, 0, "shop buy", 0, 5000), *spans])))

    @suite.slow
    def test_a_large_import_tells_its_progress_without_a_terminal(self) -> None:
        done = self.orrery("import", self.write("t.json", simple() * 3000))
        self.assertRegex(done.stderr, "(?s)Reading: .*Joining.*Looking.*Drafting.*Running")


class Files(ProgramTest):
    def test_nothing_is_overwritten_and_bad_input_writes_nothing(self) -> None:
        files = {"t.json": simple(), "mine.yaml": "orrery: 1\n", "bad.json": '{"resourceSpans": [oops]}'}
        for name, text in files.items():
            self.write(name, text)
        for arguments, error in {
            "t.json -o ./t.json": "is the input file", ". -o t.json": "already exists",
            "t.json -o mine.yaml": "already exists", "t.json -o .": "is a folder",
            "t.json bad.json -o new.yaml": "bad.json:1:", "absent.json -o new.yaml": "absent.json",
            "mine.yaml -o new.yaml": "is a scenario, not a trace file",
        }.items():
            done = self.orrery("import", *arguments.split(), codes=(2,))
            self.assertIn(error, done.stderr)
            self.assertEqual(done.stdout, "")
        self.assertIn("add -o t.yaml", self.orrery("import", "t.json").stdout)
        self.assertEqual({path.name: path.read_text() for path in self.folder.iterdir()}, files)

    def test_a_folder_gives_its_trace_files_and_counts_the_others(self) -> None:
        names = [self.write("all/a.json", simple()),
                 self.write("all/b.gz", gzip.compress(simple("mail send", 40).encode()))]
        self.write("all/notes/todo.txt", "buy milk")
        report = self.json("import", "all", "-o", "all.yaml")
        self.assertEqual((report["traces"], report["left_out"]), (80, {"other_files": 1}))
        self.assertEqual((self.folder / "all.yaml").read_text(), self.json("import", *names)["scenario"])
        self.assertIn("has no OTLP, Jaeger or Zipkin", self.orrery("import", "all/notes", codes=(2,)).stderr)

    def test_zeros_before_a_rotated_log_are_skipped(self) -> None:
        for zeros in (3, 200_000):
            self.write("logs/t.json", bytes(zeros) + simple().encode())
            self.assertEqual(self.json("import", "logs")["traces"], 40)
        self.write("t.pb", b"\0\0\0{\n\x12\n\x01")
        self.assertIn("protobuf", self.orrery("import", "t.pb", codes=(2,)).stderr)

    def test_standard_input_is_read(self) -> None:
        done = subprocess.run([self.program, "import", "-"], input=simple(), capture_output=True, encoding="utf-8")
        self.assertIn("Read 40 traces", done.stdout)

    def test_other_commands_point_to_import(self) -> None:
        for command in ("run", "explain", "weak-points", "validate"):
            for name in (self.write("t.json", simple()), "traces/hotrod"):
                self.assertIn(f"`orrery import {name} -o FILE`", self.orrery(command, name, codes=(2,)).stderr)

    def test_names_stay_text(self) -> None:
        self.write("t.json", simple("sh\x1b[2Jop b\x1b[31muy\u202e"))
        text = self.orrery("import", "t.json", "-o", "my draft.yaml").stdout
        self.assertNotRegex(text, "[\x1b\u202e]")
        self.assertIn("orrery weak-points 'my draft.yaml'", text)

    @unittest.skipUnless(shutil.which("strace"), "needs strace")
    def test_nothing_leaves_the_machine(self) -> None:
        """The window runs this same command."""
        self.orrery("-f", "-o", "calls", "-e", "trace=%network", self.program, "import", "--json", "--progress",
                    self.write("t.json", simple()), program="strace")
        calls = (self.folder / "calls").read_text()
        self.assertIn("socketpair(AF_UNIX", calls)  # to the child that runs the draft
        self.assertNotRegex(calls, r"\b(socket|connect|bind)\(")


if __name__ == "__main__":
    unittest.main()
