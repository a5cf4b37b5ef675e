// What the page of d752f762 saved in a browser, and its backup file, open whole.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { openCampus } from "./campus.mjs";

// Both were recorded from that page in Chromium, at the folder "a". `course` has the files of the lecturer.
const RELEASED = JSON.parse(readFileSync("tests/apps/site/released.d752f762.json", "utf8"));
const BACKUP = readFileSync("tests/apps/site/released.backup.d752f762.json", "utf8"), { entries } = JSON.parse(BACKUP);

/** @param {string} kind @param {string} [name] */
const entryOf = (kind, name) => entries.find(entry => entry.kind === kind && (!name || entry.name === name));

/** @param {import("node:test").TestContext} t */
async function openReleasedCourse(t) {
  const campus = await openCampus(t);
  rmSync(campus.sources, { recursive: true });
  for (const [name, text] of Object.entries(RELEASED.course)) {
    mkdirSync(dirname(join(campus.sources, name)), { recursive: true });
    writeFileSync(join(campus.sources, name), text);
  }
  campus.publish("a");
  return campus;
}

/** Checks that "Your work" lists each item, and that a new backup has the content of every released entry. */
async function assertHasAllWork(user) {
  const [listed] = await user.sees("#saved-work", /.*Drafts.*/s);
  for (const card of [/Answer every request\s+solution.py, helper.py.*\s+Last check: 10 of 10/, /Passed at price 1$/m,
    /Queues\s+Score: \d of 1/, /Drafts\s+Service one/]) assert.match(listed, card);
  const migrated = JSON.parse(await user.download("spring-work.json", "Download all work")).entries;
  const valuesOf = kind => migrated.filter(entry => entry.kind === kind).map(({ value }) => value);
  const hasVersion = matches => assert.ok(valuesOf("version").some(matches));
  for (const { kind, name, value } of entries) {
    if (kind === "version") hasVersion(({ work }) => isDeepStrictEqual(work, value));
    else if (kind === "best")
      hasVersion(({ work, check }) => work["design.yaml"] === value.text && check.points === value.points && check.price === value.price);
    else assert.deepEqual({ ...migrated.find(entry => entry.kind === kind && entry.name === name).value, exercise: 0 }, { ...value, exercise: 0 });
  }
}

test("the homework, design, answers, draft and link of d752f762 open with their results", async t => {
  const { user, visit } = await openReleasedCourse(t);
  const follow = fragment => user.page.evaluate(hash => void (location.hash = hash), fragment);
  await user.page.evaluate(all => void Object.assign(localStorage, all), RELEASED.storage);
  await visit("a/index.html#shelf=work");
  await assertHasAllWork(user);

  await follow("exercise=echo");
  await user.sees("#code", /# größe/);
  await user.sees("#stages", /passed\s+10\/10/);
  assert.equal(await user.text("#work-stale"), "");
  await user.press("helper.py");
  await user.sees("#code", /LIMIT = 7/);

  await follow("challenge=rush");
  await user.sees("[data-id=budget]", /^1 of/);
  await user.sees("#task-foot [data-id=points]", /10 of 10/);
  await user.sees("[data-id='hint/1']", /Watch the queue/);
  assert.doesNotMatch(await user.text("#task-foot"), /changed/);
  assert.equal(await user.download("design.yaml", "Save"), entryOf("homework", "rush").value["design.yaml"]);
  await user.choose("Start again");
  await user.sees("[data-id=budget]", /^0 of/);
  await user.press("Restore");
  await user.sees("[data-id=budget]", /^1 of/);

  // A corrected model can change the fingerprint in the link, so this compares the text.
  const draft = entryOf("draft");
  for (const fragment of [`#draft=${draft.name}`, RELEASED.link]) {
    await follow("shelf=work");
    await user.sees("#saved-work", /Drafts/);
    await follow(fragment);
    await user.until("its run", () => user.fingerprint());
    assert.equal(await user.scenarioText(), draft.value.text);
  }

  await visit("a/course/queues.html#2");
  await user.sees("#side", /your answer/);
  await user.page.keyboard.press("End");
  await user.sees("#result", /solved 1 of 1/);
});

test("a backup of d752f762 restores every kind of work in an empty browser", async t => {
  assert.deepEqual([...new Set(entries.map(({ kind }) => kind))],
    ["homework", "version", "check", "best", "hints", "answer", "draft"]);
  const { user, visit } = await openReleasedCourse(t);
  await visit("a/index.html#shelf=work");
  await user.openFile("backup.json", BACKUP, "#backup-file");
  // The best design and the other version have the same text.
  await user.sees("#backup-result", `^Entries restored: ${entries.length - 1}. Already here: 1.$`);
  await assertHasAllWork(user);
});
