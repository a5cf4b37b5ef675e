// The panel "What would help".
import assert from "node:assert/strict";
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
const SETTLED = ".remedy:not([aria-busy])";
const browser = launch();

async function visit(t, text, options) {
  const user = await Visitor.open(await browser, offlinePage + linkTo(text), options);
  t.after(() => user.context.close());
  return user;
}

after(async () => (await browser).close());

test("the cards agree with orrery explain, and apply, undo and compare a remedy", async t => {
  const user = await visit(t, SLOWED), harmed = await user.ran();
  const { findings: [finding], remedies } = JSON.parse(native("explain", SLOWED, "--json"));
  await user.press("What would help?");
  await user.sees("#explain-status", /^Each remedy/);
  assert.equal(await user.text(".remedy h3"), remedies.map(({ name }) => name).join("\n"));
  await user.until("settled cards", async () => !await user.text(".remedy[aria-busy]"));
  await user.press("Tested causes");
  assert.ok((await user.text("#tested-causes")).includes(finding.lines[0].text));
  assert.deepEqual(await user.seriousFindings(), []);

  // This click comes as the card of the applied remedy appears, so it must not undo it.
  await user.page.evaluate(() => addEventListener("ran", () => document.querySelector(".applied .edit").click(), { once: true }));
  await user.page.focus(".remedy .edit");
  await user.page.keyboard.press("Enter");
  const repaired = await user.ran(harmed), options = remedies[0].overrides.flatMap(({ path, value }) => ["--set", `${path}=${value}`]);
  assert.equal(repaired, nativeRun(SLOWED, ...options).fingerprint);
  await user.sees("#headline", /instead of/);
  await user.sees(SETTLED, /Undo/);
  await user.page.keyboard.press("Enter");
  assert.equal(await user.ran(repaired), harmed);
  assert.equal(await user.scenarioText(), SLOWED);

  await user.sees(SETTLED, /Compare/);
  await user.page.focus(".remedy .compare");
  await user.page.keyboard.press("Enter");
  await user.sees("#differences", /^Better: /);

  await user.press("Remedies");
  await user.enter("#seed", "2");
  await user.ran(harmed);
  assert.equal(await user.text(".remedy"), "");
  await user.page.evaluate(() => ["explain-again", "explain-cancel"].forEach(id => document.getElementById(id).click()));
  await user.sees("#explain-status", /stopped early/);
  assert.deepEqual(user.errors, []);
});

test("a phone opens the panel, which says when nothing went wrong", async t => {
  const user = await visit(t, HEALTHY, { width: 360, height: 740, hasTouch: true });
  await user.ran();
  await user.press("What would help?");
  await user.sees("#explain-status", /nothing to repair/);
  await user.press("Close the remedies");
  await user.sees("#explain", /What would help/);
});
