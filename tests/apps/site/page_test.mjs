// The live page, tried as a user would. The native program is the second method for its results.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";
import { isFirefox, launch, library, linkTo, nativeRun, offlinePage, serve, Visitor } from "./browser.mjs";

const browser = launch(), server = serve();
after(async () => (await browser).close());

const shipped = name => readFileSync(`scenarios/${name}.yaml`, "utf8");
const ELECTION = shipped("leader-election/first-failover");
const SERVICE = `orrery: 1
title: A service
run_for: 2s
system:
  users: { kind: client, arrivals: poisson rate=50/s, calls: { web: { timeout: 100ms } } }
  web: { kind: service, workers: 2, service_time: exponential mean=10ms }
expect:
  - { metric: success_rate, of: users, at_least: 90% }
`;
const fingerprintOf = (text, ...options) => nativeRun(text, ...options).fingerprint;

async function visit(t, address, options) {
  const user = await Visitor.open(await browser, address.startsWith("#") ? (await server).address + address : address, options);
  t.after(async () => {
    await user.context.close();
    assert.deepEqual(user.errors, []);
  });
  return user;
}

test("from a disk: play the election, crash the leader, change a timeout, and share the run", async t => {
  const user = await visit(t, offlinePage);
  await user.press("Watch Leader election");
  const original = await user.ran();
  assert.equal(original, fingerprintOf(ELECTION));
  await user.sees("#here", /[1-9]/);
  await user.seek(0.5);
  await user.pressInScene(/^leader/);
  await user.press("Crash");
  const crashed = await user.ran(original);
  await user.press("Settings");
  await user.enter("#knobs input", "100ms..200ms");
  const changed = await user.ran(crashed);
  await user.seek(0.5);
  await user.sees("#headline", /is down|crash/);
  const link = await user.copyLink(), text = await user.saveScenario("first-failover.yaml");
  assert.match(text, /crash: leader of server/);
  assert.match(text, /election_timeout: 100ms\.\.200ms/);
  assert.equal(changed, fingerprintOf(text));

  const friend = await visit(t, link);
  assert.equal(await friend.ran(), changed);
  assert.equal(await friend.text("#here"), await user.text("#here"));

  await user.page.bringToFront();
  await user.choose("Undo");
  assert.equal(await user.ran(changed), crashed);
  await user.choose("Undo");
  assert.equal(await user.ran(crashed), original);
});

test("a crash moves no card, and a dragged card is saved without changing the run", async t => {
  const user = await visit(t, "#scenario=circuit-breaker/first-trip&at=0"), { mouse } = user.page, original = await user.ran();
  const title = () => user.until("the card", () => user.page.$eval("#scene", canvas => {
    const found = canvas.texts?.find(({ text }) => text === "database"), box = canvas.getBoundingClientRect();
    return found && { x: box.x + found.x, y: box.y + found.y };
  }));
  await user.seek(0.1);
  await user.pressInScene(/^database$/);
  const before = await title();
  await user.press("Crash");
  const crashed = await user.ran(original);
  await user.until("the card in its place", async () => Math.abs((await title()).y - before.y) < 2);
  await mouse.move(before.x, before.y);
  await mouse.down();
  await mouse.move(before.x, before.y + 90, { steps: 3 });
  await mouse.up();
  await user.until("the moved card", async () => Math.abs((await title()).y - before.y - 90) < 4);
  assert.equal(await user.ran(), crashed);
  assert.match(await user.scenarioText(), /database: [\d.]+% [\d.]+%/);
});

test("the first picture needs two files of at most 5 MB together", async t => {
  await (await visit(t, "#scenario=leader-election/first-election")).ran();
  const { sent } = await server;
  assert.deepEqual([...sent.keys()], ["index.html", "engine.bin"]);
  assert.ok(gzipSync(sent.get("index.html")).length + sent.get("engine.bin").length <= 5e6);
});

test("Help saves the licences, from a site and from the single file", async t => {
  for (const address of ["#", offlinePage]) {
    const user = await visit(t, address);
    await user.press("Help");
    assert.match(await user.download("licences.txt", "Download the licences"), /SimGrid[^]*GNU LESSER[^]*codemirror/);
  }
});

test("the start screen leads to every shipped scenario and the lessons, and searches", async t => {
  const user = await visit(t, "#"), links = key => user.page.$$eval(`#shelf a[href^="#${key}"]`, all => all.map(one => one.hash)), found = [];
  assert.match(await user.text("#shelf > a:nth-child(-n+8)"), /^(?:[^▶]+▶\S* Watch\s*){8}$/);
  await user.press("All scenarios");
  await user.sees("#shelf-title", /All scenarios/);
  for (const shelf of await links("shelf")) {
    await user.page.evaluate(hash => new Promise(done => { onhashchange = () => done(); location.hash = hash; }), shelf);
    found.push(...(await links("scenario")).map(hash => hash.split("=")[1]));
  }
  assert.deepEqual(new Set(found), new Set(library));
  await user.page.type("#search", "metastable");
  await user.sees("#shelf-title", /found for “metastable”/);
  assert.ok((await links("scenario")).includes("#scenario=composed/metastable-failure"));
  await user.page.$eval("#search", field => field.select());
  await user.page.type("#search", "first-trip");
  await user.page.waitForSelector('#shelf a[href$="first-trip"] canvas:not(.placeholder)');
  await user.press("‹ Back");
  await user.until("the shelf without the search", async () => !/found for/.test(await user.text("#shelf-title")));
  await user.page.evaluate(() => location.hash = "shelf=library");
  for (const label of ["Sharding", "‹ Back", "Leader election", "Lesson"]) await user.press(label);
  await user.page.waitForFunction(() => document.title.startsWith("Leader election"));
});

test("variants, a 64-bit seed and an admin command give the native runs", async t => {
  const name = "circuit-breaker/first-trip", seed = "9007199254740993";
  const text = SERVICE + `  - { metric: success_rate, of: users, variant: two, at_least: 5 times one }
variants:
  - { id: one, title: Two workers }
  - { id: two, title: One worker, set: { system.web.workers: 1 } }\n`;
  const user = await visit(t, linkTo(text)), first = await user.ran();
  await user.chooseRun("One worker");
  const second = await user.ran(first);
  assert.equal(second, fingerprintOf(text, "--variant", "two"));
  await user.sees("#verdict", /1 expectation missed/);
  await user.press("Settings");
  await user.enter("#seed", seed);
  const third = await user.ran(second);
  assert.equal(third, fingerprintOf(text, "--variant", "two", "--seed", seed));
  assert.equal(await (await visit(t, await user.copyLink())).ran(), third);

  const operator = await visit(t, `#scenario=${name}&at=1000000000`), before = await operator.ran();
  await operator.page.keyboard.press("x");
  await operator.sees("#card", /Crash/);
  assert.equal(await operator.page.$eval("#card select", choice => choice.value), "database-1");
  await operator.page.select("#card select", "caller-1");
  await operator.press("Force");
  assert.equal(await operator.ran(before), fingerprintOf(await operator.scenarioText()));
});

test("the run of another variant is interrupted by a new run, and starts again if that shows nothing", async t => {
  const text = SERVICE + `  - { metric: success_rate, of: users, variant: one, at_least: 5 times two }
variants: [{ id: one }, { id: two, set: { system.web.workers: 1 } }]\n`;
  // The first request is withheld, so the run cannot end before the user types.
  const prepare = () => {
    const { postMessage } = Worker.prototype;
    window.asked = 0;
    Worker.prototype.postMessage = function (message, ...rest) {
      if (message.do !== "run" || message.variant !== "two" || ++window.asked > 1) postMessage.call(this, message, ...rest);
    };
  };
  const user = await visit(t, linkTo(text), { prepare });
  await user.until("the other variant's run", () => user.page.evaluate(() => window.asked));
  for (const label of ["Edit", "YAML"]) await user.press(label);
  await user.enter("#editor .cm-content", "orrery: 99");
  await user.sees("#stopped-text", /previous run/);
  await user.press("Story");
  await user.sees("#checks", /failed/);
  assert.equal(await user.page.evaluate(() => window.asked), 2);
});

test("the load slider reruns until something breaks, one Undo reverts it, and Compare says what changed", async t => {
  const user = await visit(t, linkTo(SERVICE)), usual = await user.ran();
  await user.sees("#verdict.held", /✓/);
  await user.press("Settings");
  const box = await (await user.page.$("#load")).boundingBox();
  await user.page.mouse.move(box.x + box.width * 0.2, box.y + 12);
  await user.page.mouse.down();
  await user.page.mouse.move(box.x + box.width * 0.3, box.y + 12);
  await user.ran(usual);
  await user.page.mouse.move(box.x + box.width * 0.55, box.y + 12, { steps: 5 });
  await user.page.mouse.up();
  const rate = Math.round(50 * 2 ** await user.page.$eval("#load", slider => slider.value)) + "/s";
  await user.sees("#load-text", rate);
  const heavy = await user.ran();
  assert.equal(heavy, fingerprintOf(SERVICE.replace("50/s", rate)));
  await user.sees("#verdict.failed", /1 expectation missed/);
  await user.press("Compare runs");
  await user.sees("#differences", /Success rate of users\s+100.00%\s+\d+.\d+%\s+worse/);
  await user.sees("#differences", /^Worse: failed requests rose from 0 .*\s+users: arrivals .*50\/s → /);
  await user.press("The other run");
  await user.sees("#other-headline", /\w/);
  await user.choose("Undo");
  assert.equal(await user.ran(heavy), usual);
});

test("Settings leads to the settings of a part, and Close returns", async t => {
  const user = await visit(t, linkTo(SERVICE)), usual = await user.ran();
  for (const label of ["Settings", "users calls web"]) await user.press(label);
  await user.page.waitForSelector("[name=timeout]", { visible: true });
  await user.enter("[name=timeout]", "20ms");
  assert.equal(await user.ran(usual), fingerprintOf(SERVICE.replace("100ms", "20ms")));
  await user.press("Close");
  await user.sees("#settings-tab", /Total load[^]*Seed/);
});

test("Why shows the causes of a node's state, and a panel follows the run", async t => {
  const user = await visit(t, "#scenario=leader-election/first-election&at=500000000");
  await user.pressInScene(/^leader/);
  await user.sees("#card", /Why/);
  await user.press("Why?");
  await user.sees("#why", /election timeout[^]*Vote[^]*leader/);
  await user.page.click("#panel-tabs button:nth-child(2)");
  await user.sees("#lanes", /server-3/);
});

test("the editor marks errors at their lines and completes keys, and a draft survives a reload and other work", async t => {
  const user = await visit(t, linkTo(SERVICE)), first = await user.ran();
  for (const label of ["Edit", "YAML"]) await user.press(label);
  await user.page.focus("#editor .cm-content");
  await user.withControl("End");
  await user.page.keyboard.type("s");
  await user.sees(".cm-tooltip-autocomplete", /seed:/);
  // The open list must work while the engine is too busy to answer.
  await user.page.evaluate(() => {
    const { postMessage } = Worker.prototype, held = [];
    Worker.prototype.postMessage = function (...message) { held.push(() => postMessage.apply(this, message)); };
    window.release = () => {
      Worker.prototype.postMessage = postMessage;
      for (const send of held) send();
    };
  });
  await user.page.keyboard.type("ee");
  await user.press("seed:");
  assert.match(await user.text("#editor .cm-content"), /\nseed:/);
  await user.page.evaluate(() => window.release());
  await user.page.keyboard.type("x");
  await user.sees("#problems", /Line 9: .*'x'/);
  assert.equal(await user.text(".cm-lintRange-error"), "x");
  assert.equal(await user.text("#verdict"), "");
  await user.page.reload();
  await user.sees("#stopped", /Line 9/);
  await user.page.focus("#editor .cm-content");
  await user.withControl("End");
  await user.page.keyboard.press("Backspace");
  await user.page.keyboard.type("7");
  const edited = await user.ran(first);
  assert.equal(edited, fingerprintOf(SERVICE, "--seed", "7"));
  await user.openFile("windows.yaml", Buffer.from("\ufeff" + SERVICE.replace(/\n/g, "\r\n"), "utf16le"));
  assert.equal(await user.ran(edited), first);
  await user.choose("Start screen");
  await user.press("Continue");
  await user.press("A service\nmine.yaml");
  assert.equal(await user.ran(), edited);
  await user.openFile("picture.png", Buffer.from([137, 80, 78, 71, 0, 0, 1]));
  await user.sees("#notice", /picture.png.*error/);
  assert.equal(await user.fingerprint(), edited);
});

test("a run can be cancelled, and what needs a run then says so", async t => {
  const user = await visit(t, linkTo(SERVICE.replace("2s", "100h")));
  await user.press("Cancel");
  await user.sees("#stopped", /cancelled/);
  await user.page.click("#analyse");
  await user.sees("#notice", /There is no run yet/);
  assert.equal(await user.text("#analyse-tab"), "");
});

test("a finding leads to its beginning", async t => {
  const user = await visit(t, linkTo(SERVICE.replace("exponential mean=", "") + "faults:\n  - { at: 1s, slow: web, factor: 6, for: 1s }\n"));
  await user.ran();
  await user.press("Story");
  await user.press((await user.sees("#findings b", /.*failed.*/))[0]);
  await user.sees("#here", /^1\./);
});

test("neither the verdict nor Random faults reassures without a check", async t => {
  const user = await visit(t, linkTo(SERVICE.split("expect:")[0].replace("50/s", "5/s")));
  await user.sees("#verdict", /^✓ No request failed$/);
  await user.analyse("Random faults");
  await user.sees("#analyse-body", /No invariant was checked[^]*has no invariants/);
  await user.openFile("twice.yaml", SERVICE.replace("100ms", "20ms, retry: { max_attempts: 3 }").replace("workers: 2", "workers: 9, effects: true"));
  await user.sees("#verdict.failed", /repeated [\d,]+ side effects/);
});

test("a link's text stays text, runs no program, and has limits", async t => {
  const markup = "<img src=x onerror=alert(1)></script>";
  const user = await visit(t, linkTo(SERVICE.replace("A service", `"${markup}"\nstory: "${markup}"`), markup));
  await user.ran();
  await user.press("Story");
  assert.equal(await user.text("#title, #story-text"), markup + "\n" + markup);
  assert.equal(await user.page.$("img[src=x]"), null);
  for (const [fragment, message] of [
    [linkTo("#".repeat(5e6)), /longer than 1048576 bytes/],
    ["#scenario=a&text=" + "A".repeat(40000), /longer than 32000 characters/],
    [linkTo(SERVICE).slice(0, -30), /damaged or cut off/],
    [linkTo(SERVICE) + "&node=a.py", /'node' is none of/],
    [linkTo(SERVICE) + "&seed=-1", /expected a seed/],
    [linkTo(SERVICE) + "&run=00000000", /run has another fingerprint/],
    ["#scenario=leader-election/first-electon", /first-election/],
    [linkTo("orrery: 1\ntitle: P\nrun_for: 1s\nsystem:\n  a: { kind: program }\n"), /Line 5.*runs no programs/],
  ]) {
    await user.page.evaluate(hash => location.hash = hash, fragment);
    await user.sees("#notice, #stopped", message);
  }
});

test("a run that is too large or hangs ends with a message, and the text is kept", async t => {
  const large = SERVICE.replace("2s", "100h"), user = await visit(t, linkTo(large), { prepare: () => {
    Object.defineProperty(navigator, "deviceMemory", { value: 0.25 });
    // The test makes the watchdog's seconds pass, and can keep a run from ever being answered.
    const { postMessage } = Worker.prototype, ticks = [];
    window.setInterval = tick => void ticks.push(tick);
    Worker.prototype.postMessage = function (message, ...rest) {
      if (!window.hangs || message.do !== "run") return postMessage.call(this, message, ...rest);
      setTimeout(() => { for (let second = 0; second < 60; ++second) ticks.forEach(tick => tick()); });
    };
  } });
  await user.sees("#stopped", /too large for a browser/);
  await user.page.evaluate(() => window.hangs = true);
  await user.press("Run again");
  await user.sees("#stopped", /no progress/);
  assert.equal(await user.scenarioText(), large);
});

test("a node can be crashed and the crash undone by keyboard alone", async t => {
  const user = await visit(t, "#"), { keyboard } = user.page;
  const tabTo = label => user.until(label, async () => {
    await keyboard.press("Tab");
    return user.page.evaluate(text => document.activeElement.matches("a, button") && document.activeElement.innerText.endsWith(text), label);
  });
  await tabTo("Watch");
  await keyboard.press("Enter");
  const original = await user.ran();
  for (const key of ["End", "x"]) await keyboard.press(key);
  await user.sees("#card", /Crash/);
  await tabTo("Crash");
  await keyboard.press("Enter");
  const crashed = await user.ran(original);
  await user.withControl("z");
  assert.equal(await user.ran(crashed), original);
});

for (const [theme, device] of [["light", {}], ["dark", { width: 390, height: 844, hasTouch: true }]]) {
  test(`every screen fits and has no serious accessibility finding: ${theme}, ${device.width ?? 1366} pixels`, async t => {
    const user = await visit(t, "#", device), findings = [];
    if (!isFirefox) await user.page.emulateMediaFeatures([{ name: "prefers-color-scheme", value: theme }]);
    const check = async () => {
      findings.push(...await user.seriousFindings());
      assert.ok(await user.page.evaluate(() => document.documentElement.scrollWidth) <= (device.width ?? 1366));
    };
    await check();
    await user.press("Watch Leader election");
    const original = await user.ran();
    await user.seek(0.5);
    await user.pressInScene(/^leader/);
    await user.sees("#card", /Isolate/);
    await check();
    await user.press("Isolate");
    await user.ran(original);
    await user.seek(0.9);
    for (const [label, selector] of [["Story", "#checks"], ["Settings", "#knobs"], ["Edit", "[data-id=items]"], ["YAML", "#editor"],
      ["Compare runs", "#differences table"], ["Details", "#notes"], ["Run:", "#run-list"], ["Menu", "#commands"], ["Help", "#help"],
      ["Close", "#title"], ["Analyse", "#analyse-body"], ["Batch", "#analyse-foot"], ["Run 100 seeds", "#analyse-body [role=table]"]]) {
      await user.press(label);
      await user.sees(selector, /\w/);
      await check();
    }
    assert.deepEqual([...new Set(findings)], []);
  });
}

test("a repaired system keeps the measure of its harm", async t => {
  const system = "orrery: 1\nrun_for: 20s\nsystem: { users: { kind: client, arrivals: constant rate=20/s, calls: { api: { timeout: 1s } } }, "
    + "api: { kind: service, publishes_to: queue }, queue: { kind: broker, initial_delay: 0ms }, "
    + "worker: { kind: consumer, subscribes_to: queue, start_from: earliest } }\ntitle: A queue\n";
  const user = await visit(t, linkTo(system + "faults: [{ at: 5s, pause: worker, for: 8s }]\n")), harmed = await user.ran();
  await user.sees("#measure", /age of unfinished work/);
  for (const label of ["Edit", "YAML"]) await user.press(label);
  await user.page.focus("#editor .cm-content");
  await user.withControl("End");
  await user.page.keyboard.press("ArrowUp");
  await user.page.keyboard.type("# ");
  assert.equal(await user.ran(harmed), fingerprintOf(system));
  await user.seek(0.9);
  assert.match(await user.text("#measure"), /age of unfinished work/);
});

const LONG = SERVICE.replace("run_for: 2s", "run_for: 200s");

test("after an action, a long run plays on before it is complete", async t => {
  const user = await visit(t, linkTo(LONG)), original = await user.ran();
  await user.seek(0.2);
  await user.page.evaluate(() => {
    window.order = [];
    for (const name of ["began", "ran"]) addEventListener(name, () => window.order.push([name, ...["#headline", "#here"].map(id => document.querySelector(id).textContent)]));
  });
  await user.press("Add a fault");
  await user.press("Crash");
  const crashed = await user.ran(original), order = await user.page.evaluate(() => window.order);
  assert.deepEqual(order.map(([name]) => name), ["began", "ran"]);
  assert.match(order[0][1], /is down|crash/);
  assert.equal(crashed, fingerprintOf(await user.scenarioText()));
  // Playback goes on from the action, and does not begin again with the whole run.
  assert.match(order[0][2], /^4\d/);
  assert.ok(parseFloat(order[1][2]) >= parseFloat(order[0][2]));
});

test("the previous run comes back if a long run is cancelled after its beginning", async t => {
  const user = await visit(t, linkTo(LONG));
  await user.ran();
  await user.seek(0.2);
  await user.page.evaluate(() => addEventListener("began", () => document.querySelector("#cancel").click()));
  await user.press("Add a fault");
  await user.press("Crash");
  await user.sees("#stopped-text", /previous run/);
  await user.until("a scene without the crash", async () => !/is down|crash/.test(await user.text("#headline")));
  await user.seek(0.9);
  await user.sees("#here", /^1[78]\d/);
});
