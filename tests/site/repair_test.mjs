// Breaking and repairing a system by mouse.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launch, serve, Visitor } from "./browser.mjs";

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
  await user.sees("#verdict.failed", /requests failed and \d+ hung; the queue of backend kept growing.*, as this example shows/);
  await user.press("Settings");
  await user.page.click("#knobs button");
  await user.ran(first);
  await user.sees("#verdict.held", /Goals met/);
  await seesAtEnd(user, /After your change, [\d,]+ requests failed or hung, instead of 7,/);
});
