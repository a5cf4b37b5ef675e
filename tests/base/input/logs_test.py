"""Random requests, written as each tool writes them, give the run of a plain table of the same requests."""
import collections
import csv
import gzip
import io
import json
import os
import random
import re
from datetime import datetime, timedelta, timezone
from xml.sax.saxutils import quoteattr

import suite
from input_case import QUEUE, InputCase, changed

SEEDS = range(int(os.environ.get("ORRERY_LOG_SEEDS", 2)))
EPOCH_MS = 1_709_251_198_000  # two seconds before 1 March 2024
AGENTS = ["curl/8.0", 'a "quoted" word', "x; y|z, rt=9 [01/Jan/2020:00:00:00 +0000] 1.500", "back\\slash", "-"]
ADDRESSES = ["192.0.2.1 - -", "2001:db8::1 - jo e", "[2001:db8::1] - -", "shop.example:443 192.0.2.1 - -",
             "192.0.2.1, 192.0.2.2 - -"]
JMETER = ("timeStamp,elapsed,label,responseCode,responseMessage,threadName,dataType,success,failureMessage,bytes,"
          "sentBytes,grpThreads,allThreads,URL,Latency,IdleTime,Connect").split(",")
TRANSACTION = "Number of samples in transaction : 1, number of failing samples : 0"
COMBINED = '192.0.2.1 - - [01/Mar/2024:12:00:0{} +0100] "GET / HTTP/1.1" 200 512 "-" "curl/8.0"{}\n'
HISTORY = "Timestamp,User Count,Type,Name,Requests/s,50%,95%,Total Request Count,Total Average Response Time\n"
STATS = ("Type,Name,Request Count,Failure Count,Average Response Time,Min Response Time,Max Response Time,50%,90%,"
         "100%\nGET,/,5,0,1,1,1,1,1,1\n,Aggregated,900,0,25.5,10,100.0,20,40,100\n")

Request = collections.namedtuple("Request", "start took end method size agent")  # times in ms


def draw_requests(rng):
    """In the order in which they end."""
    requests = []
    for start in rng.sample(range(EPOCH_MS, EPOCH_MS + 2500), rng.randint(5, 40)):
        took = rng.choice([rng.randint(1, 30), rng.randint(1, 1100)])
        requests.append(Request(start, took, start + took, rng.choice(["GET", "POST", "DELETE"]),
                                rng.randint(1, 90000), rng.choice(AGENTS)))
    return sorted(requests, key=lambda request: request.end)


def moment(rng, milliseconds):
    zone = timezone(timedelta(minutes=rng.choice([0, 60, 330, -420])))
    return datetime.fromtimestamp(0, zone) + timedelta(milliseconds=milliseconds)


def local_time(rng, milliseconds):
    return moment(rng, milliseconds).strftime("%d/%b/%Y:%H:%M:%S %z")


def iso_time(rng, milliseconds):
    return moment(rng, milliseconds).isoformat(timespec="milliseconds").replace("+00:00", "Z")


def seconds(milliseconds):
    return f"{milliseconds // 1000}.{milliseconds % 1000:03}"


def table(rows, separator=","):
    text = io.StringIO()
    csv.writer(text, delimiter=separator).writerows(rows)
    return text.getvalue()


def json_lines(objects):
    return "".join(json.dumps(one) + "\n" for one in objects)


def exact(requests):
    return [r.start * 10**6 for r in requests]


def spread(times):
    """In ns, for times in ms that were logged in whole seconds."""
    whole = [time // 1000 for time in times]
    return [s * 10**9 + whole[:i].count(s) * 10**9 // whole.count(s) for i, s in enumerate(whole)]


def from_spread_ends(requests):
    return [end - r.took * 10**6 for end, r in zip(spread([r.end for r in requests]), requests)]


def nginx(rng, requests, tail):
    def line(r):
        agent = r.agent.replace("\\", "\\x5C").replace('"', "\\x22")
        upstream = rng.choice(["-", seconds(r.took - 1)])
        fields = tail.format(took=seconds(r.took), upstream=upstream, msec=seconds(r.end), size=r.size)
        return (f'{rng.choice(ADDRESSES)} [{local_time(rng, r.end)}] "{r.method} /a?b=c HTTP/2.0" 200 7 "-" '
                f'"{agent}"{fields}\n')
    return "".join(map(line, requests))


def apache(rng, requests, tail):
    def line(r):
        agent = r.agent.replace("\\", "\\\\").replace('"', '\\"')
        return (f'{rng.choice(ADDRESSES)} [{local_time(rng, r.start)}] "{r.method} /\\" HTTP/1.1" 304 -'
                f"{tail.format(agent=agent, took=r.took * 1000)}\n")
    return "".join(map(line, requests))


def envoy(rng, requests, details):
    return "".join(f'[{iso_time(rng, r.start)}] "{r.method} /a HTTP/2" 503 UF,URX{details} {r.size} 91 {r.took} '
                   f'{rng.choice(["-", 1])} "-" "{r.agent}" "id" "shop" "192.0.2.9:80"\n' for r in requests)


def jmeter_samples(rng, requests):
    """(depth, start, elapsed, label, message, thread, size). Some requests are inside a transaction or a parent."""
    for thread, r in enumerate(requests):
        kind = rng.choice(["alone", "transaction", "parent transaction", "parent"])
        outer = (0, r.start, r.took + 5, r.agent, "OK" if kind == "parent" else TRANSACTION, thread, 1)
        label = r.agent + "-0" if kind == "parent" else "page"
        inner = (int(kind.startswith("parent")), r.start, r.took, label, "OK", thread, r.size)
        yield from {"alone": [inner], "transaction": [inner, outer]}.get(kind, [outer, inner])


def jmeter_csv(rng, requests, time=str):
    return [[time(start), took, label, 200, message, f"Users 1-{thread}", "text", "true", "", 50000, size, 1, 1,
             "http://shop.example/", 1, 0, 0] for _, start, took, label, message, thread, size
            in jmeter_samples(rng, requests)]


def jmeter_xml(rng, requests):
    samples = list(jmeter_samples(rng, requests))
    text = '<?xml version="1.0" encoding="UTF-8"?>\n<testResults version="1.2">\n'
    for (depth, start, took, label, message, thread, size), after in zip(samples, samples[1:] + [(0,)]):
        text += (f'<httpSample t="{took}" lt="1" ts="{start}" lb={quoteattr(label)} rm="{message}" tn="{thread}" '
                 f'by="50000" sby="{size}"')
        text += ">\n" if after[0] > depth else rng.choice(["/>\n", "><method>GET</method></httpSample>\n"])
        text += "</httpSample>\n" * (after[0] < depth)
    return text + "</testResults>\n"


def k6_points(requests):
    for r in requests:
        for metric, value in (("http_reqs", 1), ("http_req_duration", r.took), ("http_req_waiting", 0.5), ("vus", 9)):
            yield metric, value, r


def k6_csv(requests, time):
    return table([["metric_name", "timestamp", "metric_value", "group", "method"]] + [
        [metric, time(r.end), f"{value:f}", r.agent, r.method] for metric, value, r in k6_points(requests)])


def k6_json(rng, requests):
    declared = {"type": "Metric", "data": {"name": "http_req_duration", "contains": "time", "submetrics": [{"a": 1}]},
                "metric": "http_req_duration"}
    return json_lines([declared] + [
        {"metric": metric, "type": "Point",
         "data": {"time": iso_time(rng, r.end), "value": value, "tags": {"group": r.agent, "method": r.method}}}
        for metric, value, r in k6_points(requests)])


def tool_files(rng, requests):
    """(name, content, arrivals in ns, recorded columns, arguments for samples or None)"""
    starts, ends = exact(requests), from_spread_ends(requests)
    by_start = spread([r.start for r in requests])
    yield "combined", nginx(rng, requests, ""), spread([r.end for r in requests]), "method", None
    yield "request_time", nginx(rng, requests, ' "-" {upstream} {took} .'), ends, "method", ""
    retried = " 88 {took} [web] [] a:80, b:80 0, 7 0.001, 0.000 502, 200 id"
    yield "ingress", nginx(rng, requests, retried), ends, "method", ""
    yield "rt", nginx(rng, requests, ' rt={took} uct="0.000" urt="{upstream}"'), ends, "method", ""
    yield "msec", nginx(rng, requests, " {msec} {took} request_length={size}"), starts, "method size", ""
    yield "common", apache(rng, requests, ""), by_start, "method", None
    yield "%D", apache(rng, requests, ' "-" "{agent}" {took}'), by_start, "method", "unit=us"
    yield "Envoy", envoy(rng, requests, ""), starts, "method size", ""
    yield "Istio", envoy(rng, requests, ' via_upstream - "-"'), starts, "method size", ""
    yield "Envoy JSON", json_lines({"duration": r.took, "method": r.method, "bytes_received": r.size, "bytes_sent": 9,
                                    "response_code": 200, "start_time": iso_time(rng, r.start)}
                                   for r in requests), starts, "method size", ""
    yield "nginx JSON", json_lines({"time_local": local_time(rng, r.end), "request": r.method + " / HTTP/1.1",
                                    "agent": r.agent, "request_time": seconds(r.took)}
                                   for r in requests), ends, "method", ""
    yield "JSON lines", json_lines({"ts": r.start / 1000, "request": {"method": r.method}, "duration_ms": r.took}
                                   for r in requests), starts, "method", ""
    yield "JMeter", table([JMETER] + jmeter_csv(rng, requests), rng.choice(",;\t")), starts, "size", ""
    yield "JMeter without header", table(jmeter_csv(rng, requests)), starts, "size", ""
    dated = jmeter_csv(rng, requests, lambda ms: (datetime(1970, 1, 1) + timedelta(milliseconds=ms))
                       .strftime("%Y/%m/%d %H:%M:%S.%f")[:-3])
    yield "JMeter dates", table([JMETER] + dated), starts, "size", "column=elapsed"
    yield "JMeter XML", jmeter_xml(rng, requests), starts, "size", ""
    yield "k6", k6_csv(requests, lambda ms: ms // 1000), ends, "method", ""
    yield "k6 rfc3339", k6_csv(requests, lambda ms: moment(rng, ms).isoformat(timespec="seconds")), ends, "method", ""
    factor = rng.choice([1, 10**3, 10**6])
    yield "k6 Unix", k6_csv(requests, lambda ms: ms * factor), starts, "method", "column=metric_value unit=ms"
    yield "k6 JSON", k6_json(rng, requests), starts, "method", "column=http_req_duration"


class LogCase(InputCase):
    def arrivals(self, content, arguments=""):
        return changed(QUEUE, "poisson rate=5/s", f"trace file={self.write('arrivals', content)} {arguments}")

    def samples(self, content, arguments="", scenario=QUEUE):
        return changed(scenario, "exponential mean=2ms", f"empirical file={self.write('samples', content)} {arguments}")

    def accepted(self, scenario, *command):
        done = self.orrery(*(command or ["validate"]), self.write("s.yaml", scenario))
        self.assertIn(done.returncode, (0, 1) if "run" in command else (0,), done.stderr)
        return done


class Formats(LogCase):
    def run_of(self, arrivals, samples, arguments):
        scenario = changed(self.arrivals(arrivals), "workers: 2", "workers: 50")
        scenario = changed(scenario, "run_for: 4s", "run_for: 8s")
        if arguments is not None:
            scenario = self.samples(samples, arguments, scenario)
        done = self.accepted(scenario, "run", "--json")
        self.assertEqual(done.stderr, "")
        return re.findall(r'"fingerprint": ?"(\w+)"', done.stdout)[-1]

    @suite.slow
    @suite.sampled
    def test_each_format_gives_the_run_of_a_plain_table(self):
        for seed in SEEDS:
            rng = random.Random(seed)
            requests = draw_requests(rng)
            durations = "".join(f"{r.took}ms\n" for r in requests)
            for name, text, times, columns, arguments in suite.sample(tool_files(rng, requests), 8, seed):
                rows = [[f"{time - min(times)}ns", r.method * ("method" in columns), r.size * ("size" in columns)]
                        for time, r in sorted(zip(times, requests), key=lambda pair: pair[0])]
                content = text.encode()
                if rng.random() < 0.3:
                    content = gzip.compress(content[:100]) + gzip.compress(content[100:])
                with self.subTest(name, seed=seed):
                    self.assertEqual(self.run_of(content, content, arguments),
                                     self.run_of(table([["time", "method", "size"]] + rows), durations,
                                                 None if arguments is None else ""))

    def test_a_malformed_request_is_an_arrival_without_an_operation(self):
        log = "".join(COMBINED.format(second, "").replace("GET / HTTP/1.1", request)
                      for second, request in enumerate(["-", "", "\\x16\\x03 \\x22", "GET /"]))
        self.assertEqual(self.fingerprint(self.arrivals(log)),
                         self.fingerprint(self.arrivals("time,op\n0,\n1,\n2,\n3,get\n")))

    def test_a_jmeter_sampler_that_is_named_like_a_sub_sample_counts(self):
        results = "timeStamp,elapsed,label\n1700000000000,50,item\n1700000000050,20,item-0\n"
        self.assertIn("2 rows; 2 arrivals", self.accepted(self.arrivals(results)).stdout)

    def test_jmeter_xml_may_break_off_but_another_mistake_names_its_line(self):
        start = '<testResults>\n<httpSample t="5" ts="1700000000000"/>\n<httpSample t="5" ts="1700000001000"/>\n'
        third = '<httpSample t="5" ts="1700000002000"/>\n'
        for ending in ("", third[:24]):
            self.assertIn("2 rows; 2 arrivals over 1 s", self.accepted(self.arrivals(start + ending)).stdout)
        # JMeter appends a second header to the file of a test that was killed.
        appended = start + '<?xml version="1.0"?>\n<testResults>\n' + third + "</testResults>\n"
        self.assertIn("3 rows; 3 arrivals over 2 s", self.accepted(self.arrivals(appended)).stdout)
        self.assert_refused(self.arrivals(start + third.replace('"5"', "5") + third + "</testResults>\n"),
                            "arrivals:4: this is not well-formed XML")

    def test_zeros_after_a_gzip_file_are_padding(self):
        self.assertIn("2 arrivals", self.accepted(self.arrivals(gzip.compress(b"1\n2\n") + bytes(9))).stdout)

    def test_another_table_of_metrics_is_not_taken_for_k6(self):
        metrics = "metric_name,timestamp,metric_value\nlatency,1700000000,0.25\n"
        self.assertEqual(self.fingerprint(self.samples(metrics, "column=metric_value")),
                         self.fingerprint(self.samples("250ms")))

    def test_locust_counts_become_arrivals(self):
        rows = [(0, 0), (1, 2), (1, 4), (3, 6), (4, 1)]  # a repeated second, a skipped one, and a reset
        history = HISTORY + "".join(f"{1700000000 + second},1,{name},0.0,N/A,N/A,{count},5.0\n"
                                    for second, count in rows for name in ("GET,Aggregated", ",Aggregated"))
        self.assertEqual(self.fingerprint(self.arrivals(history)),
                         self.fingerprint(self.arrivals("0\n0.25\n0.5\n0.75\n1\n2\n3\n")))

    def test_locust_percentiles_become_samples_with_the_reported_mean(self):
        scenario = changed(changed(self.samples(STATS), "poisson rate=5/s", "constant rate=2000/s"), "workers: 2",
                           "workers: 300")
        self.accepted(scenario + "expect:\n" + "".join(
            f"  - {{ metric: latency, stat: {name}, of: user, at_least: {ms - 1}ms, at_most: {ms + 1.5}ms }}\n"
            for name, ms in (("p50", 20), ("p90", 40), ("mean", 25.5))), "run")

    def test_a_chosen_column_of_locust(self):
        history = HISTORY + "1700000000,0,,Aggregated,0,N/A,N/A,0,0\n1700000001,1,GET,/,1,7,8,1,9\n"
        history += "1700000001,1,,Aggregated,1,12,20,2,13\n"
        self.assertEqual(self.fingerprint(self.samples(history, "column=95%")), self.fingerprint(self.samples("20ms")))


class Messages(LogCase):
    def test_validate_says_what_it_recognised(self):
        k6 = "metric_name,timestamp,metric_value\nvus,1700000000,1\n" + "".join(
            f"http_req_duration,{1700000000 + second},{ms}\n" for second, ms in ((0, 20), (2, 520)))
        done = self.accepted(self.samples("0.5\n0.25\n", scenario=self.arrivals(k6)))
        self.assertEqual(done.stdout.splitlines(), [
            "s.yaml: valid",
            "  arrivals: k6 CSV, 3 rows; 2 arrivals over 1.5 s; column 'timestamp', unit: Unix time in s; "
            "only the metric 'http_req_duration'; arrival = logged end - metric_value",
            "  samples: table, 2 rows; 2 samples from 250 ms to 500 ms; unit: s"])

    @suite.long
    def test_warnings_reach_validate_and_run(self):
        jmeter = "timeStamp,elapsed,responseMessage\n1700000000000,2,OK\n"
        transaction = f'1700000001000,2,"{TRANSACTION}"\n'
        for make, content, arguments, warning in [
            (self.arrivals, "timestamp\n45352.5\n45352.6\n", "", "no arrival is inside run_for (4 s)"),
            (self.arrivals, "timestamp\n45352.5\n", "", "day numbers"),
            (self.arrivals, "time\n1\n4\n5\n9\n", "", "run_for (4 s) ends before 2 of its 4 arrivals"),
            (self.arrivals, "time\n0.0001\n0.0002\n", "", "all arrivals are in the first 200 us"),
            (self.arrivals, COMBINED.format(0, "") + "192.0.2.1 - - [01/Ma", "", "skipped 1 line without an entry"),
            (self.arrivals, jmeter + transaction, "", "left out 1 transaction with no rows"),
            (self.arrivals, "timeStamp,elapsed,responseMessage\n" + transaction, "", "only transactions"),
            (self.arrivals, HISTORY + "1700000001,1,,Aggregated,1,1,1,900,1\n1700000002,1,,Aggregated,1,1,1,905,1\n",
             "", "left out the 900 requests before its first row"),
            (self.samples, "latency\n120\n130\n", "", "the median sample, 120 s, is not shorter than run_for"),
            (self.samples, "latency\n120s\n3min\n", "", "each value names its own unit; check those units"),
            (self.arrivals, "time\n100us\n200us\n", "", "check the units of its values"),
            (self.samples, jmeter, "unit=s", "unit=s is used, but the unit of this format (JMeter CSV) is ms"),
            (self.samples, COMBINED.format(0, " urt=0.100") + COMBINED.format(1, " urt=-"), "",
             "skipped 1 row without a duration"),
            (self.samples, STATS, "column=90%", "statistics of many requests"),
        ]:
            for command in (["validate"], ["run", "-q"]):
                with self.subTest(warning, command=command):
                    self.assertIn(warning, self.accepted(make(content, arguments), *command).stderr)

    def test_a_warning_reaches_batch_and_fuzz_once(self):
        late = self.arrivals("time\n50\n", "")
        batch = self.accepted(late, "batch", "--seeds", "1..2", "--measure", "mean latency")
        fuzz = self.orrery("fuzz", "--runs", "1", "s.yaml")
        self.assertEqual(fuzz.returncode, 4)  # without requests, the search has no evidence
        for done in (batch, fuzz):
            self.assertEqual(done.stderr.count("no arrival is inside run_for"), 1)

    @suite.long
    def test_what_a_file_cannot_give_is_refused(self):
        k6 = "metric_name,timestamp,metric_value\nvus,1700000000,1\niterations,1700000000,1\n"
        for make, content, arguments, cause in [
            (self.samples, COMBINED.format(0, ""), "", "it has no durations: append $request_time"),
            (self.samples, COMBINED.format(0, " 1250"), "", "add unit=us"),
            (self.samples, COMBINED.format(0, " 120 4000"), "unit=us", "'extra1', 'extra2'"),
            (self.samples, '{"time": 1700000000, "request_time": 1250}', "", "add unit=us"),
            (self.samples, '{"time": 1700000000, "duration": 12.5}', "", "the unit of the column 'duration'"),
            (self.samples, COMBINED.format(0, " rt=0.100") + "\n" + COMBINED.format(0, " rt=x"), "", "samples:3: "),
            (self.samples, k6, "column=vus", "the metric vus holds counts"),
            (self.samples, HISTORY + "1700000001,1,,Aggregated,1,1,1,9,1\n", "", "PREFIX_stats.csv"),
            (self.samples, "Method,Name,Error,Occurrences\nGET,/,500,12\n", "", "it lists only errors"),
            (self.samples, "Label,# Samples,Average,Median,90% Line,Throughput\nTOTAL,5,1,1,1,1\n", "", "jmeter -l"),
            (self.samples, "timeStamp,elapsed,SampleCount\n1700000000000,900,30\n", "", "sums up several requests"),
            (self.arrivals, k6, "", "choose one of 'iterations', 'vus' with column="),
            (self.arrivals, STATS, "", "PREFIX_stats_history.csv"),
            (self.arrivals, HISTORY + "1700000001,1,,Aggregated,1,1,1,3e9,1\n", "", "more than 20000000 requests"),
            (self.arrivals, '{"when": 1}', "", "add column=NAME; the columns are 'when'"),
            (self.arrivals, '{\n  "metrics": {}\n}\n', "", "k6: --out json"),
            (self.arrivals, gzip.compress(k6.encode())[:-9], "", "damaged or incomplete"),
            (self.arrivals, '<?xml version="1.0"?>\n<jmeterTestPlan/>\n', "", "not a results file of JMeter"),
        ]:
            with self.subTest(cause):
                self.assert_refused(make(content, arguments), cause)


if __name__ == "__main__":
    suite.main()
