// WebKitGTK on a virtual display. Puppeteer cannot drive it, so this implements a part of its interface by WebDriver.
// The back-forward cache is on, as it is for users.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

const KEYS = { Enter: "\uE007", Control: "\uE009", End: "\uE010", Home: "\uE011" };

/** @typedef {(path: string, body?: object, method?: string) => Promise<any>} Send */

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/** @param {Send} send to one WebDriver session */
function pageOf(send) {
  const preludes = [], errorListeners = [];
  const act = (type, ...actions) => send("/actions", { actions: [{ type, id: type, actions }] });
  const key = (type, name) => ({ type, value: KEYS[name] ?? name });
  const press = name => act("key", key("keyDown", name), key("keyUp", name));
  // WebDriver cannot run a script before the page's own, so the preludes run at the first call in each document.
  const evaluate = async (code, ...args) => {
    const { value, errors } = JSON.parse(await send("/execute/sync", { args, script: `
      if (!window.testErrors) {
        window.testErrors = [];
        addEventListener("error", ({ message }) => testErrors.push(message));
        ${preludes.map(prelude => `(${prelude})();`).join("")}
      }
      return Promise.resolve((${code})(...arguments))
        .then(value => JSON.stringify({ value, errors: testErrors.splice(0) }));` })) ?? { errors: [] };
    for (const message of errors) errorListeners.forEach(listener => listener({ message }));
    return value;
  };
  const $eval = (selector, code, ...args) =>
    evaluate(`(query, ...rest) => (${code})(document.querySelector(query), ...rest)`, selector, ...args);
  return {
    evaluate,
    $eval,
    evaluateOnNewDocument: prelude => preludes.push(prelude),
    on: (_pageerror, listener) => errorListeners.push(listener),
    setDefaultTimeout: ms => send("/timeouts", { script: ms, pageLoad: ms }),
    setViewport: size => send("/window/rect", size),
    goto: url => send("/url", { url }),
    reload: () => send("/refresh", {}),
    goBack: () => send("/back", {}),
    focus: selector => $eval(selector, found => found.focus()),
    mouse: {
      click: (x, y) => act("pointer", { type: "pointerMove", x: Math.round(x), y: Math.round(y) },
        { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }),
    },
    keyboard: {
      press,
      down: name => act("key", key("keyDown", name)),
      up: name => act("key", key("keyUp", name)),
      type: async text => { for (const character of text) await press(character); },
    },
  };
}

/**
 * The browser has one context at a time, with one page.
 * @param {string} home a folder for its files @param {number} timeout of each command, in milliseconds
 */
export async function launchWebKit(home, timeout) {
  const port = await freePort();
  const driver = spawn("xvfb-run",
    ["-a", "-s", "-screen 0 1500x1000x24", "WebKitWebDriver", "--host=127.0.0.1", `--port=${port}`],
    { detached: true, stdio: "ignore", env: { ...process.env, HOME: home, TMPDIR: home, GDK_BACKEND: "x11",
      WEBKIT_DISABLE_COMPOSITING_MODE: "1", WEBKIT_SKIA_ENABLE_CPU_RENDERING: "1" } });
  const isRunning = () => driver.exitCode === null && driver.signalCode === null;
  const close = () => isRunning() && process.kill(-driver.pid);
  process.on("exit", close);
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(1));
  /** @type {Send} */
  const send = async (path, body, method = "POST") => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`,
      { method, body: JSON.stringify(body), signal: AbortSignal.timeout(timeout) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  };
  for (let waited = 0; !await send("/status", undefined, "GET").catch(() => false); waited += 100) {
    if (!isRunning() || waited > timeout) throw new Error("WebKitWebDriver did not start; install webkit2gtk-driver");
    await sleep(100);
  }
  const createBrowserContext = async () => {
    const session = "/session/" + (await send("/session", { capabilities: {} })).sessionId;
    return {
      newPage: () => pageOf((path, body) => send(session + path, body)),
      close: () => send(session, undefined, "DELETE"),
    };
  };
  return { createBrowserContext, close };
}
