"""A table saved in another way gives the run of the plain file, or an error that names the cause."""
import suite
from input_case import QUEUE, InputCase, changed


class Samples(InputCase):
    def scenario(self, table, arguments=""):
        self.write("my data.csv", table)
        return changed(QUEUE, "exponential mean=2ms", f'empirical file="my data.csv" {arguments}')

    @suite.slow
    def test_forms_of_the_same_samples(self):
        plain = self.fingerprint(self.scenario("0.125\n0.00005\n1.25\n"))
        self.assertNotEqual(plain, self.fingerprint(self.scenario("0.125\n0.00005\n1.26\n")))
        for table, *arguments in [
            ("1.250000000000000000e-01\n5.000000000000000240e-05\n1.25E+00\n",),
            ('"Latency"\r"0.125"\r"5e-05"\r\r"1.25"',),
            ("125 ms\n50\u00a0µs\n1.25s\n",),
            ("latency\n125ms\n50µs\n1.25s\n".encode("latin-1"),),
            ("latency\r\n.125\r\n.00005\r\n1.25\r\n".encode("utf-16"),),
            ("0,125\n0,00005\n1,250\n",),
            ("Messung\n\nDauer;Status\n0,125;ok\n0,00005;ok\n1,250;ok\n;\n",),
            ("Run 3 of 2024\nExported,2024-03-01\n\nhost,took\na,0.125\nb,0.00005\nc,1.25\n",),
            (",0\n0,0.125\n1,0.00005\n2,1.25\n",),
            ("0.125,\n0.00005,\n1.25,\n",),
            ("latency,\n0.125,\n0.00005,\n1.25,\n",),
            ("# latency_ms\n125\n0.05\n# warm\n1250\n",),
            ("status\tresponseTimeMs\n200\t125\n200\t0.05\n500\t1 250\n",),
            ('latency,note\nms,\n125,"a, b"\n0.05,"two\nlines"\n"1,250.0",5" disk\n',),
            ("latencyms\n125\n0.05\n1250\n",),
            ("Zeit;Dauer [ms]\n10:00:00;125\n10:00:01;0,05\n10:00:02;1250\n",),
            ("Time [us]\n125000\n50\n1250000\n",),
            ("# size latency\n7 0.125\n8   0.00005\n9 1.25\n",),
            ("elapsed,Latency\n125,1\n0.05,1\n1250,1\n", "column=elapsed unit=ms"),
            ("name,50%,99.9%,95th pct,5xx,latency\na,1,2,3,4,0.125\nb,1,2,3,4,0.00005\nc,1,2,3,4,1.25\n",),
            ("name,50%,95%\na,1,125\nb,1,0.05\nc,1,1250\n", "column=95% unit=ms"),
            ("latency,200,404\n0.125,1,0\n0.00005,1,0\n1.25,0,1\n",),
            ("7,0.125\n8,0.00005\n9,1.25\n", "column=2"),
        ]:
            with self.subTest(table):
                self.assertEqual(self.fingerprint(self.scenario(table, *arguments)), plain)

    @suite.long
    def test_what_could_be_misread_is_refused(self):
        for table, cause in [
            ("latency\n1,000\n2,500\n", "csv:2: in '1,000' the comma is ambiguous"),
            ("0.5\n1,000\n", "comma"),
            ("1,000\n", "comma"),
            ("latency;n\n980;1\n1.250;2\n", "csv:3: in '1.250' the point is ambiguous"),
            ("0,125\n1,250\n", "a header line"),
            ("1.5m\n", "'m' is ambiguous"),
            ("NaN\n0.5\n", "csv:1: expected one duration"),
            ("ca. 0.25\n0.5\n", "csv:1: expected one duration"),
            ("0.5\n#DIV/0!\n", "csv:2: expected one duration"),
            ("0.5\nlatency\n0.7\n", "csv:2: expected one duration"),
            ("elapsed,latency\n1,2\n", "add column="),
            ("latency,count\n1,20\n", "suggests a histogram"),
            ("latency (ticks)\n5\n", "'ticks' in the header is not a unit"),
            ("latency_min\n5\n", "minimum or minutes"),
            ("All times in ms\nlatency\n5\n", "mentions 'ms'"),
            ("host,latency\na,1\nb,2\nTotal,3\n", "csv:4: the row 'Total' is a summary"),
            ('latency,note\n1,"open\n2,x\n3,"y"\n', "csv:2: a quote in this line is never closed"),
            (b"PK\x03\x04\x14\x00", "save it as CSV"),
        ]:
            with self.subTest(table):
                self.assert_refused(self.scenario(table), cause)


class Arrivals(InputCase):
    def scenario(self, table, arguments=""):
        self.write("log.csv", table)
        return changed(QUEUE, "poisson rate=5/s", f"trace file=log.csv {arguments}")

    @suite.slow
    def test_column_and_unit(self):
        plain = self.fingerprint(self.scenario("time\n0.5\n1.5\n"))
        for table, arguments in [
            ("time,Sent At\n7,0.5\n8,1.5\n", 'column="sent at"'),
            ("a,500\nb,1500\n", "unit=ms column=2"),
            ("job,end_time\na,1.5\nb,0.5\n", "column=end_time"),
            ("app,func,end_timestamp,duration\na,f,1.5,1.25\na,f,0.5,0.125\n", "column=end_timestamp"),
            ("app,func,end_timestamp,duration\na,f,2.5,2\na,f,1.75,0.25\n", ""),
        ]:
            with self.subTest(table):
                self.assertEqual(self.fingerprint(self.scenario(table, arguments)), plain)
        self.assertEqual(self.fingerprint(self.scenario("sent\n0.5\n1.5\n"), "--set",
                                          "system.user.arrivals=trace column=sent file=log.csv"), plain)
        self.assert_refused(self.scenario("time\n1\n", "column=sent"), "there is no column 'sent'")
        self.assert_refused(self.scenario("gap\n2\n1\n", "column=gap"), "expected times in order")
        self.assert_refused(self.scenario("time_ms\n1\n", "unit=s"), "unit= contradicts the heading")

    @suite.long
    def test_forms_of_the_same_arrivals(self):
        plain = self.fingerprint(self.scenario("time,size,operation\n0,1200,get\n1.5,,post\n"))
        for other in ("0,1200,get\n1.6,,post", "0,120,get\n1.5,,post", "0,1200,get\n1.5,,put"):
            self.assertNotEqual(plain, self.fingerprint(self.scenario("time,size,operation\n" + other)))
        for table in [
            ",Time,SIZE,Method,status\n0,0e0,1200.0,GET,200\n1,1.5,0,POST,404\n",
            'sep=;\nAccess log\n\n"time";"size";"op"\n0,0;1200;get\n;;\n1,5;-;post\n',
            "time (ms)\tsize (kB)\toperation\n0\t1.2\tGET /a HTTP/1.1\n1500\tNA\tPOST /b HTTP/1.1\n",
            "time,size,op,agent\n0,1200,get,a;b;c;d;e\ntime,size,op,agent\n1.5,,post,a;b;c;d;e\n",
            "time,bytes,method\n1700000000.10,1200,GET\n1700000001.60,,POST\n",
            "timeStamp,bytes,method\n1700000001600,,POST\n1700000000100,1200,GET\n",
            "ts,bytes,method\n1700000000000000001,1200,GET\n1700000001500000001,,POST\n",
            "time,size,op\n2024-02-29T23:59:59Z,1200,get\n2024-03-01T05:30:00.5+05:30,,post\n",
            "date;time;size;op\n2023-12-31;23:59:59,5;1200;get\n2024-01-01;00:00:01;;post\n",
            "time,size,op\n[01/Mar/2024:12:00:00 -0700],1200,get\n2024-03-01 19:00:01.5 UTC,,post\n",
            "Time,12:00\nExported,2024-03-01\ntime,size,op\n9:59:59.5,1200,get\n10:00:01,,post\n",
        ]:
            with self.subTest(table):
                self.assertEqual(self.fingerprint(self.scenario(table)), plain)

    @suite.long
    def test_what_could_be_misread_is_refused(self):
        for table, cause in [
            ("time\n01/02/2024 10:00:00\n", "the order of day and month is ambiguous"),
            ("time\n2023-02-29T10:00:00Z\n", "not a valid date"),
            ("time\n2024-03-01T10:00:00Z\n2024-03-01T10:00:01\n", "csv:3: time: "),
            ("time\n5\n1700000000\n", "not the same kind of time"),
            ("time\n1.7E+09\n", "rounded"),
            ("time\n23:59:59\n00:00:01\n", "expected times in order"),
            ("date\n45352.5\n", "day number"),
            ("time,size\n0,5,300\n", "needs quotes"),
            ('time,size\n1,"1,200"\n', "the comma is ambiguous"),
            ("time,size\n1,15.000\n", "the point is ambiguous"),
            ("time,szie\n1,5\n", "did you mean 'size'?"),
            ("0.5,1200\n", "the header is missing"),
        ]:
            with self.subTest(table):
                self.assert_refused(self.scenario(table), cause)


if __name__ == "__main__":
    suite.main()
