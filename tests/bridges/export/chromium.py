"""Drives headless Chromium through the DevTools protocol on a pipe, with real key presses and touches."""
import base64
import json
import os
import shutil
import subprocess
import tempfile

PROGRAM = shutil.which("chromium") or shutil.which("chromium-browser")
KEY_CODES = {"Tab": 9, "Enter": 13, "Escape": 27, " ": 32, "PageUp": 33, "PageDown": 34, "End": 35, "Home": 36,
             "ArrowLeft": 37, "ArrowRight": 39, "ArrowDown": 40}


class Chromium:
    """One tab. An exception in the page raises an AssertionError."""

    def __init__(self):
        self.profile = tempfile.TemporaryDirectory()
        arguments = ["--headless", "--disable-gpu", "--remote-debugging-pipe", "--disable-background-networking",
                     "--disable-component-update", "--no-first-run", f"--user-data-dir={self.profile.name}"]
        if os.geteuid() == 0:  # Chromium refuses to start its sandbox as root.
            arguments.append("--no-sandbox")
        # It reads commands from descriptor 3 and answers on 4.
        self.process = subprocess.Popen(["sh", "-c", 'exec "$@" 3<&0 4>&1 </dev/null >/dev/null', "sh", PROGRAM,
                                         *arguments], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                        stderr=subprocess.DEVNULL)
        self.received, self.sent, self.session, self.events, self.requests = b"", 0, {}, set(), []
        target = self.call("Target.createTarget", url="about:blank")
        self.session = self.call("Target.attachToTarget", flatten=True, **target)
        for domain in ("Page", "Runtime", "Network"):
            self.call(f"{domain}.enable")

    def close(self):
        self.session = {}
        self.call("Browser.close")
        self.process.communicate()
        shutil.rmtree(self.profile.name, ignore_errors=True)

    def receive(self):
        while b"\0" not in self.received:
            more = self.process.stdout.read1(1 << 20)
            assert more, "Chromium has ended"
            self.received += more
        text, self.received = self.received.split(b"\0", 1)
        message = json.loads(text)
        method = message.get("method")
        assert method != "Runtime.exceptionThrown" and "error" not in message, message
        if method == "Network.requestWillBeSent":
            self.requests.append(message["params"]["request"]["url"])
        self.events.add(method)
        return message

    def call(self, method, **parameters):
        self.sent += 1
        command = {"id": self.sent, "method": method, "params": parameters, **self.session}
        self.process.stdin.write(json.dumps(command).encode() + b"\0")
        self.process.stdin.flush()
        while (message := self.receive()).get("id") != self.sent:
            pass
        return message["result"]

    def wait_for_load(self, action):
        self.events.clear()
        action()
        while "Page.loadEventFired" not in self.events:
            self.receive()

    def open(self, path, fragment="", size=(1366, 768), motion=False, dark=False):
        phone = size[0] < 500
        self.call("Emulation.setDeviceMetricsOverride", width=size[0], height=size[1], deviceScaleFactor=1,
                  mobile=phone)
        self.call("Emulation.setTouchEmulationEnabled", enabled=phone)
        self.call("Emulation.setEmulatedMedia", features=[
            {"name": "prefers-reduced-motion", "value": "no-preference" if motion else "reduce"},
            {"name": "prefers-color-scheme", "value": "dark" if dark else "light"}])
        for url in ("about:blank", path.as_uri() + fragment):
            self.wait_for_load(lambda: self.call("Page.navigate", url=url))

    def reload(self):
        self.wait_for_load(lambda: self.call("Page.reload"))

    def value(self, expression):
        answer = self.call("Runtime.evaluate", expression=expression, returnByValue=True, awaitPromise=True)
        assert "exceptionDetails" not in answer, answer
        return answer["result"].get("value")

    def text(self, selector="body"):
        return self.value(f"document.querySelector({json.dumps(selector)}).innerText")

    def press(self, key):
        event = {"key": key, "windowsVirtualKeyCode": KEY_CODES.get(key) or ord(key.upper())}
        self.call("Input.dispatchKeyEvent", type="keyDown", text="\r" if key == "Enter" else key * (len(key) == 1),
                  **event)
        self.call("Input.dispatchKeyEvent", type="keyUp", **event)

    def tap(self, selector, position=0):
        """Touches the screen where the element is, so whatever covers it gets the touch."""
        point = self.value(f"""(() => {{
            const target = document.querySelectorAll({json.dumps(selector)})[{position}];
            target.scrollIntoView({{ block: "nearest" }});
            window.clicked = new Promise(resolve => addEventListener("click", () => setTimeout(resolve), true));
            const box = target.getClientRects()[0];
            return {{ x: box.x + box.width / 2, y: box.y + box.height / 2 }};
        }})()""")
        self.call("Input.dispatchTouchEvent", type="touchStart", touchPoints=[point])
        self.call("Input.dispatchTouchEvent", type="touchEnd", touchPoints=[])
        self.value("clicked")

    def pdf(self, **options):
        return base64.b64decode(self.call("Page.printToPDF", **options)["data"])
