// The list of runs, Back and Continue.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launch, linkTo, serve, Visitor } from "./browser.mjs";

const browser = launch(), server = serve();
after(async () => (await browser).close());

/** @param {import("node:test").TestContext} t @param {string} fragment */
async function visit(t, fragment) {
  const user = await Visitor.open(await browser, (await server).address + fragment);
  t.after(() => user.context.close().then(() => assert.deepEqual(user.errors, [])));
  return user;
}

/** @param {Visitor} user @param {number} share of the run @param {string} previous @returns {Promise<string>} the new fingerprint */
async function crashLeader(user, share, previous) {
  await user.seek(share);
  await user.pressInScene(/^leader/);
  await user.press("Crash");
  return user.ran(previous);
}

test("each crash gives a named run, which the list, Compare runs and Continue offer again", async t => {
  const user = await visit(t, "");
  await user.press("Watch Leader election");
  const original = await user.ran();
  await user.sees("#run-name", /^Original$/);
  const once = await crashLeader(user, 0.5, original), twice = await crashLeader(user, 0.8, once);
  await user.sees("#run-name", /^With two crashes$/);
  await user.press("Run:");
  assert.equal(await user.text("#run-list button"), "Original\nWith a crash\nWith two crashes");
  await user.press("With a crash");
  assert.equal(await user.ran(twice), once);
  await user.chooseRun("With two crashes");
  assert.equal(await user.ran(once), twice);
  await user.press("Compare runs");
  await user.sees("#differences table", /Original\s+With two crashes/);

  // A look at the original leaves the draft as it is.
  await user.chooseRun("Original");
  assert.equal(await user.ran(twice), original);
  for (const label of ["‹ Back", "Continue"]) await user.press(label);
  assert.doesNotMatch((await user.sees("#saved-work", /^Drafts\s+.* · With two crashes[^]*/))[0], /Edited[^]*Edited/);
  await user.press("Leader election");
  assert.equal(await user.ran(), twice);
  await user.press("‹ Back");
  await user.sees("#shelf-title", /Your work/);
});

test("the title of a variant stays text, and Back leads from a shared link to the start screen", async t => {
  const markup = "<img src=x onerror=alert(1)>";
  const user = await visit(t, linkTo(`orrery: 1
title: Variants
run_for: 1s
system:
  users: { kind: client, calls: { web: { timeout: 100ms } } }
  web: { kind: service }
variants: [{ id: one, title: "${markup}" }, { id: two, title: Two workers, set: { system.web.workers: 2 } }]
`));
  await user.sees("#run-name", /img/);
  await user.press("Run:");
  assert.equal(await user.text("#run-list button"), markup + "\nTwo workers");
  assert.equal(await user.page.$("img[src=x]"), null);
  await user.press("‹ Back");
  await user.sees("#shelf", /Leader election/);
});
