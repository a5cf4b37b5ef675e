"""SimGrid platform files that were written for other tools."""
import suite
from input_case import QUEUE, InputCase, changed

DOCTYPE = '<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">\n'
PLATFORM = f"""<?xml version='1.0'?>
{DOCTYPE}<platform version="4.1">
  <zone id="site" routing="Full">
    <host id="a" speed="1Gf"/>
    <host id="b" speed="1Gf"/>
    <link id="l" bandwidth="1GBps" latency="1ms" latency_file="slow.txt"/>
    <route src="a" dst="b"><link_ctn id="l"/></route>
  </zone>
</platform>
"""
IDLE = changed(PLATFORM, '<host id="a"', '<host id="store" speed="0Gf" state_file="off.txt"/><host id="a"')


def configured(*keys):
    return changed(PLATFORM, "<zone", "<config>" + "".join(f'<prop id="{key}" value="1"/>' for key in keys)
                   + "</config><zone")


class Platforms(InputCase):
    def scenario(self, platform):
        (self.folder / "my site").mkdir(exist_ok=True)
        self.write("my site/p.xml", platform)
        self.write("my site/slow.txt", "1 0.05\n")
        self.write("my site/off.txt", "1 0\n")
        return QUEUE + "network: { platform: my site/p.xml }\n"

    @suite.long
    def test_forms_of_the_same_platform(self):
        plain = self.fingerprint(self.scenario(PLATFORM))
        for platform in [IDLE, changed(PLATFORM, '"1Gf"', '"1Gf, 0f"'), changed(PLATFORM, DOCTYPE, ""),
                         configured("smpi/coll-selector", "model-check/max-depth", "tracing/smpi"),
                         changed(configured("smpi/os"), '"1"/>', '"a>b"></prop>'),
                         changed(PLATFORM, "?>", " standalone='no'?>"),
                         "\ufeff" + PLATFORM, PLATFORM.replace("\n", "\r"), PLATFORM.encode("utf-16"),
                         PLATFORM.replace("  ", "\u00a0\u00a0")]:
            with self.subTest(platform):
                self.assertEqual(self.fingerprint(self.scenario(platform)), plain)

    def test_ignored_settings_are_reported(self):
        done = self.orrery("validate", self.write("s.yaml", self.scenario(configured("smpi/coll-selector"))))
        self.assertIn("have no effect here: smpi/coll-selector", done.stdout + done.stderr)

    @suite.slow
    def test_a_batch_finds_the_profile_in_any_form_of_the_platform(self):
        tables = set()
        for number, platform in enumerate([PLATFORM, PLATFORM.encode("utf-16"),
                                           changed(PLATFORM, "slow.txt", "sl&#111;w.txt")]):
            done = self.orrery("batch", self.write("s.yaml", self.scenario(platform)), "--seeds", "1..2", "--jobs", "1",
                               "--measure", "mean latency", "--out", f"r{number}")
            self.assertEqual(done.returncode, 0, done.stderr)
            tables.add((self.folder / f"r{number}/runs.csv").read_text())
        self.assertEqual(len(tables), 1)

    def test_no_node_runs_on_a_host_of_speed_0(self):
        scenario = changed(self.scenario(IDLE), "kind: service", "kind: service\n    on: store")
        for command in ("validate", "run"):
            self.assert_refused(scenario, "host 'store', whose speed is 0", command=command)

    @suite.slow
    def test_errors_name_the_line_and_the_fix(self):
        for platform, cause in [
            (configured("smpi/os", "network/TCP_gamma"), "p.xml:4: Bad config key: network/TCP_gamma; did you mean "
                                                         "'network/TCP-gamma'?"),
            (configured("network/modle"), "did you mean 'network/model'?"),
            (configured("nosuch"), "remove this <prop>"),
            (changed(PLATFORM, DOCTYPE, "").replace('id="b"', 'idd="b"'), "p.xml:5: Bad attribute `idd'"),
            (changed(PLATFORM, '"1Gf"', '"0f"'), "no host with a speed above 0"),
            (changed(PLATFORM, "1GBps", "1,5GBps"), "the comma separates two values"),
            (changed(PLATFORM, 'id="b"', "id=b"), "is not in straight quotes"),
            (changed(PLATFORM, "1GBps", "1 GB/s"), "125MBps (bytes) or 1Gbps (bits)"),
        ]:
            with self.subTest(platform):
                self.assert_refused(self.scenario(platform), cause)


if __name__ == "__main__":
    suite.main()
