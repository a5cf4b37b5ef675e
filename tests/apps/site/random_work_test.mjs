// Random actions in the page, with reloads. A model notes each state of the work that was saved, checked, replaced or
// deleted, and "Your work" must offer them all. ORRERY_SLICE chooses other seeds, and ORRERY_ALL=1 more of them.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { HEAD, ITEMS, openStudent } from "./student.mjs";

const { ORRERY_ALL, ORRERY_SLICE = "0" } = process.env;
const SEEDS = ORRERY_ALL ? 8 : 2, VISITS = 8, ACTIONS_PER_VISIT = 4;
const SKELETON = readFileSync("tests/apps/site/course/one/echo/skeleton.py", "utf8");

/** The present text of some work, and what must be kept of it. Each text comes from the test, and not from the storage. */
class Model {
  constructor(start) {
    Object.assign(this, { start, text: start, kept: new Set(), checked: new Set() });
  }

  keep() {
    if (this.text !== this.start) this.kept.add(this.text);
  }

  replace(text) {
    this.keep();
    this.text = text;
  }
}

/** The actions that a program and a design share. */
function homeworkActions(student, model, unique, { editor, file, save, show }) {
  const { user } = student, { page } = user;
  return {
    async type() {
      const comment = "#" + unique();
      await show();
      await page.focus(editor);
      await user.withControl("Home");
      await page.keyboard.type(comment);
      await page.keyboard.press("Enter");
      model.text = `${comment}\n${model.text}`;
    },
    async typeOverAll() {
      await show();
      model.replace("#" + unique());
      await student.overtype(editor, model.text);
    },
    async openFile() {
      const comment = "#" + unique();
      model.replace(`${comment}\n${model.start}`);
      await show();
      await student.openFile(file, model.text);
      await user.sees(editor, comment);
    },
    async save() {
      assert.equal(await student.download(save), model.text);
      model.keep();
    },
  };
}

function programRoom(student, unique) {
  const { user } = student, model = new Model(SKELETON), editor = "#code .cm-content";
  return { model, title: "Answer every request", address: "index.html#exercise=echo", isOpen: () => user.sees("#code", /\w/), actions: {
    ...homeworkActions(student, model, unique, { editor, file: "other.py", save: "Download", show() {} }),
    async reset() {
      await user.press("Reset");
      model.replace(SKELETON);
    },
    async check() {
      await user.press("Check");
      await user.sees("#work-bar", /^Check\s+0 of 10[^]*/);
      await user.until("the end of the check", async () => !await user.text("#work-stale"));
      model.keep();
      model.checked.add(model.text);
    },
  } };
}

function designRoom(student, unique, start) {
  const { user } = student, model = new Model(start), editor = "#editor .cm-content";
  const show = async () => await user.text("#text-tab") || user.press("YAML");
  return { model, title: "A <b>rush</b>", address: "index.html#challenge=rush", isOpen: () => user.sees("#task-foot", /Check/), actions: {
    ...homeworkActions(student, model, unique, { editor, file: "design.yaml", save: "Save", show }),
    async startAgain() {
      if (model.text !== start) await user.choose("Start again");
      model.replace(start);
    },
    async check() {
      await user.withControl("Enter");
      await user.sees("#task-foot [data-id=points]", /^0 of 10/);
      model.keep();
      model.checked.add(model.text);
    },
  } };
}

/** A scenario's state is its seed. The seed is typed without Enter, so the next action must commit it. */
function scenarioRoom(student, unique) {
  const { user } = student, model = new Model("");
  const typeSeed = async () => {
    if (!await user.text("#settings-tab")) await user.press("Settings");
    model.text = String(unique());
    await student.overtype("#seed", model.text);
  };
  const hasRun = () => user.until("the run", () => user.fingerprint());
  return { model, address: "index.html#scenario=own.one/service", isOpen: hasRun, beginsAgain: true, actions: {
    async save() {
      await typeSeed();
      await user.press("Menu");
      assert.match(await student.download("Save"), new RegExp(`^seed: ${model.text}$`, "m"));
      model.keep();
      await hasRun();
    },
    async look() {
      await typeSeed();
      await user.press("Story");
      await user.sees("#run-name", `eed ${model.text}`);
      await hasRun();
      const before = await student.storage();
      await user.chooseRun("One worker");
      await user.sees("#run-name", /^One worker$/);
      assert.deepEqual(await student.storage(), before);
      model.replace("");
    },
  } };
}

function lessonRoom(student, pick) {
  const { user } = student, model = new Model(""), { keyboard } = user.page;
  const startAgain = async () => {
    await keyboard.press("End");
    await user.press("Start again");
    await user.sees("#card", /Predict/);
    model.replace("");
  };
  return { model, title: "Queues", address: "course/queues.html#1", isOpen: () => user.sees("#heading", /\w/), actions: {
    startAgain,
    async answer() {
      if (model.text) await startAgain();
      await student.follow("2");
      await user.sees("#side", /Do requests/);
      const choice = pick([1, 2]);
      await keyboard.press(String(choice));
      await user.press("Check");
      await user.sees(".outcome", /too long/);
      model.replace(["Some", "Not one"][choice - 1]);
    },
  } };
}

/** Compares each card with the model, and then uses or deletes something. */
async function visitShelf(student, rooms, pick) {
  const { user } = student, { page } = user;
  await student.visit("a/index.html#shelf=work");
  await user.sees("#shelf-title", /Your work/);
  const cards = await page.evaluate(() => [...document.querySelectorAll(".saved")].map(card =>
    ({ text: card.innerText, title: card.querySelector("b").textContent, isVersion: Boolean(card.querySelector("details")) })));
  for (const { model, title } of rooms.filter(room => room.actions.check)) {
    const card = cards.find(one => one.title === title && !one.isVersion);
    assert.equal(/Last check/.test(card?.text ?? ""), model.checked.has(model.text), `${title}: ${card?.text}`);
  }
  const position = pick(cards.flatMap((card, index) => card.isVersion || card.title.startsWith("Service") ? index : []));
  if (position === undefined) return;
  const { title, isVersion } = cards[position];
  const text = await page.evaluate(async (index, label) => {
    const card = document.querySelectorAll(".saved")[index], preview = card.querySelector("details");
    if (preview) preview.open = true;
    while (preview && !card.querySelector("pre")) await new Promise(requestAnimationFrame);
    setTimeout(() => [...card.querySelectorAll("button")].find(button => button.textContent === label).click());
    return card.querySelector("pre")?.textContent;
  }, position, isVersion ? "Use this version" : "Delete");
  await (isVersion ? user.until("the work", async () => !await user.text("#saved-work")) : user.sees("#notice", /Earlier versions/));
  rooms.find(room => room.title === title)?.model.replace(text);
}

for (let seed = 1; seed <= SEEDS; ++seed) {
  test(`every version that was saved, checked or replaced is offered, at seed ${seed} of slice ${ORRERY_SLICE}`, async t => {
    let draws = 0, count = 1000;
    const pick = list => list[createHash("sha256").update(`${ORRERY_SLICE} ${seed} ${draws++}`).digest().readUInt32LE() % list.length];
    const student = await openStudent(t), unique = () => ++count, log = [];
    t.after(() => t.passed || t.diagnostic(log.join(" ")));
    student.publish("a", ITEMS, HEAD);
    await student.visit("a/index.html#challenge=rush");
    await student.user.sees("#task-foot", /Check/);
    const rooms = [programRoom(student, unique), designRoom(student, unique, await student.download("Save")),
      scenarioRoom(student, unique), lessonRoom(student, pick)];
    for (let visit = 0; visit < VISITS; ++visit) {
      const room = rooms[visit] ?? pick(rooms);
      log.push("\n" + room.address);
      await student.visit("a/" + room.address);
      if (room.beginsAgain) room.model.replace("");
      await room.isOpen();
      for (let step = 0; step < ACTIONS_PER_VISIT; ++step) {
        const name = pick([...Object.keys(room.actions), "reload"]);
        log.push(name);
        await (room.actions[name] ?? (() => student.reload().then(room.isOpen)))();
      }
      room.model.keep();
      await visitShelf(student, rooms, pick);
    }

    await student.visit("a/index.html#shelf=work");
    const offered = (await student.offeredTexts()).map(text => text.match(/^seed: (\d+)$/m)?.[1] ?? text);
    const [, score] = (await student.cards()).match(/Score: (\d)/) ?? [], present = { 1: "Some", 0: "Not one" }[score] ?? "";
    assert.equal(present, rooms[3].model.text);
    const expected = rooms.flatMap(({ model }) => [...model.kept]);
    assert.ok(expected.length >= 3);
    assert.deepEqual(expected.filter(text => ![...offered, present].includes(text)), []);
  });
}
