"""A small scenario with a samples file, and batches of it in a temporary folder."""
import sys
from pathlib import Path

TESTS = Path(__file__).resolve().parents[2]
sys.path.append(str(TESTS / "compatibility"))
from harness import ProgramTest  # noqa: E402

QUEUE = """orrery: 1
title: A queue
result: "A request took {mean latency of user}."
run_for: 1s
system:
  user: { kind: client, arrivals: poisson rate=10/s, calls: { server: { timeout: 2s } } }
  server: { kind: service, workers: 4, service_time: empirical file=data/delays.csv }
"""
PLATFORM = """<?xml version="1.0"?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<platform version="4.1">
  <zone id="lab" routing="Full">
    <host id="a" speed="1Gf"/>
    <host id="b" speed="1Gf"/>
    <!-- <link id="old" latency_file="unused.profile"/> -->
    <link id="wire" bandwidth="10MBps" latency="1ms" latency_file = 'profiles/wire.profile'/>
    <route src="a" dst="b"><link_ctn id="wire"/></route>
  </zone>
</platform>
"""


class BatchTest(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("q.yaml", QUEUE)
        self.write("data/delays.csv", "2ms\n3ms\n")

    def use_platform(self):
        self.write("q.yaml", QUEUE + "network: { platform: net/lab.xml }\n")
        self.write("net/lab.xml", PLATFORM)
        self.write("net/profiles/wire.profile", "0.1 0.005\n")

    def batch(self, *arguments, what="q.yaml", seeds="1..2", out="r", **options):
        return self.orrery("batch", what, "--seeds", seeds, "--jobs", 1, "-q", *(["--out", out] if out else []),
                           *arguments, **options)

    def read(self, name):
        return (self.folder / name).read_bytes()

    def names(self, folder):
        return sorted(path.name for path in (self.folder / folder).iterdir())

    def run_count(self, folder="r"):
        return self.sql(f"{folder}/results.sqlite", "SELECT count(*) FROM runs")[0][0]
