"""Runs exported configurations in a real nginx on loopback, in front of two stub systems."""
import http.client
import http.server
import os
import queue
import re
import shutil
import socket
import subprocess
import sys
import threading
import unittest
from pathlib import Path

from harness import ProgramTest

UNPACKED = Path(__file__).resolve().parents[3] / "build/nginx/usr/sbin"
NGINX = shutil.which("nginx", path=f"{UNPACKED}:{os.environ['PATH']}:/usr/sbin")
SCENARIO = """orrery: 1
title: One route
run_for: 1s
system:
  user: {{ kind: client, arrivals: constant rate=1/s, calls: {{ facade: {{ timeout: 1s }} }} }}
  facade: {{ kind: facade, calls: {{ old-shop: {{ timeout: 1h }}, new-cart: {{ timeout: {timeout} }} }} }}
  migration: {{ kind: migration, plan: "{plan}" }}
  old-shop: {{ kind: service }}
  new-cart: {{ kind: service }}
"""
PROXY = """orrery: 1
title: One proxy
run_for: 1s
system:
  proxy: {{ kind: ambassador, like: nginx, proxy_read_timeout: {timeout}, fail_timeout: 1h, calls: {{ new-cart: }} }}
  new-cart: {{ kind: service, count: 2 }}
"""


class Stub(http.server.BaseHTTPRequestHandler):
    def respond(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.seen.put((self.command, self.path, body))
        self.server.may_answer.wait()
        self.send_response(200)
        self.send_header("System", self.server.system)
        self.send_header("Content-Length", "0")
        self.end_headers()

    do_GET = do_POST = respond

    def log_message(self, *_):
        pass


class Nginx(ProgramTest):
    def stub(self, system):
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Stub)
        server.system, server.seen, server.may_answer = system, queue.Queue(), threading.Event()
        server.may_answer.set()
        server.handle_error = lambda *_: None  # nginx has closed the connection
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        for step in (server.server_close, server.shutdown, server.may_answer.set):
            self.addCleanup(step)
        return server

    def start(self, plan, timeout="1h", scenario=SCENARIO, *options):
        self.old, self.new = self.stub("old"), self.stub("new")
        listener = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(listener.close)
        listener.setblocking(False)
        self.port = listener.getsockname()[1]
        scenario = self.write("route.yaml", scenario.format(plan=plan, timeout=timeout))
        text = self.orrery("export", scenario, "--to", "nginx", *options).stdout
        self.assertIn("listen 127.0.0.1:8000;", text)
        ports = {"8000": self.port, "8081": self.old.server_port, "8082": self.new.server_port}
        text = re.sub(r"(?<=127\.0\.0\.1:)\d+", lambda port: str(ports[port[0]]), text)
        paths = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        self.write("nginx.conf", text.replace("http {", "http { access_log off; " + paths, 1))
        # nginx takes over the listening socket, so requests queue until it is ready.
        nginx = subprocess.Popen(
            [NGINX, "-p", self.folder, "-c", "nginx.conf", "-e", "stderr", "-g",
             f"daemon off; pid {self.port}.pid; error_log stderr crit;"],
            pass_fds=[listener.fileno()], env={"NGINX": f"{listener.fileno()};"})
        listener.close()
        self.addCleanup(nginx.wait)
        self.addCleanup(nginx.terminate)

    def send(self, user, method="GET", body=None):
        connection = http.client.HTTPConnection("127.0.0.1", self.port)
        self.addCleanup(connection.close)
        connection.request(method, f"/new-cart/item?user={user}", body, {"Cookie": f"user={user}"})
        return connection

    def system_of(self, user, *request):
        connection = self.send(user, *request)
        response = connection.getresponse()
        connection.close()
        self.assertEqual(response.status, 200)
        return response.headers["System"]

    def moved_users(self, plan):
        self.start(plan)
        return {user for user in range(150) if self.system_of(user) == "new"}

    def test_the_first_step_of_the_plan_is_in_force(self):
        for plan, moved in [("legacy, 5%", 0), ("shadow, 5%", 0), ("primary", 150), ("retired", 150)]:
            with self.subTest(plan=plan):
                self.assertEqual(len(self.moved_users(plan)), moved)

    def test_a_larger_share_moves_no_user_back(self):
        third, half = self.moved_users("33.333%, primary"), self.moved_users("50%")
        self.assertLess(third, half)
        self.assertAlmostEqual(len(third), 50, delta=15)

    def test_shadow_traffic_copies_reads_but_not_writes(self):
        self.start("shadow, primary")
        self.assertEqual(self.system_of(1, "POST", b"book"), "old")
        self.assertEqual(self.old.seen.get(), ("POST", "/new-cart/item?user=1", b"book"))
        self.assertEqual(self.system_of(2), "old")
        self.assertEqual(self.new.seen.get(), ("GET", "/new-cart/item?user=2", b""))
        self.assertTrue(self.new.seen.empty())

    def test_a_refusing_server_is_retried_elsewhere_and_then_left_out(self):
        self.start(None, "1h", PROXY, "--call", "proxy.new-cart")
        self.old.shutdown()
        self.old.server_close()
        self.assertEqual([self.system_of(user) for user in range(4)], ["new"] * 4)
        self.assertIn("max_fails=1 fail_timeout=3600s;", (self.folder / "nginx.conf").read_text())

    def test_nginx_keeps_the_limits(self):
        limits = {"facade.shadow.sample": "10%", "facade.shadow.max_in_flight": "4",
                  "facade.calls.old-shop.bulkhead.max_concurrent": "5",
                  "facade.calls.old-shop.rate_limit": "token-bucket rate=0.02/s burst=3"}
        self.start("shadow", "1h", SCENARIO, *(f"--set=system.{path}={value}" for path, value in limits.items()))
        self.assertEqual([self.send(user).getresponse().status for user in range(5)], [200, 200, 200, 503, 503])

    def test_each_system_has_its_own_timeout(self):
        moved = self.moved_users("50%")
        self.start("50%", timeout="50ms")
        self.old.may_answer.clear()
        self.new.may_answer.clear()
        waiting = self.send(min(set(range(150)) - moved))
        self.old.seen.get()
        self.assertEqual(self.send(min(moved)).getresponse().status, 504)
        self.old.may_answer.set()
        self.assertEqual(waiting.getresponse().status, 200)


if __name__ == "__main__":
    if NGINX is None:
        print("nginx was not found; `./orrery test` downloads it")
        sys.exit(1 if os.environ.get("ORRERY_CI") else 77)
    unittest.main()
