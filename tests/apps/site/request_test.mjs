// The chart of a single request.
import assert from "node:assert/strict";
import { test } from "node:test";
import { launch, offlinePage, Visitor } from "./browser.mjs";

test("a finding opens its requests, and so does Follow a request", async t => {
  const browser = await launch();
  t.after(() => browser.close());
  const user = await Visitor.open(browser, offlinePage + "#scenario=cqrs/first-stale-read&at=0");
  const draws = text => user.until(`${text} in the chart`, () =>
    user.page.$eval("#request-chart", (canvas, start) => canvas.texts?.some(one => one.text.startsWith(start)), text));
  await user.ran();
  await user.press("Story");
  await user.press("Show a request");
  await user.sees("#request", /smallest history/);
  await draws("get v0");
  await user.press("Next ›");
  await draws("put v2");
  await user.press("Calls");
  await draws("reader → router");
  assert.deepEqual(await user.seriousFindings(), []);
  await user.press("Close");
  assert.equal(await user.text("#request"), "");
  await user.press("Follow a request");
  await user.sees("#request", /writer: put of key 1 .* succeeded/);
  assert.deepEqual(user.errors, []);
});
