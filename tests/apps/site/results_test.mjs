// Where the page opens on a result: the shelf of experiments, and a file of one's own.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launch, serve, Visitor } from "./browser.mjs";

const browser = launch(), server = serve();
after(async () => (await browser).close());

test("Experiments begins with recorded results, and one's own file opens at its first harm", async () => {
  const user = await Visitor.open(await browser, (await server).address);
  for (const label of ["All scenarios", "Experiments"]) await user.press(label);
  await user.sees("#shelf > :first-child", /Published values met/);
  await user.press("Backoff with jitter");
  await user.sees("#shelf table", /no-backoff\s+mean, number of calls\s+690/);
  assert.ok(await user.page.$('#shelf a[href="#scenario=experiments/backoff"]'));

  await user.openFile("mine.yaml", `orrery: 1
title: Mine
run_for: 10s
system:
  users: { kind: client, calls: { web: { timeout: 100ms } } }
  web: { kind: service }
faults: [{ at: 7s, crash: web, for: 2s }]
`);
  await user.ran();
  assert.match(await user.text("#here"), /^7\.\d+\ss/);
  assert.deepEqual(user.errors, []);
});
