// The panel Analyse. The commands of the native program are the second method for its results.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { launch, linkTo, native, nativeRun, offlinePage, Visitor } from "./browser.mjs";

const HEALTHY = `orrery: 1
title: A service
run_for: 4s
system:
  users: { kind: client, arrivals: poisson rate=50/s, calls: { web: { timeout: 100ms } } }
  web: { kind: service, workers: 2, service_time: 10ms }  # mine
`;
const SLOWED = HEALTHY + "faults:\n  - { at: 1s, slow: web, factor: 6, for: 1s }\n";
const TWO_INSTANCES = `orrery: 1
title: Two instances
run_for: 5s
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { api: { timeout: 100ms } } }
  api: { kind: service, count: 2, service_time: 1ms }  # mine
faults: [{ id: own, at: 4s, pause: api }]
`;
const TIGHT = HEALTHY.replace("4s", "2s").replace("100ms", "27ms").replace("10ms", "exponential mean=10ms")
  + "expect:\n  - { metric: success_rate, of: users, at_least: 90% }\n";
const CARD = "[data-type=card]", SETTLED = CARD + ":not([aria-busy])";

const browser = launch();
after(async () => (await browser).close());

/** @param {import("node:test").TestContext} t @param {string} text @param {object} [options] of the Visitor */
async function visit(t, text, options) {
  const user = await Visitor.open(await browser, offlinePage + linkTo(text), options);
  t.after(() => user.context.close().then(() => assert.deepEqual(user.errors, [])));
  return user;
}

/** @param {{path: string, value: string}[]} overrides */
const optionsOf = overrides => overrides.flatMap(({ path, value }) => ["--set", `${path}=${value}`]);

/** @param {Visitor} user @param {{name: string}} remedy */
const seesRunWith = (user, { name }) =>
  user.until(`the run with ${name}`, async () => (await user.text("#run-name")).toLowerCase() === "with " + name.toLowerCase());

/** Runs in the page: from now on no search gets an answer, so only the user can end it. */
function withholdSearches() {
  const { postMessage } = Worker.prototype;
  window.searching = new Set();
  Worker.prototype.postMessage = function (message, ...rest) {
    if (!["explain", "run"].includes(message.do)) return postMessage.call(this, message, ...rest);
    window.searching.add(this);
    this.terminate = () => window.searching.delete(this);
  };
}

/** @param {Visitor} user @param {string} label of the button that starts a search */
async function startAndStop(user, label) {
  await user.page.evaluate(withholdSearches);
  await user.press(label);
  await user.until("a search", () => user.page.evaluate(() => window.searching.size));
  await user.press("Stop");
  await user.sees("#analyse-foot", /stopped early/);
  await user.until("the end of its Workers", () => user.page.evaluate(() => !window.searching.size));
}

test("the cards agree with orrery explain, and apply, undo and compare a remedy", async t => {
  const user = await visit(t, SLOWED), harmed = await user.ran();
  const { findings: [finding], remedies } = JSON.parse(native("explain", SLOWED, "--json"));
  await user.press("Analyse");
  await user.sees("#analyse-foot", /^Each remedy/);
  assert.equal(await user.text(CARD + " h3"), remedies.map(({ name }) => name).join("\n"));
  await user.until("settled cards", async () => !await user.text(CARD + "[aria-busy]"));
  await user.press("Tested causes");
  assert.ok((await user.text("[data-id=causes]")).includes(finding.lines[0].text));
  assert.deepEqual(await user.seriousFindings(), []);

  // This click comes as Apply turns into Undo, so it must not undo the remedy.
  await user.page.$eval("[data-id^=edit]", button => {
    const changes = new MutationObserver(() => {
      if (button.textContent !== "Undo") return;
      changes.disconnect();
      button.click();
    });
    changes.observe(button, { childList: true, characterData: true, subtree: true });
    button.focus();
  });
  await user.page.keyboard.press("Enter");
  const repaired = await user.ran(harmed);
  assert.equal(repaired, nativeRun(SLOWED, ...optionsOf(remedies[0].overrides)).fingerprint);
  await user.sees("#headline", /instead of/);
  await seesRunWith(user, remedies[0]);
  await user.sees(SETTLED, /Undo/);
  await user.page.keyboard.press("Enter");
  assert.equal(await user.ran(repaired), harmed);
  assert.equal(await user.scenarioText(), SLOWED);
  await user.sees("#run-name", /^Original$/);

  await user.until("settled cards", async () => !await user.text(CARD + "[aria-busy]"));
  await user.page.focus("[data-id^=compare]");
  await user.page.keyboard.press("Enter");
  await user.sees("#differences", /^Better: /);
});

test("a second remedy replaces the first, and a changed run has no cards until it is searched", async t => {
  const user = await visit(t, SLOWED), harmed = await user.ran();
  const { remedies } = JSON.parse(native("explain", SLOWED, "--json"));
  await user.press("Analyse");
  await user.sees("#analyse-foot", /^Each remedy/);
  await user.press("Apply");
  const first = await user.ran(harmed);
  await user.press("Apply instead");
  const second = await user.ran(first);
  assert.equal(second, nativeRun(SLOWED, ...optionsOf(remedies[1].overrides)).fingerprint);
  await seesRunWith(user, remedies[1]);

  await user.chooseRun("Original");
  assert.equal(await user.ran(second), harmed);
  await user.press("Add a fault");
  await user.press("Crash");
  await user.ran(harmed);
  await user.sees("#analyse-foot", /Find remedies/);
  assert.equal(await user.text(CARD), "");
  await startAndStop(user, "Find remedies");
});

test("a cell of the map opens its run, where no remedy can be applied, and Back returns to the cards", async t => {
  const user = await visit(t, SLOWED), harmed = await user.ran();
  const { overrides } = JSON.parse(native("explain", SLOWED, "--json", "--limits")).limits.maps[0].cells[0][0];
  await user.press("Analyse");
  await user.sees("#analyse-foot", /^Each remedy/);
  await user.page.click('[data-id="cell/0/0/0"]');
  const cell = await user.ran(harmed);
  assert.equal(cell, nativeRun(SLOWED, ...optionsOf(overrides)).fingerprint);
  await user.sees("#run-name", /^At [\d.]+\/s, no fault$/);
  await user.page.waitForSelector('[data-id="cell/0/0/0"][aria-current]');
  await user.page.click("[data-id^=edit]");
  await user.sees("#notice", /Back returns to your scenario/);
  await user.press("‹ Back");
  assert.equal(await user.ran(cell), harmed);
  await user.press("Apply");
  await user.ran(harmed);
});

test("a phone opens the panel, which says when nothing went wrong", async t => {
  const user = await visit(t, HEALTHY, { width: 360, height: 740, hasTouch: true });
  await user.sees("#verdict", /✓/);
  await user.press("Analyse");
  await user.sees("#analyse-body", /nothing to repair/);
  await user.press("Analyse");
  assert.equal(await user.text("#desk"), "");
});

test("the matrix is that of orrery weak-points, its cells open their runs, and one Back returns to it", async t => {
  const { cells } = JSON.parse(native("weak-points", TWO_INSTANCES, "--json"));
  const user = await visit(t, TWO_INSTANCES), own = await user.ran();
  await user.seek(0.5);
  const moment = await user.text("#here");
  await user.analyse("Weak points");
  await user.sees("[data-id=surprises]", /one of the 2 instances of api crashed/);
  assert.equal(await user.text("[data-id=matrix] button"), cells.map(one => one.label).join("\n"));
  assert.deepEqual(await user.seriousFindings(), []);
  let shown = own;
  for (const position of [0, 1]) {
    await user.page.click(`[data-id="cell/${position}"]`);
    shown = await user.ran(shown);
    assert.equal(shown, cells[position].fingerprint);
    await user.until("the cell's text", async () => (await user.text("#analyse-foot")).includes(cells[position].text));
  }
  await user.press("Remedies");
  await user.press("‹ Back");
  assert.equal(await user.ran(shown), own);
  await user.sees("[data-id=matrix]", /\w/);
  assert.equal(await user.text("#here"), moment);
  assert.equal(await user.scenarioText(), TWO_INSTANCES);

  await user.chooseRun(cells[0].title);
  assert.equal(await user.ran(own), cells[0].fingerprint);
  await user.page.evaluate(() => history.back());
  assert.equal(await user.ran(cells[0].fingerprint), own);
});

test("Random faults gives the example that orrery fuzz gives, and Back returns to the user's scenario", async t => {
  const text = readFileSync("scenarios/cqrs/write-and-publish.yaml", "utf8").replace(/.*is: violated.*\n/, "");
  const variant = text.match(/variants:[^]*?id: ([\w-]+)/)[1];
  const user = await visit(t, text), own = await user.ran();
  await user.analyse("Random faults");
  await user.press("Ignore the expectations");
  await user.sees("#analyse-body", /does not check/);
  await user.press("Watch the failure");
  const [{ example }] = JSON.parse(native("fuzz", text, "--first", "--json", "--variant", variant)).findings;
  const found = await user.ran(own);
  assert.equal(found, nativeRun(example.scenario_text, "--seed", String(example.seed)).fingerprint);
  await user.sees("#verdict.failed", /✗/);
  await user.sees("#run-name", /^Found: /);
  await user.press("‹ Back");
  assert.equal(await user.ran(found), own);
});

test("a batch agrees with --seeds, opens the run of a seed, and can be stopped", async t => {
  const user = await visit(t, TIGHT), own = await user.ran();
  await user.analyse("Batch");
  await user.press("Run 100 seeds");
  const [, held] = await user.sees("#analyse-body h3", /^Held at (\d+) of 100 seeds(?! so far)/);
  const runs = native("run", TIGHT, "--seeds", "1..100", "--json").trim().split("\n").map(line => JSON.parse(line));
  const failed = runs.filter(run => run.verdict === "failed").map(({ seed }) => `seed/${seed}`);
  assert.ok(failed.length > 0 && failed.length < 100);
  assert.equal(Number(held), 100 - failed.length);
  assert.deepEqual(await user.page.$$eval("[data-id=seeds] [data-shade=severe]", all => all.map(one => one.dataset.id)), failed);
  await user.press("Seed 7:");
  assert.equal(await user.ran(own), nativeRun(TIGHT, "--seed", "7").fingerprint);
  await user.sees("#run-name", /^Seed 7$/);
  await startAndStop(user, "Search again");
});
