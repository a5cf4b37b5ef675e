// Breaking and repairing a system by mouse.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launch, nativeRun, serve, Visitor } from "./browser.mjs";

const browser = launch(), server = serve();
after(async () => (await browser).close());

async function visit(t, scenario, seconds) {
  const user = await Visitor.open(await browser, `${(await server).address}#scenario=${scenario}&at=${seconds * 1e9}`);
  t.after(() => user.context.close());
  return [user, await user.ran()];
}

async function seesAtEnd(user, pattern) {
  await user.page.focus("#timeline");
  await user.page.keyboard.press("End");
  await user.sees("#headline", pattern);
  assert.deepEqual(user.errors, []);
}

test("a late crash of the leader is followed by an election", async t => {
  const [user, first] = await visit(t, "leader-election/first-election", 0.95);
  await user.pressInScene(/^leader/);
  await user.press("Crash");
  await user.ran(first);
  assert.match(await user.scenarioText(), /crash: leader of server/);
  await seesAtEnd(user, /After the crash of server-\d[^]*becomes leader/);
});

test("adding the spare shard moves chunks, and misses no check", async t => {
  const [user, first] = await visit(t, "sharding/first-rebalance", 13);
  await user.pressInScene(/^shard-4/);
  await user.press("Add shard-4");
  await user.ran(first);
  await seesAtEnd(user, /33% of chunks have to move/);
  await user.sees("#verdict.held", /No request failed/);
  assert.equal(nativeRun(await user.scenarioText(), "--variant", "ring").verdict, "held");
});

test("a typed change of an example fails for the harm that the original accepts, and Undo restores the text", async t => {
  const [user, first] = await visit(t, "circuit-breaker/first-trip", 0), original = await user.scenarioText();
  await user.sees("#verdict.failed", /^⚠ 48 requests failed; passes/);
  for (const label of ["Edit", "YAML"]) await user.press(label);
  // The cursor is at the start of run_for.
  await user.page.focus("#editor .cm-content");
  for (const key of ["End", "ArrowLeft", "Backspace", "2"]) await user.page.keyboard.press(key);
  await user.sees("#verdict.failed", /^✗ Does not pass: 48 requests failed/);
  const text = await user.scenarioText();
  assert.match(text, /run_for: 12s[^]*# Changed example/);
  assert.equal(nativeRun(text).verdict, "failed");
  await user.press("Story");
  await user.sees("#accept-line", /^accept: \[failed requests at caller\]$/);
  await user.until("the original", async () => {
    await user.page.$eval("#undo", undo => undo.click());
    return await user.fingerprint() === first;
  });
  assert.equal(await user.scenarioText(), original);
});

test("a migration can be rolled back", async t => {
  const [user, first] = await visit(t, "strangler-fig/first-migration", 7);
  await user.pressInScene(/^catalog$/);
  await user.press("Roll back");
  await user.ran(first);
  await seesAtEnd(user, /After the rollback of catalog/);
});

test("the retry storm is red, and its setting turns it green", async t => {
  const [user, first] = await visit(t, "ambassador/retry-storm", 0);
  await user.sees("#verdict.failed", /requests failed and \d+ hung; the queue of backend kept growing.*; passes, with accepted failed requests/);
  await user.press("Settings");
  await user.page.click("#knobs button");
  await user.ran(first);
  await user.sees("#verdict.held", /Goals met/);
  await seesAtEnd(user, /After your change, [\d,]+ requests failed or hung, instead of 7,/);
});
