// Whatever replaces work keeps it under a name, looking changes nothing, and an action first commits a typed value.
import assert from "node:assert/strict";
import { test } from "node:test";
import { HEAD, ITEMS, openStudent } from "./student.mjs";

test("a program survives another file and Reset, and its mark follows the file and the stages", async t => {
  const { user, publish, edit, visit, reload, write, openFile, cards, follow } = await openStudent(t);
  const hasTick = async () => {
    await follow("shelf=course");
    await user.sees("#shelf", /Answer every request/);
    return Boolean(await user.text(".unit .exercise.done"));
  };
  edit("one/echo/skeleton.py", '"rejected"', "value=request.value");
  publish("a", ITEMS, HEAD);
  await visit("a/index.html#exercise=echo");
  await write("#mine\n");
  await user.press("Check");
  await user.sees("#work-next", /^Next/);
  await write("x");
  await user.sees("#work-stale", /^Edited since this check$/);
  assert.equal(await user.text("#work-next"), "");
  await cards(/^Homework\s+Answer every request\s+.*\s+Edited since this check/);
  assert.ok(!await hasTick());

  await follow("exercise=echo");
  await user.sees("#code", /xfrom/);
  await openFile("second.py", "#second");
  await user.sees("#code", /#second/);
  await user.press("Reset");
  await reload();
  await user.press("3 earlier versions");
  await user.sees("#saved-work", /Before resetting solution.py[^]*Before opening second.py[^]*Last check: 10 of 10.*\s+Checked/);
  assert.deepEqual(await user.seriousFindings(), []);
  await user.page.evaluate(() => [...document.querySelectorAll(".saved")].pop().querySelector("button").click());
  await user.sees("#work-status", /^10 of 10/);
  assert.ok(await hasTick());

  edit("one/echo/task.md", "Change", "Edit");
  edit("one/echo/answer.yaml", "title: Answer", "title: Reply  # a comment\nstory: Other words.");
  publish("b", ITEMS, HEAD);
  await visit("b/index.html#shelf=work");
  assert.ok(await hasTick());
  edit("one/echo/exercise.yaml", "stages:", "stages:\n  - { id: more, title: More, scenario: answer.yaml, points: 5, seeds: 3..4 }");
  publish("c", ITEMS, HEAD);
  await visit("c/index.html#shelf=work");
  assert.doesNotMatch(await cards(/The exercise has changed since this check/), /10 of 10/);
  assert.ok(!await hasTick());
});

test("Check commits a typed value or shows its error, and the tick belongs to the present design", async t => {
  const { user, publish, edit, visit, overtype, download, follow } = await openStudent(t);
  const card = async pattern => {
    await follow("shelf=challenges");
    await user.sees("#shelf .progress", pattern);
    return user.text("#shelf .done");
  };
  edit("two/rush.yaml", "parts:", "settings: [{ path: system.till.workers, label: Cashiers, range: 1..3 }]\n# parts:");
  publish("a", ITEMS, HEAD);
  await visit("a/index.html#challenge=rush");
  await user.press("Settings");
  await overtype("#task-body input", "9");
  for (const label of ["Check", "Save"]) {
    await user.press(label);
    await user.sees("#notice.error", /^Cashiers.* was not changed: .*1 to 3/);
    await user.press("Dismiss");
  }
  assert.equal(await user.text("#task-foot [data-id=points]"), "");
  await overtype("#task-body input", "2");
  await user.withControl("Enter");
  await user.sees("#task-foot [data-id=points]", /^10 of 10/);
  assert.match(await download("Save"), /workers: 2/);
  assert.ok(await card(/^✓ Passed at price 0$/));

  edit("two/rush.yaml", "Watch the queue.", "Watch the line.");
  edit("two/rush.yaml", "title: A <b>rush</b>", "title: A busy day");
  edit("two/rush.yaml", "at_least: 99%", "at_least: 99%, hint: Count the workers");
  publish("b", ITEMS, HEAD);
  await visit("b/index.html#shelf=work");
  assert.ok(await card(/^✓ Passed at price 0$/));
  await follow("challenge=rush");
  await user.sees("#task-body", /You passed/);
  await user.press("Check");
  await user.sees("#task-foot [data-id=points]", /^10 of 10/);
  await user.choose("Start again");
  await user.press("Check");
  await user.sees("#task-foot [data-id=points]", /^0 of 10/);
  assert.equal(await card(/^Last check: 0 of 10 · best design: 10 points at price 0$/), "");
});

test("Save, Undo and both ways back first commit a typed value", async t => {
  const student = await openStudent(t), { user, overtype, download } = student, workers = '#build-body [name$="workers"]';
  const openForm = async () => {
    await user.ran();
    for (const label of ["Settings", "web"]) await user.press(label);
  };
  student.publish("a", ITEMS, HEAD);
  await student.visit("a/index.html#shelf=work");
  await student.follow("scenario=own.one/service");
  await openForm();
  await overtype(workers, "5");
  assert.match(await download("Save"), /workers: 5/);
  await overtype(workers, "6");
  await user.press("Undo");
  await user.until("the previous value", () => user.page.$eval(workers, field => field.value === "5"));
  await overtype(workers, "7");
  await user.press("‹ Back");
  await user.press("Service one");
  await openForm();
  await overtype(workers, "8");
  await student.goBack();
  await user.sees("#saved-work", /Drafts/);
  const offered = (await student.offeredTexts()).map(text => text.match(/workers: (\d)/)[1]);
  assert.deepEqual([...new Set(offered)].sort(), ["5", "7", "8"]);

  await user.press("Service one");
  await user.ran();
  await user.press("Settings");
  await overtype("#seed", "many");
  await user.press("Menu");
  await user.sees("#notice.error", /^Seed was not changed/);
  await user.page.keyboard.press("Escape");
  await user.press("Menu");
  assert.match(await download("Save"), /workers: 8/);
});

test("drafts have their titles, an empty system is none, and a deleted one can be restored", async t => {
  const { user, publish, visit, cards, storage, follow, openFile } = await openStudent(t);
  publish("a", ITEMS, HEAD);
  await visit("a/index.html#shelf=patterns");
  const empty = await storage();
  await user.press("New system");
  await user.sees("#build-body", /Client/);
  assert.deepEqual(await storage(), empty);
  for (const kind of ["Client", "Service"]) {
    await follow("shelf=patterns");
    for (const label of ["New system", kind]) await user.press(label);
  }
  await openFile("shop.yaml", 'orrery: 1\ntitle: "A <i>shop</i>: the first try"  # unfinished\n');
  await user.sees("#stopped", /\w/);
  await cards(/Drafts\s+A <i>shop<\/i>: the first try\s+shop.yaml[^]*My system: service[^]*My system: client/);
  await user.press("Delete My system: client");
  await cards(/Earlier versions\s+My system: client\s+Deleted/);
  await user.press("Use this version");
  await user.sees("#title", /my-system/);
  assert.doesNotMatch(await cards(/My system: client/), /Earlier versions/);
});

test("a lesson's Start again can be undone, at once or from Your work", async t => {
  const { user, publish, visit, reload, cards } = await openStudent(t);
  const startAgain = async () => {
    await user.page.keyboard.press("End");
    await user.press("Start again");
    await user.sees("#card", /Predict/);
  };
  publish("a", ITEMS, HEAD);
  await visit("a/course/queues.html#2");
  for (const key of ["1", "Enter"]) await user.page.keyboard.press(key);
  await startAgain();
  await reload();
  await user.press("Restore earlier answers");
  await user.sees("#result", /answered 1 of 1/);
  await startAgain();
  await visit("a/index.html#shelf=work");
  await cards(/^Earlier versions\s+Queues\s+Before Start again.*\s+1 answer/);
  await user.press("Use this version");
  await user.sees("#card", /Predict/);
  await user.page.keyboard.press("End");
  await user.sees("#result", /answered 1 of 1/);
});

test("in a full storage, the present work is still saved, and nothing replaces it", async t => {
  const { user, publish, visit, reload, write } = await openStudent(t);
  publish("a", ITEMS, HEAD);
  await visit("a/index.html#exercise=echo");
  await write("#1");
  await user.page.evaluate(() => {
    localStorage.setItem("spare", " ".repeat(5000));
    for (let size = 2 ** 22, count = 0; size >= 1;) {
      try {
        localStorage.setItem(`other ${++count}`, " ".repeat(size));
      } catch {
        size /= 2;
      }
    }
    localStorage.removeItem("spare");
  });
  await user.press("Reset");
  await user.sees("#notice.error", /Nothing was changed, because this browser has no room/);
  await write("2");
  await reload();
  await user.sees("#code", /#12from/);
});
