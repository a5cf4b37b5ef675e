// Solving a design challenge by mouse.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { launch, serve, Visitor } from "./browser.mjs";
import { nativeJson } from "./homework.mjs";

const browser = launch(), server = serve();
after(async () => (await browser).close());

async function visit(t, fragment) {
  const user = await Visitor.open(await browser, (await server).address + fragment);
  t.after(() => user.context.close());
  return user;
}

async function check(user) {
  await user.press("Check");
  return +(await user.sees("#task-foot [data-id=points]", /(\d+) of 100/))[1];
}

test("the first challenge is solved by mouse, graded alike by the command, and restored from a backup", async t => {
  const user = await visit(t, "");
  await user.press("Challenges");
  await user.press("Challenge · 2 min");
  await user.sees("#design-stage", /The ratings become slow/);
  assert.ok(await check(user) < 50);
  await user.press("Analyse");
  await user.sees("#analyse-body", /slowdown of ratings/);
  await user.sees("#analyse-foot", /your task/);
  assert.doesNotMatch(await user.text("#analyse-tab"), /breaker/i);
  await user.press("Hint 1");
  await user.sees("[data-id='hint/1']", /^Hint 1\s+.*$/);

  await user.press("Circuit breaker");
  await (await user.page.waitForSelector('.spot[data-spot="app -> ratings"]')).click();
  await user.sees("#task-foot", /Check it again/);
  await user.sees("#headline", /After your change/);
  // Check takes a value that is still being typed.
  await user.press("Circuit breaker on app");
  await (await user.page.waitForSelector('#task-body [name$="failure_rate"]')).type("45%");
  assert.equal(await check(user), 100);
  await user.sees("[data-id=passed]", /lowest known price[^]*Next: /);
  assert.deepEqual(await user.seriousFindings(), []);
  const design = await user.download("design.yaml", "Save");
  assert.match(design, /failure_rate: 45%/);
  assert.equal(nativeJson("grade", "lunch-rush", join(user.downloads, "design.yaml")).submissions[0].points, 100);
  assert.ok(![...(await server).sent.keys()].some(name => name.includes("pyodide")));

  await user.openFile("design.yaml", design.replace(/rate=\d+/, "rate=1"));
  await user.press("YAML");
  await user.sees("#problems", new RegExp(`^Line ${design.split("rate=")[0].split("\n").length}: .*arrivals`));
  assert.equal(await check(user), 0);
  await user.press("‹ Back");
  await user.sees("#shelf .progress", /^Last check: 0 of 100 · best design: 100 points at price 2$/);
  await user.press("Your work");
  await user.sees("#saved-work", /Last check: 0 of 100[^]*Best design: Lunch rush\s+✓ Passed at price 2/);
  await user.press("Download all work");
  const backup = await user.until("the backup", () => readdirSync(user.downloads).find(name => name.endsWith(".json")));

  const other = await visit(t, "#shelf=work");
  await other.openFile(backup, readFileSync(join(user.downloads, backup)));
  await other.press("Lunch rush");
  await other.sees("#problems", /arrivals/);
  await other.press("Hint 2");
  await other.press("Restore");
  assert.equal(await other.download("design.yaml", "Save"), design);
  await other.press("Circuit breaker on");
  await other.press("Remove");
  await other.sees("[data-id=budget]", /^0 of/);
  await other.press("Undo");
  await other.sees("[data-id=budget]", /^2 of/);
  assert.deepEqual([...user.errors, ...other.errors], []);
});

test("a click and the focus survive a result that arrives between the press and the release", async t => {
  const user = await visit(t, "#challenge=lunch-rush"), { mouse } = user.page;
  await user.sees("#headline", /\w/);
  await user.press("Circuit breaker");
  await (await user.page.waitForSelector('.spot[data-spot="app -> ratings"]')).click();
  await user.sees("#headline", /After your change/);
  await user.sees("[data-id=budget]", /^2 of/);
  const design = await user.download("design.yaml", "Save");

  await user.page.hover("[data-id='watch/1']");
  await mouse.down();
  await user.withControl("Enter");
  await user.sees("#task-foot [data-id=points]", /100 of 100/);
  await user.page.hover("[data-id='watch/1']");
  await mouse.up();
  await user.sees("#design-stage", /^Stage 1/);
  await user.sees("#task-body", /(✓[^]*){3}/);
  assert.equal(await user.page.evaluate(() => document.activeElement.ariaLabel), "Watch An ordinary lunch");

  await user.press("Circuit breaker on");
  await (await user.page.waitForSelector("[data-id=remove]")).hover();
  await mouse.down();
  await user.openFile("design.yaml", design + "# An edit\n");
  await user.sees("#task-foot", /Check it again/);
  await user.sees("#headline", /After your change/);
  await mouse.up();
  await user.sees("[data-id=items]", /appear here/);
  assert.deepEqual(user.errors, []);
});
