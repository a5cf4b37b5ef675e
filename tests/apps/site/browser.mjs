// Drives the built site in the browser that ORRERY_BROWSER names. It uses only what a user can see.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { gunzipSync, gzipSync } from "node:zlib";
import { launchWebKit } from "./webkit.mjs";

const { ORRERY_SITE = "build/site", ORRERY_NPM = "build/npm", ORRERY_PROGRAM = "build/release/sim/cli/orrery", ORRERY_BROWSER = "chromium" } = process.env;
const PATIENCE_MS = 180000, PINNED = "tests/apps/cli/golden/fingerprints";
// What the browsers report if the document is replaced during a call.
const NAVIGATED = /context was destroyed|Cannot find context|navigated|unload|no such frame|destroyed before query/;
const load = createRequire(resolve(ORRERY_NPM, "package.json"));
assert.match(ORRERY_BROWSER, /^(chromium|firefox|webkit)$/, "ORRERY_BROWSER must be chromium, firefox or webkit");

export const isFirefox = ORRERY_BROWSER === "firefox", isWebKit = ORRERY_BROWSER === "webkit";
export const scratch = mkdtempSync(join(tmpdir(), "orrery-site-"));
export const offlinePage = pathToFileURL(resolve(ORRERY_SITE, "orrery.html")).href;
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));

export const linkTo = (text, name = "mine.yaml") => `#scenario=${encodeURIComponent(name)}&at=0&text=${gzipSync(text).toString("base64url")}`;

/** The output of the native program for a text. */
export function native(command, text, ...options) {
  writeFileSync(join(scratch, "native.yaml"), text);
  const { stdout, stderr, status, error } = spawnSync(resolve(ORRERY_PROGRAM), [command, "native.yaml", ...options], { cwd: scratch, encoding: "utf8", maxBuffer: 1e9 });
  assert.ok([0, 1, 4].includes(status), error ?? stderr);
  return stdout;
}

export const nativeRun = (text, ...options) => JSON.parse(native("run", text, "--json", ...options)).runs[0];

/** The names of the shipped scenarios, each of which has a pinned fingerprint. */
export const library = [...new Set(readdirSync(PINNED).flatMap(file =>
  readFileSync(join(PINNED, file), "utf8").match(/^\S+/gm).map(name => `${file.replace(".txt", "")}/${name}`)))];

/** A server without any special header, with the site below a folder. `sent` has what it was asked for. */
export async function serve(site = ORRERY_SITE) {
  const sent = new Map(), server = createServer(({ url }, response) => {
    const name = new URL(url, "http://localhost").pathname.replace("/below/", ""), path = join(site, name);
    sent.set(name, existsSync(path) ? readFileSync(path) : "");
    response.writeHead(200, { "Content-Type": name.endsWith(".html") ? "text/html" : "application/octet-stream" }).end(sent.get(name));
  });
  await new Promise(done => server.listen(0, "127.0.0.1", done).unref());
  return { sent, address: `http://127.0.0.1:${server.address().port}/below/index.html` };
}

export const launch = () => isWebKit ? launchWebKit(scratch, PATIENCE_MS) : load("puppeteer-core").launch({
  browser: isFirefox ? "firefox" : "chrome",
  executablePath: execFileSync("which", [isFirefox ? "firefox-esr" : "chromium"], { encoding: "utf8" }).trim(),
  args: isFirefox ? [] : ["--disable-gpu", "--disable-quic", "--disable-component-update", ...process.getuid() === 0 ? ["--no-sandbox"] : []],
  timeout: PATIENCE_MS,
  protocolTimeout: PATIENCE_MS,
});

// Runs in the page: notes where each text of the scene is painted, and what is copied.
function observe() {
  const context = CanvasRenderingContext2D.prototype, { fillText, clearRect } = context;
  context.clearRect = function (...area) {
    this.canvas.texts = [];
    clearRect.apply(this, area);
  };
  context.fillText = function (text, x, y, width) {
    this.canvas.texts.push({ text, x, y });
    fillText.call(this, text, x, y, width);
  };
  if (navigator.clipboard) navigator.clipboard.writeText = async text => window.copied = text;
  addEventListener("securitypolicyviolation", ({ blockedURI }) => { throw new Error("blocked: " + blockedURI); });
}

/** A tab in a new profile. */
export class Visitor {
  static async open(browser, address, { width = 1366, height = 768, hasTouch = false, prepare } = {}) {
    const downloads = mkdtempSync(join(scratch, "downloads-")), errors = [];
    const context = await browser.createBrowserContext({ downloadBehavior: { policy: "allow", downloadPath: downloads } }), page = await context.newPage();
    await page.setDefaultTimeout(PATIENCE_MS);
    // After the Back button Firefox looks for a default icon, which the page's policy blocks.
    page.on("pageerror", error => /Cancelled|\/favicon\.ico/.test(error.message) || errors.push(error.message));
    await page.setViewport({ width, height, ...hasTouch && !isFirefox ? { hasTouch, isMobile: true } : {} });
    for (const script of [observe, prepare].filter(Boolean)) await page.evaluateOnNewDocument(script);
    await page.goto(address);
    return Object.assign(new Visitor(), { page, context, downloads, errors, hasTouch });
  }

  async until(what, condition) {
    for (let waited = 0; waited < PATIENCE_MS; waited += 50) {
      const value = await Promise.resolve(condition())
        .catch(error => NAVIGATED.test(error) ? false : Promise.reject(error));
      if (value) return value;
      await sleep(50);
    }
    assert.fail(`never saw ${what}; the page says: ${await this.text("body")}`);
  }

  /** Empty if it is not visible. */
  text(selector) {
    return this.page.evaluate(query => [...document.querySelectorAll(query)].filter(one => one.checkVisibility()).map(one => one.innerText).join("\n"), selector);
  }

  /** A command can stay unanswered while the page navigates, so a late one is sent once more. */
  sees(selector, pattern) {
    const read = async () => await Promise.race([this.text(selector), sleep(10000, null, { ref: false })]) ?? this.text(selector);
    return this.until(`${pattern} in ${selector}`, async () => (await read()).match(pattern));
  }

  /** Empty unless a verdict is visible. Both are read at once, because a new run can replace them at any moment. */
  fingerprint() {
    return this.page.evaluate(() => document.querySelector("#verdict")?.checkVisibility() ? document.querySelector("#fingerprint").textContent : "");
  }

  /** Waits for a run, and returns its fingerprint. */
  ran(previous = "") {
    return this.until("a new run", async () => {
      const fingerprint = await this.fingerprint();
      assert.equal(await this.text("#notice.error"), "");
      return fingerprint !== previous && fingerprint;
    });
  }

  pointAt({ x, y }) {
    return this.hasTouch ? this.page.touchscreen.tap(x, y) : this.page.mouse.click(x, y);
  }

  /** The first visible control whose label starts with this. It waits until that control takes a click. */
  async press(label) {
    await this.pointAt(await this.until(`the control ${label}`, () => this.page.evaluate(async start => {
      const control = [...(document.querySelector("dialog[open]") ?? document).querySelectorAll("a, button, summary, [role=option]")]
        .find(one => one.checkVisibility() && (one.ariaLabel ?? one.innerText).startsWith(start));
      control?.scrollIntoView({ block: "center" });
      for (let frame = 0; frame < 2; ++frame) await new Promise(requestAnimationFrame);
      const box = control?.getBoundingClientRect();
      if (control?.closest("[aria-disabled=true], [data-type=card][aria-busy]")) return undefined;
      return box?.width && { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    }, label)));
  }

  /** An entry of the menu. */
  async choose(label) {
    await this.press("Menu");
    await this.press(label);
  }

  /** An entry of the list of runs. */
  async chooseRun(name) {
    await this.press("Run:");
    await this.press(name);
  }

  /** A tab of the panel Analyse, which must be closed. */
  async analyse(tab) {
    await this.press("Analyse");
    await this.press(tab);
  }

  async pressInScene(pattern) {
    await this.pointAt(await this.until(`${pattern} in the scene`, () => this.page.$eval("#scene", (canvas, source) => {
      const found = canvas.texts?.find(({ text }) => text.match(source));
      if (!found) return undefined;
      scrollBy(0, canvas.getBoundingClientRect().y + found.y - innerHeight / 3);
      const box = canvas.getBoundingClientRect();
      return { x: box.x + found.x + 2, y: box.y + found.y - 4 };
    }, pattern.source)));
  }

  async seek(share) {
    const box = await (await this.page.$("#timeline")).boundingBox();
    await this.pointAt({ x: box.x + share * box.width, y: box.y + 60 });
  }

  async withControl(key) {
    await this.page.keyboard.down("Control");
    await this.page.keyboard.press(key);
    await this.page.keyboard.up("Control");
  }

  async enter(selector, text) {
    await this.page.focus(selector);
    await this.withControl("a");
    await this.page.keyboard.type(text);
    await this.page.keyboard.press("Enter");
  }

  async copyLink() {
    await this.page.evaluate(() => window.copied = "");
    await this.choose("Copy link");
    return this.until("a link", () => this.page.evaluate(() => window.copied));
  }

  async scenarioText() {
    return gunzipSync(Buffer.from((await this.copyLink()).split("text=")[1], "base64url")).toString();
  }

  async download(name, label = "Download") {
    const path = join(this.downloads, name);
    await this.press(label);
    return this.until(name, () => existsSync(path) && readFileSync(path, "utf8"));
  }

  async saveScenario(name) {
    await this.press("Menu");
    return this.download(name, "Save");
  }

  async openFile(name, bytes, input = "#file") {
    writeFileSync(join(scratch, name), bytes);
    await (await this.page.$(input)).uploadFile(join(scratch, name));
  }

  async seriousFindings() {
    if (!await this.page.evaluate(() => "axe" in window)) await this.page.evaluate(load("axe-core").source);
    return this.page.evaluate(async () => (await window.axe.run({ resultTypes: ["violations"] })).violations
      .filter(({ impact }) => ["serious", "critical"].includes(impact)).flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`)));
  }
}
