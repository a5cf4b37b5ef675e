"""Rows that are not requests are left out and counted."""
import unittest
from pathlib import Path

import suite
from logs_test import COMBINED, TRANSACTION, LogCase, json_lines

HAPROXY = Path(__file__).with_name("haproxy-2.6.txt").read_text()  # written by HAProxy 2.6.12
ISTIO = '[2024-03-01T12:00:00.100Z] "{}" {} - - - "-" 0 135 {} - "-" "-" "-" "-" "192.0.2.9:5432"\n'


class RequestRows(LogCase):
    def assert_samples(self, log: str, milliseconds: list[int], note: str, arguments: str = "") -> None:
        self.assertIn(note, self.accepted(self.samples(log, arguments)).stdout)
        self.assertEqual(self.fingerprint(self.samples(log, arguments)),
                         self.fingerprint(self.samples("".join(f"{one}ms\n" for one in milliseconds))))

    @suite.slow
    def test_connections_in_an_envoy_log(self) -> None:
        rows = [("GET", 200, 4), ("GET", 0, 6), (None, 0, 3600012), ("GET", 101, 90000)]
        text = "".join(ISTIO.format("GET / HTTP/1.1" if method else "- - -", *rest) for method, *rest in rows)
        objects = json_lines({"start_time": "2024-03-01T12:00:00.1Z", "method": method, "response_code": code,
                              "duration": took} for method, code, took in rows)
        for log in (text, objects):
            self.assert_samples(log, [4, 6], "1 row of TCP connections; left out 1 row of upgraded connections")
            self.assertIn("4 rows; 3 arrivals", self.accepted(self.arrivals(log)).stdout)
        self.assertIn("only rows of TCP connections", self.accepted(self.samples(ISTIO.format("- - -", 0, 5))).stderr)

    def test_unfinished_jmeter_transactions(self) -> None:
        for message in (f'"{TRANSACTION}"', ""):
            results = ("timeStamp,elapsed,label,responseMessage,dataType,URL\n"
                       f"1709294400000,5040,Pay,{message},,null\n1709294400000,20,Pay,,text,http://h/\n"
                       "1709294406000,5040,Pay,,,null\n1709294406000,30,Query,,,null\n")
            self.assert_samples(results, [20, 30], "left out 2 rows of transactions")

    def test_k6_requests_without_a_connection(self) -> None:
        results = "metric_name,timestamp,metric_value,status\n" + "".join(
            f"http_req_duration,1709294400,{row}\n" for row in ("20.0,200", "0.000000,0", "0.000000,200", "900.0,0"))
        self.assert_samples(results, [20, 0, 900], "left out 1 row of requests that reached no server")
        self.assertIn("4 arrivals", self.accepted(self.arrivals(results)).stdout)

    def test_nginx_upstream_attempts(self) -> None:
        log = COMBINED.format(0, ' urt="0.100"') + COMBINED.format(1, " urt=0.500, - : 0.009")
        self.assert_samples(log, [100, 500, 9], "each attempt in 1 row", "column=urt")
        self.assertIn("2 arrivals over 591 ms", self.accepted(self.arrivals(log)).stdout)

    @suite.slow
    def test_haproxy(self) -> None:
        self.assert_samples(HAPROXY, [24, 17, 40, 401, 9], "left out 1 row of TCP connections; left out 1 row without "
                            "a request; left out 2 rows of requests that reached no server")
        self.assert_samples(HAPROXY, [24, 17, 40, 9], "column 'Tr', unit: ms", "column=Tr")
        self.assert_samples(HAPROXY.replace("/401 ", "/+401 "), [24, 17, 40, 401, 9], "logasap")
        self.assertIn("HAProxy log, 9 rows; 7 arrivals", self.accepted(self.arrivals(HAPROXY)).stdout)


if __name__ == "__main__":
    unittest.main()
