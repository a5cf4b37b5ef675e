"""The metrics of links, their names, and a link as the bottleneck."""
import unittest

from batch_harness import BatchTest

# A request occupies the link for 10 ms.
OFFICE = """orrery: 1
title: Office
result: "%s"
run_for: 10s
network:
  zones: { office: {}, cloud: {} }
  links: [{ between: office <-> cloud, latency: 5ms, bandwidth: 1MB/s }]
system:
  user: { kind: client, on: office, arrivals: %s, request_size: %s, calls: { api: { timeout: 1h } } }
  api: { kind: service, on: cloud, service_time: 1ms, answer_size: 1kB }
"""
DATAGRAMS = """orrery: 1
title: Heartbeats beyond a limit
result: "{link_drops} {link_drops during 0s..2s} {link_drops during 2s..4s} {link_drops of server-1 -> server-2}
  {link_drops of server-2 -> server-1}"
run_for: 4s
system:
  server: { kind: raft, count: 2, transport: datagram, heartbeat: 10ms }
faults: [{ at: 2s, bandwidth: server <-> server, limit: 6400B/s }]
"""


class LinksTest(BatchTest):
    def office(self, *figures, arrivals="constant rate=40/s", size="10kB", more=""):
        result = " ".join("{%s}" % figure for figure in figures or ["mean latency"])
        return self.write("q.yaml", OFFICE % (result, arrivals, size) + more)

    def figures(self, *arguments):
        return [told["figure"] for told in self.json("run", *arguments)["runs"][0]["told"]]

    def check(self, file, expected, delta=0.002):
        for found, wanted in zip(self.figures(file), expected, strict=True):
            self.assertAlmostEqual(found, wanted, delta=delta)

    def test_utilisation_is_the_offered_load_at_every_size(self):
        for rate, size in (40, "10kB"), (4, "100kB"):
            figures = (f"link_utilization{of} during 1s..9s"
                       for of in ("", " of office -> cloud", " of cloud -> office", " of user-1 -> office"))
            self.check(self.office(*figures, arrivals=f"constant rate={rate}/s", size=size), [0.4, 0.4, rate / 1000, 0])

    def test_each_message_of_a_burst_waits_for_those_before_it(self):
        file = self.office("max link_queueing_delay", "mean link_queueing_delay of office -> cloud",
                           "max link_queueing_delay of cloud -> office",
                           arrivals="burst rate=100000/s size=5 every=3s")
        self.check(file, [40e6, 20e6, 0], delta=0.2e6)

    def test_a_bandwidth_fault_is_a_link(self):
        for target, name in ("user -> api", "user-1 -> api-1"), ("zone office", "zone office -> outside office"):
            file = self.office(*(f"link_utilization of {name} during {span}" for span in ("0s..2s", "2s..10s")),
                               more="faults: [{ every: 2s, for: 1s, bandwidth: %s, limit: 500kB/s }]" % target)
            self.check(file, [0, 0.4], delta=0.02)

    def test_datagrams_beyond_the_buffer_are_dropped(self):
        file = self.write("q.yaml", DATAGRAMS)
        self.assertEqual(self.figures(file)[0], 0)
        total, before, after, one_way, other_way = self.figures(file, "--set", "network.buffer=512B")
        self.assertAlmostEqual(total, 96, delta=3)  # 200 are sent, 100 pass and 4 wait
        self.assertEqual((before, after, one_way + other_way), (0, total, total))

    def test_a_wrong_name_is_an_error_with_its_place(self):
        for name in "office -> clod", "office <-> cloud", "api", "user-1 -> api-1", "''", "[office]":
            file = self.office(more="expect: [{ metric: link_drops, of: %s, is: 0 }]" % name)
            self.assertRegex(self.orrery("validate", file, codes=[2]).stderr, r"q.yaml:11:36: error: .*office -> cloud")

    def test_the_links_of_a_platform_file_have_their_ids(self):
        self.use_platform()
        text = self.read("q.yaml").decode() + "expect: [{ metric: link_utilization, of: %s, at_least: 0.001%% }]"
        self.orrery("run", self.write("q.yaml", text % "wire"))
        error = self.orrery("run", self.write("q.yaml", text % "wired"), codes=[2]).stderr
        self.assertIn("q.yaml:9:42: error: there is no link 'wired'", error)
        self.assertIn("did you mean 'wire'", error)

    def test_only_a_busy_link_is_the_bottleneck(self):
        self.assertNotIn("link", self.json("run", self.office())["runs"][0]["load"])
        file = self.office(arrivals="constant rate=60/s")
        self.assertNotIn("link", self.json("run", file, "--set", "system.api.service_time=12ms")["runs"][0]["load"])
        load = self.json("run", file)["runs"][0]["load"]
        self.assertEqual((load["busiest"], load["link"]), ("api", "office -> cloud"))
        self.assertAlmostEqual(load["link_utilization"], 0.6, delta=0.002)
        done = self.orrery("run", self.office(arrivals="constant rate=120/s"), "--metrics", codes=(1,))
        self.assertRegex(done.stdout, r"link office -> cloud is the bottleneck, 99\.9+% utilised")

    def test_a_batch_names_the_link_that_saturates(self):
        self.office()
        text = self.batch("--vary", "system.user.arrivals.rate=20/s,120/s", "--measure",
                          "link_utilization of office -> cloud every 2s", "--target",
                          "{ metric: link_queueing_delay, stat: p99, of: office -> cloud, at_most: 50ms }").stdout
        self.assertIn("link office -> cloud saturates first", " ".join(text.split()))
        self.assertIn("api, 2% utilised", self.read("r/report.html").decode())
        self.assertIn("link office -&gt; cloud saturates first", self.read("r/report.html").decode())


if __name__ == "__main__":
    unittest.main()
