// The matrix of weak points.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launch, linkTo, native, serve, Visitor } from "./browser.mjs";

const browser = launch(), server = serve();
after(async () => (await browser).close());

const TEXT = `orrery: 1
title: Two instances
run_for: 5s
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { api: { timeout: 100ms } } }
  api: { kind: service, count: 2, service_time: 1ms }  # mine
faults: [{ id: own, at: 4s, pause: api }]
`;

test("the matrix is the command's, its cells open their runs, and Back restores the user's text", async () => {
  const { cells } = JSON.parse(native("weak-points", TEXT, "--json"));
  const user = await Visitor.open(await browser, (await server).address + linkTo(TEXT));
  const own = await user.ran();
  let shown = own;
  for (const { label, fingerprint } of cells.slice(0, 2)) {
    await user.press("Weak points");
    await user.sees("#weak[data-state=complete] #weak-list", /one of the 2 instances of api crashed/);
    assert.deepEqual(await user.page.$$eval("#weak td button", all => all.map(one => one.textContent)), cells.map(one => one.label));
    if (shown === own) assert.deepEqual(await user.seriousFindings(), []);
    await user.page.click(`#weak td [aria-label$=": ${label}"]`);
    shown = await user.ran(shown);
    assert.equal(shown, fingerprint);
    await user.sees("#remedies-tab:not([hidden])", /What would help/);
  }
  await user.page.evaluate(() => history.back());
  assert.equal(await user.ran(shown), own);
  assert.equal(await user.scenarioText(), TEXT);
  assert.deepEqual(user.errors, []);
});
