// The download and restore of all work.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openCampus } from "./campus.mjs";

const HEAD = "title: A course\nid: spring";

test("one file restores all work, also that of a removed exercise, and replaces nothing", async t => {
  const prepare = () => {
    window.confirm = () => window.wasAsked = true;
    if (navigator.storage) navigator.storage.persist = async () => window.persists = true;
  };
  const { user, publish, visit, write } = await openCampus(t, { prepare });
  publish("a", "exercise: one/echo, lesson: one/queues.yaml", HEAD);
  await visit("a/course/queues.html#2");
  for (const key of ["1", "Enter"]) await user.page.keyboard.press(key);
  for (const label of ["‹ Back", "Exercise"]) await user.press(label);
  await write("#größe ");
  assert.ok(await user.page.evaluate(() => window.persists));
  await user.press("‹ Back");
  await user.openFile("<b>mine.yaml", "title: Unfinished");
  await user.sees("#stopped", /\w/);

  publish("b", "lesson: one/queues.yaml", HEAD);
  await visit("b/index.html#exercise=echo");
  await user.sees("#notice", /no longer in the course/);
  await user.press("Your work");
  const [all] = await user.sees("#saved-work", /.*echo\s+No longer.*Queues\s+Score: 1 of 1.*Unfinished\s+<b>mine.yaml.*/s);
  assert.deepEqual(await user.seriousFindings(), []);
  const backup = await user.download("spring-work.json");
  assert.match(await user.download("solution.py", "Download the files of echo"), /^#größe from/);

  await user.page.evaluate(() => localStorage.clear());
  await user.openFile("cut.json", backup.slice(0, -9), "#backup-file");
  await user.sees("#notice", /cut.json cannot be restored/);
  await user.openFile("work.json", backup, "#backup-file");
  await user.sees("#backup-result", /^Entries restored: 3.$/);
  assert.equal(await user.text("#saved-work"), all);
  assert.ok(!await user.page.evaluate(() => window.wasAsked));

  await user.openFile("other.json", backup.replace("größe", "other").replace("spring", "autumn"));
  await user.sees("#backup-result", /another version.*: 1. Already here: 2/);
  assert.ok(await user.page.evaluate(() => window.wasAsked));
  await visit("a/index.html#exercise=echo");
  await user.sees("#homework", /1 earlier version.*#größe/s);
});

test("work that a full storage refuses is in the download, and never replaces that of another tab", async t => {
  const { user, publish, visit, write } = await openCampus(t);
  publish("a", "exercise: one/echo", HEAD);
  await visit("a/index.html#exercise=echo");
  await user.page.evaluate(() => {
    window.setItem = Storage.prototype.setItem;
    Storage.prototype.setItem = () => { throw new DOMException("Full", "QuotaExceededError"); };
  });
  await write("111");
  await user.sees("#work-saved", /does not save/);
  await user.press("Your work");
  await user.sees("#persistence", /refused/);
  assert.match(await user.download("spring-work.json"), /111from/);
  await user.page.evaluate(() => {
    Storage.prototype.setItem = window.setItem;
    localStorage.setItem("orrery-work:spring:homework:echo", JSON.stringify({ "solution.py": "unseen" }));
  });
  await user.press("Answer every request");
  await write("2");
  await user.sees("#homework", /1 earlier version.*unseen/s);
});

test("a file with any invalid part is refused whole, with the reason", async t => {
  const { user, publish, visit } = await openCampus(t);
  const good = { kind: "homework", name: "echo", value: { "solution.py": "é" } };
  const file = changes =>
    JSON.stringify({ "orrery-work": 1, course: "spring", title: "", entries: [good], ...changes });
  const damaged = changes => [file({ entries: [good, { ...good, ...changes }] }), "entry 2 is damaged"];
  publish("a", "exercise: one/echo", HEAD);
  await visit("a/index.html#shelf=work");
  for (const [number, [bytes, reason]] of [
    ["", "not complete JSON"], [Buffer.from(file(), "latin1"), "UTF-8"], ["null", "not a file from"],
    [file({ "orrery-work": 2 }), "newer version"], [file({ notes: "" }), "unknown key 'notes'"],
    ...["constructor", "check", "answer", "draft"].map(kind => damaged({ kind })),
    ...[null, ["a"], { "a.py": 1 }, { "../a.py": "" }].map(value => damaged({ value })), damaged({ name: "a&b" }),
  ].entries()) {
    await user.openFile(`${number}.json`, bytes, "#backup-file");
    await user.sees("#notice", `^${number}.json cannot be restored.*${reason}`);
  }
  await user.openFile("windows.json", Buffer.from("\ufeff" + file(), "utf16le"), "#backup-file");
  await user.sees("#backup-result", /^Entries restored: 1.$/);
});
